using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Common;

/// <summary>
/// Shortens ids for the screen. A short name consists of pieces of its id, so that a search in the
/// framework's log finds them. It depends on nothing but the id, so it is the same in every text,
/// even after the master has forgotten the task. The web page has the same rules in names.js.
/// <see cref="TaskLabel"/> adds a task's name.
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
    private const int NumberLength = 10;

    private const string Uuid = "(?<uuid>[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})";
    private const string IdStart = "(?<![A-Za-z0-9_.-])";

    /// <summary>Shortens an id, or all ids in a text.</summary>
    public static string Of(string text) =>
        MayShorten(text) ? ShortenOtherIds(SwanId().Replace(text, "${task}")) : text;

    public static bool MayShorten(string text) => text.Length >= LengthMin;

    /// <summary>Whether a UUID is of a kind whose members all begin alike.</summary>
    public static bool BeginsLikeOthers(string uuid) => BeginsAlike().IsMatch(uuid);

    /// <summary>The short forms that select an id: the one on the screen, and those in
    /// stored files.</summary>
    public static IEnumerable<string> FormsOf(string text)
    {
        yield return Of(text);
        yield return WithHashes(text);
        if (SwanId().IsMatch(text))
        {
            yield return ShortenOtherIds(text);
        }
    }

    /// <summary>Shortens ids so that some end with a hash. Stored scenarios have such names, and no
    /// migration can undo a hash, so they still select.</summary>
    public static string WithHashes(string text)
    {
        if (text.Length < LengthMin)
        {
            return text;
        }

        text = ShortenUuids(
            text, uuid => HadOwnStart().IsMatch(uuid) ? uuid[..UuidDigits] : HashOf(uuid));
        text = ChronosId().Replace(text, id => $"{id.Groups["job"]}.{HashOf(id.Value)}");
        return LongId().Replace(text, id => CutWithHash(id.Value));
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
        return text => HasWord(text) || (mayBeShort && FormsOf(text).Any(HasWord));

        bool HasWord(string text) => text.Contains(word, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Where an id's longest number, such as a UUID's digits, begins; null if it has none,
    /// or is cut already.</summary>
    public static int? FindUncutNumber(string id) =>
        id.Contains('…') ? null : LongNumber().Matches(id).MaxBy(match => match.Length)?.Index;

    private static string ShortenOtherIds(string text)
    {
        text = ShortenUuids(text, DigitsOf);
        text = ChronosId().Replace(text, "${job}.${due}.${attempt}");
        return LongId().Replace(text, id => CutAroundNumber(id.Value));
    }

    private static string ShortenUuids(string text, Func<string, string> shorten)
    {
        if (!AnyUuid().IsMatch(text))
        {
            return text;
        }

        text = OfAgents(text);
        text = OfferPrefix().Replace(text, prefix => prefix.Value[..MasterDigits]);
        text = MarathonId().Replace(text, "${app}.${uuid}");
        text = AuroraPrefix().Replace(text, "");
        return AnyUuid().Replace(text, uuid => shorten(uuid.Value));
    }

    /// <summary>The digits in which a UUID differs from its framework's others: the first ones,
    /// unless UUIDs of its kind all begin alike.</summary>
    private static string DigitsOf(string uuid)
    {
        const int VersionPlace = 14;
        var first = uuid[..UuidDigits];
        var middle = uuid.Substring(UuidDigits + 1, UuidDigits + 1);
        if (!BeginsAlike().IsMatch(uuid))
        {
            return first;
        }

        // Version 6 has the fast part of its time in the middle, and ends with the host's address.
        var last = uuid[^UuidDigits..];
        string[] parts = uuid[VersionPlace] == '6' ? [middle] : [last, first, middle];
        return Array.Find(parts, part => part.AsSpan().ContainsAnyExcept("0-")) ?? first;
    }

    /// <summary>Keeps a long id's beginning, its end, and its longest number, such as a time. An id
    /// without such a number stays whole, since any of its words may tell it from others.</summary>
    private static string CutAroundNumber(string id)
    {
        var number = LongNumber().Matches(id).MaxBy(match => match.Length);
        if (number is null)
        {
            return id;
        }

        var end = Math.Max(HeadLength, number.Index + number.Length);
        var start = Math.Max(HeadLength, Math.Max(number.Index, end - NumberLength));
        var tail = Math.Max(end, id.Length - TailLength);
        var beforeNumber = start > HeadLength ? "…" : "";
        if (end == id.Length && number.Index - TailLength > HeadLength)
        {
            // Tasks that were launched together may differ only in the word before their time.
            var word = id.Substring(number.Index - TailLength, TailLength);
            beforeNumber = start > number.Index ? $"…{word}…" : $"…{word}";
        }

        var afterNumber = tail > end ? "…" : "";
        return $"{id[..HeadLength]}{beforeNumber}{id[start..end]}{afterNumber}{id[tail..]}";
    }

    /// <summary>A word without a digit stays whole, since it is a status reason or a configuration
    /// key.</summary>
    private static string CutWithHash(string word) => word.Any(char.IsAsciiDigit)
        ? $"{word[..HeadLength]}…{word[^TailLength..]}.{HashOf(word)}"
        : word;

    /// <summary>Hashes a text with FNV-1a, which gives the same result in every process.</summary>
    private static string HashOf(string text)
    {
        var hash = text.Aggregate(StableHash.Seed, (sum, letter) => StableHash.Add(sum, letter));
        return $"{hash:x8}";
    }

    [GeneratedRegex(Uuid)]
    private static partial Regex AnyUuid();

    /// <summary>Matches a UUID of version 1, 3, 4 or 5 (RFC 9562), unless it has the run of zeros
    /// that suggests a counter.</summary>
    [GeneratedRegex("^.{14}[1345].{4}[89abAB].{4}(?!00000)")]
    private static partial Regex HadOwnStart();

    /// <summary>Matches a UUID of version 6, 7 or 8, which begins with a slow time, and one with
    /// the run of zeros that suggests a counter.</summary>
    [GeneratedRegex("^(.{14}[678].{4}[89abAB]|.{24}00000|00000)")]
    private static partial Regex BeginsAlike();

    /// <summary>Matches at least eight hexadecimal digits, and the short numbers after them up to
    /// an IP address.</summary>
    [GeneratedRegex("(?=[a-fA-F]{0,15}[0-9])[0-9a-fA-F]{8,}"
        + @"([-_.][0-9]{1,4}(?![0-9A-Za-z]|(\.[0-9]{1,3}){3}))*")]
    private static partial Regex LongNumber();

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
    [GeneratedRegex(
        "ct:[0-9]{4}(?<due>[0-9]{9}):(?<attempt>[0-9]+):(?<job>[A-Za-z0-9_.-]+):[A-Za-z0-9_-]*")]
    private static partial Regex ChronosId();

    /// <summary>Matches a swan task id, in which three words that its tasks share follow
    /// <c>random.slot.app</c>.</summary>
    [GeneratedRegex(IdStart + @"(?<task>[0-9a-f]{12}\.[0-9]+\.[A-Za-z0-9-]+)"
        + @"(\.[A-Za-z][A-Za-z0-9-]*){3}(?!\.?[A-Za-z0-9_-])")]
    private static partial Regex SwanId();

    /// <summary>Matches a word of at least 32 characters that is not part of a path.</summary>
    [GeneratedRegex("(?<![A-Za-z0-9_./-])[A-Za-z0-9_.-]{31,}[A-Za-z0-9]")]
    private static partial Regex LongId();

    [GeneratedRegex(@"\.[0-9a-f]|[0-9a-fA-F]{4}|…")]
    private static partial Regex ShortenedPart();

    [GeneratedRegex("[0-9a-fA-F]{8}|[0-9a-fA-F]{4}-(O[0-9]|[0-9a-fA-F]{4})|…")]
    private static partial Regex WholeShortenedPart();
}
