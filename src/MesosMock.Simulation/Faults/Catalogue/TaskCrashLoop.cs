using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

internal sealed class TaskCrashLoop : Fault, ITaskStageFault
{
    private static readonly TypedParameter<DurationDistribution> AfterTime = Parameter.Duration(
        "after", "uniform(0s,5s)", "How long each task runs.");

    private static readonly TypedParameter<DurationDistribution?> Until = Parameter.DurationOrNever(
        "until", "never", "Time after which new tasks no longer fail.");

    // Reported in d2iq-archive/marathon#1504 and d2iq-archive/dcos-commons#1666.
    public override FaultDefinition Definition => new()
    {
        Id = "task.crash-loop",
        Rank = 31,
        Title = "Tasks fail soon after they run",
        Keywords = "CrashLoopBackOff, restart loop, bad deploy",
        Target = FaultTargetKind.Task,
        Does = "A running or starting task fails after a few seconds, and so do its successors.",
        Must = "Launch again with backoff, even if the task ran for a few seconds.",
        Heals = "Running tasks keep running.",
        Parameters = [AfterTime, Until],
        Ignored = [.. IgnoredParameters.AfterHealing(AfterTime, Until)],
        AffectsReplacements = true,
    };

    public override Blocks BlocksWhenFiring => IsOn ? Blocks.Running : Blocks.Nothing;

    private Instant? _end;

    private bool IsOn => _end is null || Simulator.Now < _end.Value;

    public override void OnArmed()
    {
        var duration = DrawOrNever(Until, subject: default);
        _end = duration is null ? null : Simulator.Now + duration.Value;
    }

    public override void Heal()
    {
        foreach (var task in Rule.Held.Where(task => task.Kill is null).ToList())
        {
            if (task.Plan is { OfFault: (var rule, var former) } plan && rule == Rule.Number)
            {
                // Another fault may have begun or ended its flapping meanwhile.
                var restored = (former ?? new()) with { HealthFlaps = plan.HealthFlaps };
                Simulator.TaskLifecycle.ChangePlan(task, restored);
            }
        }
    }

    public bool OnLeavingStage(ClusterTask task)
    {
        if (task.Stage != TaskStage.Starting || !IsOn)
        {
            return false;
        }

        if (TryFire(FaultSubject.Of(task)))
        {
            PlanFailure(task);
        }

        return false;
    }

    public void OnRunning(ClusterTask task)
    {
        var subject = FaultSubject.Of(task);
        if (IsOn && TryFire(subject))
        {
            After(Draw(AfterTime, subject), () => Fail(task));
        }
    }

    private void PlanFailure(ClusterTask task)
    {
        // Remember first whether the task is long-running, because the crash loop is about to make
        // it short-lived.
        task.IsKnownAsService = task.KeepsRunning(Simulator);
        task.Plan = new()
        {
            RunFor = Value(AfterTime),
            Ends = [(TaskState.Failed, Share: 1)],
            OfFault = (Rule.Number, task.Plan?.OfFault is { } other ? other.Former : task.Plan),
            ExitStatus = task.Plan?.ExitStatus,
            ReadyAfter = task.Plan?.ReadyAfter,
        };
    }

    private void Fail(ClusterTask task)
    {
        if (task.Stage == TaskStage.Running && task.Kill is null)
        {
            PlanFailure(task);
            Simulator.TaskLifecycle.Advance(task);
        }
    }
}
