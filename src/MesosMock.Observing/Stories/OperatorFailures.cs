using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Observing.Stories;

/// <summary>Finds the action that does the same as a call of the operator API, so that the call
/// gets a story, and a test can repeat it.</summary>
internal sealed class OperatorFailures(IClusterFacts cluster)
{
    /// <summary>Call it before the master handles the call.</summary>
    /// <returns>Null unless the call takes an agent or a framework away.</returns>
    public FailureHit? Find(Call call) => call switch
    {
        { Type: CallType.MarkAgentGone, MarkAgentGone: { } gone } => OfAgent("gone", gone.AgentId),
        { Type: CallType.DrainAgent, DrainAgent: { } drain } =>
            OfAgent("drain", drain.AgentId, OptionsOf(drain)),
        { Type: CallType.DeactivateAgent, DeactivateAgent: { } deactivate } =>
            OfAgent("deactivate", deactivate.AgentId),
        { Type: CallType.StartMaintenance, StartMaintenance: { } start } =>
            OfAgents("remove", FindAgents(start.Machines), options: ""),
        { Type: CallType.UpdateMaintenanceSchedule, UpdateMaintenanceSchedule: { } update } =>
            update.Schedule.Windows.Select(OfWindow).FirstOrDefault(hit => hit is not null),
        { Type: CallType.Teardown, Teardown: { } teardown } => OfFramework(teardown.FrameworkId),
        _ => null,
    };

    private static string OptionsOf(DrainAgentCall drain)
    {
        var grace = AgentCalls.GraceOf(drain.MaxGracePeriod) is { } period
            ? $" --grace {DurationText.Format(period)}"
            : "";
        return drain.MarkGone is true ? $"{grace} --mark-gone" : grace;
    }

    private static FailureHit? OfAgents(string verb, IReadOnlyList<Agent> agents, string options)
    {
        if (agents is [])
        {
            return null;
        }

        var names = agents.Select(SelectorMatcher.ShortIdOf);
        var line = $"agents {verb} {SelectorWriter.Write(TargetKind.Agent, names)}{options}";
        return new(line, [.. agents.SelectMany(agent => agent.Tasks)]) { Agents = agents };
    }

    private FailureHit? OfAgent(string verb, AgentId id, string options = "") =>
        cluster.AgentTable.TryFind(id, out var agent) ? OfAgents(verb, [agent], options) : null;

    private FailureHit? OfWindow(Protocol.V1.Maintenance.Window window)
    {
        var agents = FindAgents(window.MachineIds)
            .FindAll(agent => cluster.FindWindow(agent) is null);
        var delay = window.Unavailability.Start.ToInstant() - cluster.Now;
        var options = $" --in {DurationText.Format(Durations.Max(delay, TimeSpan.Zero))}";
        if (window.Unavailability.Duration?.ToTimeSpan() is { Ticks: > 0 } length)
        {
            options += $" --for {DurationText.Format(length)}";
        }

        return OfAgents("maintenance", agents, options);
    }

    private FailureHit? OfFramework(FrameworkId id) =>
        cluster.FrameworkTable.Known.Find(id) is { } framework
            ? new($"frameworks remove framework:{SelectorMatcher.ShortIdOf(framework)}", [])
            : null;

    private List<Agent> FindAgents(IEnumerable<MachineId> machines)
    {
        var keys = machines.Select(MachineKey.Of).ToHashSet();
        var registered = cluster.AgentTable.All.Where(agent => agent.IsRegistered);
        return [.. registered.Where(agent => keys.Contains(MachineKey.Of(agent)))];
    }
}
