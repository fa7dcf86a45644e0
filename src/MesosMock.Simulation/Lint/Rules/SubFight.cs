namespace MesosMock.Simulation.Lint;

internal sealed class SubFight : FrameworkRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "SUB-FIGHT",
        Severity = Severity.Error,
        Fires = "A framework takes its id back twice within 60 s after ERROR \"Framework failed "
            + "over\".",
        Spares = "Once; it replaces a stream of its own that a fault has disturbed; a scheduler "
            + "with another hostname or webui_url takes over.",
        Remedy = "A scheduler that is told \"Framework failed over\" must step down.",
        Source = "src/master/master.cpp, Master::failoverFramework",
    };

    private Repeats _returns;

    public override LintRuleInfo Info => Definition;

    public override void OnSubscribed(SeenStream stream)
    {
        // The stream that was told is the last one after a twin, and else the one before the last.
        var told =
            Framework.Streams.SkipLast(stream.TakesOverInternalStream ? 1 : 2).LastOrDefault();
        if (!stream.TakesOver
            || told is not { Error: SubscriptionRules.FailedOver, WasDisturbed: false }
            || told.Attempt.Info.Hostname != stream.Attempt.Info.Hostname
            || told.Attempt.Info.WebuiUrl != stream.Attempt.Info.WebuiUrl
            || Now - told.EndedAt > Repeats.Minute
            || (!stream.TakesOverInternalStream && Framework.Streams[^2].WasDisturbed))
        {
            return;
        }

        _returns = _returns.With(Now, told.EndEntry, Repeats.Minute);
        if (_returns.Count >= 2)
        {
            Report(
                "",
                $"two schedulers fight for the id of {Name}",
                _returns.FirstEntry,
                stream.Attempt.Entry);
        }
    }
}
