namespace MesosMock.Simulation.Lint;

internal sealed class SubDeadId : AttemptRule
{
    private const int RepeatsMin = 3;

    private static readonly LintRuleInfo Definition = new()
    {
        Id = "SUB-DEAD-ID",
        Severity = Severity.Error,
        Fires = "The third SUBSCRIBE with an id after ERROR \"Framework has been removed\" for "
            + "it.",
        Spares = "Fewer attempts, or another id.",
        Remedy = "Stop, or subscribe without an id and begin anew.",
        Source = "src/master/master.cpp, Master::subscribe",
    };

    private (string? Id, long Entry, int Repeats) _told;

    public override LintRuleInfo Info => Definition;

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
