using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

internal sealed class AckUnknown : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "ACK-UNKNOWN",
        Severity = Severity.Error,
        Fires = "An ACKNOWLEDGE has no uuid, or one that was never sent for that task.",
        Spares = "A second ACKNOWLEDGE of an update; tasks from before the mock started, or of an "
            + "earlier framework id.",
        Remedy = "Send back the update's uuid unchanged. Do not acknowledge an update without a "
            + "uuid.",
        Source = "Apache Mesos, src/master/master.cpp, Master::acknowledge",
    };

    public override Traffic Watches => Traffic.Acknowledgement;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Call is not { Type: CallType.Acknowledge, Acknowledge: { } acknowledge })
        {
            return;
        }

        if (HasUnknownUuid(acknowledge) && !HadCorruptedStream())
        {
            var id = SubjectOf(acknowledge.TaskId);
            var message = $"{Name} acknowledged {LabelOf(id)} with a uuid that it never got";
            Report(id, message, seen.Entry);
        }
    }

    public override void OnRequest(SeenRequest request)
    {
        if (request is SeenRequest.Malformed { IsAboutUuid: true, Text: var text }
            && !HadCorruptedStream())
        {
            Report(NoSubject, $"an acknowledgement of {Name} was refused: \"{text}\"");
        }
    }

    private bool HasUnknownUuid(AcknowledgeCall acknowledge)
    {
        if (Framework.Tasks.Find(acknowledge.TaskId) is not { } task)
        {
            return HasNeverExisted(acknowledge.TaskId);
        }

        var wasLaunchSeen = task.LaunchedAt is not null;
        return wasLaunchSeen && !task.Uuids.MayContain(acknowledge.Uuid);
    }

    private bool HadCorruptedStream() => Framework.Streams.Any(stream => stream.IsCorrupted);

    private bool HasNeverExisted(TaskId id) =>
        !Framework.HasUnseenHistory && !Framework.Tasks.HasForgotten
        && Framework.Caller.Frameworks.All(former => former.Tasks.Find(id) is null);
}
