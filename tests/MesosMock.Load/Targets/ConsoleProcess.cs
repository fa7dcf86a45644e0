using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace MesosMock.Load.Targets;

/// <summary>
/// A mock on a 200x60 terminal, which tmux provides. A headless mock gets one, too: systems share
/// processor time by terminal, so a server on its clients' terminal would perform differently.
/// </summary>
internal sealed class ConsoleProcess : ITarget
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly string _configuration;

    private ConsoleProcess(string configuration, IPEndPoint endPoint)
    {
        _configuration = configuration;
        EndPoint = endPoint;
        AppDomain.CurrentDomain.ProcessExit += End;
    }

    /// <inheritdoc/>
    public IPEndPoint EndPoint { get; }

    /// <inheritdoc/>
    public int Id { get; private set; }

    private string Socket => _configuration + ".tmux";

    /// <summary>Starts a published mock and waits until it listens.</summary>
    /// <param name="path">The mock's executable.</param>
    /// <param name="options">The mock's configuration; the port is chosen here.</param>
    /// <param name="isHeadless">Whether the mock runs without a console.</param>
    /// <param name="more">Further arguments of the mock.</param>
    /// <exception cref="IOException">There is no tmux.</exception>
    /// <exception cref="TimeoutException">The mock does not listen in time.</exception>
    public static Task<ConsoleProcess> StartAsync(
        string path, TargetOptions options, bool isHeadless, params string[] more) =>
        StartAsync(path, port => $"{options with { Port = port }}", isHeadless, more);

    /// <summary>Starts a published mock with any configuration, which is generated for the chosen
    /// port. It runs in the given folder.</summary>
    public static async Task<ConsoleProcess> StartAsync(
        string path,
        Func<int, string> configure,
        bool isHeadless,
        string[] more,
        string folder = ".")
    {
        var endPoint = FreeEndPoint();
        var configuration = Path.GetTempFileName();
        await File.WriteAllTextAsync(configuration, configure(endPoint.Port));
        var process = new ConsoleProcess(configuration, endPoint);
        try
        {
            _ = process.Tmux(
            [
                "-f", "/dev/null", "new-session", "-d", "-x", "200", "-y", "60",
                "-c", Path.GetFullPath(folder),
                "env", "LC_ALL=C.UTF-8", path, "run", "--config", configuration,
                isHeadless ? "--headless" : "--color=true", .. more,
            ]);
            var pid = process.Tmux("list-panes", "-F", "#{pane_pid}");
            process.Id = int.Parse(pid, CultureInfo.InvariantCulture);
            await process.WaitUntilItListensAsync();
            return process;
        }
        catch (Exception)
        {
            await process.DisposeAsync();
            throw;
        }
    }

    public void Press(string key) => _ = Tmux("send-keys", key);

    /// <exception cref="TimeoutException">The screen does not show the text.</exception>
    public async Task WaitForAsync(string text, CancellationToken ending)
    {
        var watch = Stopwatch.StartNew();
        while (!Tmux("capture-pane", "-p").Contains(text, StringComparison.Ordinal))
        {
            if (watch.Elapsed > WaitMax)
            {
                throw new TimeoutException($"the console does not show \"{text}\"");
            }

            await Task.Delay(PollInterval, ending);
        }
    }

    /// <summary>Attaches a keyboard that times its key presses.</summary>
    public Keyboard Attach() => new(StartOf("-C", "attach-session"));

    public ValueTask DisposeAsync()
    {
        AppDomain.CurrentDomain.ProcessExit -= End;
        End(null, EventArgs.Empty);
        File.Delete(_configuration);
        File.Delete(Socket);
        return ValueTask.CompletedTask;
    }

    private static IPEndPoint FreeEndPoint()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return (IPEndPoint)listener.LocalEndpoint;
    }

    private async Task WaitUntilItListensAsync()
    {
        var watch = Stopwatch.StartNew();
        while (watch.Elapsed < WaitMax)
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            try
            {
                await socket.ConnectAsync(EndPoint);
                return;
            }
            catch (SocketException)
            {
                await Task.Delay(PollInterval);
            }
        }

        throw new TimeoutException("the mock with a console does not listen");
    }

    private void End(object? sender, EventArgs arguments)
    {
        // Without a console the mock outlives its terminal: SIGHUP makes it reload its
        // configuration.
        if (Id != 0)
        {
            using var kill = Process.Start("kill", ["-KILL", $"{Id}"]);
            kill.WaitForExit();
        }

        _ = Tmux("kill-server");
    }

    private ProcessStartInfo StartOf(params string[] words)
    {
        var start = new ProcessStartInfo("tmux", ["-S", Socket, .. words])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Remove("TMUX");
        LoadEnvironment.KeepFrom(start);
        return start;
    }

    private string Tmux(params string[] words)
    {
        try
        {
            using var tmux = Process.Start(StartOf(words))!; // else it throws
            var output = tmux.StandardOutput.ReadToEnd();
            tmux.WaitForExit();
            return output;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            throw new IOException("this needs tmux, which cannot be started");
        }
    }
}

/// <summary>Presses keys in a tmux terminal and measures how long the screen takes to
/// change.</summary>
internal sealed class Keyboard : IDisposable
{
    // The least terminal output that counts as the reaction to a key press. Clocks and graphs that
    // update by themselves write less, and list rows write more.
    private const int CharactersOfChange = 300;
    private const string Written = "%output ";

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly Process _tmux;
    private TaskCompletionSource<TimeSpan>? _change;
    private long _pressed;
    private int _characters;

    /// <param name="start">Starts tmux in its control mode.</param>
    public Keyboard(ProcessStartInfo start)
    {
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        _tmux = Process.Start(start)!; // else it throws
        _tmux.OutputDataReceived += (_, line) => Read(line.Data ?? "");
        _tmux.BeginOutputReadLine();
    }

    /// <returns>The time until the screen has changed.</returns>
    /// <exception cref="TimeoutException">The screen does not change.</exception>
    public async Task<TimeSpan> PressAsync(string key)
    {
        var change = new TaskCompletionSource<TimeSpan>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            (_change, _characters, _pressed) = (change, 0, Stopwatch.GetTimestamp());
        }

        await _tmux.StandardInput.WriteLineAsync($"send-keys {key}");
        await _tmux.StandardInput.FlushAsync();
        return await change.Task.WaitAsync(WaitMax);
    }

    public void Dispose()
    {
        _tmux.StandardInput.Close();
        _tmux.WaitForExit();
        _tmux.Dispose();
    }

    private void Read(string line)
    {
        if (!line.StartsWith(Written, StringComparison.Ordinal))
        {
            return;
        }

        lock (_lock)
        {
            _characters += line.Length - Written.Length;
            if (_characters >= CharactersOfChange)
            {
                _ = _change?.TrySetResult(Stopwatch.GetElapsedTime(_pressed));
            }
        }
    }
}
