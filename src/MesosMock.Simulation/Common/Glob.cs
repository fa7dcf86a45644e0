namespace MesosMock.Simulation.Words;

/// <summary>A pattern in which <c>*</c> matches any text and <c>?</c> any one character.</summary>
/// <param name="Text">The pattern.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Glob(string Text)
{
    /// <summary>Whether the glob has wildcards, so that it may match more than one text.</summary>
    public bool IsOpen { get; } = Text.AsSpan().IndexOfAny('*', '?') >= 0;

    /// <summary>Whether a text matches the pattern.</summary>
    /// <param name="text">The text; null never matches.</param>
    /// <param name="ignoreCase">Whether to ignore case.</param>
    public bool Matches(string? text, bool ignoreCase = false)
    {
        if (text is null)
        {
            return false;
        }

        return IsOpen
            ? Matches(Text, text, ignoreCase)
            : string.Equals(
                Text, text, ignoreCase ? StringComparison.OrdinalIgnoreCase
                : StringComparison.Ordinal);
    }

    /// <inheritdoc/>
    public override string ToString() => Text;

    /// <summary>
    /// On a mismatch, the last star takes one more character. Linear unless there are many stars.
    /// </summary>
    private static bool Matches(
        ReadOnlySpan<char> pattern, ReadOnlySpan<char> text, bool ignoreCase)
    {
        var (at, star, resume) = (0, -1, 0);
        var i = 0;
        while (i < text.Length)
        {
            if (at < pattern.Length && pattern[at] == '*')
            {
                (star, resume) = (at++, i);
            }
            else if (at < pattern.Length
                && (pattern[at] == '?' || Same(pattern[at], text[i], ignoreCase)))
            {
                at++;
                i++;
            }
            else if (star >= 0)
            {
                at = star + 1;
                i = ++resume;
            }
            else
            {
                return false;
            }
        }

        return pattern[at..].IndexOfAnyExcept('*') < 0;
    }

    private static bool Same(char left, char right, bool ignoreCase) =>
        left == right
        || (ignoreCase && char.ToLowerInvariant(left) == char.ToLowerInvariant(right));
}
