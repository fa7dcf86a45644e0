namespace MesosMock.Observing.Lint;

internal sealed class ReconNever : FrameworkRule
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    private TimeSpan _quietSince;
    private TimeSpan _searchedAt;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "RECON-NEVER",
        Severity = Severity.Hint,
        Fires = "A connected framework sends no RECONCILE for 15 min, and a terminal update was "
            + "lost meanwhile.",
        Spares = "No terminal update was lost.",
        Remedy = "Reconcile your live tasks by their ids at least every 15 min.",
        Source = Reconciliation,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Reconcile;

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Reconcile is not null)
        {
            _quietSince = Now;
        }
    }

    public override void OnTick(SeenStream stream)
    {
        // The search goes through all tasks, so it is made once a minute.
        if (Framework.Since(_quietSince) <= Limit || Now - _searchedAt < Repeats.Minute)
        {
            return;
        }

        _searchedAt = Now;
        if (Framework.Tasks.FindUnreportedEnd() is { } task)
        {
            var id = task.Id.Value;
            Report(id, $"{Name} missed the terminal update of {LabelOf(id)}", task.StateEntry);
            _quietSince = Now;
        }
    }
}
