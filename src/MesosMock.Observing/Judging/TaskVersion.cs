using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>A part of a task that says what it runs.</summary>
internal enum VersionPart
{
    Image,
    Command,
    Uris,
    Environment,
    Executor,
    Labels,
    User,
    Volumes,
    HealthCheck,

    /// <summary>Only for a task that runs in the place of one with another name.</summary>
    Name,
}

/// <summary>The versions that an app's tasks had at a baseline. A task's own name, ids, host and
/// ports are no part of its version.</summary>
internal sealed partial class TaskVersion(IReadOnlyList<ClusterTask> tasks)
{
    // A large app is known by its oldest and its newest tasks.
    private const int SamplesMax = 32;
    private const int TextLengthMax = 4_000;
    private const int NameLengthMax = 4;

    // A shorter name, such as "a", may be any part of a command.
    private const int OwnWordLengthMin = 3;

    private static readonly VersionPart[] Parts = Enum.GetValues<VersionPart>()[..^1];

    private readonly Dictionary<VersionPart, Values> _values = [];

    private List<ClusterTask> Samples => field ??=
    [
        .. tasks.Take(SamplesMax).Union(tasks.TakeLast(SamplesMax))
            .Where(task => !task.IsShortened)
            .OrderBy(task => task.LaunchedAt),
    ];

    /// <returns>Empty for a part that the task lacks.</returns>
    public static string TextOf(ClusterTask task, VersionPart part) => part switch
    {
        VersionPart.Image => WorkLikeness.ImageOf(task),
        VersionPart.Command => TextOf(task.Info.Command),
        VersionPart.Uris => Join(task.Info.Command?.Uris.Select(uri => uri.Value)),
        VersionPart.Environment => Join(task.Info.Command?.Environment?.Variables.Select(
            variable => $"{variable.Name}={variable.Value}")),
        VersionPart.Executor => TextOf(task.Info.Executor?.Command),
        VersionPart.Labels =>
            Join(task.Info.Labels?.Items.Select(label => $"{label.Key}={label.Value}")),
        VersionPart.User => task.Info.Command?.User ?? "",
        VersionPart.Volumes =>
            Join(task.Info.Container?.Volumes.Select(volume => volume.ContainerPath)),
        VersionPart.HealthCheck => $"{task.Info.HealthCheck?.Type}",
        _ => task.Info.Name,
    };

    /// <summary>The first word of a command; a job's arguments may differ at each try.</summary>
    public static string ProgramOf(TaskInfo task) => TextOf(task.Command).Split(' ', count: 2)[0];

    public static bool AreSamePrograms(string first, string second) =>
        HideIds(first) == HideIds(second);

    public static bool AreSame(ClusterTask first, ClusterTask second) =>
        Parts.All(part => Exact(first, part) == Exact(second, part));

    /// <returns>Null if the task has a version of the baseline.</returns>
    public VersionPart? FindChange(ClusterTask task)
    {
        // The state of a cluster has only the images of its tasks.
        var parts = Samples.Exists(sample => sample.IsInherited) ? Parts[..1] : Parts;

        return Samples is []
            ? null
            : parts.Where(IsChanged).Cast<VersionPart?>().FirstOrDefault();

        bool IsChanged(VersionPart part) =>
            !Knows(task, part) || (part == VersionPart.Command && HasCommandOfOther(task));
    }

    /// <summary>Finds a part in which all later tasks differ from the earlier ones, as amid an
    /// upgrade.</summary>
    /// <returns>Null without such a part.</returns>
    public VersionSplit? FindSplit()
    {
        foreach (var part in Samples.Exists(sample => sample.IsInherited) ? [] : Parts)
        {
            var texts = Samples.ConvertAll(task => Exact(task, part));
            var firstNew = texts.FindIndex(text => text != texts[0]);
            if (firstNew > 0 && texts.Skip(firstNew).All(text => text == texts[firstNew]))
            {
                return new(part, texts[0], Samples[0].LaunchedAt, Samples[firstNew].LaunchedAt);
            }
        }

        return null;
    }

