using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What one framework should run from a baseline on: by the user's statements where given,
/// and otherwise as at the baseline.</summary>
internal sealed class ExpectedWork(ServiceBaseline baseline, Presence presence, Observers observers)
{
    // An offer that a framework has declined without a filter of its own comes back after 5 s.
    private static readonly TimeSpan StartPauseMin = TimeSpan.FromSeconds(5);

    // What the count of services rests on. If that changes, as with "expect set kind=queue" or when
    // a supposed service finishes, the services are counted again.
    private ClusterOptions _countedBy = observers.Cluster.Options;
    private ServiceBasis? _countedOn;

    public ServiceJudge Services { get; } = new(baseline, presence, observers.Cluster);

    public ServiceBaseline Baseline => Services.Baseline;

    /// <summary>How many services the framework keeps running.</summary>
    public int Replicas => Services.Replicas;

    /// <summary>Whether an app has got another number of tasks amid a failure.</summary>
    public bool HasChangedAtFailure { get; private set; }

    /// <summary>Whether an app has, or has had, another number of tasks, perhaps by design.
    /// </summary>
    public bool HasNewNumber => Services.Problem is { AtWorst.IsOfNumber: true }
        || Services.Differences.Any(difference => difference.IsOfNumber);

    private Framework Framework => presence.Framework;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Notes whether a baseline that was taken at once may lack services.</summary>
    /// <param name="earlier">The work at the baseline before; null for none.</param>
    /// <param name="tasks">The present tasks.</param>
    /// <param name="isStated">Whether the user has said what must run.</param>
    public void AssumeStart(ExpectedWork? earlier, TaskSurvey tasks, bool isStated)
    {
        // A launch that has answered a failure is no sign of scaling up.
        var isComplete = earlier is { Baseline.MayGrow: false }
            && (Replicas <= earlier.Replicas || Baseline.Account.HasGrownAmidFailure);
        var mayGrow = Replicas == 0 || (!isComplete && MayBeStarting(tasks));
        Services.Baseline = Baseline with { MayGrow = mayGrow && !isStated };
    }

    /// <summary>Follows a change of which tasks are services: the user has stated something, or
    /// some have turned out to be jobs.</summary>
    /// <param name="kinds">The kinds of the framework's tasks.</param>
    /// <param name="before">The tasks at the last poll.</param>
    /// <param name="isService">Tells services from jobs.</param>
    /// <returns>The tasks by their new kinds; null if no kind has changed.</returns>
    public TaskSurvey? FollowKinds(
        TaskKinds kinds, TaskSurvey before, Func<ClusterTask, bool> isService)
    {
        var options = Cluster.Options;
        if (ReferenceEquals(options, _countedBy) && kinds.Basis == _countedOn)
        {
            return null;
        }

        var isRestated = options.Design.Replicas != _countedBy.Design.Replicas
            || options.Changes.RunTime != _countedBy.Changes.RunTime;
        _countedBy = options;
        _countedOn = kinds.Basis;
        var lostJobs = Framework.Succession.Unreplaced.Where(task => task.Marks.IsAccounted);
        var wereJobs = before.Jobs.Concat(lostJobs).ToHashSet();
        if (!isRestated && Baseline.Services.All(isService) && !wereJobs.Any(isService))
        {
            return null;
        }

        kinds.FollowStatement();
        var tasks = new TaskSurvey(Framework, Cluster, isService);
        Reclassify(tasks, isService, wereJobs.Contains);

        return tasks;
    }

    /// <summary>Compares the services with the baseline.</summary>
    /// <param name="judge">The judge, with what it has found at its last poll.</param>
    /// <param name="tasks">The present tasks.</param>
    /// <param name="passed">The time since then in which the framework could act.</param>
    /// <param name="isDisturbed">Whether the framework has met a failure since it was steady.
    /// </param>
    public void Update(Judge judge, TaskSurvey tasks, TimeSpan passed, bool isDisturbed)
    {
        if (observers.ServicesOf(Framework) is var account && account != Baseline.Account)
        {
            Services.MoveTo(account, tasks, FactsOf(judge, tasks));
        }

        // A framework that is mending a failure may go on with its start afterwards.
        if (Baseline.MayGrow && judge.Problem is not { EndsByItself: false }
            && !MayBeStarting(tasks))
        {
            Services.Baseline = Baseline with { MayGrow = false };
        }

        var counted = observers.TimeLimits.AreOff ? TimeSpan.Zero : passed;
        Services.Update(tasks, FactsOf(judge, tasks), counted);
        HasChangedAtFailure =
            HasNewNumber && (HasChangedAtFailure || isDisturbed || observers.Failures.IsFollowing);
    }

    /// <summary>Tells the account of the copies that no poll has seen, so that the next baseline
    /// does not take them as wanted.</summary>
    public void NoteSurplus(Judge judge, TaskSurvey tasks)
    {
        if (Baseline.Account.HasOpenReturn)
        {
            var found = ServiceDifferences.Find(FactsOf(judge, tasks), tasks);
            Baseline.Account.OnSurplus(found.Returned);
        }
    }

