namespace MesosMock.Simulation.Lint;

internal sealed class ReconStorm : FrameworkRule
{
    private const int CallsMin = 10;
    private const string AllTasks = "";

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

    /// <summary>Resets the count of RECONCILE calls, since a framework has to reconcile after each
    /// subscription.</summary>
    public override void OnSubscribed(SeenStream stream) => _calls.Clear();

    public override void OnCall(in SeenCall seen)
    {
        if (seen.Reconcile is not { } reconcile)
        {
            return;
        }

        var answerArrives = seen is { IsAccepted: true, HasFaultFired: false }
            && Framework.Stream is { IsBlocked: false };
        if (reconcile.Tasks.IsEmpty)
        {
            // An implicit RECONCILE counts as unanswered while a new master waits for agents, since
            // it reports nothing about their tasks.
            CountCall(AllTasks, answerArrives && !Simulator.Masters.IsAwaitingAgents, seen.Entry);
        }

        foreach (var task in reconcile.Tasks)
        {
            var id = SubjectOf(task.TaskId);
            var wasLastCallAnswered = Framework.Tasks.Find(task.TaskId) is { } known
                && known.LastUpdateAt >= _calls.Find(id).Last;
            CountCall(id, answerArrives && wasLastCallAnswered, seen.Entry);
        }
    }

    private void CountCall(string id, bool isAnswered, long entry)
    {
        // An unanswered RECONCILE may be repeated, so the count of repeats restarts.
        var earlier = isAnswered ? _calls.Find(id) : default;
        var calls = earlier.Increment(Now, entry, Repeats.Minute);
        var carriedOver = calls.ResetIfReached(CallsMin);
        _calls.Set(id, carriedOver);
        if (calls is { Count: CallsMin, PausesGrow: false })
        {
            var tasks = id == AllTasks ? "all tasks" : id;
            var message = $"{Name} reconciled {tasks} {CallsMin} times in {Text(calls.Span)}";
            Report(id, message, calls.FirstEntry, entry);
        }
    }
}
