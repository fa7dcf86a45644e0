namespace MesosMock.Simulation.Faults;

/// <summary>What a fault did to one call or event, so that a console can mark it.</summary>
/// <param name="Kind">What became of the message.</param>
/// <param name="Rule">The rule that interfered; null if it is not known.</param>
internal sealed record Interference(InterferenceKind Kind, FaultName? Rule)
{
    /// <summary>Whether a fault kept the call or event from being delivered at the time it was
    /// sent.</summary>
    public bool IsWithheld => Kind is InterferenceKind.Lost or InterferenceKind.Swallowed
        or InterferenceKind.Held;

    public bool IsAtBreakpoint { get; init; }

    public static Interference AtBreakpoint(InterferenceKind kind) =>
        new(kind, Rule: null) { IsAtBreakpoint = true };

    /// <summary>Describes what a fault rule did to a call or event that it fired on or
    /// intercepted.</summary>
    public static Interference Of(FaultRule rule, bool isTaken)
    {
        var kind = rule.Fault switch
        {
            MessageHeld => InterferenceKind.Held,
            UpdateReorder or KillSlow or OfferDoubleSpend => InterferenceKind.Delayed,
            LaunchLost or KillLost => InterferenceKind.Lost,
            _ => isTaken ? InterferenceKind.Lost : InterferenceKind.Hit,
        };
        return new Interference(kind, new FaultName(rule.Number, rule.Definition.Id));
    }

    /// <summary>What the faults of a stream do to a RecordIO record; null if it arrives as
    /// usual.</summary>
    public static Interference? Of(StreamShape shape, FaultName? rule, bool isHeartbeat)
    {
        var kind = isHeartbeat ? KindForHeartbeat(shape) : KindForEvent(shape);
        return kind is null ? null : new Interference(kind.Value, rule);
    }

    /// <summary>Describes what a fault did to a call or event, such as <c>lost by fault 2
    /// update.lost</c>.</summary>
    public override string ToString()
    {
        var cause = Rule is null ? "a fault" : $"fault {Rule.Number} {Rule.FaultId}";
        var outcome = Kind.ToString().ToLowerInvariant();
        return IsAtBreakpoint ? $"{outcome} at a breakpoint" : $"{outcome} by {cause}";
    }

    private static InterferenceKind? KindForHeartbeat(StreamShape shape)
    {
        var isSilenced = shape.IsSilent && !shape.KeepsHeartbeats;
        if (isSilenced || shape.DropsHeartbeats)
        {
            return InterferenceKind.Swallowed;
        }

        var isDelayed = IsSlow(shape) || shape.HeartbeatDelay > TimeSpan.Zero;
        return isDelayed ? InterferenceKind.Delayed : null;
    }

    private static InterferenceKind? KindForEvent(StreamShape shape)
    {
        if (shape.IsSilent)
        {
            return shape.Discards ? InterferenceKind.Swallowed : InterferenceKind.Held;
        }

        return IsSlow(shape) ? InterferenceKind.Delayed : null;
    }

    private static bool IsSlow(StreamShape shape) =>
        shape.Latency > TimeSpan.Zero
        || shape.BytesPerSecond is not null
        || shape.PieceGap > TimeSpan.Zero
        || shape.Coalesce > 1;
}

/// <summary>Names a fault rule outside the simulator.</summary>
internal sealed record FaultName(int Number, string FaultId);

internal enum InterferenceKind
{
    /// <summary>A fault fired on the call or event, but it was still delivered.</summary>
    Hit,
    Lost,

    /// <summary>The message was written to a silent stream, and never arrives.</summary>
    Swallowed,

    /// <summary>The message arrives when the fault ends, or when a user forwards it.</summary>
    Held,
    Delayed,
    Corrupted,
}
