using MesosMock.Simulation.Emulation;

namespace MesosMock.Scenarios.Live;

/// <summary>Adapts the mock's own configuration to a replay. Ratios, rules and faults that the
/// scenario has left out would add other failures to the one that it repeats.</summary>
/// <param name="played">The scenario.</param>
internal sealed class ReplayCluster(PlayedScenario played)
{
    private readonly ClusterOptions _wanted =
        LiveReplay.Read(played).Scenario!.Server.Cluster; // FreshClusterRequest has checked it

    public LiveOptions Adapt(LiveOptions configured)
    {
        var live = ConfiguredFailures.HasRatiosOrRules(LiveOptions.Of(_wanted))
            ? configured
            : ConfiguredFailures.WithoutRatiosAndRules(configured);
        DurationDistribution[] stagings =
            [live.TaskState.DelayTaskStaging, _wanted.TaskState.DelayTaskStaging];
        var staging = stagings.OrderByDescending(delay => delay.Sample(0)).First();
        return live with
        {
            Faults = _wanted.Faults,
            TaskState = live.TaskState with { DelayTaskStaging = staging },
        };
    }
}
