using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>What agents in one condition have in common.</summary>
internal sealed record AgentLook(AgentCondition Condition, bool IsPermanent);

internal abstract record FailureOfAgent(Agent Agent) : ActiveFailure
{
    private const int NamesMax = 3;

    public sealed override object Target => Agent;

    protected static IEnumerable<Agent> AgentsOf(IEnumerable<ActiveFailure> failures) =>
        failures.Cast<FailureOfAgent>().Select(failure => failure.Agent);

    protected static void NoteFaults(IEnumerable<ActiveFailure> ended, ActionContext context) =>
        new TargetFaults(context, FaultTargetKind.Agent)
            .NoteGoingOn(AgentsOf(ended).Select(FaultSubject.Of));

    /// <param name="alike">The failures.</param>
    /// <param name="kind">Their kind.</param>
    /// <param name="write">Makes the text from the agents' names.</param>
    protected ActiveChange Name(
        IEnumerable<ActiveFailure> alike, ActiveChangeKind kind, Func<string, string> write)
    {
        string[] ids = [.. AgentsOf(alike).Select(SelectorMatcher.ShortIdOf)];
        var subject = ids.Length <= NamesMax ? string.Join(", ", ids) : $"{ids.Length:N0} agents";
        var line = $"{EndAction} {SelectorWriter.Write(TargetKind.Agent, ids)}";
        return new(kind, write(subject), line);
    }

    protected ActiveChange Name(IEnumerable<ActiveFailure> alike, AgentCondition condition)
    {
        var word = AgentConditions.WordOf(condition);
        var change = Name(alike, ActiveChangeKind.Agent, agents => $"{agents} {word}");
        return change with { Condition = condition };
    }
}

/// <summary>An agent is killed, partitioned or restarting.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="Outage">Null if the agent is away for another reason, such as a new master.</param>
internal sealed record ActiveOutage(Agent Agent, AgentOutage? Outage) : FailureOfAgent(Agent)
{
    public override string EndAction => "agents heal";

    /// <summary>Whether a later kill lies over this outage.</summary>
    private bool IsEarlier => !ReferenceEquals(Outage, Agent.Outage);

    private AgentCondition Condition =>
        IsEarlier && Outage is not null ? AgentConditions.Of(Outage.Kind) : Agent.View.Condition;

    private Instant? Until => IsEarlier ? Outage?.Return?.Due : Outage?.ReturnsAt;

    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator)
    {
        foreach (var agent in simulator.AgentTable.All)
        {
            if (!agent.IsReachable && agent.KeepsItsId)
            {
                yield return new ActiveOutage(agent, agent.Outage);
                if (simulator.AgentOutages.FindEarlier(agent) is { } earlier)
                {
                    yield return new ActiveOutage(agent, earlier);
                }
            }
        }
    }

    // Two outages with the same values are still two.
    public bool Equals(ActiveOutage? other) =>
        other?.Agent == Agent && ReferenceEquals(other.Outage, Outage);

    public override int GetHashCode() => Agent.Index;

    public override bool Acts(Simulator simulator) => Outage is not null
        && !Agent.AwaitsStandIn && simulator.AgentOutages.GoesOn(Agent, Outage);

    public override bool IsEndedByHeal(Simulator simulator) =>
        !IsEarlier && AgentAction.CanReturn(Agent);

    public override object? FindLook(Simulator simulator)
    {
        // Such an agent has tried to return while its machine was down for maintenance.
        var awaitsMachine = Agent is { Outage: null, IsPartitioned: false, Unavailability: { } };
        return AgentConditions.IsOutage(Condition) && !awaitsMachine
            ? new AgentLook(Condition, IsPermanent: Until is null)
            : null;
    }

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var until = alike.Cast<ActiveOutage>().Max(outage => outage.Until);
        return Name(alike, Condition) with { Until = until };
    }

    public override string? WhyNoEnd(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        AgentsOf(all).All(agent => WhyNoReturn(agent, context) is not null)
            ? WhyNoReturn(Agent, context)?.FormText
            : null;

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        NoteFaults(all, context);
        foreach (var (agent, outage) in all.Cast<ActiveOutage>())
        {
            if (outage is not null && WhyNoReturn(agent, context) is null)
            {
                context.Simulator.AgentOutages.TakeBack(agent, outage);
                if (agent.Outage is { } other)
                {
                    context.Details.StillIn = AgentConditions.Of(other.Kind);
                }
            }
        }
    }

    public override void Heal(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        foreach (var agent in AgentsOf(all))
        {
            context.Simulator.Agents.Return(agent);
        }
    }

    private static ActionSentence? WhyNoReturn(Agent agent, ActionContext context) =>
        MaintenanceAction.HasWindow(agent, context.Simulator)
            ? null
            : AgentRefusals.OfStart(agent, context);
}

