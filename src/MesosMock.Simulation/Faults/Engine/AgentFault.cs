namespace MesosMock.Simulation.Faults;

/// <summary>A fault that causes outages of agents; healing ends the remaining outages.</summary>
internal abstract class AgentFault : Fault, IActiveFault
{
    private readonly List<(Agent Agent, AgentOutage Outage)> _caused = [];

    /// <summary>The outages that the fault has caused, and that go on.</summary>
    public IEnumerable<(Agent Agent, AgentOutage Outage)> Outages => _caused.Where(GoesOn);

    public override bool MayLinger => _caused.Exists(GoesOn);

    public static bool CanFail(Agent agent) => agent is { IsReachable: true, Outage: null };

    /// <summary>Whether a rule fails agents, and fires only when it is added.</summary>
    public static bool FiresAtOnce(FaultOptions rule) =>
        rule is { At: null, Every: null, IsArmed: true, DryRun: false }
        && FaultCatalogue.Find(rule.Fault) is { FailsAgents: true };

    public override void Heal()
    {
        foreach (var (agent, outage) in Outages)
        {
            Simulator.AgentOutages.TakeBack(agent, outage);
        }

        _caused.Clear();
    }

    public bool CanAct(in FaultSubject target) => target.Agent is { } agent && CanFail(agent);

    public virtual int? Wanted(int candidates) => null;

    public void Act(in FaultSubject target)
    {
        var agent = target.Agent!; // CanAct checked it
        _caused.RemoveAll(caused => !GoesOn(caused));
        Disrupt(agent, target);
        _caused.Add((agent, agent.Outage!)); // each fault of this kind begins an outage
    }

    protected abstract void Disrupt(Agent agent, in FaultSubject subject);

    private bool GoesOn((Agent Agent, AgentOutage Outage) caused) =>
        Simulator.AgentOutages.GoesOn(caused.Agent, caused.Outage);
}
