namespace MesosMock.Simulation.Lint;

internal sealed class ReconStorm : FrameworkRule
{
    private const int CallsMin = 10;
    private const string All = "";

    private readonly RecentMap<Repeats> _calls = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "RECON-STORM",
        Severity = Severity.Warning,
        Fires = "One task, or all tasks, are reconciled 10 times within 60 s, although each call "
            + "was answered.",
        Spares = "One call for each of many tasks; unanswered calls; growing pauses.",
        Remedy = "After an answer, wait some minutes before you reconcile that task again.",
        Source = Reconciliation,
    };

    public override Traffic Watches => Traffic.Reconcile;

    /// <summary>Each subscription has to reconcile.</summary>
    public override void OnSubscribed(SeenStream stream) => _calls.Clear();

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Reconcile is not { } reconcile)
        {
            return;
        }

        var arrives = seen is { IsTaken: true, IsTouched: false }
            && Framework.Stream is { IsBlocked: false };
        if (reconcile.Tasks.IsEmpty)
        {
            // A new master says nothing of tasks whose agents are not back yet.
            Add(All, arrives && !Simulator.Masters.IsAwaitingAgents, seen.Entry);
        }

        foreach (var task in reconcile.Tasks)
        {
            var id = SubjectOf(task.TaskId);
            var isAnswered = Framework.Tasks.Find(task.TaskId)?.ToldAt >= _calls.Find(id).Last;
            Add(id, arrives && isAnswered, seen.Entry);
        }
    }

    private void Add(string id, bool isAnswered, long entry)
    {
        var calls = (isAnswered ? _calls.Find(id) : default).With(Now, entry, Repeats.Minute);
        _calls.Set(id, calls.Count < CallsMin ? calls : default);
        if (calls is { Count: CallsMin, PausesGrow: false })
        {
            Report(
                id,
                $"{Name} reconciled {(id == All ? "all tasks" : id)} {CallsMin} times in "
                    + Text(calls.Span),
                calls.FirstEntry,
                entry);
        }
    }
}
