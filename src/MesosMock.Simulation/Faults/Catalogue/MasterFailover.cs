using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class MasterFailover : Fault, IActiveFault, ISubscribeFault
{
    private static readonly TypedParameter<DurationDistribution> Gap = Parameter.Duration(
        "gap", "5s", "Until the next master answers calls; before, it refuses them with 503.");

    private static readonly TypedParameter<DurationDistribution> AgentsBack = Parameter.Duration(
        "agents_back", "uniform(0s,2s)", "Time from then until each agent is registered again.");

    private static readonly TypedParameter<StreamCut> How = Parameter.Choice(
        "how", StreamCut.Fin, "How streams end: closed, reset, or reset within a record.");

    private int _term;

    public override FaultDefinition Definition => new()
    {
        Id = "master.failover",
        Rank = 3,
        Title = "Another master leads",
        Target = FaultTargetKind.Master,
        Does = "All streams break. The new master has the same address and another id. It answers "
            + "calls with 503 until it has read its registry. It knows no offers, filters or "
            + "suppressed roles of the old master. It learns of tasks as agents reregister one by "
            + "one, and until then does not answer reconciliation of unknown tasks.",
        Must = "Subscribe again with its id and with backoff, drop all offers, and suppress again. "
            + "Reconcile until every task has an answer: no answer does not mean that a task is "
            + "lost.",
        Heals = "The new master answers at once, and all agents are registered.",
        Evidence =
        [
            "docs/high-availability-framework-guide.md", "docs/reconciliation.md",
            "mesos/mesos MESOS-4659",
        ],
        Parameters = [Gap, AgentsBack, How],
    };

    public override void Heal()
    {
        if (Simulator.Masters.Term != _term)
        {
            // The next master failed, too; another rule or action heals that.
            return;
        }

        if (Simulator.Masters.IsRecovering)
        {
            Simulator.Masters.FinishRecovery();
        }

        foreach (var agent in Awaited())
        {
            Simulator.Agents.Return(agent);
        }
    }

    public bool CanAct(in FaultSubject target) => true;

    public void Act(in FaultSubject target)
    {
        Simulator.Masters.FailOver(Value(How));
        var term = _term = Simulator.Masters.Term;
        var gap = Draw(Gap, target);
        Later(gap, Simulator.Masters.FinishRecovery);
        foreach (var agent in Awaited())
        {
            var back = Draw(AgentsBack, FaultSubject.Of(agent));
            Later(gap + back, () =>
            {
                if (IsAwaited(agent))
                {
                    Simulator.Agents.Return(agent);
                }
            });
        }

        void Later(TimeSpan delay, Action act) => After(delay, () =>
        {
            // The next master may have failed, too.
            if (Simulator.Masters.Term == term)
            {
                act();
            }
        });
    }

    public CallReply? OnKnock(Call subscribe) =>
        Simulator.Masters.IsRecovering ? LeaderElection.Refusal : null;

    private Agent[] Awaited() => [.. Simulator.AgentTable.All.Where(IsAwaited)];

    /// <summary>Whether an agent is recovered and has no outage of its own.</summary>
    private static bool IsAwaited(Agent agent) =>
        agent is { Status: AgentStatus.Awaited, Trouble: null };
}