    /// <param name="tasks">The framework's present tasks.</param>
    /// <param name="ofHealth">What the condition or the probe has found; null for nothing.</param>
    /// <param name="ofJobs">The problem of its jobs; null for none.</param>
    /// <returns>Null if the framework runs what it should.</returns>
    public Problem? FindProblem(TaskSurvey tasks, Problem? ofHealth, Problem? ofJobs)
    {
        var ofServices = Services.Problem;
        if (ofJobs is { IsFinal: true })
        {
            return ofJobs;
        }

        if (ofHealth is not null)
        {
            // If "count(task(*)) == 3" fails since web-1 runs twice, the verdict names the copies.
            var twice = ofServices is { Kind: ProblemKind.WorkTwice } ? ofServices : ofJobs;
            var unmet = ofHealth with { Found = tasks.Running, Expected = Replicas };

            return twice is { Kind: ProblemKind.WorkTwice }
                ? unmet with { Tasks = twice.Tasks, Labels = twice.Labels }
                : unmet;
        }

        // A problem that may be a design must not hide one that fails the framework.
        var isMilder =
            ofServices is { AtWorst: not null } && ofJobs is { AtWorst: null, EndsByItself: false };

        return (isMilder ? ofJobs : ofServices ?? ofJobs)
            ?? (tasks.Evicted is { } task ? ServiceJudge.Changing(task) : null);
    }

    /// <summary>What a pass has not verified about the framework's services.</summary>
    public IEnumerable<string> FindUnverified(bool hasStatedHealth)
    {
        if (!hasStatedHealth && Services.IsByNumber && Replicas > 0)
        {
            yield return JudgementText.SameWork;
        }

        if (hasStatedHealth && Services.ToleratedKills is [_, ..] killed)
        {
            yield return $"that it meant to kill {TaskLabel.List(killed, JudgementText.NamesMax)}";
        }

        if (Services.HasUntestedCopy)
        {
            yield return JudgementText.KillsCopy;
        }
    }

    /// <summary>The tasks that have ended against the framework's will since a moment.</summary>
    public IEnumerable<ClusterTask> FindLost(Instant since, Func<ClusterTask, bool> isService) =>
        Framework.ListedTasks.Where(task => task.OverAt >= since
            && task.State is not (TaskState.Finished or TaskState.Running)

            // A KILL for a job that had already failed does not excuse its retry.
            && !(task.IsKillAsked && (task.State == TaskState.Killed || isService(task))));

    private ServiceFacts FactsOf(Judge judge, TaskSurvey tasks) =>
        new(Baseline, judge.Design, Framework, Cluster)
        {
            Settings = judge.Expected,
            IsService = judge.IsService,
            HasStatedHealth = judge.HasStatedHealth,
            Running = tasks.Running,
        };

    /// <summary>Whether more services may follow. A framework shows that its start is over when it
    /// has declined an offer, and has paused for longer than between its launches.</summary>
    private bool MayBeStarting(TaskSurvey tasks)
    {
        var account = Baseline.Account;
        if (tasks.Services is not [var task, ..])
        {
            return true;
        }

        var speed = Cluster.Clock.Speed;
        var age = Cluster.Now - account.GrewAt;
        var hasShownEnd = Framework.Metrics.OffersDeclined > account.DeclinedWhenGrown
            || Framework.Roles.Exists(role => role.IsSuppressed) || Framework.Offers.Count > 0;

        return age < Durations.Max(StartPauseMin * speed, 2 * account.LongestPause)
            || (!hasShownEnd && (age < Steadiness.LearningTime * speed
                || new Obstacles(Framework, observers).FindLackOfOffers([task]) is not null));
    }

    /// <summary>Sorts the baseline's tasks again, and keeps the other apps' differences.</summary>
    private void Reclassify(
        TaskSurvey tasks, Func<ClusterTask, bool> isService, Func<ClusterTask, bool> wasJob)
    {
        var kept = Baseline.Apps.Select(WithoutJobs).Where(app => app.Tasks is not []).ToList();
        var lost = Framework.Succession.Unreplaced
            .Where(task => isService(task) && task.OverAt >= Baseline.At);
        var added = tasks.Services.Where(task => !task.IsKillAsked).Concat(lost)
            .Where(task => wasJob(task) && !kept.Exists(app => app.Name == task.App))
            .DistinctBy(task => task.Replica)
            .GroupBy(task => task.App)
            .Select(app => AppBaseline.Of(app.Key, [.. app]));

        // What follows a job may look like a service until it finishes, too.
        var hasNewJobs = !Baseline.Services.All(isService);
        Services.Baseline = Baseline with
        {
            Apps = [.. kept, .. added],
            MayGrow = Baseline.MayGrow || hasNewJobs || Baseline.Apps is [],
        };

        AppBaseline WithoutJobs(AppBaseline app) => app.Tasks.TrueForAll(task => isService(task))
            ? app
            : AppBaseline.Of(app.Name, [.. app.Tasks.Where(isService)]);
    }
}
