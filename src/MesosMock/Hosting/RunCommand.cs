using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using MesosMock.Server.Control;
using MesosMock.Server.Processes;
using Serilog.Core;
using Serilog.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>The composition root: creates and starts all parts of a run.</summary>
internal static class RunCommand
{
    // Milliseconds. A terminal that does not read must not block the end of the process.
    private const int LastLinePatience = 300;

    /// <summary>Runs the mock master until it is stopped; a <see cref="Runner"/>.</summary>
    public static Task<int> RunAsync(Settings settings, CancellationToken cancellationToken) =>
        RunAsync(settings, production: null, cancellationToken);

    /// <summary>The same with what <c>demo --production</c> adds, unless that is null.</summary>
    public static async Task<int> RunAsync(
        Settings settings, ProductionDemo? production, CancellationToken cancellationToken)
    {
        await using var output = StandardStream.Error(LastLinePatience);
        if (MockAddress.FindTokenProblem(MockAddress.Token) is { } problem)
        {
            output.WriteLine($"MESOSMOCK_TOKEN: {problem}");
            return ExitCodes.Usage;
        }

        using var owner = FindProcess(settings.ExitWith);
        if (owner is null && settings.ExitWith is { } id)
        {
            output.WriteLine($"--exit-with: there is no process {id}");
            return ExitCodes.Usage;
        }

        try
        {
            var (exitCode, lastLine) =
                await RunAsync(settings, production, owner, output, cancellationToken);
            output.WriteLine(lastLine);
            return exitCode;
        }
        catch (SocketException error)
        {
            output.WriteLine(
                $"cannot listen on {settings.Server.Address}:{settings.Server.Port}: "
                + $"{error.Message}{Advise(error)}");
            return ExitCodes.Usage;
        }
        catch (IOException error)
        {
            // The log file, the record file or the theme file.
            output.WriteLine(error.Message);
            return ExitCodes.Usage;
        }
        catch (CryptographicException error)
        {
            output.WriteLine($"this system cannot make the keys for TLS: {error.Message}");
            return ExitCodes.Usage;
        }
    }

    private static string Advise(SocketException error) => error.SocketErrorCode switch
    {
        SocketError.AddressAlreadyInUse =>
            "; choose another with --port; --port 0 picks a free one",
        SocketError.AddressNotAvailable =>
            "; --ip takes an address of this machine, such as 127.0.0.1, or 0.0.0.0 for all",
        SocketError.AccessDenied => "; ports below 1024 need rights; choose another with --port",
        _ => "",
    };

    /// <returns>The exit code, and the last line to print after the terminal is restored.</returns>
    private static async Task<(int ExitCode, string LastLine)> RunAsync(
        Settings settings,
        ProductionDemo? production,
        Process? owner,
        TextWriter output,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);

        // Open the console first, so that its first frame appears at once.
        using var notes = new StringWriter();
        using var console = ConsoleSession.Open(settings, notes);
        using var signals = console is not null && OperatingSystem.IsLinux()
            ? new ConsoleSignals(console, stop.Cancel)
            : null;

        // Without a console, SIGHUP reloads the configuration file if there is one.
        using var hangUp = console is not null || settings.File is null ? new HangUp(stop) : null;
        var sink = console is null ? null : new ConsoleLogSink(console);
        var level = new LoggingLevelSwitch(LevelConvert.ToSerilogLevel(settings.Log.Level));
        using var loggers = LoggerFactoryBuilder.Create(settings.Log, level, sink);
        SocketThreads.UseInlineCompletions();
        var time = TimeProvider.System;
        var ratios = settings.File is { } path ? new RatioFile(path) : null;
        var start = time.GetTimestamp();
        var checkHost = new TaskCompletionSource<ICheckHost>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        var options = OptionsOf(settings, ratios) with { Checks = checkHost.Task };
        options = production?.Complete(options) ?? options;
        await using var server = await MasterServer.StartAsync(options, loggers, time);
        using var setup = new ClientSetup(options, server);
        using var announcement =
            new Announcement(settings with { Server = options }, server, setup, production);
        var live = new LiveConfiguration(server, LiveOptions.Of(settings.Cluster));
        using var demo = new DemoRun(settings, live, setup, loggers);
        using var watcher = Watch(settings, ratios, live, level, loggers, console is null);
        announcement.WriteForScripts();
        server.BeginRecord();
        if (console is null)
        {
            output.Write(notes.ToString());
            announcement.Lines().ToList().ForEach(output.WriteLine);
        }
        else
        {
            announcement.LogAccess(loggers.CreateLogger("MesosMock"));
            string[] warnings = settings.Cluster.RunsTasks
                ? [RealTaskSetup.Warning, .. settings.Warnings]
                : [.. settings.Warnings];
            ConsoleSession.Warn(console, warnings, loggers.CreateLogger("MesosMock"));
        }

