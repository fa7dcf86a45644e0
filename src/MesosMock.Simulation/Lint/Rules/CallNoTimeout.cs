using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Lint;

internal sealed class CallNoTimeout : FrameworkRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "CALL-NO-TIMEOUT",
        Severity = Severity.Hint,
        Fires = "A framework waits longer than 75 s for the answer to a call.",
        Spares = "It closes the connection, or is answered, before that.",
        Remedy = "Give calls a time limit, and then reconcile the tasks that are concerned.",
        Source = HttpApi,
    };

    public override LintRuleInfo Info => Definition;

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
