namespace MesosMock.Scenarios.Running;

/// <summary>
/// Runs the steps of one scenario. The interpreter reads no clock and never waits: it gets the
/// cluster after each turn, and advances as far as it can. In the methods that return
/// <c>IEnumerable&lt;bool&gt;</c>, each <c>yield</c> lasts until the next turn.
/// </summary>
internal sealed class ScenarioInterpreter
{
    private readonly ScenarioRun _run;
    private readonly WaitSteps _waits;
    private readonly ActionSteps _actions;
    private readonly NeverSteps _nevers;
    private readonly ScenarioEnd _end;
    private readonly IEnumerator<bool> _steps;
    private bool _isWaitingForFramework;

    public ScenarioInterpreter(
        Scenario scenario, IScenarioHost host, IClusterJournal journal, TestedFramework subject)
    {
        _run = new ScenarioRun(scenario, host, journal, subject);
        _waits = new WaitSteps(_run);
        _actions = new ActionSteps(_run, _waits);
        _nevers = new NeverSteps(_run);
        _end = new ScenarioEnd(_run, _waits);
        _steps = PlayAll().GetEnumerator();
    }

    /// <summary>The scenario's result; null until the scenario has ended.</summary>
    public ScenarioResult? Result => _run.Result;

    /// <summary>Whether the scenario interpreter must run after every turn of the cluster's loop,
    /// because it is waiting for a crash point.</summary>
    public bool IsUrgent => _run.CurrentStep?.Verb == Verb.Crash;

    /// <summary>Whether the framework's exit has already decided the check's verdict, so that the
    /// rest of a pause can be skipped.</summary>
    private bool IsDecidedByExit =>
        _run.Scenario.Assumptions.EndsAtFailure && _run.Subject.HasExited;

    private TimeSpan? SubscribeTimeout => _run.Host.SubscribeTimeout is { } usual
        ? Durations.Max(usual, _run.Scenario.Assumptions.SubscribeTimeout)
        : null;

    /// <summary>Advances the scenario as far as possible.</summary>
    /// <param name="cluster">The cluster, between two turns.</param>
    /// <param name="isInterrupted">Whether the user wants the scenario to end.</param>
    public void Advance(ObservedCluster cluster, bool isInterrupted = false)
    {
        if (_run.IsOver)
        {
            return;
        }

        _run.BeginTurn(cluster);
        if (isInterrupted)
        {
            _run.Abort("interrupted");
            return;
        }

        _nevers.CheckAll();
        _actions.AdvanceBackgroundSteps();
        if (_run.IsOver || _run.ByHand.AwaitsUser)
        {
            return;
        }

        var isWaiting = _steps.MoveNext();
        if (isWaiting && !_run.IsOver && _run.TimedNow > _run.Scenario.Timeout)
        {
            AbortAtTimeout();
        }
    }

    /// <summary>The scenario's progress. Call this after <see cref="Advance"/>, in the same
    /// turn.</summary>
    public ScenarioProgress Describe() => ScenarioProgress.Of(_run, _nevers);

    private void AbortAtTimeout()
    {
        var limit = DurationText.Format(_run.Scenario.Timeout);
        if (_isWaitingForFramework)
        {
            _run.AbortWithoutFramework(
                $"no framework subscribed in {limit}, the timeout of the scenario");
        }
        else
        {
            _run.Abort($"the timeout of the scenario, {limit}, has run out");
        }
    }

    private IEnumerable<bool> PlayAll()
    {
        Func<IEnumerable<bool>>[] parts =
        [
            () => Play(_run.Scenario.Steps),
            AwaitFramework,
            _end.JudgeLastFailure,
            EndNevers,
            _end.JudgeLastProblem,
        ];
        foreach (var part in parts.TakeWhile(_ => !_run.IsOver))
        {
            foreach (var turn in part())
            {
                yield return turn;
            }
        }

        _end.JudgeFindings();
        _run.End();
    }

    /// <summary>Ends the steps with <c>never</c>, and then awaits the rest of the failure.
    /// </summary>
    private IEnumerable<bool> EndNevers()
    {
        _nevers.CheckAll();
        if (_run.IsOver)
        {
            return [];
        }

        _nevers.PassAll();
        return _waits.FinishRecovery();
    }

    private IEnumerable<bool> Play(IEnumerable<Step> steps)
    {
        foreach (var step in steps)
        {
            // The phases of a step run one after the other, and none begins after the scenario has
            // ended.
            Func<Step, IEnumerable<bool>>[] parts = [Prepare, Pause, AwaitVariables, Perform];
            foreach (var part in parts)
            {
                foreach (var turn in part(step))
                {
                    yield return turn;
                }

                if (_run.IsOver)
                {
                    yield break;
                }
            }

            if (step is { Id: { } id, Verb: not Verb.Do })
            {
                _run.Mark(id, _run.Journal.Last);
            }
        }
    }

