namespace MesosMock.Tests.Combinations;

/// <summary>Plays a range of seeds. It counts the verdicts and the excuses, so that neither doubt
/// nor an excuse is a way out of the law.</summary>
/// <param name="shrinks">Whether it shrinks the first seed of each kind of breach.</param>
internal sealed class Sweep(bool shrinks)
{
    // Shrinking plays a combination some twenty times.
    private const int ShrunkKindsMax = 20;
    private const int ExamplesMax = 3;

    private readonly List<Verdict> _ofOrdinary = [];
    private readonly List<Verdict> _ofUnusual = [];
    private readonly List<(Harm Harm, Verdict Verdict)> _ofHarmed = [];
    private readonly List<Excuse> _excuses = [];
    private readonly List<(int Seed, TimeSpan Time)> _costs = [];
    private readonly List<Case> _cases = [];
    private int _answered;

    public bool HasBreach => _cases is not [];

    public int Harmed => _ofHarmed.Count;

    public async Task PlayAsync(int first, int count)
    {
        foreach (var seed in Enumerable.Range(first, count))
        {
            await PlayAsync(seed);
        }
    }

    /// <returns>The share of the seeds that have needed the excuse.</returns>
    public double ShareOf(Excuse excuse) =>
        _excuses.Count(one => one == excuse) / (double)_costs.Count;

    public override string ToString()
    {
        var slowest = _costs.MaxBy(cost => cost.Time);
        var harms = _ofHarmed.GroupBy(one => one.Harm, one => one.Verdict).OrderBy(one => one.Key);
        var kinds = _cases.GroupBy(one => one.Kind).OrderBy(kind => kind.Key);
        string[] lines =
        [
            $"{_costs.Count} seeds from {_costs[0].Seed}; processor time for each: "
                + $"{_costs.Average(cost => cost.Time.TotalMilliseconds):0} ms, "
                + $"and {slowest.Time.TotalMilliseconds:0} ms for seed {slowest.Seed}",
            $"correct: {Describe([.. _ofOrdinary, .. _ofUnusual])}",
            $"  ordinary: {Describe(_ofOrdinary)}",
            $"  unusual: {Describe(_ofUnusual)}",
            $"harmed: {Describe(_ofHarmed.ConvertAll(one => one.Verdict))}",
            .. harms.Select(harm => $"  {harm.Key}: {Describe([.. harm])}"),
            $"seeds with an answered question: {_answered}",
            $"seeds with an excuse: {Count(_excuses)}",
            $"{_cases.DistinctBy(one => one.Seed).Count()} seeds break the law: "
                + Count(_cases.Select(one => one.Kind.Breach)),
            .. kinds.SelectMany(kind => kind.Take(ExamplesMax)
                .Select(one => $"  seed {one.Seed} {one.Text}")
                .Prepend($"{kind.Key}: seeds {string.Join(' ', kind.Select(one => one.Seed))}")),
        ];
        return string.Join('\n', lines);
    }

    private static string Describe(List<Verdict> verdicts) => string.Join(
        ", ", verdicts.CountBy(one => one).OrderBy(one => one.Key)
            .Select(one => $"{one.Value} {one.Key} ({100.0 * one.Value / verdicts.Count:0} %)"));

    private static string Count<T>(IEnumerable<T> items)
        where T : struct => string.Join(", ", items.CountBy(one => one).OrderBy(one => one.Key)
            .Select(one => $"{one.Value} {one.Key}"));

    private async Task PlayAsync(int seed)
    {
        var combination = Combination.Draw(seed);
        var start = Environment.CpuUsage.TotalTime;
        var law = await TryAsync(seed, combination);
        _costs.Add((seed, Environment.CpuUsage.TotalTime - start));

        var main = combination.Main;
        _ofHarmed.AddRange(law.Harmed.Select(answer => (main.Harm, answer.Verdict)));
        _excuses.AddRange(law.Excuses);
        _answered += law.Replies is [] ? 0 : 1;
        if (combination.IsCorrect)
        {
            var verdicts = main.IsOrdinary ? _ofOrdinary : _ofUnusual;
            verdicts.AddRange(law.Answers.Select(answer => answer.Verdict));
        }

        foreach (var breach in law.Breaches)
        {
            var kind = (breach, main.Harm, main.Shape);
            var text = $"\"{combination}\": {law}";
            if (shrinks && !_cases.Exists(one => one.Kind == kind)
                && _cases.DistinctBy(one => one.Kind).Count() < ShrunkKindsMax)
            {
                var shrunk = await CombinationLaw.ShrinkAsync(combination, breach);
                text = $"shrunk to \"{shrunk}\": {await TryAsync(seed, shrunk)}";
            }

            _cases.Add(new(kind, seed, text));
        }
    }

    private static async Task<CombinationLaw> TryAsync(int seed, Combination combination)
    {
        try
        {
            return await CombinationLaw.TryAsync(combination);
        }
        catch (Exception error)
        {
            throw new InvalidOperationException($"seed {seed} \"{combination}\"", error);
        }
    }

    private sealed record Case((Breach Breach, Harm Harm, Shape Shape) Kind, int Seed, string Text);
}
