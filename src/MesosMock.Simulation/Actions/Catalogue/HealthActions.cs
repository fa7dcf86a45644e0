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
            StoryTitle = (targets, _) => $"make {targets} unhealthy",
            IsRare = true,
            Key = 'i',
            Undo = UndoKind.Healing,
            Keywords = "unhealthy, sick, liveness probe",
        })
        {
            Refuse = RefuseUnhealthy,
            Describe = (_, _) => "made unhealthy",
            Act = (task, context) => context.Simulator.TaskChecks.MakeUnhealthy(task),
            UndoneBy = _ => Healthy,
        },
        new(new ActionInfo(
            Healthy, "pass task's health check", "Undoes tasks unhealthy.")
        {
            Role = ActionRole.Repair,
            StoryTitle = (targets, _) => $"make {targets} healthy",
            IsRare = true,
            Danger = Danger.None,
            Key = 'w',
        })
        {
            Refuse = (task, context) => context.Simulator.TaskChecks.IsMadeUnhealthy(task)
                ? null
                : RefuseUnlessRunning(task, context.Words)
                    ?? $"task {context.Words.NameOf(task)} was not made unhealthy",
            Describe = (_, _) => "made healthy",
            Act = (task, context) => context.Simulator.TaskChecks.Heal(task),
        },
    ];

    /// <summary>Why a task's executor runs no checks now; null if it does.</summary>
    public static string? RefuseUnlessRunning(ClusterTask task, ActionWords words) => task switch
    {
        { Stage: not TaskStage.Running } => $"task {words.NameOf(task)} does not run",
        { Kill: not null } => $"task {words.NameOf(task)} is being killed",
        _ => null,
    };

    private static string? RefuseUnhealthy(ClusterTask task, ActionContext context) =>
        context.Simulator.TaskChecks.IsMadeUnhealthy(task)
            ? $"task {context.Words.NameOf(task)} is unhealthy already"
            : RefuseUnlessRunning(task, context.Words);
}
