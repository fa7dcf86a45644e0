namespace MesosMock.Scenarios.Supervision;

/// <summary>Ends a mock, and carries what the user has set to the fresh one on the same ports. Both
/// a reset and a replay use it.</summary>
internal sealed class Handover
{
    private readonly SupervisedMock _old;
    private readonly Predecessor _predecessor;
    private ClusterOptions _cluster;

    private Handover(SupervisedMock old, ObservedCluster cluster, bool isReset)
    {
        var simulator = cluster.Simulator;
        _old = old;
        _cluster = old.Options.Cluster;
        Changes = simulator.Options.Changes;
        Breakpoints = [.. simulator.Breakpoints.All.Select(breakpoint => breakpoint.Text)];
        var origin = cluster.Observers.Scheduler.Origin;
        var resets = isReset ? origin.Resets + 1 : origin.Resets;
        if (old.Supervisor.Process is not null)
        {
            _predecessor = new(ClusterOrigin.None with { Resets = resets });
            return;
        }

        // A framework that the mock does not end may come back with its id. The same seed would
        // give that id to the next framework, and the two would fight over it.
        var table = simulator.FrameworkTable;
        var ids = table.Known.Where(known => !known.IsPhantom).Select(known => known.Id);
        var earlier = origin.EarlierFrameworks.Union(ids);
        _predecessor = new(new(resets, [.. earlier.TakeLast(ClusterOrigin.EarlierFrameworksMax)]))
        {
            NextFramework = (old.Options.Predecessor?.NextFramework ?? 0) + table.Seen,
        };
    }

    /// <summary>The changes of the expectation that the fresh mock gets.</summary>
    public ExpectationChanges Changes { get; set; }

    /// <summary>The expressions of the breakpoints that the fresh mock gets.</summary>
    public IReadOnlyList<string> Breakpoints { get; set; }

    /// <summary>Reads what is to stay, and ends the requests that wait for the cluster.</summary>
    /// <param name="old">The mock. Dispose it after the fresh one has started, since it still has
    /// to answer the request for that.</param>
    /// <param name="isReset">False for a replay.</param>
    public static async Task<Handover> BeginAsync(SupervisedMock old, bool isReset)
    {
        var action = isReset ? ClusterActions.Reset : SchedulerActions.Replay;
        old.Server.EndJumps();
        await old.Server.EndWaitsAsync(action).ConfigureAwait(false);
        return await old.Server.ReadAsync(cluster => new Handover(old, cluster, isReset))
            .ConfigureAwait(false);
    }

    /// <summary>Carries nothing over that the user has set, so that no test inherits it.</summary>
    /// <param name="configured">The options that the configuration gives a cluster.</param>
    public void ReturnTo(ClusterOptions configured)
    {
        Changes = configured.Changes;
        Breakpoints = [];

        // The old cluster's options have the changes that it has taken over itself.
        _cluster = _cluster with { Design = configured.Design, TaskRules = configured.TaskRules };
    }

    /// <summary>Ends the old mock's processes and cluster.</summary>
    /// <returns>The options for the fresh mock.</returns>
    public async Task<MasterServerOptions> ReleaseAsync()
    {
        await _old.Supervisor.DisposeAsync().ConfigureAwait(false);
        var options = _old.Options with { Cluster = Changes.ApplyTo(_cluster) };
        return await _old.Server
            .HandOverAsync(options, _predecessor with { Breakpoints = Breakpoints })
            .ConfigureAwait(false);
    }
}
