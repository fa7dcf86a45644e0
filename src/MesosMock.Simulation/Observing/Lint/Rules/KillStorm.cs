namespace MesosMock.Simulation.Lint;

internal sealed class KillStorm : FrameworkRule
{
    private const int KillsMin = 10;

    private readonly RecentMap<Repeats> _kills = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-STORM",
        Severity = Severity.Warning,
        Fires = "A framework sends 10 KILLs for one task within 60 s.",
        Spares = "The pauses have doubled twice, to 1 s or more; the KILLs were refused.",
        Remedy = "Wait for the update, and retry a KILL with backoff.",
        Source = "d2iq-archive/marathon#4039",
    };

    public override Traffic Watches => Traffic.Kill;

    public override void OnCall(in SeenCall seen)
    {
        if (seen is not { Kill: { } kill, IsAccepted: true })
        {
            return;
        }

        var id = SubjectOf(kill.TaskId);
        var kills = _kills.Find(id).Increment(Now, seen.Entry, Repeats.Minute);
        if (kills is { Count: KillsMin, PausesGrow: false })
        {
            Report(
                id,
                $"{Name} sent {KillsMin} KILLs for {id} in {Text(kills.Span)}",
                kills.FirstEntry,
                seen.Entry);
        }

        _kills.Set(id, kills.ResetIfReached(KillsMin));
    }
}
