using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

internal sealed class TaskStuckStaging : Fault, ITaskStageFault
{
    private static readonly TypedParameter<StageKind> State = Parameter.Choice(
        "state", StageKind.Staging, "The state in which the task is stuck.");

    private static readonly TypedParameter<DurationDistribution?> For = Parameter.DurationOrNever(
        "for", "10m", "How long the task is stuck.");

    private static readonly TypedParameter<ThenKind> Then = Parameter.Choice(
        "then", ThenKind.Running, "The state that follows; give its time as parameters.for.");

    private readonly SelfPruningSet<ClusterTask> _stuck =
        new(task => task.Stage == TaskStage.Ended);

    // Reported in d2iq-archive/marathon#1594 and d2iq-archive/marathon#2349.
    public override FaultDefinition Definition => new()
    {
        Id = "task.stuck-staging",
        Rank = 13,
        Title = "A task is stuck in staging",
        Keywords = "slow image pull, docker pull, registry down, pending task",
        Target = FaultTargetKind.Task,
        Does = "The task stays in TASK_STAGING or TASK_STARTING. Then it continues, or fails with "
            + "REASON_EXECUTOR_REGISTRATION_TIMEOUT. If the target already runs, the fault affects "
            + "its successors.",
        Must = "Have a configurable start timeout that is long enough for a slow start.",
        Heals = "Stuck tasks continue at once.",
        Parameters = [State, For, Then],
        Ignored =
        [
            IgnoredParameters.With(For, time => time is null, Then),
            .. IgnoredParameters.AfterHealing(For),
        ],
        AffectsReplacements = true,
        CanStillAffect = task => task.Stage < TaskStage.Running,
    };

    public override bool MayLinger => _stuck.Any(task => task.Stage == Stage);

    public override Blocks BlocksWhenFiring => Blocks.Launches;

    private enum StageKind
    {
        Staging,
        Starting,
    }

    private enum ThenKind
    {
        Running,
        Failed,
    }

    private TaskStage Stage =>
        Value(State) == StageKind.Staging ? TaskStage.Staging : TaskStage.Starting;

    public override void Heal()
    {
        foreach (var task in _stuck.Where(task => task.Stage == Stage && task.Kill is null))
        {
            Simulator.Timers.Set(task.StageTimer, Simulator.Now);
        }

        _stuck.Clear();
    }

    /// <returns>Whether the task is kept from its next stage.</returns>
    public bool OnLeavingStage(ClusterTask task)
    {
        if (task.Stage != Stage)
        {
            return false;
        }

        if (_stuck.Remove(task))
        {
            // The task has been stuck for long enough.
            var fails = Value(Then) == ThenKind.Failed;
            if (fails)
            {
                Fail(task);
            }

            return fails;
        }

        var subject = FaultSubject.Of(task);
        if (!TryFire(subject))
        {
            return false;
        }

        _stuck.Add(task);
        if (DrawOrNever(For, subject) is { } span)
        {
            Simulator.Timers.Set(task.StageTimer, Simulator.Now + span);
        }

        return true;
    }

    private void Fail(ClusterTask task)
    {
        var status = Simulator.Reasons.StatusOf(
            task, TaskState.Failed, TaskStatusReason.ExecutorRegistrationTimeout);
        Simulator.TaskLifecycle.End(task, status);
    }
}
