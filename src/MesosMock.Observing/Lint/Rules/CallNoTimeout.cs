using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

internal sealed class CallNoTimeout : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "CALL-NO-TIMEOUT",
        Severity = Severity.Hint,
        Fires = "A framework waits longer than 75 s for the answer to a call.",
        Spares = "The framework closes the connection, or gets the answer, before that.",
        Remedy = "Time out calls, then reconcile the affected tasks.",
        Source = HttpApi,
        DependsOnTime = true,
    };

    public override void OnRequest(SeenRequest request)
    {
        if (request is SeenRequest.Unanswered { Type: var type })
        {
            var call = EnumNames<CallType>.Name(type);
            var limit = Text(SeenRequest.Unanswered.Limit);
            Report(call, $"{Name} has waited {limit} for the answer to {call}");
        }
    }
}
