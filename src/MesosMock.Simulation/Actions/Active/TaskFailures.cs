namespace MesosMock.Simulation.Actions;

internal abstract record FailureOfTask(ClusterTask Task) : ActiveFailure
{
    public sealed override object Target => Task;

    /// <summary>Such as <c>unhealthy</c>.</summary>
    protected abstract string Condition { get; }

    public sealed override object FindLook(Simulator simulator) => Condition;

    public sealed override ActiveChange Describe(
        IReadOnlyList<ActiveFailure> alike, Simulator simulator)
    {
        string[] ids = [.. TasksOf(alike).Select(task => task.Id.Value)];
        var which = ids is [var only] ? $": {ShortNames.Of(only)}" : "";
        var text = $"{Counts.Of(ids.Length, "task")} {Condition}{which}";
        var line = $"{EndAction} {SelectorWriter.Write(TargetKind.Task, ids)}";
        return new(ActiveChangeKind.Task, text, line);
    }

    protected static IEnumerable<ClusterTask> TasksOf(IEnumerable<ActiveFailure> failures) =>
        failures.Cast<FailureOfTask>().Select(failure => failure.Task);
}

internal sealed record UnhealthyTask(ClusterTask Task) : FailureOfTask(Task)
{
    public override string EndAction => HealthActions.Healthy;

    protected override string Condition => "unhealthy";

    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        simulator.TaskChecks.MadeUnhealthy.Select(task => new UnhealthyTask(task));

    public override bool Acts(Simulator simulator) => simulator.TaskChecks.IsMadeUnhealthy(Task);

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        foreach (var task in TasksOf(all))
        {
            context.Simulator.TaskChecks.Heal(task);
        }
    }
}

internal sealed record UnreadyTask(ClusterTask Task) : FailureOfTask(Task)
{
    public override string EndAction => ReadinessActions.Ready;

    protected override string Condition => "unready";

    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        from task in simulator.TaskChecks.MadeUnready
        where ReadinessActions.CanMakeReady(task)
        select new UnreadyTask(task);

    public override bool Acts(Simulator simulator) => ReadinessActions.CanMakeReady(Task);

    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        foreach (var task in TasksOf(all))
        {
            context.Simulator.TaskChecks.CheckNow(task, readyAt: context.Simulator.Now);
        }
    }
}

/// <summary>The process of a real task has got SIGSTOP.</summary>
internal sealed record PausedTask(ClusterTask Task) : FailureOfTask(Task)
{
    public override string EndAction => ProcessActions.Resume;

    protected override string Condition => "paused";

    /// <summary>Looks at single tasks only if real tasks are on: a simulated cluster may have too
    /// many.</summary>
    public static IEnumerable<ActiveFailure> FindAll(Simulator simulator) =>
        simulator.RealTasks is null
            ? []
            : from agent in simulator.AgentTable.All
              from task in agent.Tasks
              where task.Process is { IsPaused: true }
              select new PausedTask(task);

    public override bool Acts(Simulator simulator) =>
        Task.Process is { IsPaused: true, IsRunning: true } && !ForcedStates.IsOver(Task);

    /// <summary>The tasks of one executor share a process.</summary>
    public override void End(IReadOnlyList<ActiveFailure> all, ActionContext context)
    {
        var processes = TasksOf(all).Select(task => task.Process).OfType<RealProcess>().Distinct();
        foreach (var process in processes)
        {
            context.Simulator.RealTasks?.Host.Resume(process);
        }
    }

    public override void Heal(IReadOnlyList<ActiveFailure> all, ActionContext context) =>
        context.Simulator.RealTasks?.Host.ResumeAll();
}