    /// <summary>Starts the framework once the scenario's first steps have prepared the
    /// cluster.</summary>
    private IEnumerable<bool> Prepare(Step step)
    {
        var isTimed = step.After is not null || step.At is not null;
        var hasUnresolved = _run.Variables.FindUnresolved(step).Any();
        return step.NeedsFramework || isTimed || hasUnresolved ? AwaitFramework() : [];
    }

    private IEnumerable<bool> AwaitFramework()
    {
        if (_run.SubscribedAt is not null)
        {
            yield break;
        }

        _run.CurrentStep = null;
        _isWaitingForFramework = true;
        if (_run.IsFirstOnMock)
        {
            _run.Host.StartFramework();
        }

        var waitBegan = _run.Now;
        var time = _run.Cluster.Observers.RealTime;
        var limitBegan = _run.TimedNow - time.Starved;
        while (_run.Subject.Name is null)
        {
            // A command that exits successfully may have left the framework running in the
            // background.
            if (_run.Host.ExitCode is { } code and not 0)
            {
                _run.AbortWithoutFramework(
                    $"no framework subscribed: the process exited with code {code}");
                yield break;
            }

            var waited = _run.TimedNow - time.Starved - limitBegan;
            if (SubscribeTimeout is { } timeout && waited > timeout)
            {
                var limit = DurationText.Format(timeout);
                _run.AbortWithoutFramework(
                    $"no framework subscribed in {limit}{_run.Subject.DescribeOthers()}");
                yield break;
            }

            yield return true;
        }

        _run.SubscribedAt = _run.Cluster.Now;
        _run.SubscribeTime = _run.Now - waitBegan;
        _isWaitingForFramework = false;
    }

    private IEnumerable<bool> Pause(Step step)
    {
        _run.CurrentStep = step;
        _run.StepBegan = _run.Now;
        _run.Notes = new();
        var due = _run.Cluster.Now + (step.After ?? TimeSpan.Zero);
        if (step.At is { } at && _run.SubscribedAt is { } start)
        {
            var scheduled = start + at;
            var lateness = due - scheduled;
            if (lateness >= TimeSpan.FromSeconds(1))
            {
                _run.Notes.Add(
                    $"at = {DurationText.Format(at)} had passed {Watch.Text(lateness)} before");
            }

            if (scheduled > due)
            {
                due = scheduled;
            }
        }

        var waitedBefore = _run.ByHand.Waited;
        while ((IsPausing() && !IsDecidedByExit) || _run.Stops.IsStopped)
        {
            yield return true;
        }

        _run.StepBegan = _run.Now;
        if (step.Id is { } id)
        {
            _nevers.PassUntil(id);
        }

        bool IsPausing()
        {
            due += _run.ByHand.Waited - waitedBefore;
            waitedBefore = _run.ByHand.Waited;
            var now = _run.Cluster.Now;
            var isExtra = now >= due && now < due + step.AwaitLint;
            _run.AwaitedRule = isExtra ? _nevers.FindAwaitedRule() : null;
            _run.StepDueAt = _run.AwaitedRule is null ? due : due + step.AwaitLint;
            return now < _run.StepDueAt;
        }
    }

    /// <summary>Waits until a step's variables have values. A <c>do</c> resolves those of its
    /// action lines later, after its <c>when</c>.</summary>
    private IEnumerable<bool> AwaitVariables(Step step) =>
        _waits.AwaitVariables(step, withLines: step.Verb != Verb.Do);

    private IEnumerable<bool> Perform(Step step)
    {
        switch (step.Verb)
        {
            case Verb.Do:
                return _actions.Do(step);
            case Verb.Crash:
                return _actions.Crash(step);
            case Verb.Repeat:
                return Repeat(step);
            case Verb.Let:
                Let(step);
                return [];
            case Verb.Sleep:
                _run.AwaitedUpTo = _run.Journal.Last;
                _run.Conclude(step, StepVerdict.Done, details: []);
                return [];
            case Verb.Never:
                _nevers.Begin(step);
                return [];
            default:
                return _waits.Await(step);
        }
    }

    private IEnumerable<bool> Repeat(Step step)
    {
        var began = _run.Now;
        for (var round = 0; round < step.Times; round++)
        {
            foreach (var turn in Play(step.Steps))
            {
                yield return turn;
            }

            if (_run.IsOver)
            {
                yield break;
            }

            // Yield in each round, so that a repeat step that waits for nothing does not block the
            // cluster's loop.
            yield return true;
        }

        _run.Results.Record(_run.ResultOf(step, StepVerdict.Done, began));
    }

    private void Let(Step step)
    {
        foreach (var (name, text) in step.Counts)
        {
            if (!Selector.TryParse(_run.Variables.Fill(text), out var selector, out var error))
            {
                _run.Conclude(step, Verdicts.Broken, [error], _run.Journal.Last);
                return;
            }

            var count = _run.Cluster.Count(selector!); // valid, so parsed
            _run.Variables.Set(name, count);
            _run.Notes.Add($"{name} is {count}");
        }

        _run.Conclude(step, StepVerdict.Done, details: []);
    }
}
