using MesosMock.Server.Control;
using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>One cluster of the mock process, with its <c>grade</c> checks and the framework's
/// process. A reset or a replay replaces all of it.</summary>
internal sealed partial class HostedCluster : IAsyncDisposable
{
    // The delay before the framework is given work, so that its own API can start, as in grade.
    private static readonly TimeSpan WorkDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly SupervisedMock _mock;
    private readonly FreshClusterRequest? _request;
    private readonly ILogger _logger;
    private readonly LiveChecks _live;
    private readonly BindingHost _tests;
    private readonly TaskCompletionSource<ITestHost> _testsReady;

    private HostedCluster(
        SupervisedMock mock,
        FrameworkPlan plan,
        FreshClusterRequest? request,
        TaskCompletionSource<ITestHost> testsReady,
        ILogger logger)
    {
        _mock = mock;
        _request = request;
        _logger = logger;
        _live = new LiveChecks(Server, Options, TimeProvider.System)
        {
            Supervisor = mock.Supervisor,
            FreshClusters = request,
        };
        Checks = new ConsoleChecks(_live);
        Watched = new WatchedRun(_live, ShowFailure);
        _tests = new BindingHost(_live, Checks, plan);
        _testsReady = testsReady;
    }

    public MasterServerOptions Options => _mock.Options;

    public MasterServer Server => _mock.Server;

    public ClientSetup Setup => _mock.Setup;

    public Supervisor Supervisor => _mock.Supervisor;

    public ConsoleChecks Checks { get; }

    /// <summary>Plays the story replay or the <c>--console</c> test with which this cluster
    /// begins.</summary>
    public WatchedRun Watched { get; }

    /// <summary>Like <see cref="FreshClusterRequest.Asked"/>; null if the caller replaces this
    /// cluster by itself.</summary>
    public Task<PlayedScenario?>? FreshClusterAsked => _request?.Asked;

    /// <summary>The cluster's stories, verdicts and findings.</summary>
    /// <param name="isTest">Whether the frameworks' health counts, which takes time to read.
    /// </param>
    public ResultSource ResultsOf(bool isTest) => new(
        async () => await Server.ReadAsync(cluster => ReadResults(cluster, isTest)),
        async () => await Server.TakeConsoleViewAsync());

    /// <param name="command">The words after <c>--</c>; null for none.</param>
    /// <param name="flags">How the framework is run.</param>
    /// <param name="variables">The values of <c>--env</c>; null for none.</param>
    public static FrameworkPlan PlanOf(
        IReadOnlyList<string>? command,
        FrameworkFlags flags,
        IReadOnlyList<KeyValuePair<string, string>>? variables = null)
    {
        var plan =
            new FrameworkPlan { Command = command, Flags = flags, Variables = variables ?? [] };
        var masked = plan.FindSecrets().MaskCommand(command ?? []);
        return plan with { CommandLine = Shell.Current.Join(masked.Words) };
    }

    /// <param name="options">The server.</param>
    /// <param name="settings">Has the framework's command and flags.</param>
    /// <param name="loggers">Creates the server's loggers.</param>
    /// <param name="cancellationToken">Ends the command of <c>--reset</c>.</param>
    /// <exception cref="IOException">The <c>--reset</c> command has failed.</exception>
    public static async Task<HostedCluster> StartAsync(
        MasterServerOptions options,
        Settings settings,
        ILoggerFactory loggers,
        CancellationToken cancellationToken)
    {
        var request = new FreshClusterRequest();
        var variables = settings.FrameworkVariables;
        var plan = PlanOf(settings.Framework, settings.FrameworkFlags, variables) with
        {
            CommandTimeMax = FrameworkPlan.CommandTimeUsual,
            ClusterHost = request,
            OnStartTrouble = new FrameworkLog(loggers.CreateLogger("MesosMock")).Write,
        };
        var cluster = await StartAsync(options, plan, request, loggers, cancellationToken);
        cluster._tests.Scenario = (Scenario?)settings.Scenario;
        await cluster._tests.SteerOffersAsync();
        return cluster;
    }

