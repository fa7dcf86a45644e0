using System.Buffers;

namespace MesosMock.Simulation.Common;

/// <summary>Quotes text as one word of an action line or a selector.</summary>
internal static class QuotedText
{
    /// <summary>Whether a text needs no quotes to be one word of an action line.</summary>
    /// <param name="text">Any text.</param>
    /// <param name="special">Characters that have a special meaning where the text will be
    /// used.</param>
    internal static bool IsWord(string text, SearchValues<char> special) => text.Length > 0
        && text.AsSpan().IndexOfAny(special) < 0
        && !text.Any(char.IsWhiteSpace);

    /// <summary>Puts quotes around a text and doubles the quotes inside it.</summary>
    /// <param name="text">Any text.</param>
    public static string Of(string text)
    {
        const string Quote = "\"";
        var escaped = text.Replace(Quote, Quote + Quote, StringComparison.Ordinal);
        return Quote + escaped + Quote;
    }
}
