namespace MesosMock.Simulation.Lint;

internal sealed class SubHotLoop : AttemptRule
{
    private const int FailuresMin = 10;

    private Repeats _failures;
    private string? _id;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-HOT-LOOP",
        Severity = Severity.Warning,
        Fires = "10 SUBSCRIBEs fail in a row, less than 1 s apart.",
        Spares = "A subscription succeeded in between; the pauses have grown to 1 s.",
        Remedy = "Double the pause after each failure, up to 15 s, and add jitter.",
        Source = HttpApi,
    };

    public override void OnAttempt(Attempt attempt)
    {
        // Many clients of one name may each fail once.
        if (attempt.Framework is not null || attempt.Id != _id || (_id is null && Caller.IsShared))
        {
            (_failures, _id) = (default, attempt.Id);
        }

        if (attempt.Framework is not null)
        {
            return;
        }

        _failures = _failures.With(attempt.At, attempt.Entry, Seconds(FailuresMin - 1));
        if (_failures.Count < FailuresMin)
        {
            return;
        }

        if (!_failures.PausesGrow)
        {
            Report(new(
                "",
                $"{Name} tried to subscribe {FailuresMin} times in {Text(_failures.Span)}",
                _failures.FirstEntry,
                attempt.Entry));
        }

        _failures = default;
    }
}
