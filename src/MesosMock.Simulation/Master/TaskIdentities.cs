using System.Globalization;
using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Says which task of another run is the same as a task of this one: for exports and replays as a
/// selector, and for the seed as the key of the task's random draws. One run cannot show which part
/// of a name lasts, so a name is only the first try, and the order of launches decides otherwise.
/// </summary>
internal sealed partial class TaskIdentities(Simulator simulator)
{
    /// <summary>The most tasks that one action's export finds again one by one.</summary>
    public const int TasksMax = 1_000;

    private const string Uuid = "[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}";
    private const string Version4WithoutDashes =
        "[0-9a-fA-F]{12}4[0-9a-fA-F]{3}[89abAB][0-9a-fA-F]{15}";

    private const string Date = "20[0-9]{2}-?[01][0-9]-?[0-3][0-9]";

    // A Unix time begins with this many digits of seconds.
    private const int SecondsLength = 10;

    // A time in an id may be in another zone, or from shortly before the mock's start.
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromDays(1);

    private static readonly DateOnly FirstUnixDay = new(1970, 1, 1);
    private static readonly string[] DateFormats = ["yyyyMMdd", "yyyy-MM-dd"];

    private readonly OccurrenceCounter _firstLaunches = new();

    /// <summary>Gives a task its replica, and the key of its random draws. It changes nothing else,
    /// since a fault may yet drop the launch.</summary>
    public void Prepare(ClusterTask task)
    {
        task.Framework.Succession.Prepare(task);
        if (!HasRandomId(task.Info))
        {
            return;
        }

        task.HasRandomId = true;
        if (task.Replaces is { } old)
        {
            task.Subject = simulator.Random.Bits("replacement", old.Subject, occurrence: 0);
            return;
        }

        var like = SubjectOfLikeTasks(task.Framework, task.Info);
        task.Subject = simulator.Random.Bits("replica", like, _firstLaunches.Peek(like));
    }

    /// <summary>Records the launch of the task that was prepared last.</summary>
    public void Add(ClusterTask task)
    {
        task.Framework.Succession.Add(task);
        if (task is { HasRandomId: true, Replaces: null })
        {
            _firstLaunches.Next(SubjectOfLikeTasks(task.Framework, task.Info));
        }
    }

    /// <summary>The key of the draws for a launch that is no task yet.</summary>
    public ulong SubjectOfLaunch(Framework framework, TaskInfo task) => HasRandomId(task)
        ? SubjectOfLikeTasks(framework, task)
        : DeterministicRandom.Subject(framework.Info.Name, task.TaskId.Value);

    /// <summary>Describes tasks so that another run can find them.</summary>
    /// <param name="tasks">The tasks.</param>
    /// <param name="isAction">Whether an action is about to hit these very tasks.</param>
    /// <returns>Nothing for more than <see cref="TasksMax"/> tasks.</returns>
    public IReadOnlyList<TaskIdentity> Describe(IEnumerable<ClusterTask> tasks, bool isAction)
    {
        var wanted = tasks.Where(task => !task.Framework.IsPhantom).Take(TasksMax + 1).ToList();
        if (wanted.Count > TasksMax)
        {
            return [];
        }

        var byFramework = wanted.GroupBy(task => task.Framework);
        return [.. byFramework.SelectMany(own => DescribeTasksOfFramework(own, isAction))];
    }

    private static ulong SubjectOfLikeTasks(Framework framework, TaskInfo task) =>
        DeterministicRandom.Subject(framework.Info.Name, LongNumber().Replace(task.Name, ""));

    private static bool MaySelect(string text) => text.Length > 0 && Glob.FindProblem(text) is null;

    /// <summary>The place of a task among the replicas, from 1. A replica that is over has kept no
    /// place, and gets the one that it would have.</summary>
    private static string PlaceOf(ClusterTask task, IEnumerable<ClusterTask> replicas) =>
        $"{replicas.TakeWhile(other => other.Replica < task.Replica).Count() + 1}";

    private bool HasRandomId(TaskInfo task) => IsRandom(task.TaskId.Value);

    /// <summary>Whether a text is certain to differ in the next run, since it has a random UUID or
    /// the current time. The master's own id follows from the seed.</summary>
    private bool IsRandom(string text)
    {
        foreach (var match in UuidOrTime().EnumerateMatches(text))
        {
            var part = text.AsSpan(match.Index, match.Length);
            var isUuid = AnyUuid().IsMatch(part);
            var isOwn = part.SequenceEqual(simulator.Ids.MasterId);
            if (isUuid ? !isOwn && !LastingUuid().IsMatch(part) : IsCurrentTime(part))
            {
                return true;
            }
        }

        return false;
    }

    private bool IsCurrentTime(ReadOnlySpan<char> digits)
    {
        var earliest = simulator.Started.UnixSeconds - ClockTolerance.TotalSeconds;
        var latest = (simulator.Now + ClockTolerance).UnixSeconds;
        var culture = CultureInfo.InvariantCulture;
        if (DateOnly.TryParseExact(digits, DateFormats, culture, DateTimeStyles.None, out var day))
        {
            var midnight = (day.DayNumber - FirstUnixDay.DayNumber) * TimeSpan.SecondsPerDay;
            return midnight + TimeSpan.SecondsPerDay >= earliest && midnight <= latest;
        }

        return digits.Length >= SecondsLength
            && long.TryParse(digits[..SecondsLength], culture, out var seconds)
            && seconds >= earliest
            && seconds <= latest;
    }

