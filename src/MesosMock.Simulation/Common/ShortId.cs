using System.Globalization;
using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Common;

/// <summary>The part of an id that differs from others: <c>S2</c> of <c>uuid-S2</c>.</summary>
internal static partial class ShortId
{
    // Characters kept at each end of a long id.
    private const int Kept = 12;
    private const int LongWordMin = 32;

    private const int UuidLength = 36;

    private const string Uuid = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private const string AgentOrOfferNumber = "(S|O)[0-9]+";
    private const string FrameworkNumber = "[0-9]{4}";

    /// <summary>The part of an id after the master's UUID, or the whole id if it has no such
    /// prefix.</summary>
    public static ReadOnlySpan<char> Of(string id)
    {
        var hasMasterPrefix = id.LastIndexOf('-') == UuidLength
            && Guid.TryParseExact(id.AsSpan(0, UuidLength), "D", out _);
        return hasMasterPrefix ? id.AsSpan(UuidLength + 1) : id;
    }

    /// <summary>Shortens the ids of agents, offers and frameworks in a line without changing its
    /// meaning.</summary>
    public static string Shorten(string line) => MasterPrefix().Replace(line, "");

    /// <summary>Replaces ids with their short names and truncates other long words, so that a
    /// sentence fits.</summary>
    public static string Words(string text) => LongWord().Replace(ShortNames.Of(text), CutMiddle);

    private static string CutMiddle(Match word)
    {
        // An accent or a surrogate pair is part of one character.
        var text = word.Value;
        var starts = StringInfo.ParseCombiningCharacters(text);
        return starts.Length < LongWordMin
            ? text
            : $"{text[..starts[Kept]]}…{text[starts[^Kept]..]}";
    }

    /// <summary>Matches a word of at least 32 characters without a blank or a separator, such as a
    /// path.</summary>
    [GeneratedRegex("[^\\s(),;:='\"]{32,}")]
    private static partial Regex LongWord();

    /// <summary>
    /// A UUID and a dash, if they are followed by the number of an agent (<c>S2</c>), an offer
    /// (<c>O17</c>) or a framework (<c>0001</c>).
    /// </summary>
    [GeneratedRegex($@"{Uuid}-(?=({AgentOrOfferNumber}|{FrameworkNumber})\b)")]
    private static partial Regex MasterPrefix();
}
