namespace MesosMock.Simulation.Actions;

/// <summary>Actions that set the result of a simulated task's <c>check</c>.</summary>
internal static class ReadinessActions
{
    public const string Ready = "tasks ready";

    private const string For = "for";

    public static readonly TaskAction[] All =
    [
        new(new ActionInfo(
            "tasks unready",
            "fail task's readiness check",
            "Fails the task's check with exit code 1, status 503 or no connection. The task keeps "
            + "running.")
        {
            Role = ActionRole.Failure,
            StoryTitle = (targets, _) => $"make {targets} unready",
            IsRare = true,
            Parameters = [new(For, ParameterType.Duration, "time until it passes again")],
            Key = 'n',
            Undo = UndoKind.Healing,
            Keywords = "not ready, readiness probe",
        })
        {
            Refuse = (task, context) =>
                RefuseUnchecked(task, context.Words) ?? RefuseIfFailing(task, context.Words),
            Describe = (_, _) => "made unready",
            Act = (task, context) => context.Simulator.TaskChecks.CheckNow(
                task, context.Simulator.Now + context.Arguments.OptionalDuration(For)),
            UndoneBy = _ => Ready,
        },
        new(new ActionInfo(
            Ready, "pass task's readiness check", "Lets the task's failing check pass.")
        {
            Role = ActionRole.Repair,
            StoryTitle = (targets, _) => $"make {targets} ready",
            IsRare = true,
            Danger = Danger.None,
            Key = 'y',
        })
        {
            Refuse = (task, context) =>
                RefuseUnchecked(task, context.Words) ?? RefuseUnlessFailing(task, context.Words),
            Describe = (_, _) => "made ready",
            Act = (task, context) =>
                context.Simulator.TaskChecks.CheckNow(task, context.Simulator.Now),
        },
    ];

    public static bool CanMakeReady(ClusterTask task) =>
        EmulatedCheck.HasFailed(task) && RefuseUnchecked(task, ActionWords.Recorded) is null;

    private static string? RefuseUnchecked(ClusterTask task, ActionWords words) => task switch
    {
        { Info.Check: null } => $"task {words.NameOf(task)} has no check",
        { Process: not null } => $"task {words.NameOf(task)} is real, and so is its check",
        _ => HealthActions.RefuseUnlessRunning(task, words),
    };

    private static string? RefuseIfFailing(ClusterTask task, ActionWords words) =>
        EmulatedCheck.HasFailed(task) ? $"task {words.NameOf(task)} is unready already" : null;

    private static string? RefuseUnlessFailing(ClusterTask task, ActionWords words) =>
        EmulatedCheck.HasFailed(task)
            ? null
            : $"the check of task {words.NameOf(task)} has not failed";
}
