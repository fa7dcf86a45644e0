using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Serilog.Core;
using Serilog.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>The composition root: creates and starts all parts of a run.</summary>
internal static class RunCommand
{
    // The timeout for writing the last output line, so that a stalled terminal cannot block the
    // process's exit.
    private const int LastLineTimeoutMilliseconds = 300;

    /// <summary>Runs the mock master until it is stopped; a <see cref="Runner"/>.</summary>
    public static Task<int> RunAsync(Settings settings, CancellationToken cancellationToken) =>
        RunAsync(settings, production: null, terminal: null, cancellationToken);

    /// <summary>Runs the mock master until it is stopped.</summary>
    /// <param name="settings">The configuration of the run.</param>
    /// <param name="production">The additions of <c>demo --production</c>; null for none.</param>
    /// <param name="terminal">The console's terminal; null for that of this process.</param>
    /// <param name="cancellationToken">Stops the mock.</param>
    public static async Task<int> RunAsync(
        Settings settings,
        ProductionDemo? production,
        ITerminalKeeper? terminal,
        CancellationToken cancellationToken)
    {
        await using var output = StandardStream.Error(LastLineTimeoutMilliseconds);
        if (MockAddress.FindTokenProblem(MockAddress.Token) is { } problem)
        {
            output.WriteLine($"MESOSMOCK_TOKEN: {problem}");
            return ExitCodes.Usage;
        }

        var misuse = ConsoleSession.FindReadOnlyProblem(settings)
            ?? ConsoleSession.FindScriptProblem(settings);
        if (misuse is not null)
        {
            output.WriteLine(misuse);
            return ExitCodes.Usage;
        }

        using var owner = FindProcess(settings.ExitWith);
        if (owner is null && settings.ExitWith is { } id)
        {
            output.WriteLine($"--exit-with: there is no process {id}");
            return ExitCodes.Usage;
        }

        var keeper = new ResultKeeper(settings.HtmlFile, TimeProvider.System);
        try
        {
            var (exitCode, lastLine) = await ServeAsync(
                settings, production, terminal, owner, output, keeper, cancellationToken);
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
            // The error is about the log file, the record file, the theme file, or the command of
            // --reset.
            var outcome = new RunOutcome(ExitCodes.Usage, error.Message);
            var hasRun = keeper.Results.Clusters > 0;
            output.WriteLine(hasRun ? EndEarly(keeper, outcome) : error.Message);
            return outcome.ExitCode;
        }
        catch (OperationCanceledException)
        {
            // A signal has interrupted the command given with --reset.
            output.WriteLine(EndEarly(keeper, RunOutcome.Interrupted));
            return ExitCodes.Interrupted;
        }
        catch (CryptographicException error)
        {
            output.WriteLine($"this system cannot make the keys for TLS: {error.Message}");
            return ExitCodes.Usage;
        }
    }

    /// <returns>The last lines: the results so far, and the outcome.</returns>
    private static string EndEarly(ResultKeeper keeper, RunOutcome outcome) =>
        string.Join(Environment.NewLine, [.. keeper.Finish(listed: [], outcome), outcome.Line]);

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
    private static async Task<(int ExitCode, string LastLine)> ServeAsync(
        Settings settings,
        ProductionDemo? production,
        ITerminalKeeper? terminal,
        Process? owner,
        TextWriter output,
        ResultKeeper keeper,
        CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);

        // Open the console first, so that its first frame appears at once.
        using var notes = new StringWriter();
        using var console = ConsoleSession.Open(settings, notes, terminal);
        using var signals = HandleSignals(console, stop.Cancel);

        // Without a console, SIGHUP reloads the configuration file if there is one.
        var reloadsOnHangUp = console is null && settings.File is not null;
        using var hangUp = reloadsOnHangUp ? null : new HangUp(stop);
        var sink = console is null ? null : new ConsoleLogSink(console);
        var level = new LoggingLevelSwitch(LevelConvert.ToSerilogLevel(settings.Log.Level));
        using var loggers = LoggerFactoryBuilder.Create(settings.Log, level, sink, keeper.Failures);
        SocketThreads.UseInlineCompletions();
        var time = TimeProvider.System;
        var saved = SavedSettings.Of(settings);
        var start = time.GetTimestamp();
        using var folder = new PrivateFolder();
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var hasConsole = console is not null;
        var options = OptionsOf(settings, saved, production, folder, loggers) with
        {
            RequestStop = settings.Server.IsDrivenByTest ? () => asked.TrySetResult() : null,
        };
        var first = await HostedCluster.StartAsync(options, settings, loggers, stop.Token);
        await using var clusters =
            new ClusterSeries(first, settings, console, loggers, keeper) { Saved = saved };
        var server = first.Server;
        using var announcement =
            new Announcement(settings with { Server = options }, server, first.Setup, production);
        using var watcher =
            Watch(settings, saved, clusters.Configuration, level, loggers, reloadsOnHangUp);
        announcement.WriteForScripts();
        server.BeginRecord();
        var logger = loggers.CreateLogger("MesosMock");
        output.Write(notes.ToString());
        Announce(announcement, settings, console, output, logger);
        if (server.IsControlOpen)
        {
            logger.ControlIsOpen();
        }

