using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class MasterFailover : Fault, IActiveFault, ISubscribeFault
{
    public const string Id = "master.failover";

    private static readonly TypedParameter<DurationDistribution> Gap = Parameter.Duration(
        "gap", "5s", "Time during which the new master answers 503.");

    private static readonly TypedParameter<DurationDistribution> AgentsBack = Parameter.Duration(
        "agents_back", "uniform(0s,2s)", "Time from the gap's end until each agent is back.");

    private static readonly TypedParameter<StreamCut> How = Parameter.Choice(
        "how", StreamCut.Fin, "How streams end; mid-record is a reset inside a record.");

    private static readonly TypedParameter<DurationDistribution> Election = Parameter.Duration(
        "election", "2s", "With several masters: the part of the gap without a leader.");

    private static readonly TypedParameter<Answer> Followers = Parameter.Choice(
        "followers", Answer.NoLeader, "Their answer in the election: 503 or 307.");

    private static readonly TypedParameter<DurationDistribution> Down = Parameter.Duration(
        "down", "10s", "With several masters: time until the old leader returns as a follower.");

    private static readonly TypedParameter<int> To = Parameter.Integer(
        "to",
        byDefault: 0,
        min: 0,
        max: ClusterOptions.MastersMax,
        "The next leader; 0 for the oldest follower.");

    private readonly List<Action> _pendingRestarts = [];
    private int _lastStartedTerm;

    // Reported in MESOS-4659.
    public override FaultDefinition Definition => new()
    {
        Id = Id,
        Rank = 3,
        Title = "The master fails over",
        Keywords = "leader election, leader change, master crash, master restart",
        Target = FaultTargetKind.Master,
        Does = "All streams break, and a master with a new id takes over: a follower, or else a "
            + "new master at the same address. It answers 503 until it has read its registry, and "
            + "knows no earlier offers, filters or suppressed roles. It learns of tasks as their "
            + "agents reregister, and until then does not answer the reconciliation of unknown "
            + "tasks. It does not remove a framework that never subscribes again.",
        Must = "Subscribe again with your id and with backoff, drop all offers, and suppress "
            + "again. Reconcile until every task has an answer: a task without an answer is not "
            + "lost.",
        Heals = "The new master answers at once, all agents reregister, and the old leader becomes "
            + "a follower.",
        Evidence = ["docs/high-availability-framework-guide.md", "docs/reconciliation.md"],
        Parameters = [Gap, AgentsBack, How, Election, Followers, Down, To],
        Ignored =
        [
            new([Election, Followers, Down, To], (_, cluster) => DescribeLoneMaster(cluster)),
            .. IgnoredParameters.AfterHealing(Gap, AgentsBack, Down),
        ],
    };

    /// <summary>When the new master of the last failover leads; null before the first.</summary>
    public Instant? LeadsAt { get; private set; }

    public override bool MayLinger => _pendingRestarts.Count > 0
        || Simulator.Masters.IsRecovering
        || Simulator.AgentTable.All.Any(LeaderElection.IsAwaited);

    public override bool IsSuperseded =>
        Simulator.Masters.Term != _lastStartedTerm && _pendingRestarts.Count == 0;

    private enum Answer
    {
        NoLeader,
        OldLeader,
    }

    public override void Heal()
    {
        foreach (var restart in _pendingRestarts.ToArray())
        {
            restart();
        }

        if (Simulator.Masters.Term != _lastStartedTerm)
        {
            // Do nothing if the new leader has failed, too: the fault rule or action that caused
            // that will heal it.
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
        var oldLeader = Simulator.Masters.Group.Leader;
        var redirectsToOldLeader = Value(Followers) == Answer.OldLeader;
        Simulator.Masters.FailOver(Value(How), Value(To), redirectsToOldLeader);
        var term = Simulator.Masters.Term;
        _lastStartedTerm = term;
        var gap = Draw(Gap, target);
        LeadsAt = Simulator.Now + gap;
        if (oldLeader.IsDown)
        {
            ScheduleElectionAndRestart(oldLeader, gap, target);
        }

        AfterInThisTerm(gap, Simulator.Masters.FinishRecovery);
        foreach (var agent in Simulator.Masters.Awaited())
        {
            var returnDelay = Draw(AgentsBack, FaultSubject.Of(agent));
            AfterInThisTerm(gap + returnDelay, () =>
            {
                if (LeaderElection.IsAwaited(agent))
                {
                    Simulator.Agents.Return(agent);
                }
            });
        }

        void AfterInThisTerm(TimeSpan delay, Action act) => After(delay, () =>
        {
            // Continue only if the new leader has not failed in the meantime.
            if (Simulator.Masters.Term == term)
            {
                act();
            }
        });
    }

    public CallReply? OnSubscribe(Call subscribe) =>
        Simulator.Masters.IsRecovering ? LeaderElection.Refusal : null;

    private static string? DescribeLoneMaster(ClusterOptions cluster) =>
        cluster.FollowerPorts.Count == 0 ? "with one master" : null;

    /// <summary>In a cluster with several masters, schedules the election of a new leader and the
    /// old leader's restart.</summary>
    private void ScheduleElectionAndRestart(
        MasterProcess oldLeader, TimeSpan gap, in FaultSubject target)
    {
        var masters = Simulator.Masters;
        var term = _lastStartedTerm;
        var restartCount = oldLeader.Restarts;

        // The election ends within the failover's leaderless period, and the old leader is down at
        // least until then.
        var election = Durations.Min(Draw(Election, target), gap);
        var down = Durations.Max(Draw(Down, target), election);
        After(election, () =>
        {
            if (masters.Term == term)
            {
                masters.Group.Elect();
                masters.Show();
            }
        });
        _pendingRestarts.Add(Restart);
        After(down, Restart);

        void Restart()
        {
            _pendingRestarts.Remove(Restart);

            // Leave the old leader alone if a later failover has restarted it already.
            if (oldLeader.Restarts == restartCount)
            {
                masters.Group.Restart(oldLeader);
                masters.Show();
            }
        }
    }
}
