namespace MesosMock.Simulation.Faults;

/// <summary>A fault that causes outages of agents; healing ends the remaining outages.</summary>
internal abstract class AgentFault : Fault, IActiveFault
{
    private readonly List<Agent> _affected = [];

    public IReadOnlyList<Agent> Affected => _affected;

    public override bool MayLinger => _affected.Exists(agent => agent.Outage is not null);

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

    public bool CanAct(in FaultSubject target) =>
        target.Agent is { IsReachable: true, Outage: null };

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
