namespace MesosMock.Simulation.Waits;

/// <summary>
/// Answers waits for <c>steady</c>. The first framework must be as it was when a wait first saw it
/// steady, and the others must have recovered from the actions.
/// </summary>
internal sealed class WaitJudge(Simulator simulator, Judges judges) : IJudgesListener
{
    // Once a wait has seen the awaited framework steady, or it has failed, its judge is pinned: it
    // keeps what it has learned, while the stories go on with the framework as it is.
    private bool _isPinned;

    // How another framework has failed since the last action; null if none has.
    private Problem? _otherFailure;

    // Set if a framework has answered an action with a TEARDOWN.
    private Problem? _teardown;
    private TimeSpan _teardownSeenAt;

    /// <summary>The judge of the framework that waits are about; null for none.</summary>
    public Judge? Awaited { get; private set; }

    /// <param name="began">The real time at which the wait began.</param>
    public Judgement Decide(TimeSpan began)
    {
        // The stories first catch up with what has happened in this turn.
        simulator.Observers.Stories.EndTurn();

        // While the stories follow an action, they make the judges look.
        var isDisturbed = simulator.Observers.Stories.IsFollowing;
        if (!isDisturbed && judges.MayLook)
        {
            Look();
        }

        // A TEARDOWN during this wait fails it, even if the next test's framework is steady by now.
        if (_teardown is not null && began <= _teardownSeenAt)
        {
            return new(Verdict.Fail, _teardown);
        }

        if (Awaited is not { } awaited)
        {
            return new(Verdict.Open, new Problem(ProblemKind.NotSubscribed, "the framework"));
        }

        var hasBaseline = _isPinned && awaited.Steady is not null;
        if (hasBaseline && awaited.Problem is { } failure && IsBeyondRepair(failure))
        {
            return new(Verdict.Fail, failure);
        }

        var relevant = isDisturbed ? judges.All.Prepend(awaited) : [awaited];
        var unsteady = relevant.FirstOrDefault(judge => judge.Problem is not null);
        if (unsteady is not null)
        {
            var verdict = unsteady.Doubt is null ? Verdict.Open : Verdict.Unclear;
            return new(verdict, unsteady.Problem, unsteady.Doubt);
        }

        var baseline = awaited.Steady ?? awaited.Learn();
        var problem = _otherFailure ?? FindUnlearned(awaited, baseline);
        if (problem is not null)
        {
            return new(Verdict.Open, problem);
        }

        _isPinned = true;
        baseline.MayGrow = false;
        return new(Verdict.Pass);
    }

    public bool IsPinned(Judge judge) => _isPinned && judge == Awaited;

    public void OnAction()
    {
        _otherFailure = null;
        if (Awaited is { Steady: null })
        {
            _isPinned = false;
            ChooseAwaited();
        }

        Awaited?.OnAction();
    }

    public void OnJudgesChanged()
    {
        if (Awaited is null || IsReplaceable(Awaited))
        {
            ChooseAwaited();
        }
    }

    public void OnFailure(Judge judge, Problem problem)
    {
        if (judge.Framework != Awaited?.Framework)
        {
            _otherFailure = problem;
        }

        if (problem.Kind == ProblemKind.Left)
        {
            _teardown = problem;
            _teardownSeenAt = simulator.Observers.RealTime.Now;
        }
    }

    public void OnDroppingFailed(Judge judge)
    {
        if (judge == Awaited)
        {
            _isPinned = true;
        }
    }

    /// <summary>An exit or a TEARDOWN does not count here: the process may be started again, or the
    /// next test's framework may subscribe.</summary>
    private static bool IsBeyondRepair(Problem problem) =>
        problem is { IsFinal: true, Kind: not (ProblemKind.ProcessEnded or ProblemKind.Left) };

    /// <summary>Why the framework's baseline is not known yet; null if it is.</summary>
    private static Problem? FindUnlearned(Judge judge, WorkComparison baseline)
    {
        var name = judge.Framework.Info.Name;
        if (baseline.Replicas == 0 && !judge.HasJobs)
        {
            return new(ProblemKind.NoTask, name);
        }

        var learningTime = Steadiness.LearningTime;
        if (baseline.MayGrow && judge.CalmFor < learningTime)
        {
            return new(ProblemKind.RecentChange, name) { Expected = learningTime.TotalSeconds };
        }

        return null;
    }

    private void Look()
    {
        if (!_isPinned)
        {
            judges.Presume(learnsWork: true);
        }

        judges.PlanNextLook();
        judges.AddNewcomers(learnsWork: true);
        if (!_isPinned && Awaited is { Steady.Replicas: 0, HasJobs: true })
        {
            // As in a scenario, the tasks of a framework that has only jobs count as its replicas.
            Awaited = new Judge(Awaited.Framework, simulator);
            _isPinned = true;
        }

        Awaited?.Look(simulator.Observers.Scheduler.FactsFor(Awaited));
    }

    /// <summary>A mock may serve one test after the other, each with a framework of its own.
    /// </summary>
    private bool IsReplaceable(Judge awaited)
    {
        if (!_isPinned)
        {
            return !judges.All.Contains(awaited);
        }

        var framework = awaited.Framework;
        var isTornDown = framework.UnregisteredAt is not null && !framework.HasTimedOut;
        return isTornDown && !judges.All.Any(judge => judge.Framework == framework);
    }

    private void ChooseAwaited()
    {
        var candidates = judges.All;
        if (_isPinned && Awaited?.Framework.UnregisteredAt is { } leftAt)
        {
            candidates = candidates.Where(judge => judge.Framework.RegisteredAt >= leftAt);
        }

        var next = candidates.FirstOrDefault();
        if (next is null && _isPinned)
        {
            return; // a pinned judge stays until its framework has a successor
        }

        Awaited = next;
        _isPinned = false;
        _otherFailure = null;
    }
}
