using System.Diagnostics;
using MesosMock.Scenarios.Supervision;
using MesosMock.Server.Common;
using MesosMock.Simulation.Actions;

namespace MesosMock.Testing;

/// <summary>
/// A framework that a cluster has started. It ends with the cluster, or earlier when it is
/// disposed. It is killed without a warning, as in a crash.
/// </summary>
/// <remarks>
/// Where the system has <c>setsid</c>, as Linux does, a process that a script has left in the
/// background is killed, too. Elsewhere a script must <c>exec</c> the framework or wait for it.
/// </remarks>
public sealed class RunningFramework : IAsyncDisposable, IFrameworkProcess
{
    // The most lines of the framework's output that are kept; older lines are dropped.
    private const int LinesMax = 1000;

    private readonly Lock _lock = new();
    private readonly OutputLog _output = new(isVerbatim: true);

    // The program's most recent process; null for a scheduler in this process.
    private volatile ChildProcess? _child;
    private string? _finalStatus;

    /// <summary>Starts a framework's program as a child process.</summary>
    internal RunningFramework(ProcessStartInfo start, FrameworkSettings settings)
    {
        Name = Path.GetFileName(start.FileName);
        start.UseShellExecute = false;
        start.FileName = ProgramFinder.Complete(start.FileName, start.WorkingDirectory);

        // Looks up the executable first: setsid would turn a missing program into an exit code, but
        // callers expect an exception.
        var path = FindExecutable(start.FileName);
        if (path is not null)
        {
            start.FileName = path;
        }

        var options = new ChildOptions
        {
            MayHaveGroup = path is not null,
            HandlesSignals = false,
            OnVerbatimOutput = _output.Append,
            KeepsNoProxy = start.Environment.Any(variable => ProxyVariables.IsNoProxy(variable.Key)
                && variable.Value != Environment.GetEnvironmentVariable(variable.Key)),
        };
        Process = Start(onOutput =>
        {
            _child = new ChildProcess(
                start, settings, TimeProvider.System, options with { OnOutput = onOutput });
            return _child;
        });
        if (_child?.StartError is { } error)
        {
            throw error;
        }
    }

    /// <summary>Starts a framework in this process.</summary>
    /// <param name="name">The framework's name in reports.</param>
    /// <param name="run">Gets a log and a token. An exception counts as exit code 1.</param>
    /// <param name="isOwn">Whether the framework is the mock's own code. If so, an exception is not
    /// caught, and <see cref="DisposeAsync"/> throws it.</param>
    internal RunningFramework(
        string name, Func<Action<string>, CancellationToken, Task> run, bool isOwn = false)
    {
        Name = name;
        var secrets = new Secrets([], []);
        Process = Start(onOutput => new SchedulerTask(name, run, Log(onOutput), isOwn));

        Action<string, bool> Log(Action<string, bool> onOutput) => (text, isError) =>
        {
            onOutput(secrets.MaskOutput(text), isError);
            _output.Append(text, isError);
        };
    }

    /// <summary>The framework's last 1000 lines of standard output and standard error, oldest
    /// first.</summary>
    public IReadOnlyList<string> Output
    {
        get
        {
            // The last line of a program may have no line end.
            var lines = IsOutputOpen ? _output.Lines : _output.WrittenAfter(0);
            return [.. lines.TakeLast(LinesMax).Select(line => line.Text)];
        }
    }

    /// <summary>The <see cref="Output"/> without secrets, for a report.</summary>
    internal IReadOnlyList<string> MaskedOutput
    {
        get
        {
            var secrets = _child?.Secrets ?? new([], []);
            return Output is [_, ..] lines
                ? secrets.MaskOutput(string.Join('\n', lines)).Split('\n')
                : [];
        }
    }

    /// <summary>The framework's process, which the cluster's supervisor must adopt.</summary>
    internal SchedulerProcess Process { get; }

    /// <summary>The name of the framework's program.</summary>
    internal string Name { get; }

    /// <summary>Whether the framework is still running, as text.</summary>
    internal string Status
    {
        get
        {
            lock (_lock)
            {
                if (_finalStatus is not null)
                {
                    return _finalStatus;
                }

                if (Process.ExitCode is not { } code)
                {
                    return Process.View.IsStopped ? "was stopped by an action" : "runs";
                }

                if (IsOutputOpen)
                {
                    return $"exited with code {code}, but "
                        + "its output is still open: a process that it started may run on";
                }

                return $"ended with exit code {code}";
            }
        }
    }

    int? IFrameworkProcess.ExitCode => Process.ExitCode;

    int? IFrameworkProcess.Id => Process.Id;

    bool IFrameworkProcess.IsGone => Process.View.ExitCode is not null;

    private bool IsOutputOpen => _child is { IsOutputOpen: true };

    /// <summary>Kills the framework and the processes that it started, and waits for it to
    /// exit.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _finalStatus ??= Process.ExitCode is { } code
                ? $"ended with exit code {code}"
                : "was stopped by the test";
            Process.Kill();
            return Process.DisposeAsync();
        }
    }

    bool IFrameworkProcess.TrySuspend(bool isSuspended) =>
        Process.Change(isSuspended ? SchedulerChange.Pause : SchedulerChange.Resume) is null;

    ValueTask IFrameworkProcess.KillAsync() => DisposeAsync();

    ValueTask IFrameworkProcess.TerminateAsync()
    {
        Process.Kill(isGentle: true);
        return DisposeAsync();
    }

    /// <summary>Fills in the placeholders, and starts a framework's program.</summary>
    internal static RunningFramework StartProgram(
        ProcessStartInfo start, FrameworkSettings settings, Supervisor supervisor)
    {
        // A test may give each framework its own state folder.
        start.Environment.TryGetValue("MESOSMOCK_STATE_DIR", out var folder);
        folder = folder is null ? supervisor.FindStateFolder() : settings.Fill(folder);
        settings = settings with { More = [("state_dir", folder)] };
        start.Arguments = settings.Fill(start.Arguments);
        for (var i = 0; i < start.ArgumentList.Count; i++)
        {
            // An argument with spaces may be an inline script, in which {port} is not the mock's
            // placeholder.
            var word = start.ArgumentList[i];
            start.ArgumentList[i] =
                word.Any(char.IsWhiteSpace) ? settings.Fill(word) : settings.FillWithAddress(word);
        }

        foreach (var (name, value) in start.Environment.ToArray())
        {
            start.Environment[name] = value is null ? null : settings.Fill(value);
        }

        return new(start, settings);
    }

    private static string? FindExecutable(string name)
    {
        if (OperatingSystem.IsWindows())
        {
            return null;
        }

        // .NET also looks in the current folder, and beside the running program.
        var isFile = File.Exists(name) || Path.GetFileName(name) != name;
        var ownFolder = Path.GetDirectoryName(Environment.ProcessPath) ?? "";
        var file = isFile ? name : ProgramCheck.FindOnPath(name, ownFolder);
        return File.Exists(file) && ProgramCheck.IsExecutable(file) ? Path.GetFullPath(file) : null;
    }

    private SchedulerProcess Start(FrameworkStarter start)
    {
        var process = new SchedulerProcess(Name, StartOnce, TimeProvider.System);
        process.StartNow();
        return process;

        IFrameworkProcess StartOnce(Action<string, bool> onOutput)
        {
            _output.Flush();
            return start(onOutput);
        }
    }
}
