namespace MesosMock.Simulation.Lint;

internal sealed class SubDeadId : AttemptRule
{
    private const int RepeatsMin = 3;

    private (string? Id, long Entry, int Repeats) _told;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-DEAD-ID",
        Severity = Severity.Error,
        Fires = "A framework id is sent in three more SUBSCRIBEs after ERROR \"Framework has been "
            + "removed\".",
        Spares = "Fewer attempts, or another id.",
        Remedy = "Stop, or subscribe without an id as a new framework.",
        Source = "src/master/master.cpp, Master::subscribe",
    };

    public override void OnAttempt(Attempt attempt)
    {
        if (attempt is not { Error: SubscriptionRules.Removed, Id: { } id })
        {
            return;
        }

        _told = _told.Id == id ? _told with { Repeats = _told.Repeats + 1 }
            : (id, attempt.AnswerEntry, 0);
        if (_told.Repeats >= RepeatsMin)
        {
            Report(new(
                id, $"{Name} insists on an id that was removed", _told.Entry, attempt.Entry));
        }
    }
}
