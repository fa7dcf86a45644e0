namespace MesosMock.Simulation.Lint;

internal sealed class LaunchInvalid : FrameworkRule
{
    private const string TooFew = "more than available";

    private static readonly (string Words, string Remedy)[] Remedies =
    [
        (TooFew, "Subtract each task from the offer before you place the next."),
        ("invalid agent", "Copy agent_id from the offer."),
        ("no resources", "Give the task at least cpus and mem."),
        ("CommandInfo or ExecutorInfo", "Set either command or executor."),
    ];

    private long _executorEnd;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "LAUNCH-INVALID",
        Severity = Severity.Error,
        Fires = "The master refuses a task with TASK_ERROR.",
        Spares = "A TASK_ERROR from a ratio, an action or a fault; an id in use (LAUNCH-SAME-ID); "
            + "too few resources because an executor has exited since the offer.",
        Remedy = "Correct the TaskInfo as the message says.",
        Source = MasterValidation,
    };

    public override Traffic Watches => Traffic.Use | Traffic.OtherEvent;

    public override void OnEvent(in SeenEvent seen) =>
        _executorEnd = seen.Event.Failure?.ExecutorId is null ? _executorEnd : seen.Entry;

    public override void OnCall(in SeenCall seen)
    {
        if (seen is not { Invalid: { } invalid, IsTouched: false, Use: { } accept }
            || accept.OfferIds.Any(id => Framework.Offers.Find(id) is not { IsDisturbed: false }))
        {
            return;
        }

        // An executor has exited since the offer, so the launch now needs resources for it.
        var isOutdated = accept.OfferIds.Any(id => Framework.Offers.Find(id)?.Entry < _executorEnd);
        foreach (var (task, why) in invalid.Where(launch => !LaunchSameId.IsAboutId(launch.Why)
            && !(isOutdated && launch.Why.Contains(TooFew))))
        {
            var id = SubjectOf(task.TaskId);
            Report(new(id, $"{id} was refused: \"{why}\"", seen.Entry)
            {
                Remedy = Array.Find(Remedies, hint => why.Contains(hint.Words)).Remedy,
            });
        }
    }
}
