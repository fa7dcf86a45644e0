using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>The jobs of the exported run, and how another run finds one of them at the same point.
/// </summary>
internal sealed class PastJobs
{
    // So many other names show whether a run gives its jobs the names of the story.
    private const int OtherNamesMax = 6;
    private const int OtherNamesLengthMax = 120;

    // A step needs this long to hit its job on a busy machine.
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(1);

    private readonly bool _areReal;
    private readonly StartState _start;
    private readonly ILookup<string, TaskView> _byPattern;
    private readonly List<TaskView> _tasks;

    public PastJobs(ObservedView view, StartState start)
    {
        _areReal = view.Options.RunsTasks;
        _start = start;
        var frameworks = view.Frameworks.Concat(view.CompletedFrameworks);
        _tasks = [.. frameworks.Where(known => known.HasSubscribed).SelectMany(PastRun.AllTasksOf)];
        _byPattern = _tasks.ToLookup(task => NamePattern.Of(task.Info.Name));
        var endByThemselves = _areReal || view.DrawnEnds.Any(end => end.Value > 0);
        HasFinished = endByThemselves && _tasks.Exists(IsFinished);
    }

    /// <summary>Whether a task has finished by itself.</summary>
    public bool HasFinished { get; }

    /// <summary>Whether another run must wait for a task as for a job. Nothing says of a real task
    /// that it will end, so it counts if one like it has finished, or it is of a later stage.
    /// </summary>
    public bool IsJob(TaskIdentity task)
    {
        if (!task.IsService)
        {
            return HasFinished || _start.KeepsJobTimes;
        }

        return _areReal && IsRealJob(task.Name, task.LaunchedAt);
    }

    /// <summary>The same for a task that no action has described.</summary>
    public bool IsJob(TaskView task) => _start.KeepsJobTimes
        || (_areReal && IsRealJob(task.Info.Name, task.LaunchedAt))
        || (HasFinished && _byPattern[NamePattern.Of(task.Info.Name)].Any(IsFinished));

    /// <summary>Selects a job by its name, and otherwise by its number.</summary>
    public Selector Select(TaskIdentity task)
    {
        var own = Selector.Of(task.Selector);
        var owner = own.Fields.Where(field => field.Field == TargetField.Framework);
        var mayLast = own.Names is not [] && Glob.IsPlain(task.Name);
        var isShared = TasksLike(task)
            .Any(other => other.Info.Name == task.Name && other.Replica != task.Replica);
        Glob[] name = mayLast ? [new(task.Name)] : [];
        var pattern = NamePattern.Of(task.Name);
        var number = FieldCondition.Of(TargetField.ElseJob, $"{Math.Max(1, task.Replica)}");
        if (!isShared)
        {
            return new(TargetKind.Task, [.. name], [number, .. owner]);
        }

        if (own.Names is [var stem] && stem.Text != task.Name)
        {
            // The beginning of its id tells the job from the others of its name.
            return new(TargetKind.Task, own.Names, [number, .. owner]);
        }

        // A shared name without a number is that of a stage, or of a periodic job.
        var tellsApart = mayLast && pattern == task.Name && _byPattern.Count > 1;
        FieldCondition[] stage = tellsApart ? [FieldCondition.Of(TargetField.Name, task.Name)] : [];
        return new(TargetKind.Task, [], [number, .. stage, .. owner]);
    }

    /// <summary>The names of some other jobs. If a run has one of them, names last, and the job
    /// with the task's name is still to come.</summary>
    public IReadOnlyList<string> FindOtherNames(TaskIdentity task)
    {
        var pattern = NamePattern.Of(task.Name);
        var mayCountLaunches = pattern.Count('*') > 1 && TasksLike(task).Any(MayBeRenamed);
        if (task.IsReplacement || mayCountLaunches)
        {
            return [];
        }

        // A name with fewer numbers may last, although this one does not.
        var comparable = _byPattern[pattern].Any(other => other.Info.Name != task.Name)
            ? _byPattern[pattern]
            : _byPattern.Where(like => like.Key.Count('*') == pattern.Count('*'))
                .SelectMany(like => like);
        var count = Math.Clamp(OtherNamesLengthMax / (task.Name.Length + 1), 1, OtherNamesMax);
        var names = comparable.OrderBy(other => Math.Abs(other.Replica - task.Replica))
            .Select(other => other.Info.Name)
            .Where(name => name != task.Name && Glob.IsPlain(name));
        return [.. names.Distinct().Take(count).Order(StringComparer.Ordinal)];

        // An export may leave out an earlier failure, whose retry has moved a counter on.
        bool MayBeRenamed(TaskView other) => other.State.IsFailure()
            && FindFirst(other, other.State) < task.LaunchedAt
            && TasksLike(task).Count(retry => retry.Info.Name == other.Info.Name) == 1;
    }

    /// <summary>The age at which another run hits a job: that of the story, unless the job might be
    /// over by then.</summary>
    /// <param name="task">The job.</param>
    /// <param name="hitAt">When the story hit it.</param>
    /// <param name="isPlanned">Whether the failure is planned at the job's start, so that it needs
    /// no margin.</param>
    public TimeSpan FindAge(TaskIdentity task, Instant hitAt, bool isPlanned)
    {
        var age = (hitAt - task.RanAt) ?? TimeSpan.Zero;
        var times = TasksLike(task).Select(FindRunTime).OfType<TimeSpan>().ToList();
        if (times is [])
        {
            return _areReal ? age / 2 : age;
        }

        var shortest = times.Min();
        if (_areReal || times.Max() - shortest > Margin)
        {
            return Durations.Min(age, shortest / 2);
        }

        return isPlanned ? age : Durations.Min(age, shortest - Margin);
    }

    /// <summary>The age at which another run hits a job while the others of its agent still run.
    /// </summary>
    public TimeSpan FindSharedAge(TaskIdentity task, DoneAction failure)
    {
        var ages = failure.Facts.Tasks.Select(other =>
            FindAge(other, failure.Entry.Time, isPlanned: false) - (task.RanAt - other.RanAt));
        return ages.Min() ?? TimeSpan.Zero;
    }

    /// <summary>The finished jobs before the newest sort of task began, which may be a stage.
    /// </summary>
    public int CountBeforeStage(Instant time)
    {
        var starts = _byPattern.Select(like => like.Min(task => task.LaunchedAt));
        var newest = starts.Where(start => start <= time).DefaultIfEmpty().Max();
        return HasFinished ? _tasks.Count(task => FindFinish(task) <= newest) : 0;
    }

    private static bool IsFinished(TaskView task) => task.State == TaskState.Finished;

    private static Instant? FindFinish(TaskView task) => FindFirst(task, TaskState.Finished);

    private static TimeSpan? FindRunTime(TaskView task) =>
        FindFinish(task) - FindFirst(task, TaskState.Running);

    private static Instant? FindFirst(TaskView task, TaskState state) => task.History
        .Where(update => update.Status.State == state)
        .Select(update => (Instant?)update.Time)
        .FirstOrDefault();

    private bool IsRealJob(string name, Instant launchedAt)
    {
        if (_start.Expectation is { IsKindStated: true, IsOfJobs: false })
        {
            return false;
        }

        var like = _byPattern[NamePattern.Of(name)];
        var firstAt = like.Select(other => other.LaunchedAt).Append(launchedAt).Min();
        return like.Any(IsFinished) || _tasks.Exists(other => FindFinish(other) <= firstAt);
    }

    private IEnumerable<TaskView> TasksLike(TaskIdentity task) =>
        _byPattern[NamePattern.Of(task.Name)];
}
