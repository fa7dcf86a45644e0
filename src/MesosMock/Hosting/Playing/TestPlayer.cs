using System.Threading.Channels;
using MesosMock.Server.Control;
using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>Plays the scenario or <c>grade</c> check started with <c>--console</c>. Each cluster
/// stays open until the next one starts.</summary>
/// <param name="test">The test.</param>
/// <param name="plan">The framework's commands.</param>
/// <param name="console">Shows the current cluster.</param>
/// <param name="loggers">Creates the loggers.</param>
internal sealed class TestPlayer(
    IPlayable test, RunPlan plan, ConsoleHost console, ILoggerFactory loggers)
    : IClusterHost, IAsyncDisposable
{
    // A further request for a replay is refused while one waits.
    private readonly Channel<bool> _replays = Channel.CreateBounded<bool>(1);
    private TaskCompletionSource _cancelAsked = new();
    private volatile HostedCluster? _cluster;
    private volatile TaskCompletionSource<string?>? _freshCluster;
    private Scenario? _shown;

    /// <summary>A note for the user on what is playing before the requested test; null for
    /// none.</summary>
    public string? Note { get; set; }

    public Task<string?>? FreshCluster => _freshCluster?.Task;

    /// <summary>Plays the test of <c>--console</c>, and again whenever the user asks, until the
    /// mock stops.</summary>
    /// <param name="end">Completes when the user ends the run.</param>
    /// <returns>The outcome of the test's last run.</returns>
    public async Task<PlayOutcome> ServeAsync(Task end)
    {
        string? problem = null;
        while (true)
        {
            var endOrReplay = Task.WhenAny(end, _replays.Reader.WaitToReadAsync().AsTask());
            var outcome = problem is null
                ? await PlayAsync(endOrReplay)
                : new PlayOutcome(test.Entry.Id, Verdicts.Broken, problem);
            if (_cluster is { } cluster)
            {
                cluster.Checks.EndFirst(outcome);
                await Task.WhenAny(endOrReplay, cluster.Server.Fault);
                await ThrowIfFailedAsync(cluster);
            }

            if (end.IsCompleted)
            {
                return outcome;
            }

            _replays.Reader.TryRead(out _);
            problem = test.Reload();
            if (problem is null)
            {
                // A replay must not wait for a framework that ignores SIGTERM.
                _cluster?.Supervisor.Change(SchedulerChange.Kill);
            }
            else
            {
                // If the cluster's start was interrupted, there is no cluster in whose console to
                // show the error.
                var shown = _cluster ?? throw new IOException(problem);
                shown.Checks.ChangeFirst(run => run with { Steps = [] });
                console.Warn(problem);
                _freshCluster?.TrySetResult(problem);
            }
        }
    }

    /// <summary>Replaces the cluster. The first scenario on it starts the framework.</summary>
    /// <exception cref="IOException">The command of <c>--reset</c> has failed.</exception>
    public async Task<IScenarioRunner> StartAsync(
        MasterServerOptions options, CancellationToken cancellationToken)
    {
        await using var old = _cluster;
        var cluster = old is null
            ? await StartClusterAsync(options)
            : await old.ReplaceAsync(isReset: false, Detach, next => StartNextAsync(old, next));
        console.ShowSeed(options.Cluster.Seed);
        cluster.ShowIn(console);
        _freshCluster?.TrySetResult(null);
        return cluster.Watched.CreateRunner(
            plan with { OnProgress = progress => Show(progress, cluster) });

        Task<HostedCluster> StartNextAsync(HostedCluster before, MasterServerOptions next)
        {
            var isAsked = _freshCluster is { Task.IsCompleted: false };
            return StartClusterAsync(Inherit(isAsked ? next : before.PassIdOn(next), options));
        }

        void Detach()
        {
            console.Detach();
            _cluster = null;
        }

        async Task<HostedCluster> StartClusterAsync(MasterServerOptions own)
        {
            var framework = plan.Framework with { ClusterHost = this };
            var started = await HostedCluster.StartAsync(
                plan.Complete(own), framework, request: null, loggers, cancellationToken);
            _cluster = started;
            started.Checks.BeginTest(test.Entry, () => _cancelAsked.TrySetResult());
            return started;
        }
    }

    public async Task<bool> HasUserActedAsync() =>
        _cluster is { } cluster && await cluster.Watched.FindUserActionsAsync() is not [];

    /// <summary>Whether a scenario is the one that has played last.</summary>
    public bool Shows(Scenario scenario) => ReferenceEquals(scenario, _shown);

    /// <inheritdoc cref="GradePlan.HasStatePerMock"/>
    public bool HasStatePerMock() =>
        _cluster?.Supervisor.HasStatePerMock() ?? plan.Framework.NamesStatePerMock;

    public string? Replay(ObservedView view, long? story)
    {
        if (_cluster?.Checks.Runs is not [var first, ..] || FreshCluster?.IsCompleted == false)
        {
            return IClusterHost.IsStarting;
        }

        if (story is { } number && !(first.IsOfCommand && first.Owns(number)))
        {
            return "--console plays only its own test again; export the story to play it";
        }

        _freshCluster = new(TaskCreationOptions.RunContinuationsAsynchronously);
        return _replays.Writer.TryWrite(true) ? null : IClusterHost.IsStarting;
    }

    public string? Reset(bool keeps) =>
        $"--console shows one test; {SchedulerActions.Replay} plays it on a fresh cluster";

    public async ValueTask DisposeAsync()
    {
        _freshCluster?.TrySetResult(IClusterHost.NotStarted);
        if (_cluster is { } cluster)
        {
            _cluster = null;
            await cluster.DisposeAsync();
        }
    }

    /// <summary>Reuses the previous cluster's ports, so that remote consoles and a framework that
    /// the user started can reconnect. The user's changes to the expectation stay, too.</summary>
    private static MasterServerOptions Inherit(MasterServerOptions old, MasterServerOptions options)
    {
        var followers = options.Cluster.FollowerPorts
            .Select((_, index) => old.Cluster.FollowerPorts.ElementAtOrDefault(index));
        var cluster = old.Cluster.Changes.ApplyTo(options.Cluster);
        return options with
        {
            Predecessor = old.Predecessor,
            Port = old.Port,
            Cluster = cluster with { FollowerPorts = [.. followers] },
        };
    }

    private static async Task ThrowIfFailedAsync(HostedCluster cluster)
    {
        if (cluster.Server.Fault.IsCompleted)
        {
            throw new InvalidOperationException("the mock has failed", await cluster.Server.Fault);
        }
    }

    private async Task<PlayOutcome> PlayAsync(Task interruption)
    {
        using var stop = new CancellationTokenSource();
        _cancelAsked = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var playing = test.PlayAsync(this, stop.Token);
        if (await Task.WhenAny(playing, interruption, _cancelAsked.Task) != playing)
        {
            await stop.CancelAsync();
        }

        try
        {
            var outcome = await playing;
            return stop.IsCancellationRequested ? PlayOutcome.Cancelled : await WeighAsync(outcome);
        }
        catch (OperationCanceledException)
        {
            // The user has cancelled the test, asked for a replay, or quit.
            return PlayOutcome.Cancelled;
        }
    }

    /// <summary>A test is opened in the console in order to be paused and inspected, so doing that
    /// does not change its verdict.</summary>
    private async Task<PlayOutcome> WeighAsync(PlayOutcome outcome)
    {
        // If --reset has failed, grade reports that as a verdict, but there is no cluster in which
        // to show it.
        var cluster = _cluster ?? throw new IOException(outcome.Sentence);
        await ThrowIfFailedAsync(cluster);
        if (test.Played is not { } played)
        {
            return outcome;
        }

        var ofUser = await cluster.Watched.FindUserActionsAsync();
        var changes = ofUser.Where(action => !WatchedRun.IsDebugging(action));
        return WatchedRun.Weigh(outcome, played, changes);
    }

    private void Show(ScenarioProgress progress, HostedCluster cluster)
    {
        _shown = progress.Scenario;
        var repetition = progress.Scenario.Attempts.DescribeRepetition();
        var note = cluster.Advise(progress) ?? Note ?? progress.Surplus ?? repetition;
        cluster.Checks.ChangeFirst(run => run with
        {
            Framework = progress.Framework ?? run.Framework,
            State = Note is null ? CheckState.Playing : CheckState.Learning,
            Steps = progress.Steps,
            Note = note,
        });
    }
}