    public static string Exact(ClusterTask task, VersionPart part) =>
        part == VersionPart.Image
            ? TextOf(task, part)
            : IdOrPort().Replace(WithoutOwnWords(task, part), "*");

    private static string Rough(ClusterTask task, VersionPart part) =>
        part == VersionPart.Image
            ? TextOf(task, part)
            : WordWithDigit().Replace(Exact(task, part), HideId);

    private static string HideIds(string text) =>
        WordWithDigit().Replace(IdOrPort().Replace(text, "*"), "*");

    private static string HideId(Match word) => IsName(word.Value) ? word.Value : "*";

    /// <summary>A short word that begins with a letter, such as v2 or s3, is no id.</summary>
    private static bool IsName(string word) =>
        word.Length <= NameLengthMax && char.IsLetter(word[0]);

    private static string WithoutOwnWords(ClusterTask task, VersionPart part)
    {
        var text = TextLengths.Clip(TextOf(task, part), TextLengthMax);
        string[] words = [task.Id.Value, task.Info.Name, task.Agent.Id.Value, task.Agent.Hostname];

        return words.Where(word => word.Length >= OwnWordLengthMin)
            .Aggregate(text, (rest, word) => rest.Replace(word, "*", StringComparison.Ordinal));
    }

    private static string TextOf(CommandInfo? command) =>
        command is null ? "" : LargeTasks.DigestOf(command);

    private static string Join(IEnumerable<string>? items) =>
        string.Join(' ', (items ?? []).Order(StringComparer.Ordinal));

    // A UUID, a hash, or a number as long as a port or a time.
    [GeneratedRegex(@"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{6,}\b|[0-9]{4,}")]
    private static partial Regex IdOrPort();

    [GeneratedRegex(@"\b[a-zA-Z]*[0-9]\w*")]
    private static partial Regex WordWithDigit();

    private bool Knows(ClusterTask task, VersionPart part)
    {
        if (!_values.TryGetValue(part, out var known))
        {
            known = new(
                [.. Samples.Select(sample => TextOf(sample, part))],
                [.. Samples.Select(sample => Exact(sample, part))],
                [.. Samples.Select(sample => Rough(sample, part))]);
            _values[part] = known;
        }

        if (known.Plain.Contains(TextOf(task, part)) || known.Exact.Contains(Exact(task, part)))
        {
            return true;
        }

        // If the app's tasks have differed all along, or it had only one, numbers may differ.
        var hasInstances = known.Exact.Count > 1 || Samples.Count == 1;
        var hasOwnValues = known.Rough.Count == Samples.Count && Samples.Count > 1
            && (part > VersionPart.Command || tasks.Count > Samples.Count);

        return hasOwnValues || (hasInstances && known.Rough.Contains(Rough(task, part)));
    }

    /// <summary>If each task had a command of its own, such as "serve --shard 1", a replacement
    /// must not have that of a task that still runs.</summary>
    private bool HasCommandOfOther(ClusterTask task)
    {
        if (task.Replaces is null || _values[VersionPart.Command].Exact.Count < Samples.Count)
        {
            return false;
        }

        var command = Exact(task, VersionPart.Command);

        return Samples.Exists(other => other is { OverAt: null, IsKillAsked: false }
            && other.Replica != task.Replica && other.Info.Name != task.Info.Name
            && other.LaunchedAt < task.LaunchedAt && Exact(other, VersionPart.Command) == command);
    }

    private sealed record Values(
        HashSet<string> Plain, HashSet<string> Exact, HashSet<string> Rough);
}

/// <summary>An app has an older and a newer version side by side.</summary>
/// <param name="Part">Where they differ.</param>
/// <param name="Old">That part of the older version.</param>
/// <param name="OldAt">When its first task was launched.</param>
/// <param name="NewAt">When the first task of the newer version was launched.</param>
internal sealed record VersionSplit(VersionPart Part, string Old, Instant OldAt, Instant NewAt)
{
    /// <summary>Whether the framework had killed a task of the older version.</summary>
    public bool HasKilled { get; init; }

    public bool IsOld(ClusterTask task) => TaskVersion.Exact(task, Part) == Old;
}
