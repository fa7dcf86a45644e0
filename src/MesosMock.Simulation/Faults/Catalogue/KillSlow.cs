using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class KillSlow : Fault, IKillFault
{
    private static readonly TypedParameter<DurationDistribution?> KillingFor =
        Parameter.DurationOrNever("killing_for", "60s", "How long its process takes to go.");

    private static readonly TypedParameter<bool> IgnoreGrace = Parameter.Flag(
        "ignore_grace", false, "Whether it is not even shot when its grace period is over.");

    private static readonly TypedParameter<EndKind> End = Parameter.Choice(
        "end", EndKind.Killed, "The state in which it ends.");

    public override FaultDefinition Definition => new()
    {
        Id = "kill.slow",
        Rank = 28,
        Title = "A killed task takes its time",
        Target = FaultTargetKind.Task,
        Does = "After the KILL the process goes on for a while: to the end of its grace period, or "
            + "beyond it. It may end TASK_FINISHED or TASK_FAILED instead of TASK_KILLED.",
        Must = "Wait for a terminal state, and treat any terminal state as success of the kill.",
        Heals = "Later kills work as usual. Kills in progress stay slow.",
        Evidence = ["d2iq-archive/marathon#2104", "docs/high-availability-framework-guide.md"],
        Parameters = [KillingFor, IgnoreGrace, End],
    };

    private enum EndKind
    {
        Killed,
        Finished,
        Failed,
    }

    public bool OnKill(ClusterTask task, KillCall call)
    {
        var subject = FaultSubject.Of(task);
        if (task.Kill is null && Fires(subject))
        {
            task.ExitAfterKill = DrawOrNever(KillingFor, subject) ?? TimeSpan.MaxValue / 2;
            task.Plan = (task.Plan ?? new()) with
            {
                IgnoresGrace = Value(IgnoreGrace),
                KilledAs = Value(End) switch
                {
                    EndKind.Finished => TaskState.Finished,
                    EndKind.Failed => TaskState.Failed,
                    _ => TaskState.Killed,
                },
            };
        }

        return false;
    }
}
