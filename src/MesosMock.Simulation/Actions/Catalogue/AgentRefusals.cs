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

    /// <summary>The agent's state, such as <c>agent S2 is unreachable</c>.</summary>
    public static ActionSentence OfState(Agent agent)
    {
        // An agent's absence matters more than its being drained or deactivated.
        var states = SelectorMatcher.StatesOf(agent);
        var state = agent.IsConnected ? states.First() : states.Last();
        return WithCondition(agent, $"agent {NameOf(agent)} is {state}", asked: null);
    }

    /// <param name="agent">The agent.</param>
    /// <param name="asked">The condition that the action would give it.</param>
    public static ActionSentence Already(Agent agent, AgentCondition asked) =>
        WithCondition(agent, $"{OfState(agent).Text} already", asked);

    public static ActionSentence OfKilled(Agent agent) =>
        WithCondition(agent, $"agent {NameOf(agent)} is dead already", AgentCondition.Killed);

    public static ActionSentence ForGood(Agent agent) => $"{OfState(agent).Text} for good";

    public static ActionSentence OfActive(Agent agent, string state) =>
        new ActionSentence($"agent {NameOf(agent)} is {state} already").OfActiveFailure();

    public static ActionSentence OfWell(Agent agent) => new(
        $"agent {NameOf(agent)} is well already",
        new SentenceFacts.NoFailure(TargetKind.Agent, NameOf(agent)));

    private static ActionSentence? OfStandIn(Agent agent) => agent.AwaitsStandIn
        ? $"the mesos-agent process of agent {NameOf(agent)} does not run; start or resume it"
        : null;

    /// <summary>The text has the state that the master sees, and screens the actual one.</summary>
    private static ActionSentence WithCondition(Agent agent, string text, AgentCondition? asked)
    {
        var condition = agent.View.Condition;
        var word = AgentConditions.WordOf(condition);
        return new(text, new SentenceFacts.OfAgent(NameOf(agent), word, condition == asked))
        {
            Remedy = AgentConditions.IsOutage(condition) ? Remedy.EndFailure : Remedy.None,
        };
    }

    private static string NameOf(Agent agent) => SelectorMatcher.ShortIdOf(agent);
}
