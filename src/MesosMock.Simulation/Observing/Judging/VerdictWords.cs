namespace MesosMock.Simulation.Judging;

/// <summary>The word that people see for a verdict. Programs get <c>open</c> for one that has yet
/// to come.</summary>
internal static class VerdictWords
{
    public const string Pending = "pending";

    public static string Of(Verdict verdict) =>
        verdict == Verdict.Open ? Pending : TextTypes.WordOf(verdict);
}
