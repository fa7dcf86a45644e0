namespace MesosMock.Simulation.Lint;

internal sealed class SubFight : FrameworkRule
{
    private Repeats _returns;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-FIGHT",
        Severity = Severity.Error,
        Fires = "A framework takes its id back twice within 60 s after ERROR \"Framework failed "
            + "over\".",
        Spares = "It does so once; it closes its stream before it subscribes again; it replaces "
            + "its own stream that a fault disturbed; a scheduler with another hostname or "
            + "webui_url takes over.",
        Remedy = "Step down after ERROR \"Framework failed over\".",
        Source = "src/master/master.cpp, Master::failoverFramework",
    };

    public override void OnSubscribed(SeenStream stream)
    {
        // The ERROR went to the last stream after framework.duel, else to the one before the last.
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
