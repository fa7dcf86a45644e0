namespace MesosMock.Observing.Lint;

internal sealed class CallMalformed : FrameworkRule
{
    public const string UsualRemedy = "Correct the call as the message says.";
    public const string ContentTypeRemedy =
        "Send Content-Type: application/json or application/x-protobuf, without charset.";

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "CALL-MALFORMED",
        Severity = Severity.Error,
        Fires = "A call with a framework's stream id is refused as malformed, with 400, 406 or "
            + "415.",
        Spares = "Wrong stream ids, uuids and framework ids, which have their own rules.",
        Remedy = UsualRemedy,
        Source = "Apache Mesos, src/master/http.cpp, Master::Http::scheduler",
    };

    public override void OnRequest(SeenRequest request)
    {
        if (request is not SeenRequest.Malformed refused || refused.IsAboutUuid)
        {
            return;
        }

        if (refused.Status is not (400 or 406 or 415))
        {
            return;
        }

        var message = $"a call of {Name} was refused with {refused.Status}: \"{refused.Text}\"";
        Report(new Claim($"{refused.Status}", message)
        {
            Remedy = refused.Status == 415 ? ContentTypeRemedy : null,
        });
    }
}
