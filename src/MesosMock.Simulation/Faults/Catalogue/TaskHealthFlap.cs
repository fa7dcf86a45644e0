namespace MesosMock.Simulation.Faults;

internal sealed class TaskHealthFlap : Fault, ITaskStageFault
{
    private static readonly TypedParameter<DurationDistribution> Period = Parameter.Duration(
        "period", "10s", "Time from one change to the next.");

    // Reported in d2iq-archive/marathon#3942 and d2iq-archive/marathon#2104.
    public override FaultDefinition Definition => new()
    {
        Id = "task.health-flap",
        Rank = 53,
        Title = "Task health flaps",
        Keywords = "flapping, unhealthy, health check, liveness probe",
        Target = FaultTargetKind.Task,
        Does = "A running task and its successors alternate between healthy and unhealthy. A task "
            + "with a health check is killed after consecutive_failures failed checks. For other "
            + "tasks, each change is sent as TASK_RUNNING with "
            + "REASON_TASK_HEALTH_CHECK_STATUS_UPDATED.",
        Must = "Do not kill at the first unhealthy update, and do not count a healthy update as a "
            + "new task.",
        Heals = "Unhealthy tasks become healthy at their next change, and stay so.",
        Parameters = [Period],
        Ignored = [.. IgnoredParameters.AfterHealing(Period)],
        AffectsReplacements = true,
    };

    public override bool MayLinger => Rule.Held.Any(task => task.Stage != TaskStage.Ended);

    public override void Heal()
    {
        foreach (var task in Rule.Held)
        {
            var plan = task.Plan!; // set by PlanFlapIfFires
            task.Plan = plan with { HealthFlaps = plan.HealthFlaps.Remove(Value(Period)) };
        }
    }

    public bool OnLeavingStage(ClusterTask task)
    {
        if (task.Stage == TaskStage.Starting)
        {
            PlanFlapIfFires(task);
        }

        return false;
    }

    public void OnRunning(ClusterTask task)
    {
        if (PlanFlapIfFires(task))
        {
            // The task's health toggles at once: a task that fails its health checks turns healthy,
            // any other unhealthy.
            var turnsHealthy = TaskChecks.FailsHealthChecks(task);
            Simulator.TaskChecks.SetHealth(task, turnsHealthy);
            Simulator.TaskChecks.BeginFlap(task);
        }
    }

    private bool PlanFlapIfFires(ClusterTask task)
    {
        if (!TryFire(FaultSubject.Of(task)))
        {
            return false;
        }

        var plan = task.Plan ?? new TaskPlan();
        task.Plan = plan with { HealthFlaps = plan.HealthFlaps.Add(Value(Period)) };
        return true;
    }
}
