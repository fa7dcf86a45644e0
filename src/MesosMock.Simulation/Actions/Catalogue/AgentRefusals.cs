namespace MesosMock.Simulation.Actions;

/// <summary>Why an action does not apply to an agent. A reason is null if it does.</summary>
internal static class AgentRefusals
{
    public static ActionSentence? UnlessReachable(Agent agent) =>
        agent.IsReachable ? null : OfState(agent);

    public static ActionSentence? UnlessPresent(Agent agent) =>
        agent.IsPresent ? null : OfState(agent);

    /// <summary>Why an agent cannot come back now.</summary>
    public static ActionSentence? OfStart(Agent agent, ActionContext context)
    {
        if (context.Simulator.Maintenance.IsDown(MaintenancePlan.MachineOf(agent)))
        {
            return $"the machine of agent {NameOf(agent)} is down for maintenance";
        }

        return OfEnded(agent) ?? OfStandIn(agent);
    }

    /// <summary>Also refuses an agent that the master still lists, but that a new agent on its host
    /// has replaced.</summary>
    public static ActionSentence? OfEnded(Agent agent) => agent.IsPresent && agent.IsReplaced
        ? $"agent {NameOf(agent)} has come back under a new id"
        : UnlessPresent(agent);

    /// <summary>The agent's condition, such as <c>agent S2 is partitioned</c>.</summary>
    public static ActionSentence OfState(Agent agent)
    {
        var condition = agent.View.Condition;
        return new($"agent {NameOf(agent)} is {AgentConditions.WordOf(condition)}")
        {
            Remedy = AgentConditions.IsOutage(condition) ? Remedy.EndFailure : Remedy.None,
        };
    }

    /// <param name="agent">The agent.</param>
    /// <param name="asked">The condition that the action would give it.</param>
    public static ActionSentence Already(Agent agent, AgentCondition asked)
    {
        var state = OfState(agent);
        var isAsAsked = agent.View.Condition == asked;
        return isAsAsked ? state with { Text = $"{state.Text} already" } : state;
    }

    public static ActionSentence ForGood(Agent agent) => $"{OfState(agent).Text} for good";

    public static ActionSentence OfActive(Agent agent, string state) =>
        new ActionSentence($"agent {NameOf(agent)} is {state} already").OfActiveFailure();

    public static ActionSentence OfWell(Agent agent) =>
        $"agent {NameOf(agent)} has no failure to undo";

    private static ActionSentence? OfStandIn(Agent agent) => agent.AwaitsStandIn
        ? $"the mesos-agent process of agent {NameOf(agent)} does not run; start or resume it"
        : null;

    private static string NameOf(Agent agent) => SelectorMatcher.ShortIdOf(agent);
}
