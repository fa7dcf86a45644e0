namespace MesosMock.Observing.Lint;

internal sealed class ReconStorm() : RepeatRule(CallsMin)
{
    private const int CallsMin = 10;
    private const string AllTasks = "";

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "RECON-STORM",
        Severity = Severity.Warning,
        Fires = "One task, or all tasks, are reconciled 10 times within 60 s, although each call "
            + "was answered.",
        Spares = "One call for each of many tasks; unanswered calls; growing pauses.",
        Remedy = "After an answer, wait some minutes before you reconcile that task again.",
        Source = Reconciliation,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Reconcile;

    /// <summary>Resets the count of RECONCILE calls, since a framework has to reconcile after each
    /// subscription.</summary>
    public override void OnSubscribed(SeenStream stream) => Calls.Clear();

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
            CountCall(AllTasks, answerArrives && !Cluster.Masters.IsAwaitingAgents, seen.Entry);
        }

        foreach (var task in reconcile.Tasks)
        {
            var id = SubjectOf(task.TaskId);
            var wasLastCallAnswered = Framework.Tasks.Find(task.TaskId) is { } known
                && known.LastUpdateAt >= Calls.Find(id).Last;
            CountCall(id, answerArrives && wasLastCallAnswered, seen.Entry);
        }
    }

    protected override string Describe(string subject) =>
        $"reconciled {(subject == AllTasks ? "all tasks" : LabelOf(subject))} {CallsMin} times";

    private void CountCall(string id, bool isAnswered, long entry)
    {
        // An unanswered RECONCILE may be repeated, so the count of repeats restarts.
        if (!isAnswered)
        {
            Calls.Set(id, default);
        }

        Count(id, entry);
    }
}
