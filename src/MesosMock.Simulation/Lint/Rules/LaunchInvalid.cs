namespace MesosMock.Simulation.Lint;

internal sealed class LaunchInvalid : FrameworkRule
{
    private long _lastExecutorExitEntry;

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

    public override Traffic Watches => Traffic.Accept | Traffic.OtherEvent;

    public override void OnEvent(in SeenEvent seen)
    {
        if (seen.Event.Failure?.ExecutorId is not null)
        {
            _lastExecutorExitEntry = seen.Entry;
        }
    }

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Invalid is null || seen.HasFaultFired || seen.Accept is not { } accept)
        {
            return;
        }

        // If an executor has exited since the offer, the launch now needs resources for it.
        var isOutdated = false;
        foreach (var offerId in accept.OfferIds)
        {
            if (Framework.Offers.Find(offerId) is not { } offer || offer.IsDisturbed)
            {
                return;
            }

            if (offer.Entry < _lastExecutorExitEntry)
            {
                isOutdated = true;
            }
        }

        foreach (var (task, refusal) in seen.Invalid)
        {
            var isExcused = isOutdated && refusal.Kind == RefusalKind.InsufficientResources;
            if (isExcused || refusal.Kind == RefusalKind.TaskIdInUse)
            {
                continue;
            }

            var id = SubjectOf(task.TaskId);
            var cause = refusal.Summary ?? $"\"{refusal.Message}\"";
            Report(new Claim(id, $"{id} was refused: {cause}", seen.Entry)
            {
                Remedy = FindRemedy(refusal.Kind),
            });
        }
    }

    private static string? FindRemedy(RefusalKind kind) => kind switch
    {
        RefusalKind.InsufficientResources =>
            "Subtract each task from the offer before you place the next.",
        RefusalKind.WrongAgent => "Copy agent_id from the offer.",
        RefusalKind.NoResources => "Give the task at least cpus and mem.",
        RefusalKind.NeedsEitherCommandOrExecutor => "Set either command or executor.",
        RefusalKind.ExecutorChanged =>
            "Give a changed executor a new executor_id, or send the ExecutorInfo unchanged.",
        _ => null,
    };
}
