namespace MesosMock.Observing.Judging;

/// <summary>A ratio or a fault keeps failing things, so short gaps come and go all the time.
/// </summary>
/// <param name="Problem">A problem that has lasted longer than such a gap; null for none.</param>
/// <param name="Doubt">Why its framework is not to blame for it; null if it is.</param>
internal sealed record OngoingFailures(Problem? Problem, Doubt? Doubt)
{
    /// <summary>A shorter problem may only be the framework's usual delay in reacting.</summary>
    public static readonly TimeSpan UsualGap = TimeSpan.FromSeconds(15);
}
