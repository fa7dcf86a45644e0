using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Timelines;

/// <summary>The states that the lanes of a timeline show for streams, agents and tasks.</summary>
internal static class LaneStates
{
    public const string Connected = "connected";
    public const string Disconnected = "away";
    public const string Killed = "dead";
    public const string NewId = "new id";
    public const string Registered = "registered";
    public const string Unreachable = "unreachable";

    public static readonly string Finished = EnumNames<TaskState>.Name(TaskState.Finished);

    public static Phase PhaseOf(ClusterTask task)
    {
        if (task.State.IsTerminal() && task.Place != TaskPlace.Unreachable)
        {
            return Phase.Ended;
        }

        if (task.Place != TaskPlace.Tracked || task.State == TaskState.Unreachable)
        {
            return Phase.Away;
        }

        return task.State == TaskState.Running ? Phase.Well : Phase.Changing;
    }

    public static string Of(Agent agent) => SelectorMatcher.StatesOf(agent).First();

    /// <summary>Whether an agent is in reach, but an operator has taken it out of use.</summary>
    public static bool IsDeactivated(string state) =>
        state is "draining" or "drained" or "deactivated";

    /// <summary>A state as people see it, such as <c>FAILED</c> for <c>TASK_FAILED</c>. JSON
    /// reports have the state itself.</summary>
    public static string WordOf(string state) => state switch
    {
        Disconnected => "disconnected",
        Killed => AgentConditions.WordOf(AgentCondition.Killed),
        _ => AgentConditions.WordOf(state).Replace("TASK_", "", StringComparison.Ordinal),
    };
}