    /// <summary>Starts a cluster with the given plan for running the framework. Without a
    /// request, the plan says who replaces the cluster.</summary>
    public static async Task<HostedCluster> StartAsync(
        MasterServerOptions options,
        FrameworkPlan plan,
        FreshClusterRequest? request,
        ILoggerFactory loggers,
        CancellationToken cancellationToken)
    {
        var checkHost = new TaskCompletionSource<ICheckHost>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        var testHost = new TaskCompletionSource<ITestHost>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        options = options with
        {
            Checks = checkHost.Task,
            FindsFrameworkProcess = plan.Command is null,
            Tests = options.IsDrivenByTest ? testHost.Task : null,
        };
        var mock = await SupervisedMock.StartAsync(
            options, plan, loggers, TimeProvider.System, cancellationToken);
        var cluster =
            new HostedCluster(mock, plan, request, testHost, loggers.CreateLogger("MesosMock"));
        checkHost.SetResult(cluster.Checks);
        return cluster;
    }

    /// <summary>Puts a fresh cluster in this one's place. The connection that has asked for that
    /// stays open until this cluster is disposed.</summary>
    /// <param name="isReset">False for a replay.</param>
    /// <param name="detach">Ends the use of this cluster.</param>
    /// <param name="start">Starts the fresh cluster, given options for the same addresses.</param>
    /// <param name="configured">The options that a reset may return to; null for none.</param>
    public async Task<HostedCluster> ReplaceAsync(
        bool isReset,
        Action detach,
        Func<MasterServerOptions, Task<HostedCluster>> start,
        ClusterOptions? configured = null)
    {
        var handover = await Handover.BeginAsync(_mock, isReset);

        // What a scenario has set is not the user's.
        handover.Breakpoints = [.. handover.Breakpoints.Except(Watched.OwnBreakpoints)];
        if (Watched.HasSetExpectation)
        {
            handover.Changes = Options.Cluster.Changes;
        }

        if (_request is { ReturnsToConfiguration: true } && configured is not null)
        {
            handover.ReturnTo(configured);
        }

        detach();
        await EndChecksAsync();
        return await start(await handover.ReleaseAsync());
    }

    /// <summary>Gives this cluster's id to its successor. The client that has asked for a test has
    /// also asked for its further attempts.</summary>
    public MasterServerOptions PassIdOn(MasterServerOptions successor) =>
        successor.Predecessor is { } predecessor
            ? successor with { Predecessor = predecessor with { ClusterId = Server.ClusterId } }
            : successor;

    /// <summary>Shows this cluster in the console, and lets the user type at the framework's
    /// debugger prompt.</summary>
    public void ShowIn(ConsoleHost console)
    {
        console.OfferChecks(Checks);
        if (Supervisor.Process is { } process)
        {
            console.OfferDebugger(line => Supervisor.RunInBackground(
                token => process.TypeAsync(line).WaitAsync(token)));
            Supervisor.RunInBackground(token => StopAtPromptsAsync(process, token));
        }

        console.Attach(Server.Console, Server.Traffic, Server.Journal, Setup.Masters[0]);
    }

    /// <inheritdoc cref="ScenarioProgress.Advise"/>
    public string? Advise(ScenarioProgress progress) =>
        progress.Advise(Supervisor, ScenarioRunner.DescribeAddress(Setup));

