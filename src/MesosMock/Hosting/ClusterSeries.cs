using MesosMock.Simulation;
using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>The clusters of one mock process: the first one, and a fresh one for each replay of a
/// story.</summary>
/// <param name="first">The first cluster, which this object ends.</param>
/// <param name="settings">The configuration of the run.</param>
/// <param name="console">Shows the current cluster; null in a headless run.</param>
/// <param name="loggers">Creates the loggers.</param>
/// <param name="keeper">Gets the results of each cluster.</param>
internal sealed class ClusterSeries(
    HostedCluster first,
    Settings settings,
    ConsoleHost? console,
    ILoggerFactory loggers,
    ResultKeeper keeper)
    : IAsyncDisposable
{
    private ClusterSummary? _earlierSummary;

    /// <summary>The totals of all clusters; only read them after the last command.</summary>
    public ClusterSummary Summary => RunSummary.Add(_earlierSummary, Current.Server.Summary);

    public HostedCluster Current { get; private set; } = first;

    /// <summary>The first cluster, the only one that writes the file of <c>--record</c> and the
    /// journal's file.</summary>
    public HostedCluster First { get; } = first;

    public LiveConfiguration Configuration { get; } =
        new(first.Server, LiveOptions.Of(settings.Cluster));

    private DemoControl Demo => field ??= new(settings, this, loggers.CreateLogger("MesosMock"));

    /// <summary>Starts the frameworks and shows the cluster, until the mock stops.</summary>
    /// <param name="end">Completes when the user ends the run.</param>
    /// <param name="cancellationToken">Ends the command of <c>--reset</c>.</param>
    /// <returns>The internal error that ended the run; null for none.</returns>
    public async Task<Exception?> ServeAsync(Task end, CancellationToken cancellationToken)
    {
        await BeginAsync(replay: null);
        while (true)
        {
            Task?[] reasons = [end, Current.Server.Fault, Current.ReplayAsked];
            await FollowResultsAsync(Task.WhenAny(reasons.OfType<Task>()));
            if (Current.Server.Fault.IsCompleted)
            {
                return await Current.Server.Fault;
            }

            if (end.IsCompleted || Current.ReplayAsked is not { } replayAsked)
            {
                return null;
            }

            await using var old = Current;
            var replay = await replayAsked;
            await ReplaceClusterAsync(new ReplayCluster(replay), cancellationToken);
            _earlierSummary = RunSummary.Add(_earlierSummary, old.Server.Summary);
            await BeginAsync(replay);

            // Waits for the framework's process to start, since the action that follows a story's
            // replay may act on it.
            var start = Current.Supervisor.Process?.FirstStart ?? Task.CompletedTask;
            await Task.WhenAny(start, Current.Checks.Playing, end);
            old.ConfirmReplay();
        }
    }

    public ValueTask DisposeAsync() => Current.DisposeAsync();

    /// <summary>Keeps the current cluster's results until it is about to end. They are read before
    /// its framework is ended, which is no failure.</summary>
    private async Task FollowResultsAsync(Task end)
    {
        // A thread that reads an idle cluster may have to run it, so that is left to the pool.
        var following = Task.Run(() => keeper.FollowAsync(Current.Results, end));
        await end;
        Current.Server.EndJumps();
        try
        {
            await following;
        }
        catch (Exception) when (Current.Server.Fault.IsCompleted)
        {
            // The simulator has failed, which the caller reports.
        }
    }

    private async Task BeginAsync(PlayedScenario? replay)
    {
        await Demo.PrepareAsync();
        var log = console is null ? new FrameworkLog(loggers.CreateLogger("MesosMock")) : null;
        Current.StartFramework(replay, log);

        if (console is not null)
        {
            console.OfferDemo(Demo);
            Current.ShowIn(console);
        }
    }

    private async Task ReplaceClusterAsync(
        ReplayCluster replay, CancellationToken cancellationToken)
    {
        await Current.ReplaceAsync(() => console?.Detach(), StartAsync);

        async Task<HostedCluster> StartAsync(MasterServerOptions options)
        {
            var live = replay.Adapt(Configuration.Configured);
            options = options with { Cluster = options.Cluster.With(live) };
            Current = await HostedCluster.StartAsync(options, settings, loggers, cancellationToken);
            await Configuration.MoveToAsync(Current.Server, live);
            return Current;
        }
    }
}
