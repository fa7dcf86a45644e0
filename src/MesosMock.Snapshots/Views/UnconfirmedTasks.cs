using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Views;

/// <summary>The tasks whose state is only the last one that a dead or cut-off agent has reported,
/// and when the master will notice. Whatever draws or counts a task asks here.</summary>
internal static class UnconfirmedTasks
{
    public const string Word = "unconfirmed";

    /// <summary>What stands beside such a task in place of its state. The cause says more there
    /// than <see cref="Word"/>, which reads as "not reconciled yet".</summary>
    public static string CauseOf(AgentView? agent) =>
        agent is { Condition: AgentCondition.Killed } ? "agent down" : "agent away";

    public static bool Has(TaskView task, AgentView? agent) =>
        agent is { IsOutOfContact: true } && IsLive(task);

    public static bool Has(TaskView task, ClusterView view) =>
        Has(task, view.FindAgent(task.AgentId));

    /// <summary>Whether a task runs on a live agent that a new master has not heard from yet.
    /// </summary>
    public static bool RunsUnknown(TaskView task, AgentView agent) =>
        !agent.IsOutOfContact && agent.UnknownTasks.Contains(task);

    /// <summary>The tasks that run, whether or not a master knows them, and those that are
    /// unconfirmed until the master notices.</summary>
    public static (int Running, int Unconfirmed) Count(ClusterView view)
    {
        var running = view.Frameworks.Sum(one => one.RunningTasks) + view.UnknownTaskCount;
        var unconfirmed = 0;
        foreach (var agent in view.AllAgents.Where(IsUnnoticed))
        {
            running -= agent.Tasks.Count(task => task.State == TaskState.Running);
            unconfirmed += agent.Tasks.Count(IsLive) + agent.UnknownTaskCount;
        }

        return (running, unconfirmed);
    }

    /// <summary>How many of a framework's running tasks are not unconfirmed.</summary>
    public static int CountRunning(FrameworkView framework, ClusterView view) =>
        framework.RunningTasks - view.AllAgents.Where(IsUnnoticed).Sum(agent => agent.Tasks.Count(
            task => task.State == TaskState.Running && task.FrameworkId == framework.Id));

    /// <summary>What ends an agent's outage next: the master marks it unreachable, or it returns.
    /// </summary>
    /// <returns>The wordings, the longest first; none if neither is to come.</returns>
    public static string[] OutlookOf(AgentView agent, ClusterView view)
    {
        var back = agent.ReturnsAt is { } time
            ? $"back in {SpanText.Countdown(time - view.Now)}"
            : null;
        if (IsUnnoticed(agent) && OutageDetection.Find(agent, view) is { } at)
        {
            var left = SpanText.Countdown(at - view.Now);
            var usual = $"unreachable in {left}";
            var whole = back is null ? $"marked {usual}" : $"{usual}, {back}";
            string[] wordings = [whole, usual, $"noticed in {left}", $"timeout {left}"];
            return agent.Status == AgentStatus.Awaited && back is null
                ? [$"{whole}, by the new master's agent_reregister_timeout", .. wordings]
                : wordings;
        }

        if (back is not null)
        {
            var isMissed = IsUnnoticed(agent) && view.HasLeader;
            return isMissed ? [$"{back}, before the master notices", back] : [back];
        }

        if (!IsUnnoticed(agent))
        {
            return [];
        }

        // A new master starts its timeout only when it leads.
        return view.HasLeader
            ? ["not marked unreachable; time unknown", "timeout unknown", "time unknown"]
            : ["not noticed until a master leads", "no master leads", "no leader"];
    }

    /// <summary>Such as <c>unconfirmed: S1 killed, marked unreachable in 0:41</c>.</summary>
    /// <returns>Null unless the task is unconfirmed.</returns>
    public static string? Explain(TaskView task, ClusterView view)
    {
        if (view.FindAgent(task.AgentId) is not { } agent || !Has(task, agent))
        {
            return null;
        }

        var state = agent.Condition == AgentCondition.Awaited
            ? "silent"
            : AgentConditions.WordOf(agent.Condition);
        var outlook = OutlookOf(agent, view) is [var whole, ..] ? $", {whole}" : "";
        return $"{Word}: {ShortId.Of(agent.Id.Value)} {state}{outlook}";
    }

    private static bool IsUnnoticed(AgentView agent) =>
        agent.Status != AgentStatus.Unreachable && agent.IsOutOfContact;

    private static bool IsLive(TaskView task) => task.State
        is TaskState.Staging or TaskState.Starting or TaskState.Running or TaskState.Killing;
}
