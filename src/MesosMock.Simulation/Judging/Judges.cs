namespace MesosMock.Simulation.Judging;

/// <summary>
/// The judges of all frameworks, for stories and for waits. Nobody has told them about a framework,
/// so they compare it with how it was before an action.
/// </summary>
internal sealed class Judges(Simulator simulator)
{
    // With more, only the numbers of tasks are compared.
    private const int CensusFrameworksMax = 8;

    // A look costs about two microseconds for each task, so that this pause limits it to 1 %.
    private static readonly TimeSpan PausePerTask = TimeSpan.FromMicroseconds(200);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(1);

    private readonly List<WatchedFramework> _watched = [];
    private TimeSpan _nextLookAt;

    /// <summary>Shares a judge for the waits; null for nobody.</summary>
    public IJudgesListener? Listener { get; set; }

    public IEnumerable<Judge> All => _watched.Select(watched => watched.Judge);

    /// <summary>Whether the next look would not delay the cluster.</summary>
    public bool MayLook => simulator.Observers.RealTime.Now >= _nextLookAt;

    /// <summary>Takes all frameworks as they are now.</summary>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    public void Presume(bool learnsWork)
    {
        PlanNextLook();
        var takesCensus = IsSmallEnoughForCensus();
        foreach (var failed in _watched.Where(watched => watched.HasFailed))
        {
            Listener?.OnDroppingFailed(failed.Judge);
        }

        _watched.RemoveAll(watched => !watched.Judge.Framework.CanAnswer);
        foreach (var watched in _watched)
        {
            var isPinned = Listener is not null && Listener.IsPinned(watched.Judge);
            if (watched.HasFailed || isPinned)
            {
                watched.Judge = new Judge(watched.Judge.Framework, simulator);
            }

            watched.HasFailed = false;
            watched.Judge.Presume(learnsWork && takesCensus, watched.ReplicasAtFailure);
            RestartDeadline(watched);
        }

        AddNewcomers(learnsWork && takesCensus);
    }

    /// <summary>An action has run, so the limits begin anew.</summary>
    public void OnAction()
    {
        Listener?.OnAction();
        foreach (var watched in _watched)
        {
            watched.Judge.OnAction();
            RestartDeadline(watched);
        }
    }

    /// <summary>
    /// An earlier action has had another effect. That gives more time only to a framework which has
    /// reacted to the one before.
    /// </summary>
    public void OnEffect()
    {
        foreach (var watched in _watched)
        {
            var hasRecovered = watched.Judge.Problem is null or { IsSettling: true };
            if (hasRecovered || watched.Progress != ProgressOf(watched.Judge))
            {
                RestartDeadline(watched);
            }
        }
    }

    /// <summary>Looks at all frameworks.</summary>
    /// <returns>The judgement on the one that does worst.</returns>
    public Judgement Look()
    {
        PlanNextLook();
        var takesCensus = IsSmallEnoughForCensus();
        var judges = All;
        if (Listener?.Awaited is { } awaited)
        {
            judges = judges.Union([awaited]);
        }

        foreach (var judge in judges)
        {
            judge.Steady?.TakesCensus = takesCensus;
            judge.Look(simulator.Observers.Scheduler.FactsFor(judge));
        }

        // Under a doubt that lasts, any number of batch jobs may come and go.
        if (_watched.Count > CensusFrameworksMax)
        {
            _watched.RemoveAll(watched => IsGoneWithoutBlame(watched.Judge));
        }

        AddNewcomers(learnsWork: false);
        var worst = _watched.Select(Decide).MaxBy(RankOf);
        return worst ?? new Judgement(Verdict.Pass);
    }

    /// <summary>The more tasks there are, the longer is the pause until the next look.</summary>
    public void PlanNextLook()
    {
        var pauseTicks = Math.Min(PausePerTask.Ticks * CostOfLook(), PauseMax.Ticks);
        _nextLookAt = simulator.Observers.RealTime.Now + TimeSpan.FromTicks(pauseTicks);
    }

    public void AddNewcomers(bool learnsWork)
    {
        var judged = All.Select(judge => judge.Framework.Id).ToHashSet();
        foreach (var framework in simulator.FrameworkTable.Known)
        {
            if (framework.CanAnswer && !judged.Contains(framework.Id))
            {
                var judge = new Judge(framework, simulator);
                judge.Presume(learnsWork, earlierReplicas: 0);
                var deadline = new Deadline(Limits.Usual, simulator.Observers.RealTime);
                _watched.Add(new WatchedFramework(judge, deadline));
            }
        }

        Listener?.OnJudgesChanged();
    }

    private static bool IsGoneWithoutBlame(Judge judge)
    {
        var hasLeftInOrder = judge.Framework.HasLeft && judge.Problem is null;
        return hasLeftInOrder || judge.Doubt is { IsFinal: true };
    }

    private static (long Launches, string? Stream) ProgressOf(Judge judge) =>
        (judge.Framework.Launches, judge.Framework.StreamId);

    /// <summary>A worse judgement has a higher rank.</summary>
    private static int RankOf(Judgement judgement) => judgement switch
    {
        { Verdict: Verdict.Fail } => 6,
        { Verdict: Verdict.Open, Problem.EndsByItself: false } => 5,
        { Verdict: Verdict.Unclear } => 4,
        { Problem.Kind: not ProblemKind.RecentChange } => 3,
        { Verdict: Verdict.Open } => 2,
        { Verdict: Verdict.Weak } => 1,
        _ => 0,
    };

    private bool IsSmallEnoughForCensus() =>
        simulator.FrameworkTable.Known.Count <= CensusFrameworksMax
        && CostOfLook() <= Steadiness.CensusTasksMax;

    /// <summary>A look costs one unit for each framework and for each task.</summary>
    private int CostOfLook()
    {
        var frameworks = simulator.FrameworkTable.Known;
        var tasks = frameworks.Sum(framework => framework.Tasks.Count
            + framework.UnreachableTasks.Count + framework.CompletedTasks.Count);
        return frameworks.Count + tasks;
    }

    private Judgement Decide(WatchedFramework watched)
    {
        if (watched.Judge.Problem is not { } problem)
        {
            var judgement = watched.Deadline.DecideMet();
            RestartDeadline(watched);
            return judgement;
        }

        var unmet = watched.Deadline.DecideUnmet(problem, watched.Judge.Doubt);
        watched.HasFailed = unmet.Verdict == Verdict.Fail;
        if (watched.HasFailed)
        {
            var replicas = watched.Judge.Steady?.Replicas ?? 0;
            watched.ReplicasAtFailure = Math.Max(watched.ReplicasAtFailure, replicas);
            Listener?.OnFailure(watched.Judge, problem);
        }

        return unmet;
    }

    private void RestartDeadline(WatchedFramework watched)
    {
        watched.Deadline = new(Limits.Usual, simulator.Observers.RealTime);
        watched.Progress = ProgressOf(watched.Judge);
    }

    /// <summary>A framework's judge, and the time that the framework has.</summary>
    private sealed class WatchedFramework(Judge judge, Deadline deadline)
    {
        public Judge Judge { get; set; } = judge;

        public Deadline Deadline { get; set; } = deadline;

        /// <summary>What the framework had done when the deadline began.</summary>
        public (long Launches, string? Stream) Progress { get; set; }

        public bool HasFailed { get; set; }

        /// <summary>Tasks that it has failed to replace may still come back.</summary>
        public int ReplicasAtFailure { get; set; }
    }
}
