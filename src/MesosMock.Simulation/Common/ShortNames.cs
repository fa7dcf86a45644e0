using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Common;

/// <summary>
/// Shortens ids for the screen. A short name depends on nothing but its id, so it is the same in
/// every text, even after the master has forgotten the task. The web page has the same rules in
/// names.js.
/// </summary>
internal static partial class ShortNames
{
    // The minimum length of a text in which ids are shortened.
    private const int LengthMin = 20;

    // How many digits a short name has in place of a UUID, and of the master's id within an offer
    // id.
    private const int UuidDigits = 8;
    private const int MasterDigits = 4;

    // How many characters are kept when a long id of unknown format is shortened.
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

    /// <summary>Whether a search word may be a shortened id or its beginning. This spares most
    /// searches the work of shortening every id.</summary>
    public static bool MayBeShort(string word) =>
        ShortenedPart().IsMatch(word) && !AnyUuid().IsMatch(word);

    /// <summary>Whether a typed word may be a complete shortened id. An ordinary id such as web-0.1
    /// is not one.</summary>
    public static bool MayBeWholeName(string word) =>
        WholeShortenedPart().IsMatch(word) && !AnyUuid().IsMatch(word);

    /// <summary>Creates a predicate for whether a text contains a word, before or after the text's
    /// ids are shortened.</summary>
    public static Func<string, bool> CreateSearch(string word)
    {
        var mayBeShort = MayBeShort(word);
        return text => HasWord(text) || (mayBeShort && HasWord(Of(text)));

        bool HasWord(string text) => text.Contains(word, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Shortens a UUID to its first digits, which users can find in the framework's log.
    /// Time-ordered or counter-based UUIDs may all begin alike, so these get a hash.</summary>
    private static string DigitsOf(string uuid) =>
        UuidWithOwnStart().IsMatch(uuid) ? uuid[..UuidDigits] : HashOf(uuid);

    /// <summary>Cuts the middle out of a long id. A word without a digit stays whole, since it is a
    /// status reason or a configuration key.</summary>
    private static string CutMiddle(string word) => word.Any(char.IsAsciiDigit)
        ? $"{word[..HeadLength]}…{word[^TailLength..]}.{HashOf(word)}"
        : word;

    /// <summary>Hashes a text with FNV-1a, which gives the same result in every process.</summary>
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

    /// <summary>Matches a UUID of version 1, 3, 4 or 5 (RFC 9562), unless it has the run of zeros
    /// that suggests a counter.</summary>
    [GeneratedRegex("^.{14}[1345].{4}[89abAB].{4}(?!00000)")]
    private static partial Regex UuidWithOwnStart();

    [GeneratedRegex($@"{Uuid}-(?=S[0-9]+\b)")]
    private static partial Regex AgentPrefix();

    [GeneratedRegex($@"{Uuid}(?=-O[0-9]+\b)")]
    private static partial Regex OfferPrefix();

    /// <summary>Matches a Marathon task id up to its launch number:
    /// <c>group_app.instance-UUID._app</c>.</summary>
    [GeneratedRegex(
        $@"{IdStart}([a-z0-9.-]+_)*(?<app>[a-z0-9.-]+)\.(instance|marathon)-{Uuid}(\._app)?")]
    private static partial Regex MarathonId();

    /// <summary>Matches the prefix before the job in an Aurora task id:
    /// <c>role-environment-job-instance-UUID</c>.</summary>
    [GeneratedRegex(IdStart + "[A-Za-z0-9_.-]{1,64}?-(prod|devel|test|staging[0-9]*)-"
        + "(?=[A-Za-z0-9_.-]{1,255}-[0-9]+-" + Uuid + ")")]
    private static partial Regex AuroraPrefix();

    /// <summary>Matches a Chronos task id: <c>ct:due:attempt:job:</c>, and the arguments if they
    /// are one word.</summary>
    [GeneratedRegex("ct:[0-9]{13}:[0-9]+:(?<job>[A-Za-z0-9_.-]+):[A-Za-z0-9_-]*")]
    private static partial Regex ChronosId();

    /// <summary>Matches a word of at least 32 characters that is not part of a path.</summary>
    [GeneratedRegex("(?<![A-Za-z0-9_./-])[A-Za-z0-9_.-]{31,}[A-Za-z0-9]")]
    private static partial Regex LongId();

    [GeneratedRegex(@"\.[0-9a-f]|[0-9a-fA-F]{4}|…")]
    private static partial Regex ShortenedPart();

    [GeneratedRegex("[0-9a-fA-F]{8}|[0-9a-fA-F]{4}-O[0-9]")]
    private static partial Regex WholeShortenedPart();
}
