using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class LaunchLost : Fault, ILaunchFault, ICallFault
{
    private static readonly TypedParameter<bool> KnownToMaster = Parameter.Flag(
        "known_to_master",
        byDefault: false,
        "Whether the master lists it as staging; a RECONCILE then gets TASK_DROPPED (TASK_LOST).");

    private static readonly TypedParameter<RevealKind> Reveal = Parameter.Choice(
        "reveal", RevealKind.Reconcile, "Whether a RECONCILE reveals a listed task's loss.");

    private static readonly object UnusedValue = new();

    // The tasks whose launch was lost, held weakly so that they can be garbage collected.
    private readonly ConditionalWeakTable<ClusterTask, object> _lost = [];

    // Reported in HubSpot/Singularity#2066.
    public override FaultDefinition Definition => new()
    {
        Id = "launch.lost",
        Rank = 12,
        Title = "A launch is accepted and the task never gets to its agent",
        Keywords = "packet loss, message loss, launch timeout",
        Target = FaultTargetKind.Task,
        Does = "The ACCEPT gets 202 and uses the offer, but the task never reaches its agent, and "
            + "no update comes. A RECONCILE with the agent's id gets TASK_GONE (TASK_LOST). If the "
            + "target is already launched, the fault affects its successors. A task group is lost "
            + "as a whole.",
        Must = "Time out the wait for the first update. Then reconcile, and launch again with a "
            + "new task id.",
        Heals = "Lost tasks stay lost.",
        Evidence = ["docs/reconciliation.md"],
        Parameters = [KnownToMaster, Reveal],
        Ignored = [IgnoredParameters.With(KnownToMaster, isKnown => !isKnown, Reveal)],
        AffectsReplacements = true,
        CanStillAffect = _ => false,
    };

    public override bool MayLinger => _lost.Any(lost => lost.Key.Stage != TaskStage.Ended);

    public override Blocks BlocksWhenFiring => Blocks.Launches;

    private enum RevealKind
    {
        Reconcile,
        Never,
    }

    public bool DropsLaunch(ClusterTask task) => !Value(KnownToMaster) && TryLose(task);

    public bool OnLaunched(ClusterTask task)
    {
        if (!Value(KnownToMaster))
        {
            return false;
        }

        // A task group is launched in one message, so whether the launch is lost is decided before
        // its first task starts.
        var members = task.Group ?? [task];
        var isFirstOfGroup = task == members[0];
        if (isFirstOfGroup && members.Any(TryLose))
        {
            foreach (var member in members)
            {
                // Mark the lost task as staging, so that its agent does not start it on
                // re-registration.
                member.Stage = TaskStage.Staging;
                member.IsLaunchLost = true;
                _lost.Add(member, UnusedValue);
            }
        }

        var isLost = _lost.TryGetValue(task, out _);
        return isLost;
    }

    public CallVerdict OnCall(Framework framework, Call call)
    {
        if (Value(Reveal) == RevealKind.Reconcile && call.Reconcile is { } reconcile)
        {
            ClusterTask?[] asked = reconcile.Tasks.IsEmpty
                ? [.. framework.Tasks]
                : [.. reconcile.Tasks.Select(task => framework.Tasks.Find(task.TaskId))];
            foreach (var task in asked)
            {
                if (task is not null && _lost.Remove(task))
                {
                    Drop(task);
                }
            }
        }

        return CallVerdict.Pass;
    }

    private bool TryLose(ClusterTask task)
    {
        var isLost = TryFire(FaultSubject.Of(task));
        if (isLost)
        {
            Simulator.Observers.OnLaunchLost(Rule);
        }

        return isLost;
    }

    /// <summary>Reports the task as an agent would that never received its launch.</summary>
    private void Drop(ClusterTask task)
    {
        Simulator.TaskLifecycle.Finish(task, Simulator.Statuses.FromAgent(
            task,
            task.Framework.StateFor(TaskState.Dropped),
            TaskStatusReason.Reconciliation,
            "Reconciliation: task unknown to the agent"));
    }
}
