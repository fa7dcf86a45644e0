namespace MesosMock.Simulation.Common;

/// <summary>The severity of a lint finding.</summary>
internal enum Severity
{
    /// <summary>A lint hint: the framework's behaviour is allowed, but has just caused a
    /// disadvantage.</summary>
    Hint,

    /// <summary>A lint warning: the framework harms others, or harms itself under load.</summary>
    Warning,

    /// <summary>A lint error: the framework violates the protocol, or loses work.</summary>
    Error,
}

/// <summary>The names of the lint severities.</summary>
internal static class Severities
{
    /// <summary>The names of all lint severities, the mildest first.</summary>
    public static IReadOnlyList<string> Names { get; } = ["hint", "warning", "error"];

    /// <summary>The name of a lint severity.</summary>
    public static string NameOf(Severity severity) => Names[(int)severity];

    /// <summary>Parses a lint severity's name, ignoring case; null if it is unknown.</summary>
    public static Severity? Find(string? name) => Enum.GetValues<Severity>()
        .Where(severity => NameOf(severity).Equals(name, StringComparison.OrdinalIgnoreCase))
        .Cast<Severity?>()
        .FirstOrDefault();

    /// <summary>The error message for a word that is no lint severity.</summary>
    public static string Explain(string name) =>
        $"\"{name}\" is no severity; allowed: {string.Join(", ", Names)}"
        + NearestName.Suggest(name, Names);
}
