namespace MesosMock.Observing.Lint;

internal sealed class SubFight : FrameworkRule
{
    private const int ReturnsMin = 2;

    private Repeats _returns;
    private bool _isProven;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-FIGHT",
        Severity = Severity.Error,
        Fires = "A framework takes its id back twice within 60 s after ERROR \"Framework failed "
            + "over\". If its rival is the fault framework.duel, and the mock has not started the "
            + "framework, this is only a warning: the mock cannot see whether a new process has "
            + "subscribed each time.",
        Spares = "It does so once; it closes its stream before it subscribes again; it replaces "
            + "its own stream that a fault disturbed; a scheduler with another hostname or "
            + "webui_url takes over; it exits at framework.duel, and a standby or a new process "
            + "subscribes.",
        Remedy = "Step down after ERROR \"Framework failed over\".",
        Source = "Apache Mesos, src/master/master.cpp, Master::failoverFramework",
    };

    public override void OnEnded(SeenStream stream)
    {
        var isFirst = _returns.Count == 0 || Now - _returns.First > Repeats.Minute;
        var hasRival = Cluster.Faults.Rules.Any(rule => rule.Fault is FrameworkDuel);
        if (isFirst && hasRival && stream.Error == SubscriptionRules.FailedOver)
        {
            Observers.Takeover.Begin(Name);
            _isProven = false;
        }
    }

    public override void OnSubscribed(SeenStream stream)
    {
        if (!stream.TakesOver || FindFailedOverStream(stream) is not { } failedOver)
        {
            return;
        }

        var isSameScheduler = failedOver.Attempt.Info.Hostname == stream.Attempt.Info.Hostname
            && failedOver.Attempt.Info.WebuiUrl == stream.Attempt.Info.WebuiUrl;
        if (!isSameScheduler || Now - failedOver.EndedAt > Repeats.Minute)
        {
            return;
        }

        var replacesDisturbedStream =
            !stream.TakesOverInternalStream && Framework.Streams[^2].WasDisturbed;
        if (replacesDisturbedStream)
        {
            return;
        }

        _returns = _returns.Increment(Now, failedOver.EndEntry, Repeats.Minute);
        if (_returns.Count < ReturnsMin)
        {
            return;
        }

        var message = $"two schedulers fight for the id of {Name}";
        var claim = new Claim(NoSubject, message, _returns.FirstEntry, stream.Attempt.Entry);
        if (stream.TakesOverInternalStream)
        {
            ReportAgainstFault(claim);
        }
        else
        {
            Report(claim);
        }
    }

    /// <summary>The fault's scheduler never steps down, so each election and each restart by a
    /// supervisor takes the id back. Only a process that stays can fight.</summary>
    private void ReportAgainstFault(Claim claim)
    {
        if (Observers.Takeover.HasKeptProcesses(Name) is not { } hasKeptProcesses)
        {
            var message = $"{Name} took its id back again and again; that is a fight, unless "
                + "another process subscribed each time";
            Report(claim with { Message = message, Severity = Severity.Warning });
            return;
        }

        _isProven |= hasKeptProcesses;
        if (_isProven)
        {
            Report(claim);
        }
        else
        {
            _returns = default;
        }
    }

    /// <summary>The stream, untouched by faults, that got ERROR when another scheduler took over
    /// the framework id; or null.</summary>
    private SeenStream? FindFailedOverStream(SeenStream current)
    {
        var earlier = Framework.Streams.SkipLast(1); // without the current stream

        // Find the stream before the rival scheduler's. A rival that the fault framework.duel
        // simulates has no stream in this list to skip.
        var beforeRival = current.TakesOverInternalStream ? earlier : earlier.SkipLast(1);
        var stream = beforeRival.LastOrDefault();

        // Compares with Mesos's own ERROR text, since the lint rule judges by what the framework
        // saw on the wire.
        var isFailedOver = stream is { Error: SubscriptionRules.FailedOver, WasDisturbed: false };
        return isFailedOver ? stream : null;
    }
}
