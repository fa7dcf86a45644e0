using System.Diagnostics;
using System.Text;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>The executable as a user starts it, in a process of its own.</summary>
internal sealed class MockProcess : IAsyncDisposable
{
    private const string Listening = "listening on ";

    private static readonly Dictionary<string, int> Signals =
        new() { ["HUP"] = 1, ["INT"] = 2, ["KILL"] = 9, ["TERM"] = 15 };

    private readonly Process _process;
    private readonly StringBuilder _errors = new();
    private RawControl? _control;
    private Task _reading = Task.CompletedTask;

    private MockProcess(Process process) => _process = process;

    public int Port { get; private set; }

    public RawControl Control => _control ??= new(Port);

    /// <summary>The process's standard error so far, except for the line that says it is
    /// listening.</summary>
    public string Errors
    {
        get
        {
            lock (_errors)
            {
                return _errors.ToString();
            }
        }
    }

    /// <summary>Starts a headless server on a free port and waits until it listens.</summary>
    public static Task<MockProcess> StartAsync(params string[] arguments) =>
        StartUnderAsync([], arguments);

    /// <param name="wrapper">Variables, and a command that executes the mock.</param>
    /// <param name="arguments">The mock's arguments.</param>
    public static async Task<MockProcess> StartUnderAsync(
        string[] wrapper, params string[] arguments)
    {
        var mock = new MockProcess(Process.Start(
            StartOf(wrapper, ["--headless", "--port", "0", .. arguments]))!); // else it throws
        using var patience = new CancellationTokenSource(Patience.Max);
        string? line;
        while ((line = await mock._process.StandardError.ReadLineAsync(patience.Token)) is not null
            && !line.StartsWith(Listening, StringComparison.Ordinal))
        {
            // Other threads may log before the main thread announces that the mock is listening.
            mock._errors.AppendLine(line);
        }

        Assert.True(line is not null, $"it ended before it listened:\n{mock.Errors}");
        Assert.Matches("^listening on http://[0-9.]+:[0-9]+$", line);
        mock.Port = int.Parse(line[(line.LastIndexOf(':') + 1)..]);
        mock._reading = mock.ReadErrorsAsync();
        return mock;
    }

    /// <summary>Starts any command, and does not wait for it.</summary>
    public static MockProcess Launch(string[] wrapper, params string[] arguments)
    {
        var mock = new MockProcess(Process.Start(StartOf(wrapper, arguments))!); // else it throws
        mock._reading = mock.ReadErrorsAsync();
        return mock;
    }

    /// <summary>Runs a command that ends by itself.</summary>
    public static Task<(int ExitCode, string Output, string Errors)> RunAsync(
        params string[] arguments) => Programs.RunAsync(StartOf([], arguments));

    public void Signal(string name) => _ = NativeTerminal.Kill(_process.Id, Signals[name]);

    /// <summary>Asks the process to stop, as a service manager would.</summary>
    public Task<(int ExitCode, string Output, string Errors)> StopAsync(string signal)
    {
        Signal(signal);
        return WaitAsync();
    }

    /// <summary>Waits until the process has ended.</summary>
    /// <param name="timeMax">Ends the wait for a command that has several waits of its own.</param>
    public async Task<(int ExitCode, string Output, string Errors)> WaitAsync(
        TimeSpan? timeMax = null)
    {
        using var patience = new CancellationTokenSource(timeMax ?? Patience.Max);
        var output = _process.StandardOutput.ReadToEndAsync(patience.Token);
        await _reading.WaitAsync(patience.Token);
        await _process.WaitForExitAsync(patience.Token);
        return (_process.ExitCode, await output, Errors);
    }

    public ValueTask DisposeAsync()
    {
        _control?.Dispose();
        if (!_process.HasExited)
        {
            _process.Kill();
        }

        _process.Dispose();
        return ValueTask.CompletedTask;
    }

    // Starts the mock with default signal handling: a shell that runs the tests in the background
    // has its children ignore SIGINT, and nohup has them ignore SIGHUP.
    private static ProcessStartInfo StartOf(string[] wrapper, string[] arguments) =>
        new("env", ["--default-signal=INT,HUP", .. wrapper, MockProgram.Path, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

    private async Task ReadErrorsAsync()
    {
        var buffer = new char[4096];
        while (await _process.StandardError.ReadAsync(buffer) is var count && count > 0)
        {
            lock (_errors)
            {
                _errors.Append(buffer, 0, count);
            }
        }
    }
}

/// <summary>The executable under test: the one that was built, or the one that the variable
/// MESOSMOCK_PROGRAM names.</summary>
internal static class MockProgram
{
    /// <summary>The executable that MESOSMOCK_PROGRAM names; null if it is not set.</summary>
    public static string? Named { get; } =
        Environment.GetEnvironmentVariable("MESOSMOCK_PROGRAM") is { Length: > 0 } path
            ? path
            : null;

    public static string Path { get; } =
        Named ?? System.IO.Path.Combine(AppContext.BaseDirectory, "mesosmock");

    /// <summary>A shell's search path, with this executable's folder first.</summary>
    public static string SearchPath { get; } =
        $"{System.IO.Path.GetDirectoryName(Path)}:{Environment.GetEnvironmentVariable("PATH")}";
}
