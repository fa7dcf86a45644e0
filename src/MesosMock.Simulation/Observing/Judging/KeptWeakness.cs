namespace MesosMock.Simulation.Judging;

/// <summary>What a framework has done with its services that may be a bug. It outlasts the
/// recovery, since a test may ask for the verdict much later.</summary>
internal sealed class KeptWeakness
{
    private Problem? _needlessKill;
    private Problem? _daemon;

    public void OnNeedlessKill(Problem harm) => _needlessKill = harm;

    public void Follow(WorkComparison baseline) => _daemon = baseline.Fewer.Daemon ?? _daemon;

    /// <param name="baseline">The present comparison; null if a condition decides in its place.
    /// </param>
    /// <returns>Null for nothing.</returns>
    public Problem? Find(WorkComparison? baseline)
    {
        if (_needlessKill is not null)
        {
            // The key for replaced tasks would not let a new number of tasks pass.
            var isUpgrade = _needlessKill.Kind == ProblemKind.UpgradeBegun;
            return isUpgrade ? _needlessKill : baseline?.NewNumber ?? _needlessKill;
        }

        // A daemon is most likely correct, so another app's new number comes first.
        return baseline is null || _daemon is null ? null : baseline.NewNumber ?? _daemon;
    }
}
