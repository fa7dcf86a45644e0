namespace MesosMock.Scenarios.Exploring;

/// <summary>Troubles that overlap, each with the pause before it.</summary>
internal sealed record Burst(IReadOnlyList<(TimeSpan After, Trouble Trouble)> Parts)
{
    private static readonly double[] Pauses = [0, 0.5, 1, 2, 3, 5, 8];

    // A shorter job gets shorter pauses, or it would be over before most troubles.
    private static readonly TimeSpan JobTimeOfPauses = TimeSpan.FromSeconds(20);

    /// <summary>The bursts of a seed, without an end. Each group is shuffled and used up before
    /// one of its troubles comes again, so that a short search reaches them all.</summary>
    /// <param name="seed">The seed.</param>
    /// <param name="isAllowed">Selects the troubles.</param>
    /// <param name="jobTime">How long a batch job takes; zero for a service.</param>
    public static IEnumerable<Burst> Draw(
        ulong seed, Predicate<Trouble> isAllowed, TimeSpan jobTime = default)
    {
        var random = new DeterministicRandom(seed);
        var scale = jobTime == TimeSpan.Zero ? 1 : Math.Clamp(jobTime / JobTimeOfPauses, 0.3, 1);
        Trouble[][] groups = [.. Trouble.Groups.Select(group => Array.FindAll(group, isAllowed))];
        for (var number = 0; ; number++)
        {
            List<Trouble> troubles = [.. groups.Select(group => Pick(group, number))];

            // Two interruptions, or the same trouble twice, come only in this way.
            var again = groups[number % 2];
            troubles.AddRange(Uniform("more", 0, number) < 0.6
                ? [again[(int)(Uniform("which", 0, number) * again.Length)]]
                : []);
            string[] unfit = [.. troubles.SelectMany(trouble => trouble.NotWith)];
            troubles.RemoveAll(trouble => unfit.Contains(trouble.Name));

            // Most often the interruption meets what is pending; else the order is any.
            var isInOrder = random.Uniform("order", 0, number) < 0.6;
            yield return new(
            [
                .. troubles.Index()
                    .OrderBy(part => isInOrder ? part.Index : Uniform("place", part.Index, number))
                    .Select(part => (Pause(part.Index, number), part.Item)),
            ]);
        }

        double Uniform(string rule, int subject, int number) =>
            random.Uniform(rule, (ulong)subject, number);

        TimeSpan Pause(int index, int number) => TimeSpan.FromSeconds(
            Math.Round(scale * Pauses[(int)(Uniform("pause", index, number) * Pauses.Length)], 1));

        Trouble Pick(Trouble[] group, int number) => group
            .OrderBy(trouble => random.Uniform(
                "deck", DeterministicRandom.Subject(trouble.Name), number / group.Length))
            .ElementAt(number % group.Length);
    }

    /// <summary>The bursts with one trouble less. The others keep their times.</summary>
    public IEnumerable<Burst> Smaller() => Enumerable.Range(0, Parts.Count > 1 ? Parts.Count : 0)
        .Select(gone => new Burst(
        [
            .. Parts.Select((part, at) =>
                    at == gone + 1 ? part with { After = part.After + Parts[gone].After } : part)
                .Where((_, at) => at != gone),
        ]));

    /// <summary>A burst is judged like a check of <c>grade</c>.</summary>
    public Check ToCheck(string id)
    {
        var rest = Parts.Aggregate(TimeSpan.Zero, (left, part) =>
            left - part.After > part.Trouble.Lasts ? left - part.After : part.Trouble.Lasts);
        var steps = Parts.Select((part, at) => new CheckStep(
            (at > 0 && part.After > TimeSpan.Zero
                ? $"after = '{DurationText.Format(part.After)}', "
                : "")
            + $"{part.Trouble.Step.Text}, optional = true"));
        var failsOften = Parts.Any(part => part.Trouble.CausesBackoff)
            || Parts.Count(part => part.Trouble.FailsTasks) > 1;
        return new(id, Profile.Full, ToString(), [.. steps])
        {
            // The tasks must be as old as in the file of a finding, which learns the level anew.
            Delay = Steadiness.LearningTime - Steadiness.StartTime,
            MayGiveUp = failsOften,
            CausesBackoff = failsOften,
            Lasts = rest,
            PatienceOfFull = Parts.Max(part => part.Trouble.Patience),
        };
    }

    public override string ToString() => string.Join(", ", Parts.Select(part => part.Trouble.Name));
}
