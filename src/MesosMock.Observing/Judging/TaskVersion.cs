using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The versions that an app's tasks had at a baseline: their <see cref="TaskFields"/>.
/// What has varied among them may vary in a later task.</summary>
internal sealed class TaskVersion(IReadOnlyList<ClusterTask> tasks)
{
    // A large app is first compared with its oldest and its newest tasks.
    private const int SamplesMax = 32;

    private readonly Dictionary<(string Path, bool IsOfAll), Values> _values = [];

    private List<ClusterTask> Samples => field ??=
    [
        .. tasks.Take(SamplesMax).Union(tasks.TakeLast(SamplesMax))
            .Where(task => !task.IsShortened)
            .OrderBy(task => task.LaunchedAt),
    ];

    // The state of a cluster has only the images of its tasks.
    private bool KnowsOnlyImages => Samples.Exists(sample => sample.IsInherited);

    private List<string> Paths => field ??=
        [.. Sort(Samples.SelectMany(sample => TaskFields.Of(sample).Paths).Distinct())];

    /// <summary>The fields in which each task had a text of its own, such as a shard.</summary>
    private List<string> OwnPaths => field ??= Samples.Count < 2 || KnowsOnlyImages
        ? []
        : Paths.FindAll(path => !TaskFields.IsImage(path)
            && IsOwn(ValuesOf(path, isOfAll: false)) && IsOwn(ValuesOf(path, isOfAll: true)));

    /// <summary>The first word of a command; a job's arguments may differ at each try.</summary>
    public static string ProgramOf(TaskInfo task) =>
        task.Command is { } command ? LargeTasks.DigestOf(command).Split([' ', '\n'], 2)[0] : "";

    public static bool AreSame(ClusterTask first, ClusterTask second) =>
        TaskFields.Of(first).Paths.Union(TaskFields.Of(second).Paths).All(
            path => TaskFields.Of(first)[path].Exact == TaskFields.Of(second)[path].Exact);

    /// <returns>The first field in which a task has no version of the baseline; null for none.
    /// </returns>
    public string? FindChange(ClusterTask task) => FindChanges(task).FirstOrDefault();

    /// <summary>The same for a retry, whose arguments and data may differ at each try.</summary>
    public string? FindChangeOfRetry(ClusterTask retry) => FindChanges(retry).FirstOrDefault(
        path => path == TaskFields.Command
            ? TaskFields.HideIds(ProgramOf(retry.Info))
                != TaskFields.HideIds(ProgramOf(tasks[0].Info))
            : path is not (TaskFields.Arguments or TaskFields.Data));

    /// <summary>Finds a replacement that has the own value of another live task, such as its shard.
    /// </summary>
    /// <param name="replacements">The tasks that were launched for lost ones.</param>
    /// <param name="live">All tasks that the app wants.</param>
    /// <returns>Null for none.</returns>
    public (ClusterTask Task, string Path, ClusterTask Owner)? FindTakenValue(
        List<ClusterTask> replacements, List<ClusterTask> live)
    {
        foreach (var path in replacements is [] ? [] : OwnPaths)
        {
            var owners = live.ToLookup(task => TaskFields.Of(task)[path].Exact);
            foreach (var task in replacements)
            {
                var owner = owners[TaskFields.Of(task)[path].Exact].FirstOrDefault(
                    other => other.Replica != task.Replica && other.LaunchedAt <= task.LaunchedAt);
                if (owner is not null)
                {
                    return (task, path, owner);
                }
            }
        }

        return null;
    }

    /// <summary>Finds a field in which all later tasks differ from the earlier ones, as amid an
    /// upgrade.</summary>
    /// <returns>Null without such a field.</returns>
    public VersionSplit? FindSplit()
    {
        foreach (var path in KnowsOnlyImages ? [] : Paths)
        {
            var texts = Samples.ConvertAll(task => TaskFields.Of(task)[path].Exact);
            var firstNew = texts.FindIndex(text => text != texts[0]);
            if (firstNew > 0 && texts.Skip(firstNew).All(text => text == texts[firstNew]))
            {
                return new(path, texts[0], Samples[0].LaunchedAt, Samples[firstNew].LaunchedAt);
            }
        }

        return null;
    }

