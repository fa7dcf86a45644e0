namespace MesosMock.Simulation.Actions;

/// <summary>Lets an action that stands for an operator's call wait until a master leads.</summary>
internal static class OperatorAction
{
    /// <param name="call">The action.</param>
    /// <param name="coming">The condition that it gives an agent, if an undo can end that.</param>
    public static AgentAction Of(AgentAction call, AgentCondition? coming = null) => new(call.Info)
    {
        // Do not refuse the action while an operator call for this agent still waits for a leader,
        // since that call may make the action possible.
        Refuse = (agent, context) => context.Simulator.Masters.WaitingCalls.Concern(agent)
            ? null
            : call.Refuse(agent, context),
        Forecast = (agents, context) =>
            context.Simulator.Masters.HasLeader ? call.Forecast(agents, context) : null,
        Prepare = (agents, context) =>
        {
            context.Details.AwaitsLeader = !context.Simulator.Masters.HasLeader;
            call.Prepare(agents, context);
        },
        Act = (agent, context) =>
        {
            // A call without a condition of its own ends the coming ones.
            agent.ComingConditions =
                coming is { } condition ? [.. agent.ComingConditions, condition] : [];
            context.Simulator.Masters.WaitingCalls.Make(
                [agent], () => ActIfPossible(call, agent, context), context.Simulator);
        },
        Begins = call.Begins,
        Opposite = call.Opposite,
    };

    private static void ActIfPossible(AgentAction call, Agent agent, ActionContext context)
    {
        // All waiting calls run together.
        agent.ComingConditions = [];
        if (call.Refuse(agent, context) is { Text: var reason })
        {
            context.Simulator.Warn($"Dropping the delayed action '{call.Info.Name}': {reason}");
            return;
        }

        call.Act(agent, context);
    }
}