    private IEnumerable<TaskIdentity> DescribeTasksOfFramework(
        IGrouping<Framework, ClusterTask> tasks, bool isAction)
    {
        // A service that is given up still had its place.
        var replicas = ReplicaChoice.ReplicasOf(tasks.Key)
            .UnionBy(tasks.Where(task => task.KeepsRunning(simulator)), task => task.Replica)
            .OrderBy(task => task.Replica)
            .ToList();
        var names = tasks.Select(task => task.Info.Name).ToHashSet();
        var byName = replicas.Where(task => names.Contains(task.Info.Name))
            .ToLookup(task => task.Info.Name);
        var bySize = replicas.ToLookup(task => task.Size);
        var hasOtherFrameworks = simulator.FrameworkTable.Known
            .Any(other => other != tasks.Key && !other.IsPhantom);
        foreach (var task in tasks)
        {
            List<FieldCondition> fields = [];
            var name = ChooseName(task, [.. byName[task.Info.Name]], fields);
            var order = name is null ? TargetField.Replica : TargetField.ElseReplica;
            fields.Add(FieldCondition.Of(order, PlaceOf(task, bySize[task.Size])));
            if (bySize.Count > 1)
            {
                var size = task.Size;
                fields.Add(FieldCondition.Of(TargetField.Cpus, SelectorMatcher.TextOf(size.Cpus)));
                fields.Add(FieldCondition.Of(TargetField.Mem, SelectorMatcher.TextOf(size.Mem)));
            }

            if (hasOtherFrameworks && MaySelect(tasks.Key.Info.Name))
            {
                fields.Add(FieldCondition.Of(TargetField.Framework, tasks.Key.Info.Name));
            }

            Glob[] globs = name is null ? [] : [new(name)];
            var selector = new Selector(TargetKind.Task, [.. globs], [.. fields]);
            var isOldCopy = isAction && task is { IsReplaced: true, State: TaskState.Running };
            if (isOldCopy && MaySelect(task.Id.Value))
            {
                // A replica means its newest task. An id finds the old copy, or else nothing.
                selector = new(TargetKind.Task, [new(task.Id.Value)], []);
            }

            yield return new(task.Id.Value, task.Info.Name, $"{selector}")
            {
                Agent = SelectorMatcher.ShortIdOf(task.Agent),
                LaunchedAt = task.LaunchedAt,
                HasRun = task.RanAt is not null,
                IsService = task.KeepsRunning(simulator),
                IsReplacement = task.Replaces is not null,
                Replica = task.Replica,
                RanAt = task.RanAt,
                HasTwin = task.HasTwin,
            };
        }
    }

    /// <summary>Chooses the name that another run tries first. If several replicas have it, their
    /// place among those is added to the fields.</summary>
    /// <returns>Null if no name can last.</returns>
    private string? ChooseName(
        ClusterTask task, List<ClusterTask> sameName, List<FieldCondition> fields)
    {
        var name = task.Info.Name;
        var mayLast = MaySelect(name) && !IsRandom(name);
        var others = sameName.FindAll(other => other.Replica != task.Replica);
        if (mayLast && others is [])
        {
            return name;
        }

        // The beginning of an id finds a replica also if the order of launches changes.
        var id = task.Id.Value;
        var stemLength = WorkKey.WithoutCounter(id).Length;
        var stem = stemLength > 0 && stemLength < id.Length ? id[..(stemLength + 1)] : "";
        var isOwnStem = others is not []
            && !others.Exists(other => other.Id.Value.StartsWith(stem, StringComparison.Ordinal));
        if (isOwnStem && MaySelect($"{stem}*") && !IsRandom(stem))
        {
            return $"{stem}*";
        }

        if (!mayLast)
        {
            return null;
        }

        fields.Add(FieldCondition.Of(TargetField.Replica, PlaceOf(task, sameName)));
        return name;
    }

    [GeneratedRegex($"{Uuid}|{Version4WithoutDashes}|{Date}|[0-9]{{10,}}")]
    private static partial Regex UuidOrTime();

    [GeneratedRegex($"^({Uuid}|{Version4WithoutDashes})$")]
    private static partial Regex AnyUuid();

    /// <summary>Matches a UUID that is made from a name (RFC 9562, versions 3 and 5), or from a
    /// counter.</summary>
    [GeneratedRegex("^.{13}-[35].{3}-[89abAB]|-0000-|-00000000")]
    private static partial Regex LastingUuid();

    /// <summary>Matches the parts of a name that are too long for an index, such as a process id.
    /// </summary>
    [GeneratedRegex($"{Uuid}|[0-9a-fA-F]{{8,}}|[0-9]{{3,}}")]
    private static partial Regex LongNumber();
}

/// <summary>How another run finds a task of this one.</summary>
/// <param name="Id">The task's id in this run.</param>
/// <param name="Name">The task's name in this run.</param>
/// <param name="Selector">Selects the same replica in another run.</param>
internal sealed record TaskIdentity(string Id, string Name, string Selector)
{
    /// <summary>The short id of the task's agent.</summary>
    public string Agent { get; init; } = "";

    public Instant LaunchedAt { get; init; }

    /// <summary>Whether the task has reached TASK_RUNNING.</summary>
    public bool HasRun { get; init; }

    public bool IsService { get; init; }

    /// <summary>Whether the task has taken the place of another.</summary>
    public bool IsReplacement { get; init; }

    /// <summary>The number of the task's replica.</summary>
    public int Replica { get; init; }

    /// <inheritdoc cref="ClusterTask.RanAt"/>
    public Instant? RanAt { get; init; }

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    public bool HasTwin { get; init; }

    public TaskLabel Label => new(Id, Name, HasTwin);
}
