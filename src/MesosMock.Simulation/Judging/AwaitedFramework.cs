namespace MesosMock.Simulation.Judging;

/// <summary>
/// The framework that a wait for <c>steady</c> refers to: the oldest framework. It has a judge of
/// its own, so a wait changes no story's baseline. Its own baseline follows the workload while
/// nothing is broken, and is frozen from a failure until the recovery.
/// </summary>
internal sealed class AwaitedFramework(Simulator simulator, Judges judges)
{
    // While no wait for steady is under way, the framework need not be judged after each turn.
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(100);

    private bool _hasBaseline;
    private bool _isDisturbed;
    private bool _hasHadBaseline;
    private TimeSpan _lookedAt = TimeSpan.MinValue;
    private TimeSpan _pause;
    private TimeSpan _idlePause;

    // What could not be verified about the framework's baseline workload; kept until the next
    // action.
    private IReadOnlyList<string> _unverified = [];

    // Set if a framework has answered an action with a TEARDOWN.
    private (Problem Problem, TimeSpan SeenAt)? _teardown;

    /// <summary>The awaited framework's judge; null before the first wait for steady, and without a
    /// framework.</summary>
    public Judge? Judge { get; private set; }

    private TimeSpan Now => simulator.Observers.RealTime.Now;

    private bool AreStoriesOpen => simulator.Observers.Stories.IsFollowing;

    public void BeforeAction()
    {
        LookBetweenWaits(judges.IsSmallEnoughForCensus ? TimeSpan.Zero : _idlePause);
        if (!_hasBaseline)
        {
            // Drop the wait's judge if it has no baseline workload yet: the stories' judges take
            // the baseline for this action.
            Judge = null;
        }
        else if (HasNewWorkload())
        {
            Judge?.AssumeBaseline(judges.IsSmallEnoughForCensus, earlierReplicas: 0);
        }
    }

    public void AfterAction()
    {
        _isDisturbed = true;
        _unverified = [];
        Judge?.OnAction();

        // Poll again at once, so that the next wait for steady does not get the verdict from before
        // the action.
        _pause = TimeSpan.Zero;
    }

    public void OnTurnEnded() => LookBetweenWaits(_idlePause);

    /// <summary>Lets the stories catch up with a wait that has found the framework steady. A test
    /// may change its framework right after the wait, and an open story would blame that change on
    /// the failure.</summary>
    /// <returns>False while a story is about to get its verdict.</returns>
    public bool TryEndStories()
    {
        var stories = simulator.Observers.Stories;
        stories.LookEarly();
        _isDisturbed = AreStoriesOpen;
        return !stories.IsVerdictImminent();
    }

    /// <param name="began">The real time at which the wait began.</param>
    public Observation Observe(TimeSpan began)
    {
        // Update the recovery stories first, so that they include this simulator turn's events.
        simulator.Observers.Stories.EndTurn();
        if (!_hasBaseline && !_hasHadBaseline && judges.FirstFailed is { } failed)
        {
            Judge = failed;
            _hasBaseline = true;
            _isDisturbed = true;
        }

        _hasHadBaseline |= _hasBaseline;
        if (!_hasBaseline && AreStoriesOpen && judges.All.Any())
        {
            return FindUnsteady(judges.All) ?? Unsettled(judges.All.First());
        }

        if (Now >= _lookedAt + _pause || Judge is null)
        {
            Look();
        }

        // A TEARDOWN during this wait fails it, even if the next test's framework is steady by now.
        if (_teardown is var (teardown, seenAt) && began <= seenAt)
        {
            return new(Holds: false, teardown);
        }

        return Judge is { } judge
            ? Observe(judge)
            : new(Holds: false, new Problem(ProblemKind.NotSubscribed, "the framework"));
    }

    private static Observation? FindUnsteady(IEnumerable<Judge> candidates)
    {
        var unsteady = candidates.FirstOrDefault(judge => judge.Problem is not null);
        return unsteady?.Problem is { } problem
            ? new(Holds: false, problem with { IsFinal = false }, unsteady.Doubt)
            : null;
    }

    private static Observation Unsettled(Judge judge, TimeSpan? time = null)
    {
        var change = new Problem(ProblemKind.RecentChange, judge.Framework.Info.Name);
        var seconds = (time ?? judge.Design.CalmTime).TotalSeconds;
        return new(Holds: false, change with { Expected = seconds });
    }

