namespace MesosMock.Simulation.Views;

/// <summary>A mistake in a scheduler's request that only the web server sees. It is a hint for the
/// user: the simulator, the linter and the judges never get it.</summary>
/// <param name="Kind">What became of the request.</param>
/// <param name="Cause">What is wrong; safe for a terminal.</param>
/// <param name="Remedy">What to do; safe for a terminal.</param>
internal sealed record RequestNote(RequestNoteKind Kind, string Cause, string Remedy)
{
    /// <summary>The stream of the framework that sent an ignored name; else null.</summary>
    public string? StreamId { get; init; }

    /// <summary>What the mistake does to the offers that its call answers.</summary>
    public OfferSymptom Symptom { get; init; }

    public string FullText => $"{Cause}; {Remedy}";
}

internal enum RequestNoteKind
{
    /// <summary>The master has refused the request, or its scheduler API never got it.</summary>
    Refused,

    /// <summary>The master has ignored a name that resembles a valid one, or an operation without
    /// a type.</summary>
    Misspelt,

    /// <summary>The master has ignored a name that may be of a newer Mesos.</summary>
    Unknown,
}

/// <summary>A state of offers that a mistake in ACCEPT or DECLINE can cause. The usual advice about
/// that state then misleads, since the master has not seen what the framework meant.</summary>
internal enum OfferSymptom
{
    None,

    /// <summary>The master has applied no operation, and filters the unused resources.</summary>
    Filtered,

    /// <summary>The master has seen no offer ids, so the offers stay outstanding.</summary>
    Unanswered,
}
