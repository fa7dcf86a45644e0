using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class LaunchInvalid : FrameworkRule
{
    // The journal entry of each executor's last exit.
    private readonly RecentMap<long> _exits = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "LAUNCH-INVALID",
        Severity = Severity.Error,
        Fires = "The master refuses a task with TASK_ERROR.",
        Spares = "A TASK_ERROR from a ratio, an action or a fault; an id in use (LAUNCH-SAME-ID); "
            + "too few resources because its executor has exited since the offer.",
        Remedy = "Correct the TaskInfo as the message says.",
        Source = MasterValidation,
    };

    public override Traffic Watches => Traffic.Accept | Traffic.OtherEvent;

    protected override bool ExplainsRefusedLaunch => true;

    public override void OnEvent(in SeenEvent seen)
    {
        if (seen.Event.Failure is { AgentId: { } agent, ExecutorId: { } executor })
        {
            _exits.Set(KeyOf(agent, executor), seen.Entry);
        }
    }

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Invalid is null || seen.HasFaultFired || seen.Accept is not { } accept)
        {
            return;
        }

        // An invalid launch is excused if its executor has exited since the offer, so that it
        // unexpectedly needs the executor's resources.
        var executors = seen.Launches.Select(task => task.Executor)
            .Concat(accept.Operations.Select(operation => operation.LaunchGroup?.Executor))
            .OfType<ExecutorInfo>()
            .Select(executor => executor.ExecutorId)
            .ToArray();
        var isOutdated = false;
        foreach (var offerId in accept.OfferIds)
        {
            if (Framework.Offers.Find(offerId) is not { } offer || offer.IsDisturbed)
            {
                return;
            }

            if (executors.Any(id => offer.Entry < _exits.Find(KeyOf(offer.Agent, id))))
            {
                isOutdated = true;
            }
        }

        foreach (var (task, refusal) in seen.Invalid)
        {
            var isExcused = isOutdated && refusal.Kind is RefusalKind.InsufficientResources
                or RefusalKind.UnknownResource or RefusalKind.RoleNotOffered;
            if (isExcused || refusal.Kind == RefusalKind.TaskIdInUse)
            {
                continue;
            }

            var id = SubjectOf(task.TaskId);
            var ofDrop = seen.Dropped?.Explain(refusal);
            var cause = ofDrop ?? refusal.Summary ?? $"\"{refusal.Text.Kept}\"";
            Report(new Claim(id, $"{LabelOf(id)} was refused: {cause}", seen.Entry)
            {
                Remedy = ofDrop is null ? FindRemedy(refusal) : DroppedOperation.Remedy,
            });
        }
    }

    private static string KeyOf(AgentId agent, ExecutorId executor) =>
        $"{agent.Value}/{executor.Value}";

    private static string? FindRemedy(MasterRefusal refusal) => refusal.Kind switch
    {
        RefusalKind.InsufficientResources =>
            "Ask for no more than the offer has left. Subtract each task and each new executor "
            + "from the offer before you place the next. Copy roles and reservations from the "
            + "offer.",
        RefusalKind.UnknownResource when refusal.NearestResource is { } name =>
            $"Write \"{name}\", as the offer does.",
        RefusalKind.UnknownResource => "Ask only for resources that the offer names.",
        RefusalKind.RoleNotOffered =>
            "Copy role, reservations and allocation_info from a resource of the offer.",
        RefusalKind.WrongAgent => "Copy agent_id from the offer.",
        RefusalKind.NoResources => "Give the task at least cpus and mem.",
        RefusalKind.NeedsEitherCommandOrExecutor => "Set either command or executor.",
        RefusalKind.ExecutorChanged =>
            "Give a changed executor a new executor_id, or send the ExecutorInfo unchanged.",
        _ => null,
    };
}
