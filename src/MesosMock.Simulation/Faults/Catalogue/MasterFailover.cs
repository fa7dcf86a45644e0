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

    private static readonly TypedParameter<DurationDistribution> Election = Parameter.Duration(
        "election", "2s", "With several masters: the part of the gap in which none is elected.");

    private static readonly TypedParameter<Answer> Followers = Parameter.Choice(
        "followers", Answer.NoLeader, "What they answer until then: 503, or 307 to the old one.");

    private static readonly TypedParameter<DurationDistribution> Down = Parameter.Duration(
        "down", "10s", "With several masters: until the old leader is back as a follower.");

    private static readonly TypedParameter<int> To = Parameter.Integer(
        "to", 0, 0, ClusterOptions.MastersMax, "The next leader; 0 for the oldest follower.");

    private readonly List<Action> _restarts = [];
    private int _term;

    public override FaultDefinition Definition => new()
    {
        Id = "master.failover",
        Rank = 3,
        Title = "Another master leads",
        Target = FaultTargetKind.Master,
        Does = "All streams break. The new master has another id. It is one of the followers, or "
            + "has the same address if there are none. It answers calls with 503 until it has "
            + "read its registry. It knows no offers, filters or suppressed roles of the old "
            + "master. It learns of tasks as agents reregister one by one, and until then does not "
            + "answer reconciliation of unknown tasks.",
        Must = "Subscribe again with its id and with backoff, drop all offers, and suppress again. "
            + "Reconcile until every task has an answer: no answer does not mean that a task is "
            + "lost.",
        Heals = "The new master answers at once, all agents are registered, and the old leader "
            + "follows.",
        Evidence =
        [
            "docs/high-availability-framework-guide.md", "docs/reconciliation.md",
            "mesos/mesos MESOS-4659",
        ],
        Parameters = [Gap, AgentsBack, How, Election, Followers, Down, To],
    };

    private enum Answer
    {
        NoLeader,
        OldLeader,
    }

    public override void Heal()
    {
        foreach (var restart in _restarts.ToArray())
        {
            restart();
        }

        if (Simulator.Masters.Term != _term)
        {
            // The next master failed, too; another rule or action heals that.
            return;
        }

        if (Simulator.Masters.IsRecovering)
        {
            Simulator.Masters.FinishRecovery();
        }

        foreach (var agent in Simulator.Masters.Awaited())
        {
            Simulator.Agents.Return(agent);
        }
    }

    public bool CanAct(in FaultSubject target) => true;

    public void Act(in FaultSubject target)
    {
        var old = Simulator.Masters.Group.Leader;
        Simulator.Masters.FailOver(Value(How), Value(To), Value(Followers) == Answer.OldLeader);
        var term = _term = Simulator.Masters.Term;
        var gap = Draw(Gap, target);
        if (old.IsDown)
        {
            Replace(old, gap, target);
        }

        Later(gap, Simulator.Masters.FinishRecovery);
        foreach (var agent in Simulator.Masters.Awaited())
        {
            var back = Draw(AgentsBack, FaultSubject.Of(agent));
            Later(gap + back, () =>
            {
                if (LeaderElection.IsAwaited(agent))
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

    public CallReply? OnSubscribe(Call subscribe) =>
        Simulator.Masters.IsRecovering ? LeaderElection.Refusal : null;

    /// <summary>Among several masters one is elected, and the old leader comes back.</summary>
    private void Replace(MasterProcess old, TimeSpan gap, in FaultSubject target)
    {
        var (masters, term, restarts) = (Simulator.Masters, _term, old.Restarts);
        var election = TimeSpan.FromTicks(Math.Min(gap.Ticks, Draw(Election, target).Ticks));
        var down = TimeSpan.FromTicks(Math.Max(election.Ticks, Draw(Down, target).Ticks));
        After(election, () =>
        {
            if (masters.Term == term)
            {
                masters.Group.Elect();
                masters.Show();
            }
        });
        _restarts.Add(Restart);
        After(down, Restart);

        void Restart()
        {
            _restarts.Remove(Restart);

            // A later failover may have needed it already.
            if (old.Restarts == restarts)
            {
                masters.Group.Restart(old);
                masters.Show();
            }
        }
    }
}
