namespace MesosMock.Observing.Lint;

internal sealed class SubDeadId : AttemptRule
{
    private const int RepeatsMin = 3;

    private string? _removedId;
    private long _firstErrorEntry;
    private int _repeats;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-DEAD-ID",
        Severity = Severity.Error,
        Fires = "A framework id is sent in three more SUBSCRIBEs after ERROR \"Framework has been "
            + "removed\".",
        Spares = "Fewer attempts, or another id.",
        Remedy = "Stop, or subscribe without an id as a new framework.",
        Source = "Apache Mesos, src/master/master.cpp, Master::subscribe",
    };

    public override void OnAttempt(Attempt attempt)
    {
        // Compares with Mesos's own ERROR text, since the lint rule judges by what the framework
        // saw on the wire.
        if (attempt is not { Error: SubscriptionRules.Removed, Id: { } id })
        {
            return;
        }

        if (id != _removedId)
        {
            _removedId = id;
            _firstErrorEntry = attempt.AnswerEntry;
            _repeats = 0;
            return;
        }

        _repeats++;
        if (_repeats >= RepeatsMin)
        {
            var message = $"{Name} keeps subscribing with a removed id";
            Report(new Claim(id, message, _firstErrorEntry, attempt.Entry));
        }
    }
}
