namespace MesosMock.Simulation.Judging;

/// <summary>
/// The judges of all frameworks for the stories. They compare each framework with how it was before
/// an action. The oldest framework is the one under test.
/// </summary>
internal sealed class Judges(Simulator simulator)
{
    // With more frameworks than this, the judges compare only task counts, not which work the tasks
    // do.
    private const int CensusFrameworksMax = 8;

    // The pause between the judges' polls, per task. A poll costs about two microseconds per task,
    // or 1 % of the pause.
    private static readonly TimeSpan PausePerTask = TimeSpan.FromMicroseconds(200);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(1);

    private readonly List<WatchedFramework> _watched = [];
    private TimeSpan _nextLookAt;

    /// <summary>The first judge that was replaced because its framework had failed; null for none.
    /// It still has the baseline from before that failure.</summary>
    public Judge? FirstFailed { get; private set; }

    /// <summary>How a framework other than the one under test has failed since the last action;
    /// null if none has.</summary>
    public Problem? BystanderFailure { get; set; }

    /// <summary>The uncapped pause between the judges' polls, which grows with the number of
    /// tasks.</summary>
    public TimeSpan FullPause => PausePerTask * CostOfLook();

    /// <summary>The pause until the next poll while somebody waits for a verdict.</summary>
    public TimeSpan Pause => TimeSpan.FromTicks(Math.Min(FullPause.Ticks, PauseMax.Ticks));

    public bool IsSmallEnoughForCensus =>
        simulator.FrameworkTable.Known.Count <= CensusFrameworksMax
        && CostOfLook() <= Steadiness.CensusTasksMax;

    public IEnumerable<Judge> All => _watched.Select(watched => watched.Judge);

    /// <summary>Whether enough time has passed for the judges to poll again without slowing the
    /// cluster.</summary>
    public bool MayLook => simulator.Observers.RealTime.Now >= _nextLookAt;

    /// <summary>Takes the present state of each framework as its baseline.</summary>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    public void AssumeBaselines(bool learnsWork)
    {
        PlanNextLook();
        var takesCensus = IsSmallEnoughForCensus;
        FirstFailed ??= _watched.Take(1).FirstOrDefault(watched => watched.HasFailed)?.Judge;
        _watched.RemoveAll(watched => !watched.Judge.Framework.CanAnswer);
        foreach (var watched in _watched)
        {
            var framework = watched.Judge.Framework;
            var expected = ExpectationOf(framework);
            if (watched.HasFailed || expected != watched.Judge.Expected)
            {
                watched.Judge = new Judge(framework, expected, simulator);
            }

            watched.HasFailed = false;
            watched.Judge.AssumeBaseline(learnsWork && takesCensus, watched.ReplicasAtFailure);
            RestartDeadline(watched);
        }

        AddNewFrameworks(learnsWork && takesCensus);
    }

    /// <summary>An action has run, so the time limits for recovery begin anew.</summary>
    public void OnAction()
    {
        BystanderFailure = null;
        foreach (var watched in _watched)
        {
            watched.Judge.OnAction();
            RestartDeadline(watched);
        }
    }

    /// <summary>Handles a delayed effect of an earlier action. A framework gets more time to
    /// recover only if it reacted to the previous effect.</summary>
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

    /// <summary>Lets the judges inspect the current state of all frameworks.</summary>
    /// <returns>The judgement on the framework that does worst.</returns>
    public Judgement Look()
    {
        PlanNextLook();
        var takesCensus = IsSmallEnoughForCensus;
        foreach (var judge in All)
        {
            judge.TakesCensus = takesCensus;
            judge.Look(simulator.Observers.Scheduler.FactsFor(judge));
        }

        // Drop departed frameworks that are not to blame: while a verdict stays unclear, any number
        // of batch jobs may come and go.
        if (_watched.Count > CensusFrameworksMax)
        {
            _watched.RemoveAll(watched => IsGoneWithoutBlame(watched.Judge));
        }

        AddNewFrameworks(learnsWork: false);
        return Verdicts.Worst(_watched.ConvertAll(Decide));
    }

    private void PlanNextLook() => _nextLookAt = simulator.Observers.RealTime.Now + Pause;

    private Expectation ExpectationOf(Framework framework) =>
        new() { IsBystander = _watched is [var first, ..] && first.Judge.Framework != framework };

    private void AddNewFrameworks(bool learnsWork)
    {
        var judged = All.Select(judge => judge.Framework.Id).ToHashSet();
        foreach (var framework in simulator.FrameworkTable.Known)
        {
            if (framework.CanAnswer && !judged.Contains(framework.Id))
            {
                var judge = new Judge(framework, ExpectationOf(framework), simulator);
                judge.AssumeBaseline(learnsWork, earlierReplicas: 0);
                _watched.Add(new WatchedFramework(judge, StartRecovery()));
            }
        }
    }

    private static bool IsGoneWithoutBlame(Judge judge)
    {
        var hasLeftInOrder = judge.Framework.HasLeft && judge.Problem is null;
        return hasLeftInOrder || judge.Doubt is { IsFinal: true };
    }

    private static (long Launches, string? Stream) ProgressOf(Judge judge) =>
        (judge.Framework.Launches, judge.Framework.StreamId);

    /// <summary>Estimates the cost of the judges' poll: one unit per framework and per
    /// task.</summary>
    private int CostOfLook()
    {
        var frameworks = simulator.FrameworkTable.Known;
        var tasks = frameworks.Sum(framework => framework.Tasks.Count
            + framework.UnreachableTasks.Count + framework.CompletedTasks.Count);
        return frameworks.Count + tasks;
    }

    private Judgement Decide(WatchedFramework watched)
    {
        var judgement = watched.Recovery.Decide(watched.Judge.Observation);
        if (judgement.HasRecovered)
        {
            RestartDeadline(watched);
            return judgement;
        }

        watched.HasFailed = judgement.Verdict is Verdict.Fail or Verdict.Weak;
        if (watched.HasFailed)
        {
            var replicas = watched.Judge.Steady?.Replicas ?? 0;
            watched.ReplicasAtFailure = Math.Max(watched.ReplicasAtFailure, replicas);
            if (watched.Judge.Expected.IsBystander)
            {
                BystanderFailure = judgement.Problem;
            }
        }

        return judgement;
    }

    private Recovery StartRecovery() =>
        new(Limits.Of(simulator.Options.Design), simulator) { AllowsWaiting = true };

    private void RestartDeadline(WatchedFramework watched)
    {
        watched.Recovery = StartRecovery();
        watched.Progress = ProgressOf(watched.Judge);
    }

    /// <summary>A framework's judge, and the time that the framework has to recover.</summary>
    private sealed class WatchedFramework(Judge judge, Recovery recovery)
    {
        public Judge Judge { get; set; } = judge;

        public Recovery Recovery { get; set; } = recovery;

        /// <summary>The framework's launch count and stream id when its recovery time
        /// began.</summary>
        public (long Launches, string? Stream) Progress { get; set; }

        public bool HasFailed { get; set; }

        /// <summary>The expected replica count when the framework failed to recover. It is kept,
        /// since the unreplaced tasks may still come back.</summary>
        public int ReplicasAtFailure { get; set; }
    }
}
