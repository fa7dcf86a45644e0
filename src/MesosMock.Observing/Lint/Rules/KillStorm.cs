namespace MesosMock.Observing.Lint;

internal sealed class KillStorm() : RepeatRule(KillsMin)
{
    private const int KillsMin = 10;

    // Reported in d2iq-archive/marathon#4039.
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-STORM",
        Severity = Severity.Warning,
        Fires = "A framework sends 10 KILLs for one task within 60 s.",
        Spares = "The pauses have doubled twice, to 1 s or more; the KILLs were refused.",
        Remedy = "Wait for the update, and retry a KILL with backoff.",
        Source = "Marathon repeated its KILL in a loop",
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Kill;

    public override void OnCall(in SeenCall seen)
    {
        if (seen is { Kill: { } kill, IsAccepted: true })
        {
            Count(SubjectOf(kill.TaskId), seen.Entry);
        }
    }

    protected override string Describe(string subject) =>
        $"sent {KillsMin} KILLs for {LabelOf(subject)}";
}
