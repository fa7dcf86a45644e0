namespace MesosMock.Scenarios.Files;

/// <summary>The runs of one scenario. A run that has missed the story's situation does not count,
/// and the next one starts on a fresh cluster.</summary>
/// <param name="Max">The most runs.</param>
/// <param name="Misses">The earlier runs.</param>
internal sealed record Attempts(int Max, IReadOnlyList<MissedAttempt> Misses)
{
    public const string Key = "attempts";

    /// <summary>The highest number that a user may give.</summary>
    public const int Limit = 100;

    public static Attempts Default { get; } = new(Max: 5, Misses: []);

    /// <summary>For a framework that the mock cannot start again.</summary>
    public static Attempts One { get; } = new(Max: 1, Misses: []);

    /// <summary>The number of this run, from 1.</summary>
    public int Number => Misses.Count + 1;

    /// <summary>Such as <c>attempt 2 of 5</c>.</summary>
    public string Title => $"attempt {Number} of {Max}";

    /// <summary>Says that this run does not count, when another one follows.</summary>
    public string DescribeMiss(string miss) => $"{Title} does not count: {miss}";

    /// <summary>Says why this run is not the first; null if it is.</summary>
    public string? DescribeRepetition() => Misses is [.., var last]
        ? $"{Title}; the last one did not count: {last.Difference}"
        : null;

    /// <summary>Says which run has counted, and why the others have not.</summary>
    /// <param name="miss">How this last run differs from the story; null if it does not.</param>
    /// <param name="isUnclear">Whether it has no verdict, as after a timeout or Ctrl-C.</param>
    /// <returns>Null if there was only one run.</returns>
    public string? DescribeEnd(string? miss, bool isUnclear)
    {
        if (Misses is [])
        {
            return null;
        }

        string[] differences = [.. Misses.Select(earlier => earlier.Difference)];
        if (miss is not null)
        {
            return $"none of {Number} attempts counted: {List([.. differences, miss])}";
        }

        var others = Misses.Count == 1 ? "the first" : "the others";
        return isUnclear
            ? $"this was {Title}, and {others} did not count: {List(differences)}"
            : $"{Title} counted, and {others} did not: {List(differences)}";
    }

    /// <summary>Each reason once, with its attempts if the reasons differ.</summary>
    private static string List(string[] misses)
    {
        var byReason = misses.Index().ToLookup(miss => miss.Item, miss => miss.Index + 1);
        if (byReason.Count == 1)
        {
            return misses[0];
        }

        var reasons = from numbers in byReason
                      let noun = numbers.Count() == 1 ? "attempt" : "attempts"
                      select $"{numbers.Key} ({noun} {string.Join(", ", numbers)})";
        return string.Join("; ", reasons);
    }
}
