namespace MesosMock.Simulation.Faults;

/// <summary>What a fault did to one call or event, so that a console can mark it.</summary>
/// <param name="Kind">What became of the message.</param>
/// <param name="Rule">The rule that did it; null if that is not known.</param>
internal sealed record Interference(InterferenceKind Kind, FaultName? Rule)
{
    /// <summary>Whether the message has not arrived when it was sent.</summary>
    public bool IsWithheld => Kind is InterferenceKind.Lost or InterferenceKind.Swallowed
        or InterferenceKind.Held;

    /// <summary>Of a rule that has fired on a message, or has taken it.</summary>
    public static Interference Of(FaultRule rule, bool isTaken) => new(
        rule.Definition.Id switch
        {
            "message.held" => InterferenceKind.Held,
            "update.reorder" or "kill.slow" or "offer.double-spend" => InterferenceKind.Delayed,
            "launch.lost" or "kill.lost" => InterferenceKind.Lost,
            _ => isTaken ? InterferenceKind.Lost : InterferenceKind.Hit,
        },
        new(rule.Number, rule.Definition.Id));

    /// <summary>Of a record that is written to a changed stream; null if it arrives as usual.
    /// </summary>
    public static Interference? Of(StreamShape shape, FaultName? rule, bool isHeartbeat)
    {
        InterferenceKind? kind = shape switch
        {
            { IsSilent: true } when !(isHeartbeat && shape.KeepsHeartbeats) =>
                shape.Discards || isHeartbeat ? InterferenceKind.Swallowed : InterferenceKind.Held,
            { DropsHeartbeats: true } when isHeartbeat => InterferenceKind.Swallowed,
            { Latency.Ticks: > 0 } or { BytesPerSecond: not null } or { PieceGap.Ticks: > 0 }
                or { Coalesce: > 1 } => InterferenceKind.Delayed,
            { HeartbeatDelay.Ticks: > 0 } when isHeartbeat => InterferenceKind.Delayed,
            _ => null,
        };
        return kind is { } known ? new(known, rule) : null;
    }

    /// <summary>Such as <c>lost by fault 2 update.lost</c>.</summary>
    public override string ToString() => $"{Kind.ToString().ToLowerInvariant()} by "
        + (Rule is { } rule ? $"fault {rule.Number} {rule.FaultId}" : "a fault");
}

/// <summary>Names a fault rule outside the simulator.</summary>
internal sealed record FaultName(int Number, string FaultId);

internal enum InterferenceKind
{
    /// <summary>A fault fired on the message, which arrived all the same.</summary>
    Hit,
    Lost,

    /// <summary>The message was written to a silent stream, and never arrives.</summary>
    Swallowed,

    /// <summary>The message arrives when the fault ends, or a user sends it on.</summary>
    Held,
    Delayed,
    Corrupted,
}
