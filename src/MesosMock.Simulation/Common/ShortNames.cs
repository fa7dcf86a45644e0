using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Common;

/// <summary>
/// Shortens ids for the screen. A short name depends on nothing but its id, so it is the same in
/// every text, even after the master has forgotten the task. The web page has the same rules in
/// names.js.
/// </summary>
internal static partial class ShortNames
{
    // No rule for shortening ids applies to a shorter text.
    private const int LengthMin = 20;

    // The digits that stand for a UUID, and for the master in the id of an offer.
    private const int UuidDigits = 8;
    private const int MasterDigits = 4;

    // The characters that a long id of an unknown form keeps.
    private const int HeadLength = 12;
    private const int TailLength = 6;

    private const string Uuid = "(?<uuid>[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})";
    private const string IdStart = "(?<![A-Za-z0-9_.-])";

    /// <summary>Shortens an id, or all ids in a text.</summary>
    public static string Of(string text)
    {
        if (text.Length < LengthMin)
        {
            return text;
        }

        if (AnyUuid().IsMatch(text))
        {
            text = OfAgents(text);
            text = OfferPrefix().Replace(text, prefix => prefix.Value[..MasterDigits]);
            text = MarathonId().Replace(text, "${app}.${uuid}");
            text = AuroraPrefix().Replace(text, "");
            text = AnyUuid().Replace(text, uuid => DigitsOf(uuid.Value));
        }

        text = ChronosId().Replace(text, id => $"{id.Groups["job"]}.{HashOf(id.Value)}");
        return LongId().Replace(text, id => CutMiddle(id.Value));
    }

    /// <summary>Shortens only the ids of agents, whose numbering continues after a
    /// failover.</summary>
    public static string OfAgents(string text) => AgentPrefix().Replace(text, "");

    /// <summary>Whether a typed word may be a short name, or its beginning. This test spares most
    /// searches the work of shortening every id.</summary>
    public static bool MayBeShort(string word) =>
        ShortenedPart().IsMatch(word) && !AnyUuid().IsMatch(word);

    /// <summary>Whether a typed word may be a whole short name, which a usual id such as web-0.1 is
    /// not.</summary>
    public static bool MayBeWholeName(string word) =>
        WholeShortenedPart().IsMatch(word) && !AnyUuid().IsMatch(word);

    /// <summary>Whether a text has a word, either as it is or with short names.</summary>
    public static Func<string, bool> CreateSearch(string word)
    {
        var mayBeShort = MayBeShort(word);
        return text => HasWord(text) || (mayBeShort && HasWord(Of(text)));

        bool HasWord(string text) => text.Contains(word, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The first digits can be found in the framework's log. But UUIDs that are ordered by
    /// time or made from a counter may all begin alike, so these get a hash.</summary>
    private static string DigitsOf(string uuid) =>
        UuidWithOwnStart().IsMatch(uuid) ? uuid[..UuidDigits] : HashOf(uuid);

    /// <summary>A word without a digit is not an id, but a reason or a configuration key.</summary>
    private static string CutMiddle(string word) => word.Any(char.IsAsciiDigit)
        ? $"{word[..HeadLength]}…{word[^TailLength..]}.{HashOf(word)}"
        : word;

    /// <summary>FNV-1a, which is the same in every process.</summary>
    private static string HashOf(string text)
    {
        const uint OffsetBasis = 2166136261;
        const uint Prime = 16777619;
        var hash = OffsetBasis;
        foreach (var character in text)
        {
            hash = unchecked((hash ^ character) * Prime);
        }

        return $"{hash:x8}";
    }

    [GeneratedRegex(Uuid)]
    private static partial Regex AnyUuid();

    /// <summary>Version 1, 3, 4 or 5 of RFC 9562, without the zeros of a counter.</summary>
    [GeneratedRegex("^.{14}[1345].{4}[89abAB].{4}(?!00000)")]
    private static partial Regex UuidWithOwnStart();

    [GeneratedRegex($@"{Uuid}-(?=S[0-9]+\b)")]
    private static partial Regex AgentPrefix();

    [GeneratedRegex($@"{Uuid}(?=-O[0-9]+\b)")]
    private static partial Regex OfferPrefix();

    /// <summary><c>group_app.instance-UUID._app</c>, before the number of the launch.</summary>
    [GeneratedRegex(
        $@"{IdStart}([a-z0-9.-]+_)*(?<app>[a-z0-9.-]+)\.(instance|marathon)-{Uuid}(\._app)?")]
    private static partial Regex MarathonId();

    /// <summary>The prefix before the job in <c>role-environment-job-instance-UUID</c>.</summary>
    [GeneratedRegex(IdStart + "[A-Za-z0-9_.-]{1,64}?-(prod|devel|test|staging[0-9]*)-"
        + "(?=[A-Za-z0-9_.-]{1,255}-[0-9]+-" + Uuid + ")")]
    private static partial Regex AuroraPrefix();

    /// <summary><c>ct:due:attempt:job:</c>, and the arguments if they are one word.</summary>
    [GeneratedRegex("ct:[0-9]{13}:[0-9]+:(?<job>[A-Za-z0-9_.-]+):[A-Za-z0-9_-]*")]
    private static partial Regex ChronosId();

    /// <summary>At least 32 characters that are no part of a path.</summary>
    [GeneratedRegex("(?<![A-Za-z0-9_./-])[A-Za-z0-9_.-]{31,}[A-Za-z0-9]")]
    private static partial Regex LongId();

    [GeneratedRegex(@"\.[0-9a-f]|[0-9a-fA-F]{4}|…")]
    private static partial Regex ShortenedPart();

    [GeneratedRegex("[0-9a-fA-F]{8}|[0-9a-fA-F]{4}-O[0-9]")]
    private static partial Regex WholeShortenedPart();
}