        var warmUp = hasConsole ? WarmUp.RunAsync() : Task.CompletedTask;
        var quit = console is null ? null : ConsoleSession.WaitForQuitAsync(console, GoOnHeadless);
        var stopped = Task.Delay(Timeout.InfiniteTimeSpan, stop.Token);
        var ownerEnd = owner is null ? null : ProcessTable.WaitForEndAsync(owner, stop.Token);
        Task?[] ends = [stopped, quit, ownerEnd, asked.Task];
        if (await clusters.ServeAsync(Task.WhenAny(ends.OfType<Task>()), stop.Token) is { } fault)
        {
            var outcome = new RunOutcome(ExitCodes.Internal, DescribeInternalError(fault));
            return (outcome.ExitCode, EndEarly(keeper, outcome));
        }

        await clusters.DisposeAsync();

        // A warm-up that has failed costs only time, and must not cost the run its results.
        await warmUp.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var uptime = time.GetElapsedTime(start);
        return Conclude(clusters, keeper, uptime);

        void GoOnHeadless(Exception error)
        {
            (signals as IDisposable)?.Dispose();
            sink?.Redirect(output);
            logger.ConsoleFailed(error, announcement.Url);
        }
    }

    public static ConsoleSignals? HandleSignals(ConsoleHost? console, Action stop)
    {
        JobControl.KeepRunningInBackground();
        if (console is null || OperatingSystem.IsWindows())
        {
            return null;
        }

        return new ConsoleSignals(console, stop);
    }

    private static MasterServerOptions OptionsOf(
        Settings settings,
        SavedSettings? saved,
        ProductionDemo? production,
        PrivateFolder folder,
        RunLoggers loggers)
    {
        var options = settings.Server with
        {
            ControlToken = settings.Server.ControlToken ?? MockAddress.Token,
            SaveRatios = saved is null ? null : saved.Save,
            SaveExpectation = saved is null ? null : saved.SaveExpectation,
            LogFile = settings.Log.File,
            ServedLog = loggers.Served,
            WriteFailures = loggers.Failures,
            BeginsRecordLater = true,
            Differences = [.. Announcement.DescribeDifferences(settings)],
            Cluster = settings.Cluster with { ChangedKeys = ChangedKeys.Of(settings.Rows) },
            Tls = settings.Server.Tls.WithLastingAuthority(folder),
        };
        return production is null ? options : production.Complete(options);
    }

    private static void Announce(
        Announcement announcement,
        Settings settings,
        ConsoleHost? console,
        TextWriter output,
        ILogger logger)
    {
        if (console is null)
        {
            announcement.Lines().ToList().ForEach(output.WriteLine);
            return;
        }

        announcement.LogAccess(logger);
        var proxy = Announcement.DescribeProxy(settings, Environment.GetEnvironmentVariable);
        List<string> warnings = [.. settings.Warnings, .. proxy];
        if (settings.Cluster.RunsTasks)
        {
            warnings.Insert(0, RealTaskSetup.WarningOf(settings.Cluster.IgnoresImages));
        }

        ConsoleSession.Warn(console, warnings, logger);
    }

    private static string DescribeInternalError(Exception error) =>
        $"stopped by an internal error: {error.GetType().Name}: "
        + error.Message.ReplaceLineEndings(" ");

    /// <returns>The exit code, and the last lines: the results, failing findings, the summary, and
    /// the outcome.</returns>
    private static (int ExitCode, string LastLines) Conclude(
        ClusterSeries clusters, ResultKeeper keeper, TimeSpan uptime)
    {
        // The page is written once more now, and only a written page shows its outcome.
        var failures = clusters.Exit.FindFailing(clusters.Findings);
        var lacksOtherFile = keeper.Failures.All.Any(failure => failure.File != RunFile.Report);
        var lines = keeper.Finish(listed: failures, Decide(lacksOtherFile));
        foreach (var finding in failures)
        {
            var severity = Severities.NameOf(finding.Severity);
            lines.Add(SafeText.Of($"{severity} {finding.Rule}: {finding.Message}"));
        }

        lines.AddRange(clusters.Current.Server.Notes.Summarize().Select(text => $"hint: {text}"));
        var summary = RunSummary.Describe(uptime, clusters.Summary);
        if (keeper.Results.Lint is { Findings.Count: > 0 } lint)
        {
            summary += $"; lint: {lint.Summarize()}";
        }

        lines.Add(summary);
        var outcome = Decide(hasBrokenFile: keeper.Failures.All is not []);
        if (outcome is not null)
        {
            lines.Add(outcome.Line);
        }

        return (outcome?.ExitCode ?? ExitCodes.Good, string.Join(Environment.NewLine, lines));

        RunOutcome? Decide(bool hasBrokenFile) => clusters.Exit.Decide(
            keeper.Results, clusters.Summary, clusters.Findings, hasBrokenFile);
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
            // No process has this id; the caller reports that to the user.
            return null;
        }
    }

    /// <returns>Watches the configuration file; null if there is none.</returns>
    private static ConfigurationWatcher? Watch(
        Settings settings,
        SavedSettings? saved,
        LiveConfiguration live,
        LoggingLevelSwitch level,
        RunLoggers loggers,
        bool reloadsOnHangUp)
    {
        if (settings.File is null || settings.Read is null || saved is null)
        {
            return null;
        }

        var logger = loggers.CreateLogger("MesosMock.Configuration");
        var reload = new ConfigurationReload(settings, saved, level, logger)
        {
            Read = settings.Read,
            Reconfigure = live.ApplyAsync,
        };
        return new ConfigurationWatcher(
            settings.File, reloadsOnHangUp, TimeProvider.System, reload.ReloadAsync);
    }
}
