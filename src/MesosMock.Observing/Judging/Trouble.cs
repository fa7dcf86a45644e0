using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>An unbroken time in which a framework has had one problem or another. Under a ratio
/// that may be hours, although no task is missing for more than seconds.</summary>
internal sealed class Trouble(Instant began)
{
    // Stands for the tasks of a problem that names none.
    private const string Unnamed = "";

    // Since when each task has had a problem. That goes on while the line says "not subscribed".
    private readonly Dictionary<Damage, Dictionary<string, Instant>> _sinceByTask = [];
    private Problem? _problem;
    private Job? _lostJob;
    private bool _isGivenUp;

    public Instant Began { get; } = began;

    /// <summary>When the oldest part of the present problem began.</summary>
    public Instant ProblemSince { get; private set; } = began;

    /// <summary>The real time since which the framework is to blame for the present problem; null
    /// while it is not.</summary>
    public TimeSpan? BlamedSince { get; set; }

    /// <summary>Whether a failure has done harm, unlike tasks that merely start.</summary>
    public bool IsHarm { get; private set; }

    /// <summary>Whether the end of the problem is no recovery: the framework has killed or copied a
    /// healthy task, or the judge has only stopped waiting.</summary>
    public bool IsPastMending => _problem is { IsOfHealthyTask: true }
        || _lostJob is { IsLost: true, Account.AreAlike: false }
        || _isGivenUp;

    /// <summary>A story's verdict is unclear, and the judge's suspicion is still there.</summary>
    public void GiveUp() => _isGivenUp = true;

    public void Add(Problem problem, Judge judge, bool isHarm, Instant changedAt)
    {
        var isSameDamage = _problem?.Damage == problem.Damage;
        BlamedSince = isSameDamage ? BlamedSince : null;
        _problem = problem;
        IsHarm |= isHarm;

        var before = _sinceByTask.GetValueOrDefault(problem.Damage) ?? [];
        if (!isSameDamage)
        {
            before.Remove(Unnamed);
        }

        if (problem.Damage != Damage.Dead)
        {
            // Another problem may have ended, and come again for the same task much later.
            _sinceByTask.Clear();
        }

        _lostJob = FindLostJob(problem, judge.Jobs.Account);
        var gap = _lostJob?.Failed?.LostAt ?? FindOldestGap(problem, judge);
        IEnumerable<string> tasks = problem.Tasks is [] ? [Unnamed] : problem.Tasks.Distinct();
        var since = tasks.ToDictionary(
            task => task, task => gap ?? before.GetValueOrDefault(task, changedAt));
        _sinceByTask[problem.Damage] = since;
        ProblemSince = since.Values.Min();
    }

    private static Job? FindLostJob(Problem problem, JobAccount jobs) =>
        problem is { Kind: ProblemKind.WorkMissing, Expected: 0, Tasks: [var oldest, ..] }
            ? jobs.Lost.FirstOrDefault(job => jobs.NameOf(job) == oldest)
            : null;

    /// <summary>When the service that has been missing longest stopped running.</summary>
    /// <returns>Null for another problem, and if some of the work has never been launched.
    /// </returns>
    private static Instant? FindOldestGap(Problem problem, Judge judge)
    {
        var lack = (int)(problem.Expected - problem.Found);
        if (problem.Kind is not (ProblemKind.WorkMissing or ProblemKind.TaskStarting) || lack <= 0)
        {
            return null;
        }

        var framework = judge.Framework;
        var ended = framework.Succession.Ended.Where(judge.IsService);
        var starting = framework.Tasks.Where(task => judge.IsService(task)
            && task is { State: TaskState.Staging or TaskState.Starting, IsKillAsked: false });
        var gaps = ended.Select(task => task.Marks.DownSince ?? task.OverAt)
            .Concat(starting.Select(task => (Instant?)(task.Marks.DownSince ?? task.LaunchedAt)));

        // Older gaps are of work that the framework has given up, and that nobody misses any more.
        return gaps.OrderDescending().ElementAtOrDefault(lack - 1);
    }
}
