namespace MesosMock.Simulation.Faults;

/// <summary>What a fault does with a scheduler call.</summary>
/// <param name="IsApplied">Whether the call is carried out.</param>
/// <param name="Reply">The reply to the caller; null for the handler's own reply.</param>
internal readonly record struct CallVerdict(bool IsApplied, CallReply? Reply)
{
    /// <summary>The call is carried out as usual.</summary>
    public static CallVerdict Pass => new(IsApplied: true, Reply: null);

    /// <summary>The call is accepted with a 202 and dropped.</summary>
    public static CallVerdict Drop => new(IsApplied: false, CallReply.Accepted);

    public bool IsPass => this == Pass;

    /// <summary>The call is answered but not carried out.</summary>
    public static CallVerdict Answer(CallReply reply) => new(IsApplied: false, reply);

    /// <summary>The call is carried out but gets another reply.</summary>
    public static CallVerdict ApplyAndAnswer(CallReply reply) => new(IsApplied: true, reply);
}
