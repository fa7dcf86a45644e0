using MesosMock.Simulation;
using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>The clusters of one mock process: the first one, and a fresh one for each reset and
/// each replay.</summary>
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
    private readonly ClusterOptions _firstOptions = first.Options.Cluster;
    private ClusterSummary? _earlierSummary;
    private IReadOnlyList<Finding> _findingsBeforeResets = [];

    /// <summary>The totals of all clusters; only read them after the last command.</summary>
    public ClusterSummary Summary => RunSummary.Add(_earlierSummary, Current.Server.Summary);

    public HostedCluster Current { get; private set; } = first;

    /// <summary>The findings that decide the exit code, from before the mock has ended the
    /// framework. A replay takes the place of its cluster's findings, since it tests newer code.
    /// </summary>
    public LintView Findings => RunResults.Join(_findingsBeforeResets, keeper.Results.NewestLint);

    public RunExit Exit { get; } = new(settings, hasConsole: console is not null);

    public LiveConfiguration Configuration { get; } =
        new(first.Server, LiveOptions.Of(settings.Cluster));

    /// <summary>What the run has saved to its configuration file; null without one.</summary>
    public SavedSettings? Saved { get; init; }

    private DemoControl Demo => field ??= new(settings, this, loggers.CreateLogger("MesosMock"));

    /// <summary>Starts the frameworks and shows the cluster, until the mock stops.</summary>
    /// <param name="end">Completes when the user ends the run.</param>
    /// <param name="cancellationToken">Ends the command of <c>--reset</c>.</param>
    /// <returns>The internal error that ended the run; null for none.</returns>
    public async Task<Exception?> ServeAsync(Task end, CancellationToken cancellationToken)
    {
        await BeginAsync(replay: null, manual: null);
        while (true)
        {
            Task?[] reasons = [end, Current.Server.Fault, Current.FreshClusterAsked];
            await FollowResultsAsync(Task.WhenAny(reasons.OfType<Task>()));
            if (Current.Server.Fault.IsCompleted)
            {
                return await Current.Server.Fault;
            }

            if (end.IsCompleted || Current.FreshClusterAsked is not { } asked)
            {
                return null;
            }

            await ReplaceClusterAsync(await asked, end, cancellationToken);
        }
    }

    public ValueTask DisposeAsync() => Current.DisposeAsync();

    /// <summary>Keeps the current cluster's results until it is about to end. They are read before
    /// its framework is ended, which is no failure.</summary>
    private async Task FollowResultsAsync(Task end)
    {
        // A thread that reads an idle cluster may have to run it, so that is left to the pool.
        var source = Current.ResultsOf(Exit.IsTest);
        var following = Task.Run(() => keeper.FollowAsync(source, end));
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

    private async Task BeginAsync(PlayedScenario? replay, ManualStart? manual)
    {
        await Demo.PrepareAsync();
        var log = console is null ? new FrameworkLog(loggers.CreateLogger("MesosMock")) : null;
        Current.StartFramework(replay, manual, log);

        if (console is not null)
        {
            console.OfferDemo(Demo);
            Current.ShowIn(console);
        }
    }

    /// <param name="replay">Null for a reset.</param>
    /// <param name="end">Completes when the user ends the run.</param>
    /// <param name="cancellationToken">Ends the command of <c>--reset</c>.</param>
    private async Task ReplaceClusterAsync(
        PlayedScenario? replay, Task end, CancellationToken cancellationToken)
    {
        await using var old = Current;
        var isByHand = replay is not null && old.Supervisor.Process is null;
        ManualStart? manual = null;
        var configured = Saved?.Expectation.ApplyTo(_firstOptions) ?? _firstOptions;
        await old.ReplaceAsync(
            isReset: replay is null, () => console?.Detach(), StartAsync, configured);

        // The old cluster's timers run until it is disposed, so only its loop may read it.
        var summary = await old.Server.ReadAsync(cluster => cluster.Summary);
        _earlierSummary = RunSummary.Add(_earlierSummary, summary);
        if (replay is null)
        {
            _findingsBeforeResets = Findings.Findings;
        }

        await BeginAsync(replay, manual);

        // Waits for the framework's process to start, since the next action may act on it.
        if (Current.Supervisor.Process is { } process)
        {
            var given = replay is null ? process.SettleAsync() : Current.Checks.Playing;
            await Task.WhenAny(process.FirstStart, given, end);
        }

        old.ConfirmFreshCluster();

        async Task<HostedCluster> StartAsync(MasterServerOptions options)
        {
            var live = Configuration.Configured;
            if (replay is null)
            {
                Demo.Reset();
            }
            else
            {
                live = new ReplayCluster(replay).Adapt(live);
            }

            var earlier = options.Predecessor?.Origin.EarlierFrameworks ?? [];
            manual = isByHand ? new(earlier, replay?.Framework) : null;
            options = options with
            {
                Cluster = options.Cluster.With(live),
                SubscribeGate = manual is null ? null : manual.AdmitAsync,
            };
            options = replay is { Misses: not [] } ? old.PassIdOn(options) : options;
            Current = await HostedCluster.StartAsync(options, settings, loggers, cancellationToken);
            await Configuration.MoveToAsync(Current.Server, live);
            return Current;
        }
    }
}
