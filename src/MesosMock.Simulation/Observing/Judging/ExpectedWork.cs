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
    private readonly JobWatch _jobs = new();
    private readonly Instant _since = since;
    private RepeatedJobs _repeated = new();
    private Instant _steadyAt = since;
    private long? _examinedFingerprint;
    private Problem? _historyProblem;

    // A lost task that is running again, and the replacement that now duplicates it.
    private ClusterTask[] _doubled = [];

    public WorkComparison Baseline => baseline;

    /// <summary>Whether the judge compares which work the tasks do, and not only how many tasks
    /// run.</summary>
    public bool TakesCensus { get; set; } = true;

    /// <summary>The jobs that stand for all unverified ones until the next action. A verdict joins
    /// the clauses of many polls, so a clause must not change with each further job.</summary>
    public (string? Lost, string? Repeated) Examples { get; set; }

    public IEnumerable<ClusterTask> Lost => baseline.Lost.Union(_jobs.NotRetried);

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

    /// <summary>Compares with the same baseline by other statements.</summary>
    public ExpectedWork Restate(FrameworkDesign stated) =>
        new(baseline, stated, health, isService, _since) { Examples = Examples };

    public void OnAction(TaskSurvey tasks, Instant now)
    {
        _doubled = [];
        Examples = default;
        _repeated.OnAction(tasks, now);
        _jobs.OnAction();
    }

    /// <summary>Forgets that a job ran twice, so that the next test is not blamed for it.</summary>
    public void ForgetCopies()
    {
        _historyProblem = null;
        _repeated = new();
    }

    public void OnSteady(Framework framework, TaskSurvey tasks, Instant now)
    {
        _repeated.OnSteady(framework, tasks);
        _steadyAt = now;
        baseline.OnSteady();
        _jobs.OnSteady();
    }

    /// <returns>Null if the framework runs what it should.</returns>
    public Problem? Examine(Framework framework, TaskSurvey tasks, bool ignoresJobs)
    {
        var ofServices = health is null
            ? CompareWithBaseline(tasks) ?? FindRefused(framework, tasks)
            : ExamineStated(health, tasks, framework.Info.Name);
        var isFinal = _historyProblem is { IsFinal: true };

        // If the user has stated retries_jobs, retries are checked in a cluster of any size.
        var readsHistory = TakesCensus || design.RetriesJobs is true;
        if (readsHistory && !isFinal && tasks.Fingerprint != _examinedFingerprint)
        {
            _examinedFingerprint = tasks.Fingerprint;
            var ofJobs = ignoresJobs ? null : FindLostJobs(framework, tasks);
            var repeated = ignoresJobs ? null : FindRepeatedJob(framework);
            _historyProblem = FindCopies(framework, tasks) ?? repeated ?? ofJobs;
        }

        if (_historyProblem is { IsFinal: true })
        {
            return _historyProblem;
        }

        var ofHistory = readsHistory ? _historyProblem : null;
        if (ofServices is { IsOfStatedHealth: true })
        {
            // Known copies are the evidence of why a statement does not hold.
            var copies = ofHistory is { Kind: ProblemKind.WorkTwice } ? ofHistory.Tasks : [];
            return ofServices with { Tasks = copies };
        }

        var eviction = tasks.Evicted is { } task ? WorkComparison.Changing(task) : null;
        var problem = ofServices ?? ofHistory ?? eviction;
        if (problem is { Kind: ProblemKind.WorkMissing } && MayWaitForUnreachable(problem))
        {
            return problem with { Guess = Guess.ReplacesUnreachable };
        }

        return problem;
    }

    /// <summary>What the judge could not verify about the framework's work, although it found no
    /// problem.</summary>
    /// <param name="hasOnlyJobs">Whether the framework has jobs, and no service.</param>
    /// <param name="hasLaunched">Whether the framework has launched a task since the
    /// failure.</param>
    public IEnumerable<string> FindUnverified(bool hasOnlyJobs, bool hasLaunched)
    {
        if (health is null && baseline is { IsByNumber: true, Replicas: > 0 })
        {
            yield return JudgementText.SameWork;
        }

        if (health is not null && !TakesCensus)
        {
            yield return "that no work runs twice (too many tasks)";
        }

        var lost = Examples.Lost ?? _jobs.Unverified.Min;
        var repeated = Examples.Repeated ?? _repeated.Unverified.Min;
        Examples = (lost, repeated);
        if (_doubled is [var job, _] && _doubled.All(task => task.State == TaskState.Finished))
        {
            yield return $"that {job.Info.Name} may finish twice";
        }
        else if (_repeated.Unverified.Count > 0)
        {
            yield return $"that it meant to run jobs such as {repeated} again";
        }

        var followsJobs = design.RetriesJobs is true;
        var areJobsVerified = health is not null || (followsJobs && hasLaunched);
        if (_jobs.Unverified.Count > 0 && (health is null || followsJobs))
        {
            yield return $"that lost jobs such as {lost} ran again";
        }
        else if (hasOnlyJobs && !areJobsVerified)
        {
            yield return JudgementText.AllJobs;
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

    private Problem? FindRepeatedJob(Framework framework)
    {
        if (_repeated.FindRepeated(framework) is not [var first, var second]
            || design.ReplacesHealthyTasks is true)
        {
            return null;
        }

        return new(ProblemKind.HealthyTaskCopied, framework.Info.Name)
        {
            Tasks = [first.Id.Value, second.Id.Value],
            IsFinal = true,
            Guess = design.ReplacesHealthyTasks is null ? Guess.KeepsHealthyTasks : Guess.None,
        };
    }

    /// <summary>Searches for duplicates among the tasks that are not compared with the
    /// baseline.</summary>
    private Problem? FindCopies(Framework framework, TaskSurvey tasks)
    {
        var live = health is null ? tasks.Jobs : [.. tasks.Jobs, .. tasks.Services];
        var hasResubscribed = framework.ReregisteredAt >= _steadyAt;
        var lost = live.Count < 2 ? [] : baseline.Lost.ToList();
        var hasReason =
            hasResubscribed || lost is not [] || live.Exists(task => task.OverAt is not null);
        if (live.Count < 2 || !hasReason)
        {
            return null;
        }

        var copies = TaskSuccession.FindReturnedCopy(live);
        var hasSurplus = tasks.Running > baseline.Replicas && copies.All(isService);
        if (WorkComparison.NameCopies(copies, hasSurplus) is [])
        {
            // The runs of a periodic job may overlap, so only its own failure counts for a job.
            copies = new WorkHistory(framework, live).FindCopies(
                live.ToHashSet().Contains,
                task => (isService(task) ? lost : LostOf(task)).Min(other => other.OverAt));
        }

        if (copies is not [var older, var newer])
        {
            return null;
        }

        string[] ids = [older.Id.Value, newer.Id.Value];
        var twice = new Problem(ProblemKind.WorkTwice, framework.Info.Name) { Tasks = ids };
        if (older.OverAt is not null)
        {
            _doubled = [older, newer];
            return twice;
        }

        var isReplacedTwice = LostOf(older).Exists(task => task.OverAt <= older.LaunchedAt);
        if (isReplacedTwice && isService(older))
        {
            return twice;
        }

        if (design.ReplacesHealthyTasks is true || older.IsKillAsked)
        {
            return null;
        }

        if (design.ReplacesHealthyTasks is null)
        {
            twice = twice with { Guess = Guess.KeepsHealthyTasks };
        }

        // A duplicated job is a permanent failure: the duplicate ends by itself, but the work is
        // still done twice.
        return isService(older) && design.ReplacesHealthyTasks is null
            ? twice
            : twice with { Kind = ProblemKind.HealthyTaskCopied, IsFinal = true };

        List<ClusterTask> LostOf(ClusterTask task) =>
            lost.FindAll(other => WorkHistory.WorkOf(other) == WorkHistory.WorkOf(task));
    }

    private Problem? FindLostJobs(Framework framework, TaskSurvey tasks)
    {
        if (design.RetriesJobs is false)
        {
            return null;
        }

        var lost = baseline.Lost.Where(task => !isService(task)).ToList();
        _jobs.Update(framework, lost);
        var missing = new Problem(ProblemKind.WorkMissing, framework.Info.Name);
        if (design.RetriesJobs is true && _jobs.NotRetried is not [])
        {
            return missing with { Tasks = [.. _jobs.NotRetried.Select(job => job.Info.Name)] };
        }

        var isGuessed = design.RetriesJobs is null && health is null;
        if (isGuessed && lost is not [] && baseline.FindMissingJobs() is [_, ..] names)
        {
            return missing with { Tasks = names, Guess = Guess.RetriesJobs };
        }

        // A lost job whose retry is still starting does not count as recovered, since the retry may
        // fail, too.
        var lostNames = lost.Select(task => task.Info.Name).Except(_jobs.Unverified).ToHashSet();
        var retry = tasks.Jobs.Find(
            job => Steadiness.IsBusy(job) && lostNames.Contains(job.Info.Name));
        var hasRunBefore = retry is not null && framework.CompletedTasks.Any(
            job => job.Info.Name == retry.Info.Name && job.State == TaskState.Finished);
        return retry is null || hasRunBefore ? null : WorkComparison.Changing(retry);
    }

    /// <summary>Whether all missing work may still run on agents that are unreachable.</summary>
    private bool MayWaitForUnreachable(Problem missing)
    {
        if (design.UnreachableWait is not null)
        {
            return false;
        }

        var lost = Lost.ToLookup(task => task.State == TaskState.Unreachable);
        return !lost[false].Any() && lost[true].Count() >= missing.Lack;
    }
}