        if (server.IsControlOpen)
        {
            loggers.CreateLogger("MesosMock").ControlIsOpen();
        }

        if (settings.IsDemo)
        {
            demo.Start();
        }

        await using var checks = new ConsoleChecks(new(server, setup, options, time));
        checkHost.SetResult(checks);
        console?.OfferChecks(checks);
        console?.OfferDemo(demo.Start);
        console?.Attach(server.Console, server.Traffic, server.Journal, announcement.Url);
        var quit = console is null ? null : ConsoleSession.WaitForQuitAsync(console, error =>
        {
            (signals as IDisposable)?.Dispose();
            sink?.Redirect(output);
            loggers.CreateLogger("MesosMock").ConsoleBroke(error, announcement.Url);
        });
        Task?[] ends = [quit, owner?.WaitForExitAsync(stop.Token)];
        if (await WaitForEndAsync(server, ends, stop.Token) is { } fault)
        {
            return (ExitCodes.Internal, $"stopped by an internal error: {fault.GetType().Name}: "
                + fault.Message.ReplaceLineEndings(" "));
        }

        await checks.DisposeAsync();
        demo.Stop();
        await server.DisposeAsync();
        var summary = RunSummary.Describe(time.GetElapsedTime(start), server.Summary);
        return Conclude(
            summary, server.Findings, settings, server.HasBrokenFiles || loggers.HasBrokenFile);
    }

    private static MasterServerOptions OptionsOf(Settings settings, RatioFile? ratios) =>
        settings.Server with
        {
            ControlToken = settings.Server.ControlToken ?? MockAddress.Token,
            SaveRatios = ratios is null ? null : ratios.Save,
            LogFile = settings.Log.File,
            BeginsRecordLater = true,
            Cluster = settings.Cluster with { ChangedKeys = ChangedKeys.Of(settings.Rows) },
        };

    /// <returns>The exit code, and the findings that fail the run above its summary.</returns>
    private static (int ExitCode, string LastLines) Conclude(
        string summary, LintView lint, Settings settings, bool hasBrokenFile)
    {
        string[] failures = settings.FailOn is { } least
            ? [.. lint.From(least).Select(finding => SafeText.Of(
                $"{Severities.NameOf(finding.Severity)} {finding.Rule}: {finding.Message}"))]
            : [];
        summary += lint.Findings.Count > 0 ? $"; lint: {lint.Summarize()}" : "";
        summary += hasBrokenFile ? "; a file is incomplete, see the log" : "";
        return (
            hasBrokenFile || failures.Length > 0 ? ExitCodes.Refused : ExitCodes.Good,
            string.Join(Environment.NewLine, [.. failures, summary]));
    }

    /// <returns>Null without an id, or if there is no such process.</returns>
    public static Process? FindProcess(int? id)
    {
        try
        {
            return id is null ? null : Process.GetProcessById(id.Value);
        }
        catch (ArgumentException)
        {
            // The caller tells the user.
            return null;
        }
    }

    /// <returns>The internal error; null if the user ended the run.</returns>
    private static async Task<Exception?> WaitForEndAsync(
        MasterServer server, Task?[] ends, CancellationToken cancellationToken)
    {
        var stopped = Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
        var first = await Task.WhenAny([stopped, server.Fault, .. ends.OfType<Task>()]);
        return first == server.Fault ? await server.Fault : null;
    }

    /// <returns>Watches the configuration file; null if there is none.</returns>
    private static ConfigurationWatcher? Watch(
        Settings settings,
        RatioFile? ratios,
        LiveConfiguration live,
        LoggingLevelSwitch level,
        RunLoggers loggers,
        bool listens)
    {
        if (settings is not { File: { } path, Read: { } read } || ratios is null)
        {
            return null;
        }

        var logger = loggers.CreateLogger("MesosMock.Configuration");
        var reload = new ConfigurationReload(settings, ratios, level, logger)
        {
            Read = read,
            Reconfigure = live.ApplyAsync,
        };
        return new(path, listens, TimeProvider.System, reload.ReloadAsync);
    }
}
