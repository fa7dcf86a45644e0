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

    private readonly List<Case> _cases = [];
    private TimeSpan _nextLookAt;

    // The judge of the framework that waits are about. Once a wait has seen it steady, or it has
    // failed, it keeps what it has learned, while the stories go on with the framework as it is.
    private Judge? _awaited;
    private bool _isAwaitedFixed;

    // How another framework has failed since the last action; null if none has.
    private Problem? _failure;

    // That a framework has answered an action with a TEARDOWN, and when that was last seen.
    private (Problem Problem, TimeSpan Time)? _leave;

    public IEnumerable<Judge> All => _cases.Select(one => one.Judge);

    /// <summary>Whether the next look would not delay the cluster.</summary>
    public bool MayLook => simulator.RealTime.Now >= _nextLookAt;

    /// <summary>Takes all frameworks as they are now.</summary>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    public void Presume(bool learnsWork)
    {
        var takesCensus = PlanNextLook();
        _isAwaitedFixed |= _cases.Exists(one => one.Judge == _awaited && one.HasFailed);
        _cases.RemoveAll(one => !one.Judge.Framework.CanAnswer);
        foreach (var one in _cases)
        {
            if (one.HasFailed || (one.Judge == _awaited && _isAwaitedFixed))
            {
                one.Judge = new(one.Judge.Framework, simulator);
            }

            one.HasFailed = false;
            one.Judge.Presume(learnsWork && takesCensus, one.LevelAtFailure);
            Restart(one);
        }

        AddNewcomers(learnsWork && takesCensus);
    }

    /// <summary>An action has run, so the limits begin anew.</summary>
    public void OnAction()
    {
        _failure = null;
        if (_awaited is { Steady: null })
        {
            _isAwaitedFixed = false;
            ChooseAwaited();
        }

        _awaited?.OnAction();
        foreach (var one in _cases)
        {
            one.Judge.OnAction();
            Restart(one);
        }
    }

    /// <summary>
    /// An earlier action has had another effect. That gives more time only to a framework which has
    /// reacted to the one before.
    /// </summary>
    public void OnEffect()
    {
        foreach (var one in _cases)
        {
            if (one.Judge.Problem is null or { IsSettling: true }
                || one.Progress != ProgressOf(one.Judge))
            {
                Restart(one);
            }
        }
    }

    /// <summary>Looks at all frameworks.</summary>
    /// <returns>The judgement on the one that does worst.</returns>
    public Judgement Look()
    {
        var takesCensus = PlanNextLook();
        foreach (var judge in All.Union(_awaited is null ? [] : [_awaited]))
        {
            judge.Steady?.TakesCensus = takesCensus;
            judge.Look(HostFacts.Unknown);
        }

        // Under a doubt that lasts, any number of batch jobs may come and go.
        if (_cases.Count > CensusFrameworksMax)
        {
            _cases.RemoveAll(one => one.Judge is { Framework.HasLeft: true, Problem: null }
                or { Doubt.IsFinal: true });
        }

        AddNewcomers(learnsWork: false);
        return _cases.Select(Decide).MaxBy(RankOf) ?? new(Verdict.Pass);
    }

    /// <summary>
    /// Answers a wait for <c>steady</c>. The first framework must be as it was when a wait first
    /// saw it steady, and the others must have recovered from the actions.
    /// </summary>
    /// <param name="isDisturbed">Whether an action is still followed, and so looks are taken.
    /// </param>
    /// <param name="began">The real time at which the wait began.</param>
    public Judgement JudgeWait(bool isDisturbed, TimeSpan began)
    {
        if (!isDisturbed && MayLook)
        {
            LookForWait();
        }

        // The framework of the next test is no recovery of the one that this wait was about.
        if (_leave is var (left, time) && began <= time)
        {
            return new(Verdict.Fail, left);
        }

        if (_awaited is not { } awaited)
        {
            return new(Verdict.Open, new(ProblemKind.NotSubscribed, "the framework"));
        }

        var judges = isDisturbed ? All.Prepend(awaited) : [awaited];
        if (judges.FirstOrDefault(judge => judge.Problem is not null) is { } worst)
        {
            var verdict = worst.Doubt is null ? Verdict.Open : Verdict.Unclear;
            return new(verdict, worst.Problem, worst.Doubt);
        }

        var steady = awaited.Steady ?? awaited.Learn();
        if ((_failure ?? FindUnlearned(awaited, steady)) is { } problem)
        {
            return new(Verdict.Open, problem);
        }

        _isAwaitedFixed = true;
        steady.MayGrow = false;
        return new(Verdict.Pass);
    }

    private static Problem? FindUnlearned(Judge judge, WorkComparison steady)
    {
        var name = judge.Framework.Info.Name;
        if (steady.Level == 0 && !judge.HasJobs)
        {
            return new(ProblemKind.NoTask, name);
        }

        return steady.MayGrow && judge.CalmFor < Steadiness.LearningTime
            ? new(ProblemKind.RecentChange, name)
            {
                Expected = Steadiness.LearningTime.TotalSeconds,
            }
            : null;
    }

    private static (long Launches, string? Stream) ProgressOf(Judge judge) =>
        (judge.Framework.Launches, judge.Framework.StreamId);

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

    private void LookForWait()
    {
        if (!_isAwaitedFixed)
        {
            Presume(learnsWork: true);
        }

        PlanNextLook();
        AddNewcomers(learnsWork: true);
        if (!_isAwaitedFixed && _awaited is { Steady.Level: 0, HasJobs: true })
        {
            // As in a scenario, the tasks of a framework that has only jobs make its level.
            _awaited = new(_awaited.Framework, simulator);
            _isAwaitedFixed = true;
        }

        _awaited?.Look(HostFacts.Unknown);
    }

    /// <returns>Whether the cluster is small enough for a census.</returns>
    private bool PlanNextLook()
    {
        var frameworks = simulator.FrameworkTable.Known;
        var tasks = frameworks.Sum(framework => framework.Tasks.Count
            + framework.UnreachableTasks.Count + framework.CompletedTasks.Count + 1);
        var pause = PausePerTask * tasks;
        _nextLookAt = simulator.RealTime.Now + (pause < PauseMax ? pause : PauseMax);
        return tasks <= Steadiness.CensusTasksMax && frameworks.Count <= CensusFrameworksMax;
    }

    private void AddNewcomers(bool learnsWork)
    {
        var judged = All.Select(judge => judge.Framework.Id).ToHashSet();
        foreach (var framework in simulator.FrameworkTable.Known)
        {
            if (framework.CanAnswer && !judged.Contains(framework.Id))
            {
                var judge = new Judge(framework, simulator);
                judge.Presume(learnsWork, earlierLevel: 0);
                _cases.Add(new(judge, new(Limits.Usual, simulator.RealTime)));
            }
        }

        if (_awaited is null || IsReplaceable(_awaited))
        {
            ChooseAwaited();
        }
    }

    /// <summary>A mock may serve one test after the other, each with a framework of its own.
    /// </summary>
    private bool IsReplaceable(Judge awaited) => _isAwaitedFixed
        ? awaited.Framework is { UnregisteredAt: not null, HasTimedOut: false }
            && !All.Any(judge => judge.Framework == awaited.Framework)
        : !All.Contains(awaited);

    private void ChooseAwaited()
    {
        var left = _isAwaitedFixed ? _awaited?.Framework.UnregisteredAt : null;
        var next = All.FirstOrDefault(judge => !(judge.Framework.RegisteredAt < left));
        if (next is not null || !_isAwaitedFixed)
        {
            _awaited = next;
            _isAwaitedFixed = false;
            _failure = null;
        }
    }

    private Judgement Decide(Case one)
    {
        if (one.Judge.Problem is not { } problem)
        {
            var judgement = one.Deadline.DecideMet();
            Restart(one);
            return judgement;
        }

        var unmet = one.Deadline.DecideUnmet(problem, one.Judge.Doubt);
        one.HasFailed = unmet.Verdict == Verdict.Fail;
        if (one.HasFailed)
        {
            one.LevelAtFailure = Math.Max(one.LevelAtFailure, one.Judge.Steady?.Level ?? 0);
            _failure = one.Judge.Framework == _awaited?.Framework ? _failure : problem;
            _leave = problem.Kind == ProblemKind.Left ? (problem, simulator.RealTime.Now) : _leave;
        }

        return unmet;
    }

    private void Restart(Case one)
    {
        one.Deadline = new(Limits.Usual, simulator.RealTime);
        one.Progress = ProgressOf(one.Judge);
    }

    /// <summary>A framework's judge, and the time that the framework has.</summary>
    private sealed class Case(Judge judge, Deadline deadline)
    {
        public Judge Judge { get; set; } = judge;

        public Deadline Deadline { get; set; } = deadline;

        /// <summary>What the framework had done when the deadline began.</summary>
        public (long Launches, string? Stream) Progress { get; set; }

        public bool HasFailed { get; set; }

        /// <summary>Tasks that it has failed to replace may still come back.</summary>
        public int LevelAtFailure { get; set; }
    }
}
