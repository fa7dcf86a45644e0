namespace MesosMock.Simulation.Configuration;

/// <summary>Finds a duration that spaces have split into words, such as <c>5 min</c>,
/// <c>1h 30m</c> or <c>5s +- 2s</c>. A line then needs no quotes for what a file allows.</summary>
internal static class DurationWords
{
    // Enough for "1 h 30 min +- 5 min".
    private const int FollowingMax = 6;

    /// <summary>How many of the following words belong to a duration.</summary>
    /// <param name="first">The first word of a value.</param>
    /// <param name="following">The words after it.</param>
    public static int CountFollowing(string first, IEnumerable<string> following)
    {
        var words = following.Take(FollowingMax).TakeWhile(word => word.Trim().Length > 0).ToList();
        while (words.Count > 0 && !IsDuration($"{first} {string.Join(' ', words)}"))
        {
            words.RemoveAt(words.Count - 1);
        }

        return words.Count;
    }

    /// <summary>Makes one word of each duration that is the value of certain options.</summary>
    /// <param name="words">The words of a command line.</param>
    /// <param name="options">The options that take a duration, with their dashes.</param>
    public static string[] Join(IReadOnlyList<string> words, params string[] options)
    {
        List<string> joined = [];
        for (var i = 0; i < words.Count; i++)
        {
            var pair = words[i].Split('=', 2);
            var name = pair.Length > 1 ? pair[0] : joined.LastOrDefault();
            var count = options.Contains(name) ? CountFollowing(pair[^1], words.Skip(i + 1)) : 0;
            joined.Add(string.Join(' ', words.Skip(i).Take(count + 1)));
            i += count;
        }

        return [.. joined];
    }

    private static bool IsDuration(string text) =>
        DurationText.TryParse(text, out DurationDistribution? _, out _);
}
