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
            IsRare = true,
            Parameters = [new(For, ParameterType.Duration, "time until it passes again")],
            Key = 'n',
            Undo = UndoKind.Healing,
            Keywords = "not ready, readiness probe",
        })
        {
            Refuse = (task, _) => RefuseUnchecked(task) ?? RefuseIfFailing(task),
            Act = (task, context) => context.Simulator.TaskChecks.CheckNow(
                task, context.Simulator.Now + context.Arguments.OptionalDuration(For)),
            Begins = (task, _) => new UnreadyTask(task),
        },
        new(new ActionInfo(
            Ready, "pass task's readiness check", "Lets the task's failing check pass.")
        {
            Role = ActionRole.Repair,
            IsRare = true,
            Danger = Danger.None,
            Key = 'y',
        })
        {
            Refuse = (task, _) => RefuseUnchecked(task) ?? RefuseUnlessFailing(task),
            Act = (task, context) =>
                context.Simulator.TaskChecks.CheckNow(task, context.Simulator.Now),
        },
    ];

    public static bool CanMakeReady(ClusterTask task) =>
        EmulatedCheck.HasFailed(task) && RefuseUnchecked(task) is null;

    private static ActionSentence? RefuseUnchecked(ClusterTask task) => task switch
    {
        { Info.Check: null } => ActionSentence.Of(task.Label, "has no check"),
        { Process: not null } => ActionSentence.Of(task.Label, "is real, and so is its check"),
        _ => HealthActions.RefuseUnlessRunning(task),
    };

    private static ActionSentence? RefuseIfFailing(ClusterTask task) =>
        EmulatedCheck.HasFailed(task)
            ? ActionSentence.Of(task.Label, "is unready already").OfActiveFailure()
            : null;

    private static ActionSentence? RefuseUnlessFailing(ClusterTask task) =>
        EmulatedCheck.HasFailed(task)
            ? null
            : $"the check of task {task.Label.Text} has not failed";
}