    /// <summary>Starts the framework and gives it work, if the user gave commands for
    /// that.</summary>
    /// <param name="replay">The scenario that starts the framework and gives it work; null for
    /// none.</param>
    /// <param name="manual">Waits for the user to start the replay's framework; null if the mock
    /// has its command.</param>
    /// <param name="log">Receives the framework's output; null if a console shows the
    /// output.</param>
    public void StartFramework(PlayedScenario? replay, ManualStart? manual, FrameworkLog? log)
    {
        var supervisor = _mock.Supervisor;
        supervisor.OnLines = lines => log?.Write(lines);
        if (replay is not null)
        {
            supervisor.Keep(replay);
            if (DescribeLength(replay) is { } length)
            {
                log?.TellOfReplay(length);
            }

            Checks.BeginReplay(
                replay.Title,
                token => manual is null
                    ? ReplayAsync(replay, onPrepared: () => { }, log, token)
                    : ReplayByHandAsync(replay, manual, log, token),
                run => log?.Write(run));
        }
        else if (!_tests.StartsFramework)
        {
            supervisor.Process?.Change(SchedulerChange.Restart);
            if (supervisor.Flags.Work is not null && _tests.Scenario is not { NeedsWork: true })
            {
                supervisor.RunInBackground(GiveWorkAsync);
            }
        }

        // Accepts scenarios from tests only now: an earlier one would start the framework a second
        // time.
        _testsReady.TrySetResult(_tests);
    }

    /// <summary>Tells the client that asked for a fresh cluster that it runs.</summary>
    public void ConfirmFreshCluster() => _request?.Answer(problem: null);

    public async ValueTask DisposeAsync()
    {
        _request?.Answer(IClusterHost.NotStarted);
        await EndChecksAsync();
        await _mock.DisposeAsync();
    }

    private ClusterResults ReadResults(ObservedCluster cluster, bool isTest)
    {
        var observers = cluster.Observers;

        // This polls the judges, so it comes before the stories.
        var health = isTest ? observers.ObserveHealth() : [];
        var lint = observers.Linter?.View ?? LintView.Off;
        return new(cluster.Simulator.Started, observers.Stories.Views, Checks.Runs, lint)
        {
            Now = cluster.Now,
            Health = health,
            Jobs = observers.ObserveJobs(),
            HasCrashed = observers.Scheduler.View?.ExitCode is { } code and not 0
                && !observers.Scheduler.MayExit(code)
                && !observers.Stories.Views.Any(story => story.HasAllowedExit),
        };
    }

    private async Task EndChecksAsync()
    {
        Server.EndJumps();
        await Checks.DisposeAsync();

        // A fresh cluster must not wait for a framework that ignores SIGTERM, as in a debugger.
        var isReplaced = FreshClusterAsked is { IsCompleted: true };
        if (isReplaced || Supervisor.Process?.View.Prompt is not null)
        {
            _mock.Supervisor.Change(SchedulerChange.Kill);
        }
    }

    private Task<PlayOutcome> ReplayAsync(
        PlayedScenario replay,
        Action onPrepared,
        FrameworkLog? log,
        CancellationToken cancellationToken)
    {
        var player = new LiveReplay(replay, _live, Watched)
        {
            OnMiss = ShowMiss,
            OnPrepared = onPrepared,
            OnWithdrawn = ShowWithdrawalAsync,
        };
        string? lastRequest = null;
        return player.PlayAsync(Show, cancellationToken);

        void Show(ScenarioProgress progress)
        {
            if (progress.Request is { } request && request != lastRequest)
            {
                log?.TellOfReplay(request);
            }

            lastRequest = progress.Request;
            ShowReplay(replay, progress);
        }

        async Task ShowWithdrawalAsync(PlayOutcome outcome)
        {
            // The replay's first outcome must not overwrite this one.
            await Checks.Playing;
            Checks.EndFirst(outcome);
            log?.Write(Checks.Runs[0]);
        }
    }

    private async Task<PlayOutcome> ReplayByHandAsync(
        PlayedScenario replay,
        ManualStart manual,
        FrameworkLog? log,
        CancellationToken cancellationToken)
    {
        try
        {
            await manual.WaitAsync(ScenarioRunner.DescribeAddress(Setup), Ask, cancellationToken);
            return await ReplayAsync(replay, Admit, log, cancellationToken);
        }
        finally
        {
            manual.End();
        }

        void Ask(string advice)
        {
            var attempts = LiveReplay.Prepare(replay, _live.IsSupervised).Attempts;
            var note = attempts.DescribeRepetition() is { } why ? $"{why}; {advice}" : advice;
            Checks.ChangeFirst(run => run with { Note = note });
            log?.TellOfReplay(note);
        }

        // The scenario's commands may still be queued, and this empty question follows them.
        void Admit() => Server.Console.FindRefusals([], _ => manual.Admit());
    }

