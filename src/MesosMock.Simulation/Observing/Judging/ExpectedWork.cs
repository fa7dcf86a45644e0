using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Checks that a framework runs the tasks that it should: by the user's settings where
/// given, and otherwise by its baseline workload.</summary>
/// <param name="baseline">The framework's services when it was steady.</param>
/// <param name="design">What the user has stated about the framework.</param>
/// <param name="health">The condition and the probe; null without either.</param>
/// <param name="isService">Distinguishes services from jobs.</param>
/// <param name="since">The time of the baseline.</param>
internal sealed class ExpectedWork(
    WorkComparison baseline,
    FrameworkDesign design,
    StatedHealth? health,
    Func<ClusterTask, bool> isService,
    Instant since)
{
    private readonly Instant _since = since;
    private Instant _steadyAt = since;
    private long? _examinedFingerprint;
    private Problem? _copies;

    public WorkComparison Baseline => baseline;

    /// <summary>Whether the judge compares which work the tasks do, and not only how many tasks
    /// run.</summary>
    public bool TakesCensus { get; set; } = true;

    /// <summary>Compares the number of running service tasks with an expected number.</summary>
    /// <returns>Null if the expected number of services runs.</returns>
    public static Problem? CompareCount(TaskSurvey tasks, int replicas, string framework)
    {
        if (tasks.Running == replicas)
        {
            return null;
        }

        var kind = tasks.Running < replicas ? ProblemKind.WorkMissing : ProblemKind.TooManyTasks;
        return new(kind, framework) { Found = tasks.Running, Expected = replicas };
    }

    /// <summary>Keeps the baseline after the user has changed <c>[framework]</c>.</summary>
    public ExpectedWork Restate(FrameworkDesign stated, StatedHealth? statedHealth) =>
        new(baseline, stated, statedHealth, isService, _since);

    /// <summary>Forgets that work ran twice, so that the next test is not blamed for it.</summary>
    public void ForgetCopies() => _copies = null;

    public void OnSteady(Instant now)
    {
        _steadyAt = now;
        baseline.OnSteady();
    }

    /// <param name="framework">The framework.</param>
    /// <param name="tasks">Its tasks.</param>
    /// <param name="ofJobs">The problem of its jobs; null for none.</param>
    /// <returns>Null if the framework runs what it should.</returns>
    public Problem? Examine(Framework framework, TaskSurvey tasks, Problem? ofJobs)
    {
        var ofServices = health is null
            ? CompareWithBaseline(tasks) ?? FindRefused(framework, tasks)
            : ExamineStated(health, tasks, framework.Info.Name);
        var isFinal = _copies is { IsFinal: true };
        if (health is not null && !isFinal && tasks.Fingerprint != _examinedFingerprint)
        {
            _examinedFingerprint = tasks.Fingerprint;
            _copies = TakesCensus ? FindCopies(framework, tasks) : null;
        }

        var ofHistory = _copies ?? ofJobs;
        if (ofHistory is { IsFinal: true })
        {
            return ofHistory;
        }

        if (ofServices is { IsOfStatedHealth: true })
        {
            // If "count(task(*)) == 3" fails since web-1 runs twice, the verdict names the copies.
            return ofHistory is { Kind: ProblemKind.WorkTwice }
                ? ofServices with { Tasks = ofHistory.Tasks, Labels = ofHistory.Labels }
                : ofServices.About();
        }

        var eviction = tasks.Evicted is { } task ? WorkComparison.Changing(task) : null;
        if (ofServices is { Kind: ProblemKind.WorkMissing } && MayWaitForUnreachable(ofServices))
        {
            return ofServices with { Guess = Guess.ReplacesUnreachable };
        }

        return ofServices ?? ofHistory ?? eviction;
    }

    /// <summary>The tasks of each service that ran more than once at the last examination, the
    /// oldest first.</summary>
    public List<ClusterTask[]> ListCopies(TaskSurvey tasks)
    {
        var named = _copies is null ? baseline.AllCopies : [_copies.Tasks];
        if (named is [])
        {
            return baseline.HasKeptCopy ? [TaskSuccession.FindReturnedCopy(tasks.Services)] : [];
        }

        var byId = tasks.Services.ToLookup(task => task.Id.Value);
        var groups = named.Select(ids => ids.SelectMany(id => byId[id]));
        return [.. groups.Select(group => group.OrderBy(task => task.LaunchedAt).ToArray())];
    }

    /// <summary>What the judge could not verify about the framework's work, although it found no
    /// problem.</summary>
    public IEnumerable<string> FindUnverified()
    {
        if (health is null && baseline is { IsByNumber: true, Replicas: > 0 })
        {
            yield return JudgementText.SameWork;
        }

        if (health is not null && !TakesCensus && baseline.Replicas > 0)
        {
            yield return "that no work runs twice (too many tasks)";
        }
    }

    private Problem? CompareWithBaseline(TaskSurvey tasks)
    {
        var problem = baseline.Compare(tasks, TakesCensus);
        if (problem is not { IsOfWorkload: true })
        {
            return problem;
        }

        var isStated = design.Replicas is not null && problem.Found != problem.Expected;
        var isReturnedCopy = problem.Kind is ProblemKind.WorkTwice or ProblemKind.TooManyTasks
            && TaskSuccession.FindReturnedCopy(tasks.Services) is not [];
        return isStated || isReturnedCopy ? problem : problem with { Guess = Guess.SameTasks };
    }

    /// <summary>A service whose launch a ratio has refused was never a task, so no baseline has it.
    /// </summary>
    private Problem? FindRefused(Framework framework, TaskSurvey tasks)
    {
        var waiting = framework.Succession.RefusedCount > 0 ? framework.Succession.Unreplaced : [];
        var refused = waiting.Where(task => task.IsRefused && task.LaunchedAt >= _since);
        string[] names = [.. refused.Where(isService).Select(task => task.Info.Name)];
        if (names is [])
        {
            return null;
        }

        return new(ProblemKind.WorkMissing, framework.Info.Name)
        {
            Tasks = names,
            Found = tasks.Running,
            Expected = tasks.Running + names.Length,
            Guess = Guess.SameTasks,
        };
    }

    private Problem? ExamineStated(StatedHealth stated, TaskSurvey tasks, string name)
    {
        if (stated.FindProblem(name) is { } problem)
        {
            return problem with { Found = tasks.Running, Expected = baseline.Replicas };
        }

        return design.Replicas is { } replicas ? CompareCount(tasks, replicas, name) : null;
    }

    /// <summary>Searches for copies among services that are not compared with the baseline.
    /// </summary>
    private Problem? FindCopies(Framework framework, TaskSurvey tasks)
    {
        var live = tasks.Services;
        var hasResubscribed = framework.ReregisteredAt >= _steadyAt;
        var lost = live.Count < 2 ? [] : baseline.Lost.ToList();
        var hasReason =
            hasResubscribed || lost is not [] || live.Exists(task => task.OverAt is not null);
        if (live.Count < 2 || !hasReason)
        {
            return null;
        }

        var copies = TaskSuccession.FindReturnedCopy(live);
        var hasSurplus = tasks.Running > baseline.Replicas;
        if (WorkComparison.NameCopies(copies, hasSurplus) is [])
        {
            copies = ServiceCopies.Find(framework, live, lost.Min(task => task.OverAt));
        }

        if (copies is not [var older, var newer])
        {
            return null;
        }

        var twice = new Problem(ProblemKind.WorkTwice, framework.Info.Name)
            .About(older.Label, newer.Label);
        var isReplacedTwice = lost.Exists(task => task.OverAt <= older.LaunchedAt
            && ServiceCopies.WorkOf(task) == ServiceCopies.WorkOf(older));
        if (older.OverAt is not null || isReplacedTwice)
        {
            return twice;
        }

        if (design.ReplacesHealthyTasks is true || older.IsKillAsked)
        {
            return null;
        }

        return design.ReplacesHealthyTasks is null
            ? twice with { Guess = Guess.KeepsHealthyTasks }
            : twice with { Kind = ProblemKind.HealthyTaskCopied, IsFinal = true };
    }

    /// <summary>Whether all missing work may still run on agents that are unreachable.</summary>
    private bool MayWaitForUnreachable(Problem missing)
    {
        if (design.UnreachableWait is not null)
        {
            return false;
        }

        var lost = baseline.Lost.ToLookup(task => task.State == TaskState.Unreachable);
        return !lost[false].Any() && lost[true].Count() >= missing.Lack;
    }
}
