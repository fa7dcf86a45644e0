namespace MesosMock.Simulation.Lint;

internal sealed class LaunchInvalid : FrameworkRule
{
    private const string TooFew = "more than available";

    private static readonly LintRuleInfo Definition = new()
    {
        Id = "LAUNCH-INVALID",
        Severity = Severity.Error,
        Fires = "The master refuses a task with TASK_ERROR.",
        Spares = "A TASK_ERROR that a ratio, an action or a fault has caused; an id in use, which "
            + "has its own rule; too few resources after an executor has ended since the offer.",
        Remedy = "Correct the TaskInfo as the message says.",
        Source = MasterValidation,
    };

    private static readonly (string Words, string Remedy)[] Remedies =
    [
        (TooFew, "Subtract each task from the offer before you place the next."),
        ("invalid agent", "Copy agent_id from the offer."),
        ("no resources", "Give the task at least cpus and mem."),
        ("CommandInfo or ExecutorInfo", "Set either command or executor."),
    ];

    private long _executorEnd;

    public override LintRuleInfo Info => Definition;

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

        // The offer showed an executor that needed no resources then, and now does.
        var isOutdated = accept.OfferIds.Any(id => Framework.Offers.Find(id)?.Entry < _executorEnd);
        foreach (var (task, why) in invalid.Where(one => !LaunchSameId.IsAboutId(one.Why)
            && !(isOutdated && one.Why.Contains(TooFew))))
        {
            var id = task.TaskId.Value;
            Report(new(id, $"{id} was refused: \"{why}\"", seen.Entry)
            {
                Remedy = Array.Find(Remedies, one => why.Contains(one.Words)).Remedy,
            });
        }
    }
}
