using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class KillLost : UpdateFault, IKillFault
{
    private static readonly TypedParameter<int> DropFirst = Parameter.Integer(
        "drop_first", byDefault: 1, min: 1, max: 1_000_000, "How many KILLs of a task are lost.");

    private static readonly TypedParameter<ThenKind> Then = Parameter.Choice(
        "then", ThenKind.Succeed, "Whether later KILLs of that task work.");

    private static readonly TypedParameter<AnswerKind> Answer = Parameter.Choice(
        "answer", AnswerKind.None, "With none, the KILL is lost; else only its update.");

    // The tasks that this fault has hit, and the number of KILLs of each.
    private readonly ConditionalWeakTable<ClusterTask, StrongBox<int>> _lostKills = [];

    // Reported in d2iq-archive/marathon#623 and Yelp/task_processing#128.
    public override FaultDefinition Definition => new()
    {
        Id = "kill.lost",
        Rank = 8,
        Title = "A KILL is accepted but has no effect",
        Keywords = "packet loss, message loss, unkillable task",
        Target = FaultTargetKind.Task,
        Does = "A KILL gets 202, but the task keeps running. Or the task is killed, but its update "
            + "is lost and only reconciliation shows the end.",
        Must = "Remember pending kills, retry with backoff, and reconcile. Track the task until "
            + "you see a terminal state.",
        Heals = "The next KILL works, and the agent resends lost updates.",
        Parameters = [DropFirst, Then, Answer],
        Ignored =
        [
            IgnoredParameters.With(
                Answer, answer => answer == AnswerKind.TerminalUpdateLost, DropFirst, Then),
            IgnoredParameters.With(Then, then => then == ThenKind.Never, DropFirst),
        ],
    };

    public override bool MayLinger => _lostKills.Any(hit => StillActsOn(hit.Key, hit.Value.Value));

    public override Blocks BlocksNow(Framework framework)
    {
        if (Value(Then) != ThenKind.Never)
        {
            return Blocks.Nothing;
        }

        var hasLostKill = framework.Tasks.Any(WasHit);
        return hasLostKill ? Blocks.Kills : Blocks.Nothing;
    }

    private enum ThenKind
    {
        Succeed,
        Never,
    }

    private enum AnswerKind
    {
        None,
        TerminalUpdateLost,
    }

    public override void Heal() => _lostKills.Clear();

    /// <returns>Whether the KILL is lost.</returns>
    public bool OnKill(ClusterTask task, KillCall call)
    {
        if (!_lostKills.TryGetValue(task, out var count))
        {
            if (!TryFire(FaultSubject.Of(task)))
            {
                return false;
            }

            count = new StrongBox<int>();
            _lostKills.Add(task, count);
        }

        if (Value(Answer) == AnswerKind.TerminalUpdateLost)
        {
            // Let the KILL through; OnUpdate drops the status update that follows.
            return false;
        }

        if (Value(Then) == ThenKind.Never)
        {
            return true;
        }

        count.Value++;
        return count.Value <= Value(DropFirst);
    }

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        var mayBeLost = Value(Answer) == AnswerKind.TerminalUpdateLost
            && status.State.IsTerminal()
            && status.Reason != TaskStatusReason.Reconciliation;
        var isLost = mayBeLost && TaskOf(framework, status) is { } task && WasHit(task);
        return isLost ? EventVerdict.Drop : EventVerdict.Pass(message);
    }

    private bool StillActsOn(ClusterTask task, int lostKills)
    {
        if (Value(Answer) == AnswerKind.TerminalUpdateLost)
        {
            return task.Place != TaskPlace.Completed;
        }

        var losesNextKill = Value(Then) == ThenKind.Never || lostKills < Value(DropFirst);
        return losesNextKill && task.Stage != TaskStage.Ended;
    }

    private bool WasHit(ClusterTask task) => _lostKills.TryGetValue(task, out _);
}