    private Observation Observe(Judge judge)
    {
        if (judge.Problem is { } problem)
        {
            // A framework's exit or departure does not fail the wait at once: it may be restarted,
            // or the next test's framework may subscribe.
            var mayBeReplaced = problem.Kind is ProblemKind.ProcessEnded or ProblemKind.Left;
            var isFinal = problem.IsFinal && _hasBaseline && !mayBeReplaced;
            return new(Holds: false, problem with { IsFinal = isFinal }, judge.Doubt);
        }

        var others = judges.All.Where(other => other.Framework != judge.Framework);
        if (AreStoriesOpen && FindUnsteady(others) is { } unsteady)
        {
            return unsteady;
        }

        if (judges.BystanderFailure is { } failure)
        {
            return new(Holds: false, failure with { IsFinal = false });
        }

        var baseline = judge.Steady ?? judge.LearnBaseline();
        if (baseline.MayGrow && judge.UnchangedFor < Steadiness.LearningTime)
        {
            return Unsettled(judge, Steadiness.LearningTime);
        }

        if (!_hasBaseline && _isDisturbed && simulator.Observers.Stories.Drafts is [.., var story])
        {
            _unverified = story.End.Judgement.Unverified;
        }

        _hasBaseline = true;
        baseline.MayGrow = false;
        var seen = judge.Observation;
        return seen with { Unverified = [.. seen.Unverified.Union(_unverified)] };
    }

    private void LookBetweenWaits(TimeSpan pause)
    {
        if (_hasBaseline && Now >= _lookedAt + pause)
        {
            Look();
        }
    }

    private void Look()
    {
        _lookedAt = Now;
        _pause = judges.Pause;
        _idlePause = IdlePause + judges.FullPause;
        ChooseFramework();
        if (Judge is not { } judge)
        {
            return;
        }

        var hadLeft = judge.Problem is { Kind: ProblemKind.Left };
        judge.TakesCensus = judges.IsSmallEnoughForCensus;
        judge.Look(simulator.Observers.Scheduler.FactsFor(judge));
        if (!_hasBaseline)
        {
            return;
        }

        if (judge.Problem is { Kind: ProblemKind.Left } left && AreStoriesOpen && !hadLeft)
        {
            _teardown = (left with { IsFinal = true }, Now);
        }

        if (judge.Problem is null || AreStoriesOpen)
        {
            _isDisturbed = AreStoriesOpen;
        }
        else if (judge.Problem.Damage == Damage.Dead || judge.HasMetFailure)
        {
            // A dead framework, or a lost task or stream, freezes the baseline even without an
            // action: the test may restart its framework, and the configuration may have faults.
            _isDisturbed = true;
        }
        else if (HasNewWorkload() && judge.UnchangedFor >= Steadiness.LearningTime)
        {
            var tasks = Counts.Of(judge.LearnBaseline().Replicas, "task");
            _unverified = [$"that it meant to change its workload to {tasks}"];
        }
    }

    private bool HasNewWorkload() =>
        !_isDisturbed && Judge?.Problem is { Guess: Guess.SameTasks, Found: > 0 };

    /// <summary>Chooses the framework that a wait for steady refers to. One mock may serve several
    /// tests in turn, each with its own framework.</summary>
    private void ChooseFramework()
    {
        var candidates = simulator.FrameworkTable.Known.Where(known => known.CanAnswer);
        if (Judge?.Framework is { } current)
        {
            var isReplaceable = _hasBaseline ? IsTornDown(current) : !current.CanAnswer;
            if (!isReplaceable)
            {
                return;
            }

            if (_hasBaseline)
            {
                candidates = candidates.Where(next => next.RegisteredAt >= current.UnregisteredAt);
            }
        }

        if (candidates.FirstOrDefault() is { } framework)
        {
            if (_hasBaseline)
            {
                // A new framework means that another test begins, so forget the previous test's
                // failures.
                judges.BystanderFailure = null;
                _isDisturbed = false;
            }

            Judge = new Judge(framework, new Expectation(), simulator);
            Judge.BackdateLastChange();
            _hasBaseline = false;
        }
    }

    /// <summary>Whether a framework has left for good. One that an action removed may yet return
    /// under a new id.</summary>
    private bool IsTornDown(Framework framework) =>
        framework.HasLeft
        || (framework is { UnregisteredAt: not null, HasTimedOut: false } && !AreStoriesOpen);
}
