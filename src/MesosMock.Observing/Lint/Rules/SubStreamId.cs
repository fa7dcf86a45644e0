namespace MesosMock.Observing.Lint;

internal sealed class SubStreamId : AttemptRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-STREAM-ID",
        Severity = Severity.Error,
        Fires = "SUBSCRIBE has a Mesos-Stream-Id header.",
        Spares = "Other calls with that header.",
        Remedy = "Send Mesos-Stream-Id with all calls except SUBSCRIBE.",
        Source = HttpApi,
    };

    public override void OnAttempt(Attempt attempt)
    {
        if (attempt.HasStreamId)
        {
            var message = $"SUBSCRIBE of {Name} was refused, since it has a Mesos-Stream-Id";
            Report(new Claim(NoSubject, message));
        }
    }
}
