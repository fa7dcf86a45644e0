using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using MesosMock.Load.Yardstick;

namespace MesosMock.Load.Targets;

/// <summary>A server in a process of its own, which ends with this object.</summary>
internal sealed class TargetProcess : ITarget
{
    /// <summary>The prefix of the line that a server prints when it is ready.</summary>
    public const string Ready = "listening on http://127.0.0.1:";

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(30);

    private readonly Process _process;
    private readonly string? _configuration;
    private Task<string> _errors = Task.FromResult("");

    private TargetProcess(Process process, string? configuration)
    {
        _process = process;
        _configuration = configuration;
        AppDomain.CurrentDomain.ProcessExit += Kill;
    }

    /// <inheritdoc/>
    public IPEndPoint EndPoint { get; private set; } = new(IPAddress.Loopback, 0);

    /// <summary>The time from the start of the server's process until it listens.</summary>
    public TimeSpan StartTime { get; private set; }

    /// <inheritdoc/>
    public int Id => _process.Id;

    public ProcessUsage Usage => ProcessUsage.Of(_process.Id);

    /// <summary>Starts a published mock on a free port.</summary>
    /// <param name="path">The mock's executable.</param>
    /// <param name="options">The mock's configuration.</param>
    public static async Task<TargetProcess> StartMockAsync(string path, TargetOptions options)
    {
        var configuration = Path.GetTempFileName();
        await File.WriteAllTextAsync(configuration, $"{options}");
        string[] words = ["run", "--headless", "--config", configuration];
        return await StartAsync(
            options.HasOneCore ? new("taskset", ["-c", "0", path, .. words]) : new(path, words),
            configuration);
    }

    /// <summary>Starts a published mock with one file as its input.</summary>
    /// <param name="path">The mock's executable.</param>
    /// <param name="text">The content of the file.</param>
    /// <param name="flags">The mock's flags; the last one takes the file.</param>
    public static async Task<TargetProcess> StartWithFileAsync(
        string path, string text, IEnumerable<string> flags)
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, text);
        return await StartAsync(
            new(path, ["--headless", "--port", "0", "--log-level", "error", .. flags, file]), file);
    }

    /// <summary>Starts a .NET project whose program prints its listening address, as the mock
    /// does.</summary>
    public static Task<TargetProcess> StartProjectAsync(string project) => StartAsync(
        new("dotnet", ["run", "--project", project, "--", "run", "--headless", "--port", "0"])
        {
            RedirectStandardOutput = true,
        },
        null);

    /// <summary>Starts the reference server on a free port.</summary>
    /// <param name="options">The server's configuration.</param>
    /// <param name="work">Which events the server sends, and when.</param>
    public static Task<TargetProcess> StartYardstickAsync(
        TargetOptions options, YardstickWork work)
    {
        var start = new ProcessStartInfo(
            Environment.ProcessPath!, // set on every platform that has processes
            [
                "yardstick",
                "--agents", Text(options.Agents),
                "--period", Text(options.AllocationInterval.TotalMilliseconds),
                "--work", $"{work}",
            ]);
        // Gives the reference server the server GC: Kestrel would be slower with the load tool's
        // own GC settings.
        start.Environment["DOTNET_gcServer"] = "1";
        start.Environment["DOTNET_gcConcurrent"] = "1";

        // All the server's code is optimised at the first call, so the JIT compiler does not run
        // during the measurement.
        start.Environment["DOTNET_TieredCompilation"] = "0";
        start.Environment["DOTNET_ReadyToRun"] = "0";
        return StartAsync(start, null);
    }

    /// <exception cref="IOException">The program cannot be started.</exception>
    public static Process Start(ProcessStartInfo start)
    {
        try
        {
            return Process.Start(start)!; // else it throws
        }
        catch (Win32Exception error)
        {
            throw new IOException(error.Message, error);
        }
    }

    /// <summary>Ends the server in order, by SIGTERM.</summary>
    /// <returns>Its standard error since it was ready.</returns>
    public async Task<string> StopAsync()
    {
        using var kill = Start(new("sh", ["-c", $"kill {Id} 2>/dev/null"]));
        await kill.WaitForExitAsync();
        return await _errors.WaitAsync(WaitMax);
    }

    public async ValueTask DisposeAsync()
    {
        AppDomain.CurrentDomain.ProcessExit -= Kill;
        Kill(null, EventArgs.Empty);
        await _process.WaitForExitAsync();
        _process.Dispose();
        if (_configuration is not null)
        {
            File.Delete(_configuration);
        }
    }

    private static string Text(double number) => number.ToString(CultureInfo.InvariantCulture);

    private static async Task<TargetProcess> StartAsync(
        ProcessStartInfo start, string? configuration)
    {
        start.RedirectStandardError = true;
        LoadEnvironment.KeepFrom(start);
        var watch = Stopwatch.StartNew();
        var process = new TargetProcess(Start(start), configuration);
        try
        {
            await process.WaitUntilReadyAsync().WaitAsync(WaitMax);
            process.StartTime = watch.Elapsed;
            return process;
        }
        catch (Exception error)
        {
            await process.DisposeAsync();
            if (error is TimeoutException)
            {
                throw new TimeoutException(
                    $"{start.FileName} did not listen within {WaitMax.TotalSeconds} s", error);
            }

            throw;
        }
    }

    private async Task WaitUntilReadyAsync()
    {
        var lines = new List<string>();
        while (await _process.StandardError.ReadLineAsync() is { } line)
        {
            if (line.StartsWith(Ready, StringComparison.Ordinal))
            {
                EndPoint = new(IPAddress.Loopback, int.Parse(line[Ready.Length..]));
                _errors = _process.StandardError.ReadToEndAsync();
                return;
            }

            lines.Add(line);
        }

        await _process.WaitForExitAsync();
        lines.Insert(0, $"{_process.StartInfo.FileName} ended with exit code {_process.ExitCode}");
        throw new IOException(string.Join('\n', lines));
    }

    private void Kill(object? sender, EventArgs arguments)
    {
        if (!_process.HasExited)
        {
            _process.Kill(entireProcessTree: true);
        }
    }
}
