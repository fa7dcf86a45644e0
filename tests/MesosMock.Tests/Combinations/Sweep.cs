namespace MesosMock.Tests.Combinations;

/// <summary>Plays a range of seeds, and counts what the correct runs among them get, so that doubt
/// is no way out of the law.</summary>
internal sealed class Sweep
{
    // Shrinking plays a combination some twenty times.
    private const int ShrunkMax = 150;

    private readonly List<Verdict> _ofCorrect = [];
    private readonly List<Verdict> _ofHarmed = [];

    public List<string> Breaches { get; } = [];

    public int Harmed => _ofHarmed.Count;

    public static async Task<Sweep> PlayAsync(int first, int count)
    {
        var sweep = new Sweep();
        foreach (var seed in Enumerable.Range(first, count))
        {
            await sweep.PlayAsync(seed);
        }

        return sweep;
    }

    public double ShareOfCorrect(Verdict verdict) =>
        _ofCorrect.Count(one => one == verdict) / (double)_ofCorrect.Count;

    public override string ToString() => string.Join('\n', Breaches.Prepend(
        $"correct: {Describe(_ofCorrect)}; harmed: {Describe(_ofHarmed)}; "
        + $"{Breaches.Count} seeds break the law"));

    private static string Describe(List<Verdict> verdicts) => string.Join(
        ", ", verdicts.CountBy(one => one).OrderBy(one => one.Key)
            .Select(count => $"{count.Value} {count.Key}"));

    private async Task PlayAsync(int seed)
    {
        var combination = Combination.Draw(seed);
        var trial = await CombinationLaw.TryAsync(combination);
        _ofHarmed.AddRange(trial.Harmed.Select(answer => answer.Verdict));
        if (combination.IsCorrect)
        {
            _ofCorrect.AddRange(trial.Answers.Select(answer => answer.Verdict));
        }

        if (trial.Breach is not { } breach)
        {
            return;
        }

        if (Breaches.Count < ShrunkMax)
        {
            combination = await CombinationLaw.ShrinkAsync(combination, breach);
            trial = await CombinationLaw.TryAsync(combination);
        }

        Breaches.Add($"seed {seed}: {breach} \"{combination}\": {trial}");
    }
}
