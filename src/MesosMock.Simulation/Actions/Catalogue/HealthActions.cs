namespace MesosMock.Simulation.Actions;

/// <summary>Actions that make a running task unhealthy, and heal it.</summary>
internal static class HealthActions
{
    public const string Unhealthy = "tasks unhealthy";
    public const string Healthy = "tasks healthy";

    public static readonly TaskAction[] All =
    [
        new(new ActionInfo(
            Unhealthy,
            "fail task's health check",
            "Fails the task's health checks until that is undone, or the task is killed after "
            + "consecutive_failures. A task without a health check is only reported as unhealthy.")
        {
            Role = ActionRole.Failure,
            IsRare = true,
            Key = 'i',
            Undo = UndoKind.Healing,
            Keywords = "unhealthy, sick, liveness probe",
        })
        {
            Refuse = RefuseUnhealthy,
            Act = (task, context) => context.Simulator.TaskChecks.MakeUnhealthy(task),
            Begins = (task, _) => new UnhealthyTask(task),
        },
        new(new ActionInfo(
            Healthy, "pass task's health check", "Undoes tasks unhealthy.")
        {
            Role = ActionRole.Repair,
            IsRare = true,
            Danger = Danger.None,
            Key = 'w',
        })
        {
            Refuse = (task, context) => context.Simulator.TaskChecks.IsMadeUnhealthy(task)
                ? null
                : RefuseUnlessRunning(task)
                    ?? ActionSentence.Of(task.Label, "was not made unhealthy"),
            Act = (task, context) => context.Simulator.TaskChecks.Heal(task),
        },
    ];

    /// <summary>Why a task's executor runs no checks now; null if it does.</summary>
    public static ActionSentence? RefuseUnlessRunning(ClusterTask task) => task switch
    {
        { Stage: not TaskStage.Running } => ActionSentence.Of(task.Label, "does not run"),
        { Kill: not null } => ActionSentence.Of(task.Label, "is being killed"),
        _ => null,
    };

    private static ActionSentence? RefuseUnhealthy(ClusterTask task, ActionContext context) =>
        context.Simulator.TaskChecks.IsMadeUnhealthy(task)
            ? ActionSentence.Of(task.Label, "is unhealthy already").OfActiveFailure()
            : RefuseUnlessRunning(task);
}
