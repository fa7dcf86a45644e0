namespace MesosMock.Observing.Judging;

/// <summary>The word that people see for a verdict. Programs get <c>open</c> for one that has yet
/// to come.</summary>
internal static class VerdictWords
{
    public const string Pending = "pending";

    public static string Of(Verdict verdict) => Of(TextTypes.WordOf(verdict));

    /// <param name="value">A verdict as programs get it.</param>
    public static string Of(string value) =>
        value == TextTypes.WordOf(Verdict.Open) ? Pending : value;
}
