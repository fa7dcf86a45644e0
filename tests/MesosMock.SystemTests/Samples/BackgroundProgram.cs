using System.Collections.Concurrent;
using System.Diagnostics;

namespace MesosMock.SystemTests.Samples;

/// <summary>
/// A program that runs until it is stopped. It has its own process group, as a job in a terminal
/// has, so that a signal also reaches the processes that <c>go run</c> or a script has started.
/// </summary>
internal sealed class BackgroundProgram : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _lines = new();
    private readonly Process _process;
    private int _openOutputs = 2;

    public BackgroundProgram(
        IEnumerable<string> command, string folder, Dictionary<string, string>? variables = null)
    {
        // A shell that runs the tests in the background has its children ignore SIGINT.
        var start = new ProcessStartInfo("setsid", ["env", "--default-signal=INT", .. command])
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["PATH"] = MockProgram.SearchPath },
        };
        foreach (var (name, value) in variables ?? [])
        {
            start.Environment[name] = value;
        }

        _process = Process.Start(start)!; // a program that cannot be started throws
        _process.OutputDataReceived += Keep;
        _process.ErrorDataReceived += Keep;
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>The program's standard output and standard error so far.</summary>
    public string Output => string.Join('\n', _lines);

    /// <summary>Waits for a line that has the text; a compiler may have to run first.</summary>
    public async Task<string> LineWithAsync(string text)
    {
        bool Has(string line) => line.Contains(text, StringComparison.Ordinal);
        await UntilAsync(() => _lines.Any(Has), $"a line with '{text}'");
        return _lines.First(Has);
    }

    /// <summary>Waits for the program to exit; its background processes may keep running.</summary>
    public Task SucceedsAsync() => ExitsWithAsync(0);

    public async Task ExitsWithAsync(int code)
    {
        await UntilAsync(() => _process.HasExited, "its end");
        Assert.True(_process.ExitCode == code, $"exit code {_process.ExitCode} after:\n{Output}");
    }

    public Task TypeAsync(string line) => _process.StandardInput.WriteLineAsync(line);

    public Task SignalAsync(string signal) =>
        Programs.RunAsync(new("bash", ["-c", $"kill -s {signal} -- -{_process.Id}"]));

    public async ValueTask DisposeAsync()
    {
        await SignalAsync("KILL");
        _process.Dispose();
    }

    private void Keep(object sender, DataReceivedEventArgs line)
    {
        if (line.Data is { } text)
        {
            _lines.Enqueue(text);
        }
        else
        {
            Interlocked.Decrement(ref _openOutputs);
        }
    }

    private Task UntilAsync(Func<bool> holds, string what)
    {
        var hasEnded = false;
        return Patience.UntilAsync(
            () =>
            {
                // The exit is checked first, so that the last line is not missed.
                hasEnded = _process.HasExited && Volatile.Read(ref _openOutputs) == 0;
                return Task.FromResult(holds() ? null : $"waited in vain for {what}:\n{Output}");
            },
            () => hasEnded);
    }
}
