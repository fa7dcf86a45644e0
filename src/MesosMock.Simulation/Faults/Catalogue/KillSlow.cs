using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class KillSlow : Fault, IKillFault
{
    private static readonly TypedParameter<DurationDistribution?> KillingFor =
        Parameter.DurationOrNever("killing_for", "60s", "Time that the process needs to exit.");

    private static readonly TypedParameter<bool> IgnoreGrace = Parameter.Flag(
        "ignore_grace", byDefault: false, "Whether the task survives the grace period's SIGKILL.");

    private static readonly TypedParameter<EndKind> End = Parameter.Choice(
        "end", EndKind.Killed, "The terminal state.");

    // Reported in d2iq-archive/marathon#2104.
    public override FaultDefinition Definition => new()
    {
        Id = "kill.slow",
        Rank = 28,
        Title = "A task is slow to exit after a KILL",
        Keywords = "slow shutdown, grace period, ignored SIGTERM",
        Target = FaultTargetKind.Task,
        Does = "After a KILL, the task runs until its grace period ends, or longer. It may end as "
            + "TASK_FINISHED or TASK_FAILED.",
        Must = "Wait for a terminal state, and treat any terminal state as a successful kill.",
        Heals = "Kills in progress stay slow.",
        Evidence = ["docs/high-availability-framework-guide.md"],
        Parameters = [KillingFor, IgnoreGrace, End],
    };

    public override Blocks BlocksNow(Framework framework)
    {
        var wasHit = Rule.LastHitOf(framework) is not null;
        var hasSlowKill = wasHit && framework.Tasks.Any(task => task.Kill is not null);
        return hasSlowKill ? Blocks.Kills : Blocks.Nothing;
    }

    private enum EndKind
    {
        Killed,
        Finished,
        Failed,
    }

    public bool OnKill(ClusterTask task, KillCall call)
    {
        var subject = FaultSubject.Of(task);
        if (task.Kill is null && TryFire(subject))
        {
            task.ExitAfterKill = DrawOrNever(KillingFor, subject) ?? TaskPlan.Never;
            var plan = task.Plan ?? new TaskPlan();
            task.Plan = plan with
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

        // The KILL is not intercepted: it goes on to the task.
        return false;
    }
}
