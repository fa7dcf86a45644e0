namespace MesosMock.Simulation.Actions;

/// <summary>What actions switch on at an agent, and how an undo ends each alone.</summary>
internal static class AgentEffects
{
    public static ActionEffect? OfOutage(Agent agent, ActionContext context)
    {
        if (agent.Outage is not { } outage)
        {
            return null;
        }

        var outages = context.Simulator.AgentOutages;
        return new(() => !agent.AwaitsStandIn && outages.GoesOn(agent, outage))
        {
            End = details =>
            {
                outages.TakeBack(agent, outage);
                if (agent.Outage is { } earlier)
                {
                    details.StillIn = AgentConditions.Of(earlier.Kind);
                }
            },
        };
    }

    public static ActionEffect OfDrain(Agent agent, ActionContext context)
    {
        var simulator = context.Simulator;
        const AgentCondition Draining = AgentCondition.Draining;
        return new(() => agent.KeepsItsId
            && (agent.Drain is not null || agent.ComingConditions.Contains(Draining)))
        {
            Condition = Draining,
            End = details =>
            {
                simulator.Agents.EndDrain(agent);
                details.StillIn ??= agent.IsDeactivated ? AgentCondition.Deactivated : null;
            },
        };
    }

    public static ActionEffect OfDeactivation(Agent agent, ActionContext context)
    {
        var simulator = context.Simulator;
        const AgentCondition Deactivated = AgentCondition.Deactivated;
        return new(() => agent.KeepsItsId
            && (agent.IsDeactivatedAlone || agent.ComingConditions.Contains(Deactivated)))
        {
            Condition = Deactivated,
            End = details =>
            {
                simulator.Agents.EndDeactivation(agent);
                details.StillIn ??= AgentConditions.FindDeactivation(agent.View);
            },
        };
    }

    /// <summary>Brings an agent back, whatever has failed it.</summary>
    public static void EndAllOutages(Agent agent, ActionContext context)
    {
        var simulator = context.Simulator;
        if (simulator.AgentOutages.FindEarlier(agent) is { Kind: AgentOutageKind.Partitioned })
        {
            context.Details.AlsoEnded.Add($"partition of {SelectorMatcher.ShortIdOf(agent)}");
        }

        simulator.Agents.Return(agent);
    }
}
