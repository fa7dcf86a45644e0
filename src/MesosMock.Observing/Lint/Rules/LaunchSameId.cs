using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class LaunchSameId : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "LAUNCH-SAME-ID",
        Severity = Severity.Error,
        Fires = "A launch has the id of a live or unreachable task. Reusing the id of an ended "
            + "task is a warning, since that task's agent drops the launch if it comes within a "
            + "second of the end.",
        Spares = "The first retry of an ACCEPT that got no answer; the first launch reached no "
            + "agent, because the master refused it or its offers.",
        Remedy = "Give each launch a new task id, such as web-1.2.",
        Source = MasterValidation,
    };

    public override Traffic Watches => Traffic.Accept;

    protected override bool ExplainsRefusedLaunch => true;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Accept is null || !seen.IsAccepted)
        {
            return;
        }

        var idsInUse = seen.Invalid?.Select(launch => launch.Refusal.IdInUse).ToHashSet();
        foreach (var info in seen.Launches)
        {
            var former = Framework.Tasks.Find(info.TaskId);
            var id = info.TaskId.Value;
            if (former is { IsLaunchIntercepted: true, IsDisturbed: false })
            {
                // Reusing the task id is no mistake here: this may be the retry of an ACCEPT that
                // got no answer.
                continue;
            }

            // Remove the task id from the set, so that it is reported once even if the ACCEPT has
            // it twice.
            if (idsInUse is not null && idsInUse.Remove(info.TaskId))
            {
                Report(id, $"the task id {id} is in use", former?.LaunchEntry ?? 0, seen.Entry);
            }
            else if (IsDroppedForId(info.TaskId))
            {
                var message = $"{Name} launched {id} again within a second of its end, and the "
                    + "agent dropped it, since the first executor was still there";
                Report(new Claim($"{id} too soon", message, former?.StateEntry ?? 0, seen.Entry)
                {
                    Severity = Severity.Warning,
                });
            }
            else if (former is { IsEnded: true, IsRefused: false, IsDisturbed: false }
                && former.LaunchedAt is not null)
            {
                var message = $"{Name} launched {id} again after its end; late updates of the "
                    + "first launch look like those of the second";
                Report(new Claim(id, message, former.LaunchEntry, former.StateEntry, seen.Entry)
                {
                    Severity = Severity.Warning,
                });
            }
        }
    }

    // Compares with Mesos's own status message, since the lint rule judges by what the framework
    // saw on the wire.
    private bool IsDroppedForId(TaskId id) =>
        Framework.Record.Tasks.Find(id)?.LastReport?.Message == CommandExecutorExits.IdInUse;
}
