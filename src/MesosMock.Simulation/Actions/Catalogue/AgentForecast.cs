using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>Describes what will happen to the tasks of failing agents.</summary>
internal static class AgentForecast
{
    private const string NoTasks = "no task runs there";

    /// <summary>
    /// Predicts the effect of broken agent connections: frameworks without checkpointing lose their
    /// tasks at once, the others later, for example when the agent becomes unreachable.
    /// </summary>
    /// <param name="agents">The agents.</param>
    /// <param name="nextState">The state of a task that is lost later.</param>
    /// <param name="when">The time, in words.</param>
    public static string OfBreak(
        IReadOnlyList<Agent> agents, Func<ClusterTask, TaskState> nextState, string when)
    {
        var others = TaskForecast.Living(agents).Where(task => !LosesAtOnce(task));
        return Join(DescribeLostAtOnce(agents), TaskForecast.Of(others, nextState, when));
    }

    /// <summary>Predicts the effect of an agent restart: tasks keep running, except those of
    /// frameworks without checkpointing.</summary>
    public static string OfRestart(IReadOnlyList<Agent> agents)
    {
        var count = TaskForecast.Living(agents).Count(task => !LosesAtOnce(task));
        var survivors = count switch
        {
            0 => null,
            1 => "1 task runs on",
            _ => $"{count} tasks run on",
        };
        return Join(DescribeLostAtOnce(agents), survivors);
    }

    /// <summary>Predicts the effect of an agent failure in which all tasks are lost at the same
    /// time.</summary>
    public static string OfLoss(
        IReadOnlyList<Agent> agents, Func<ClusterTask, TaskState> nextState, string when) =>
        Join(TaskForecast.Of(TaskForecast.Living(agents), nextState, when));

    /// <summary>The state of a task when its agent becomes unreachable.</summary>
    public static TaskState UnreachableState(ClusterTask task) =>
        task.Framework.StateFor(TaskState.Unreachable);

    /// <summary>When the master marks an agent unreachable, if that is certain.</summary>
    public static string WhenUnreachable(ActionContext context) =>
        AgentParameters.DetectionIfCertain(context) is { } span
            ? TaskForecast.After(span)
            : "when the master gives it up";

    /// <summary>Whether an agent failure loses the task at once: its framework does not checkpoint,
    /// and the agent's socket will break.</summary>
    public static bool LosesAtOnce(ClusterTask task) =>
        task.Agent.IsReachable && !task.Framework.Info.Checkpoint;

    private static string? DescribeLostAtOnce(IReadOnlyList<Agent> agents)
    {
        var lost = TaskForecast.Living(agents).Where(LosesAtOnce);
        return TaskForecast.Of(lost, _ => TaskState.Lost, "at once");
    }

    private static string Join(params string?[] parts)
    {
        var text = string.Join("; ", parts.Where(part => part is not null));
        return text.Length > 0 ? text : NoTasks;
    }
}
