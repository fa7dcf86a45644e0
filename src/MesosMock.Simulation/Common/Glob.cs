namespace MesosMock.Simulation.Common;

/// <summary>A pattern in which <c>*</c> matches any text and <c>?</c> any one character.</summary>
/// <param name="Text">The pattern.</param>
internal sealed record Glob(string Text)
{
    // Limits the length of a glob with a star, since matching may retry the part after the star at
    // each character of the text.
    private const int StarredLengthMax = 1000;

    private readonly bool _mayBeShortName = ShortNames.MayBeWholeName(Text);

    /// <summary>Whether the glob has wildcards, so that it may match more than one text.</summary>
    public bool IsOpen { get; } = Text.AsSpan().IndexOfAny('*', '?') >= 0;

    /// <summary>Whether a text matches the glob. An id also matches if its short name
    /// does.</summary>
    /// <param name="text">The text; null never matches.</param>
    /// <param name="ignoreCase">Whether to ignore case.</param>
    public bool Matches(string? text, bool ignoreCase = false)
    {
        if (text is null)
        {
            return false;
        }

        if (IsOpen)
        {
            return MatchesWildcards(Text, text, ignoreCase);
        }

        var comparer = ignoreCase ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;
        return comparer.Equals(Text, text)
            || (_mayBeShortName && ShortNames.FormsOf(text).Contains(Text, comparer));
    }

    /// <inheritdoc/>
    public override string ToString() => Text;

    /// <summary>Whether a name selects only itself.</summary>
    internal static bool IsPlain(string name) =>
        name is not "" && FindProblem(name) is null && !new Glob(name).IsOpen;

    /// <summary>Why a glob pattern is invalid; null if it is valid.</summary>
    internal static string? FindProblem(string text) =>
        text.Length > StarredLengthMax && text.AsSpan().TrimEnd('*').Contains('*')
            ? $"a pattern with * has {text.Length} characters; allowed: up to {StarredLengthMax}"
            : null;

    /// <summary>Matches a glob by backtracking: on a mismatch, the last star consumes one more
    /// character.</summary>
    private static bool MatchesWildcards(
        ReadOnlySpan<char> pattern, ReadOnlySpan<char> text, bool ignoreCase)
    {
        const int NoStar = -1;
        var patternIndex = 0;
        var textIndex = 0;
        var lastStar = NoStar;
        var textAfterStar = 0;
        while (textIndex < text.Length)
        {
            var hasPatternLeft = patternIndex < pattern.Length;
            if (hasPatternLeft && pattern[patternIndex] == '*')
            {
                lastStar = patternIndex;
                textAfterStar = textIndex;
                patternIndex++;
            }
            else if (hasPatternLeft && Accepts(pattern[patternIndex], text[textIndex], ignoreCase))
            {
                patternIndex++;
                textIndex++;
            }
            else if (lastStar != NoStar)
            {
                textAfterStar++;
                textIndex = textAfterStar;
                patternIndex = lastStar + 1;
            }
            else
            {
                return false;
            }
        }

        // At the end of the text, the glob matches if its remainder is only stars.
        return !pattern[patternIndex..].ContainsAnyExcept('*');
    }

    private static bool Accepts(char wanted, char actual, bool ignoreCase)
    {
        if (wanted == '?' || wanted == actual)
        {
            return true;
        }

        return ignoreCase && char.ToLowerInvariant(wanted) == char.ToLowerInvariant(actual);
    }
}
