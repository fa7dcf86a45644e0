using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Identifies a task across its relaunches: by its name, or, if tasks of that name ran in parallel,
/// by the stem of its id. <see cref="TaskSuccession"/> says which task replaced which.
/// </summary>
/// <param name="Framework">The name of the tasks' framework.</param>
/// <param name="Text">The tasks' name, or the stem of their ids.</param>
/// <param name="IsName">Whether the text is the tasks' name.</param>
internal sealed partial record WorkKey(string Framework, string Text, bool IsName)
{
    private const string Uuid = "[0-9a-fA-F]{8}(-[0-9a-fA-F]{4,12}){4}";
    private const string Number = "[0-9]+";
    private const string ShortHash = "[0-9a-fA-F]{6,}";
    private const string LongHash = "[0-9a-fA-F]{8,}";
    private const string Separator = "[._:-]";

    private const string TrailingNumberOrHash = $"{Separator}({Number}|{ShortHash})";
    private const string TrailingRetry = $"{Separator}(retry|try|attempt){Separator}?[0-9]*";
    private const string TrailingUuid = $"(^|{Separator}){Uuid}";
    private const string LeadingUuidOrHash = $"({Uuid}|{LongHash})({Separator}|$)";

    public static WorkKey ByName(ClusterTask task) =>
        new(task.Framework.Info.Name, task.Info.Name, IsName: true);

    public static WorkKey ById(ClusterTask task) =>
        new(task.Framework.Info.Name, StemOf(task.Id.Value).ToString(), IsName: false);

    /// <summary>
    /// An id without the part that only tells launches apart: <c>web-2</c> of <c>web-2.17</c>,
    /// <c>0.web</c> of <c>5f3a9c0d12e1.0.web</c>, and nothing of a number or a UUID.
    /// </summary>
    public static ReadOnlySpan<char> StemOf(string id)
    {
        var start = WithoutCounter(id);
        var hasCounter = start.Length < id.Length;
        if (hasCounter)
        {
            return start;
        }

        var prefixes = UniquePrefix().EnumerateMatches(id);
        return prefixes.MoveNext() ? id.AsSpan(prefixes.Current.Length) : id;
    }

    /// <summary>A key that a task shares with its relaunches, computed without looking at other
    /// tasks: its name and the stem of its id.</summary>
    /// <param name="name">The task's name.</param>
    /// <param name="id">The task's id.</param>
    /// <param name="countsAnyId">Whether an id without a known form distinguishes work, too. Such
    /// an id may be new at each launch, so each rule chooses the value that avoids blaming a
    /// correct framework.</param>
    public static string OfLaunch(string name, TaskId id, bool countsAnyId = false)
    {
        var stem = StemOf(id.Value);
        var hasKnownForm = stem.Length < id.Value.Length;
        return hasKnownForm || countsAnyId ? string.Concat(name, "\n", stem) : name;
    }

    public static ReadOnlySpan<char> WithoutCounter(string id) => Before(Counter(), id);

    /// <summary>An id or a name without a trailing count of retries.</summary>
    public static ReadOnlySpan<char> WithoutRetry(string text) => Before(Retry(), text);

    private static ReadOnlySpan<char> Before(Regex end, string text)
    {
        var matches = end.EnumerateMatches(text);
        return matches.MoveNext() ? text.AsSpan(0, matches.Current.Index) : text;
    }

    // For example "-retry3" in "train-retry3", or ".attempt_2".
    [GeneratedRegex($"{TrailingRetry}$")]
    private static partial Regex Retry();

    // A number, a count of retries, a hash or a UUID at the end, with the separator before it.
    // For example ".17" in "web.17", or "-5f3a9c" in "web-5f3a9c".
    [GeneratedRegex($"({TrailingRetry}|{TrailingNumberOrHash}|{TrailingUuid})$")]
    private static partial Regex Counter();

    // An id that is only a number, or a UUID or a hash at the start with the separator after it.
    // For example all of "42", or "5f3a9c0d12e1." in "5f3a9c0d12e1.0.web".
    [GeneratedRegex($"^({Number}$|{LeadingUuidOrHash})")]
    private static partial Regex UniquePrefix();
}
