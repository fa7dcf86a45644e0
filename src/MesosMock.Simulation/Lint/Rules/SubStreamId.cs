namespace MesosMock.Simulation.Lint;

internal sealed class SubStreamId : AttemptRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "SUB-STREAM-ID",
        Severity = Severity.Error,
        Fires = "SUBSCRIBE has a Mesos-Stream-Id header.",
        Spares = "Other calls with that header.",
        Remedy = "Send Mesos-Stream-Id with all calls except SUBSCRIBE.",
        Source = HttpApi,
    };

    public override LintRuleInfo Info => Definition;

    public override void OnAttempt(Attempt attempt)
    {
        if (attempt.HasStreamId)
        {
            Report(new("", $"SUBSCRIBE of {Name} was refused, since it has a Mesos-Stream-Id"));
        }
    }
}
