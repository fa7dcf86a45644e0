namespace MesosMock.Simulation.Faults;

/// <summary>A fault that causes outages of agents; healing ends the remaining outages.</summary>
internal abstract class AgentFault : Fault, IActiveFault
{
    private readonly List<Agent> _affected = [];

    public IReadOnlyList<Agent> Affected => _affected;

    public override bool MayLinger => _affected.Exists(agent => agent.Outage is not null);

    public static bool CanFail(Agent agent) => agent is { IsReachable: true, Outage: null };

    /// <summary>Whether a rule fails agents, and fires only when it is added.</summary>
    public static bool FiresAtOnce(FaultOptions rule) =>
        rule is { At: null, Every: null, IsArmed: true, DryRun: false }
        && FaultCatalogue.Find(rule.Fault) is { FailsAgents: true };

    public override void Heal()
    {
        foreach (var agent in _affected)
        {
            // Nothing to heal if the outage is over or the agent is gone permanently.
            if (agent is { IsPresent: true, Outage: not null })
            {
                Simulator.Agents.Return(agent);
            }
        }

        _affected.Clear();
    }

    public bool CanAct(in FaultSubject target) => target.Agent is { } agent && CanFail(agent);

    public virtual int? Wanted(int candidates) => null;

    public void Act(in FaultSubject target)
    {
        var agent = target.Agent!; // CanAct checked it
        _affected.RemoveAll(affected => affected.Outage is null);
        _affected.Add(agent);
        Disrupt(agent, target);
    }

    protected abstract void Disrupt(Agent agent, in FaultSubject subject);
}