    private void ShowFailure(long story) => Checks.ChangeFirst(run =>
        run.IsOver ? run : run with { State = CheckState.Playing, Story = story, Note = null });

    private void ShowMiss(string sentence) =>
        Checks.ChangeFirst(run => run with { IsMiss = true, Note = sentence });

    private static string? DescribeLength(PlayedScenario replay) =>
        ReplayLength.Describe(replay.Duration) is { } length ? $"it takes {length}" : null;

    private void ShowReplay(PlayedScenario replay, ScenarioProgress progress)
    {
        var advice = Advise(progress);
        var start = advice ?? progress.Wait ?? "the failure comes next";
        var wait = progress.Wait;
        if (progress.Scenario.Attempts.DescribeRepetition() is { } repetition)
        {
            start = $"{repetition}; {start}";
            wait = wait is null ? null : $"{repetition}; {wait}";
        }

        if (DescribeLength(replay) is { } length)
        {
            start = $"{length}; {start}";
        }

        var timeLeft = progress.TimeLeft;
        if (progress is { Surplus: { } surplus, Wait: not null })
        {
            // A failure may not count, so the panel says why in place of "fails in 0:29".
            wait = $"{surplus}; {progress.Wait}";
            timeLeft = null;
        }

        if (progress.Request is { } request)
        {
            start = request;
            wait = request;
            timeLeft = null;
        }

        Checks.ChangeFirst(run => run with { Note = NoteOf(run), TimeLeft = timeLeft });

        string? NoteOf(CheckRun run) => run.State switch
        {
            CheckState.Learning => start,
            CheckState.Playing => wait,
            _ => null,
        };
    }

    /// <summary>Pauses the cluster while the framework waits at a debugger prompt.</summary>
    private async Task StopAtPromptsAsync(
        SchedulerProcess process, CancellationToken cancellationToken)
    {
        // The polls without a debugger prompt before the cluster resumes; the prompt disappears
        // briefly after each debugger command.
        const int PollsBeforeResume = 5;
        using var polls = new PeriodicTimer(PollInterval, TimeProvider.System);
        while (await polls.WaitForNextTickAsync(cancellationToken))
        {
            if (process.View.Prompt is null || await Server.ReadAsync(IsStopped))
            {
                continue;
            }

            await ActAsync(BreakActions.StopTime);
            var pollsWithoutPrompt = 0;
            while (pollsWithoutPrompt < PollsBeforeResume)
            {
                await polls.WaitForNextTickAsync(cancellationToken);
                pollsWithoutPrompt = process.View.Prompt is null ? pollsWithoutPrompt + 1 : 0;
            }

            if (await Server.ReadAsync(IsStoppedWithoutHit))
            {
                await ActAsync(BreakActions.ResumeTime);
            }
        }

        static bool IsStopped(ObservedCluster cluster) => cluster.Simulator.Breakpoints.IsStopped;

        static bool IsStoppedWithoutHit(ObservedCluster cluster) =>
            cluster.Simulator.Breakpoints is { IsStopped: true, Current: null };
    }

    private async Task ActAsync(string line)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Server.Console.Act(line, _ => done.SetResult());
        await Task.WhenAny(done.Task, Server.Fault);
    }

    private async Task GiveWorkAsync(CancellationToken cancellationToken)
    {
        while (!await Server.ReadAsync(HasSubscriber))
        {
            await Task.Delay(PollInterval, TimeProvider.System, cancellationToken);
        }

        await Task.Delay(WorkDelay, TimeProvider.System, cancellationToken);
        if (await _mock.Supervisor.WorkAsync(cancellationToken) is { } failure)
        {
            WorkFailed(failure);
        }
    }

    private static bool HasSubscriber(ObservedCluster cluster) =>
        cluster.Observers.Scheduler.HasSubscriber;

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Reason:l}")]
    private partial void WorkFailed(string reason);
}