/// <summary>An operator has drained or deactivated an agent, or will once a master leads.</summary>
internal sealed record ActiveDeactivation(Agent Agent, bool IsDrain) : FailureOfAgent(Agent)
{
    public override string EndAction => "agents reactivate";

    private AgentCondition Coming => IsDrain ? AgentCondition.Draining : AgentCondition.Deactivated;

    private AgentCondition Condition =>
        IsDrain && Agent.Drain is { IsComplete: true } ? AgentCondition.Drained : Coming;

    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        from agent in simulator.AgentTable.All
        where agent.IsDeactivated || agent.ComingConditions is not []
        from isDrain in (bool[])[true, false]
        let failure = new ActiveDeactivation(agent, isDrain)
        where failure.Acts(simulator)
        select failure;

    public override bool Acts(Simulator simulator)
    {
        var holds = IsDrain
            ? Agent.Drain is not null
            : Agent.IsDeactivatedAlone || Agent is { IsDeactivated: true, Drain: null };
        return Agent.KeepsItsId && (holds || Agent.ComingConditions.Contains(Coming));
    }

    public override bool IsEndedByHeal(Simulator simulator) => false;

    /// <summary>A drain says that its agent is deactivated, too.</summary>
    public override object? FindLook(Simulator simulator) =>
        !IsDrain && (this with { IsDrain = true }).Acts(simulator)
            ? null
            : new AgentLook(Condition, IsPermanent: true);

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var change = Name(alike, Condition);
        return change with { LineBesideHeal = change.EndLine };
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        var simulator = context.Simulator;
        context.Details.AwaitsLeader = !simulator.Masters.HasLeader;
        foreach (var failure in all.Cast<ActiveDeactivation>())
        {
            var agent = failure.Agent;
            agent.ComingConditions = [.. agent.ComingConditions.Where(one => one != Coming)];
            simulator.Masters.WaitingCalls.Make([agent], () => failure.EndNow(context), simulator);
        }
    }

    private void EndNow(ActionContext context)
    {
        // All waiting calls run together, and the one that was to begin this may have been dropped.
        Agent.ComingConditions = [];
        if (!Acts(context.Simulator))
        {
            return;
        }

        if (IsDrain)
        {
            context.Simulator.Agents.EndDrain(Agent);
        }
        else
        {
            context.Simulator.Agents.EndDeactivation(Agent);
        }

        context.Details.StillIn ??= AgentConditions.FindDeactivation(Agent.View);
    }
}

internal sealed record WithheldAgent(Agent Agent) : FailureOfAgent(Agent)
{
    public override string EndAction => "offers release";

    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        from agent in simulator.AgentTable.All
        where agent is { IsWithheld: true, KeepsItsId: true }
        select new WithheldAgent(agent);

    public override bool Acts(Simulator simulator) => Agent.IsWithheld && Agent.KeepsItsId;

    public override object FindLook(Simulator simulator) =>
        new AgentLook(AgentCondition.Withheld, IsPermanent: true);

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var change = Name(alike, ActiveChangeKind.Agent, agents => $"no offers from {agents}");
        return change with { Condition = AgentCondition.Withheld };
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        foreach (var agent in AgentsOf(all))
        {
            AgentAction.Release(agent, context.Simulator);
        }
    }
}

/// <summary>An action has scheduled maintenance for an agent.</summary>
internal sealed record ActiveMaintenance(Agent Agent, Unavailability? Window)
    : FailureOfAgent(Agent)
{
    public override string EndAction => "agents heal";

    private bool IsDown => Agent.WindowEnd is not null;

    /// <summary>Each snapshot asks, and a large cluster rarely has a schedule.</summary>
    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        simulator.Maintenance.Schedule.Windows.Count == 0
            ? []
            : from agent in simulator.AgentTable.All
              where MaintenanceAction.HasWindow(agent, simulator)
              select new ActiveMaintenance(agent, agent.WindowOfAction);

    public override bool Acts(Simulator simulator) =>
        Agent.WindowOfAction == Window && MaintenanceAction.HasWindow(Agent, simulator);

    public override object FindLook(Simulator simulator) => (ActiveChangeKind.Maintenance, IsDown);

    public override ActiveChange Describe(IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        var change = Name(
            alike,
            ActiveChangeKind.Maintenance,
            agents => IsDown ? $"{agents} in maintenance" : $"maintenance for {agents}");
        return change with
        {
            Until = AgentsOf(alike)
                .Min(agent => agent.WindowEnd?.Due ?? agent.WindowOfAction?.Start.ToInstant()),
        };
    }

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        NoteFaults(all, context);
        MaintenanceAction.CallOff(AgentsOf(all), context.Simulator);
    }
}