    private static IEnumerable<string> Sort(IEnumerable<string> paths) => paths
        .OrderBy(path => !TaskFields.IsImage(path))
        .ThenBy(path => path != TaskFields.Command)
        .ThenBy(path => path, StringComparer.Ordinal);

    private static bool IsOwn(Values values) =>
        values.Exact.Count == values.Tasks && !values.HasNumber && !values.IsAbsentOnce;

    /// <summary>Most replacements differ only in their ids, which shows without reading them.
    /// </summary>
    private static bool HasSameInfo(ClusterTask task, ClusterTask old) =>
        task.Role == old.Role && task.Executor?.Info == old.Executor?.Info
        && old.Info == task.Info with
        {
            Name = old.Info.Name,
            TaskId = old.Id,
            AgentId = old.Info.AgentId,
        };

    private IEnumerable<string> FindChanges(ClusterTask task)
    {
        if (Samples is [] || HasSameInfo(task, Samples[0]))
        {
            return [];
        }

        var fields = TaskFields.Of(task);
        return Sort(Paths.Union(fields.Paths).Where(IsChanged));

        bool IsChanged(string path) => (!KnowsOnlyImages || TaskFields.IsImage(path))
            && !Knows(fields[path], path, ValuesOf(path, isOfAll: false))
            && !Knows(fields[path], path, ValuesOf(path, isOfAll: true));
    }

    private Values ValuesOf(string path, bool isOfAll)
    {
        if (!_values.TryGetValue((path, isOfAll), out var known))
        {
            var all = (isOfAll ? tasks.Where(task => !task.IsShortened) : Samples)
                .Select(task => TaskFields.Of(task)[path])
                .ToList();
            known = new(
                all.Count,
                [.. all.Select(value => value.Plain)],
                [.. all.Select(value => value.Exact)],
                [.. all.Select(value => value.Rough)])
            {
                HasNumber = all.Exists(value => value.IsNumber),
            };
            _values[(path, isOfAll)] = known;
        }

        return known;
    }

    private static bool Knows(FieldValue value, string path, Values known)
    {
        // If each task had its own name in a text, that of a sibling is a difference.
        if (known.Exact.Contains(value.Exact)
            || (known.Plain.Count == 1 && known.Plain.Contains(value.Plain)))
        {
            return true;
        }

        var hasVaried = known.Exact.Count > 1;
        if (value == FieldValue.Absent || value.IsNumber)
        {
            return value.IsNumber && hasVaried;
        }

        // If the app's tasks have differed all along, or it had only one, numbers may differ.
        var hasOwnValues = known.Rough.Count == known.Tasks && hasVaried
            && (!TaskFields.IsProgram(path) || known.Tasks > 2 * SamplesMax);
        var hasInstances = hasVaried || known.Tasks == 1;
        return hasOwnValues || (hasInstances && known.Rough.Contains(value.Rough));
    }

    /// <summary>What some tasks had in one field.</summary>
    private sealed record Values(
        int Tasks, HashSet<string> Plain, HashSet<string> Exact, HashSet<string> Rough)
    {
        public bool HasNumber { get; init; }

        public bool IsAbsentOnce => Exact.Contains(FieldValue.Absent.Exact);
    }
}

/// <summary>An app has an older and a newer version side by side.</summary>
/// <param name="Path">The field in which they differ.</param>
/// <param name="Old">That field of the older version.</param>
/// <param name="OldAt">When its first task was launched.</param>
/// <param name="NewAt">When the first task of the newer version was launched.</param>
internal sealed record VersionSplit(string Path, string Old, Instant OldAt, Instant NewAt)
{
    /// <summary>Whether the framework had killed a task of the older version.</summary>
    public bool HasKilled { get; init; }

    public bool IsOld(ClusterTask task) => TaskFields.Of(task)[Path].Exact == Old;
}
