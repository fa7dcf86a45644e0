using MesosMock.Simulation;
using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Running;

/// <summary>
/// The steps of one scenario while they run. It reads no clock and never waits: it is shown the
/// cluster after each turn, and goes on as far as it can. In the methods that return
/// <c>IEnumerable&lt;bool&gt;</c>, each <c>yield</c> lasts until the next turn.
/// </summary>
internal sealed class ScenarioInterpreter
{
    private readonly Scenario _scenario;
    private readonly IScenarioHost _host;
    private readonly IClusterJournal _journal;
    private readonly FrameworkUnderTest _subject;
    private readonly ScenarioVariables _variables;
    private readonly ProcessControl _process;
    private readonly IEnumerator<bool> _steps;
    private readonly StepResults _results;
    private readonly Dictionary<string, long> _marks = [];
    private readonly List<Watch> _nevers = [];
    private readonly List<(Step Step, IEnumerator<bool> Rounds)> _backgroundSteps = [];
    private readonly List<string> _notes = [];
    private Cluster _cluster = null!; // set by each turn before anything reads it
    private LintView _findingsBefore = LintView.Off;
    private TimeSpan? _origin;
    private TimeSpan _now;
    private TimeSpan _began;
    private Instant? _start;

    // The last entry of earlier scenarios on this mock; 0 for the first.
    private long _firstEntry;
    private long _newestDo;
    private long _awaitedUpTo;

    // The entry of the first line of the current step that was done; null for none.
    private long? _firstLine;
    private long _draws;
    private Step? _current;
    private Watch? _awaited;
    private bool _isWaitingForFramework;

    public ScenarioInterpreter(
        Scenario scenario, IScenarioHost host, IClusterJournal journal, FrameworkUnderTest subject)
    {
        (_scenario, _host, _journal, _subject) = (scenario, host, journal, subject);
        _variables = new(scenario.Variables, _subject);
        (_process, _results) = (new(host), new(host, journal, subject));
        _steps = PlayAll().GetEnumerator();
    }

    /// <summary>Null until it has ended.</summary>
    public ScenarioResult? Result { get; private set; }

    /// <summary>Whether it must see every turn, because a crash point is awaited.</summary>
    public bool IsUrgent => _current?.Verb == Verb.Crash;

    private bool IsOver => Result is not null;

    private WaitFacts Facts => new(_cluster.Count, _cluster.Simulator, _subject);

    /// <summary>Goes on as far as it can.</summary>
    /// <param name="cluster">The cluster, between two turns.</param>
    /// <param name="isInterrupted">Whether the user wants it to end.</param>
    public void Advance(Cluster cluster, bool isInterrupted = false)
    {
        if (IsOver)
        {
            return;
        }

        var now = cluster.Simulator.RealTime.Now;
        if (_origin is null)
        {
            _origin = now;
            _newestDo = _firstEntry = _subject.Name is null ? 0 : _journal.Last;
            _findingsBefore = cluster.Simulator.Linter?.View ?? LintView.Off;
            _subject.Begin(_scenario.Assumptions, cluster.Simulator);
            _results.Begin(_scenario);
        }

        (_cluster, _now) = (cluster, now - _origin.Value);
        _process.Advance(_now);
        if (_subject.IsRestartDue && !_process.IsDown)
        {
            _ = _process.StopAsync(false, ProcessControl.SupervisorDelay); // it has a process
        }

        _subject.Observe(_process.IsDown);
        if (isInterrupted)
        {
            Abort("interrupted");
            return;
        }

        Array.ForEach([.. _nevers], CheckNever);
        _backgroundSteps.RemoveAll(part => IsOver || !part.Rounds.MoveNext());
        if (!IsOver && _steps.MoveNext() && !IsOver && _now > _scenario.Timeout)
        {
            var limit = DurationText.Format(_scenario.Timeout);
            if (_isWaitingForFramework)
            {
                AbortWithoutFramework(
                    $"no framework subscribed in {limit}, the timeout of the scenario");
            }
            else
            {
                Abort($"the timeout of the scenario, {limit}, has run out");
            }
        }
    }

    private IEnumerable<bool> PlayAll()
    {
        foreach (var turn in Play(_scenario.Steps).Concat(AwaitFramework()))
        {
            yield return turn;
        }

        Array.ForEach([.. _nevers], CheckNever);
        EndNevers(_ => !IsOver);
        End(null);
    }

    private IEnumerable<bool> Play(IEnumerable<Step> steps)
    {
        foreach (var step in steps)
        {
            // Each part begins only when the one before it has ended, and none after the end.
            Func<Step, IEnumerable<bool>>[] parts = [Prepare, Pause, Resolve, Perform];
            foreach (var part in parts)
            {
                foreach (var turn in part(step))
                {
                    yield return turn;
                }

                while (IsOver)
                {
                    yield return true;
                }
            }

            if (step is { Id: { } id, Verb: not Verb.Do })
            {
                Mark(id, _journal.Last);
            }
        }
    }

    /// <summary>The first steps prepare the cluster; the framework begins after them.</summary>
    private IEnumerable<bool> Prepare(Step step) =>
        step.NeedsFramework || step.After is not null || step.At is not null
        || _variables.FindOpen(step).Any()
            ? AwaitFramework()
            : [];

    private IEnumerable<bool> AwaitFramework()
    {
        if (_start is not null)
        {
            yield break;
        }

        (_current, _isWaitingForFramework) = (null, true);
        if (_firstEntry == 0)
        {
            _host.StartFramework();
        }

        var invited = _now;
        while (_subject.Name is null)
        {
            // A command that ends well may have left the framework running in the background.
            if (_host.ExitCode is { } code and not 0)
            {
                AbortWithoutFramework(
                    $"no framework subscribed: the process exited with code {code}");
            }
            else if (_host.Patience is { } patience && _now - invited > patience)
            {
                AbortWithoutFramework($"no framework subscribed in {DurationText.Format(patience)}"
                    + _subject.DescribeOthers());
            }

            yield return true;
        }

        (_start, _isWaitingForFramework) = (_cluster.Now, false);
    }

    private IEnumerable<bool> Pause(Step step)
    {
        (_current, _began) = (step, _now);
        _notes.Clear();
        var due = _cluster.Now + (step.After ?? TimeSpan.Zero);
        if (step.At is { } at && _start + at is { } least)
        {
            if (due - least >= TimeSpan.FromSeconds(1))
            {
                _notes.Add(
                    $"at = {DurationText.Format(at)} had passed {Watch.Text(due - least)} before");
            }

            due = least > due ? least : due;
        }

        // An exit decides a check, so the rest of the pause would change nothing.
        while (_cluster.Now < due && !(_scenario.Assumptions.EndsAtFailure && _subject.HasExited))
        {
            yield return true;
        }

        _began = _now;
        EndNevers(never => step.Id is not null && never.Step.Until == step.Id);
    }

    /// <summary>Waits until the ready-made variables of a step have values.</summary>
    private IEnumerable<bool> Resolve(Step step) => Resolve(step, step.Verb != Verb.Do);

    private IEnumerable<bool> Resolve(Step step, bool withLines)
    {
        var began = _now;
        while (_variables.FindOpen(step, withLines).FirstOrDefault(
            name => !_variables.TryFix(name)) is { } open)
        {
            if (_now - began > step.Within)
            {
                var why = open == Template.Level && _subject.IsSteady(out var whyNot) != true
                    ? whyNot
                    : "no task of the framework runs";
                Conclude(step, Verdict.Unclear, [$"{{{open}}} has no value: {why}"], _newestDo);
            }

            yield return true;
        }
    }

    private IEnumerable<bool> Perform(Step step)
    {
        switch (step.Verb)
        {
            case Verb.Do:
                return Do(step);
            case Verb.Crash:
                return Crash(step);
            case Verb.Repeat:
                return Repeat(step);
            case Verb.Let:
                Let(step);
                return [];
            case Verb.Never:
                BeginNever(step);
                return [];
            default:
                return Await(step);
        }
    }

    private IEnumerable<bool> Repeat(Step step)
    {
        var began = _now;
        for (var round = 0; round < step.Times; round++)
        {
            // A round without a wait must not hold up the cluster.
            foreach (var turn in Play(step.Steps).Append(true))
            {
                yield return turn;
            }
        }

        _results.Record(ResultOf(step, Verdict.Pass, began));
    }

    private void Let(Step step)
    {
        foreach (var (name, text) in step.Counts)
        {
            if (!Selector.TryParse(_variables.Fill(text), out var selector, out var error))
            {
                Conclude(step, Verdict.Unclear, [error], _journal.Last);
                return;
            }

            var count = _cluster.Count(selector!); // valid, so parsed
            _variables.Set(name, count);
            _notes.Add($"{name} is {count}");
        }

        Conclude(step, Verdict.Pass, []);
    }

    private IEnumerable<bool> Await(Step step)
    {
        if ((_awaited = StartWatch(step)) is not { } watch)
        {
            yield break;
        }

        while (watch.Decide(Facts, _subject, _backgroundSteps is not []) == Verdict.Open)
        {
            yield return true;
        }

        (_awaited, _awaitedUpTo) = (null, _journal.Last);
        if (step.IsOptional && watch.Verdict != Verdict.Pass)
        {
            _notes.Add($"it did not wait any longer for {_variables.Fill(step.Expression ?? "")}");
        }
        else if (step.Verb != Verb.Do || watch.Verdict != Verdict.Pass)
        {
            Conclude(step, watch.Verdict, watch.Details, watch.Since, watch);
        }

        if (_scenario.Assumptions.EndsAtFailure && watch.Verdict == Verdict.Fail)
        {
            End(null);
        }
    }

    private IEnumerable<bool> Do(Step step)
    {
        foreach (var turn in (step.Expression is null ? [] : Await(step))
            .Concat(Resolve(step, withLines: true)).Concat(RunLines(step, step.Lines)))
        {
            yield return turn;
        }

        if (IsOver || _firstLine is not { } sequence)
        {
            yield break;
        }

        _newestDo = sequence;
        if (step.Id is { } id)
        {
            Mark(id, sequence);
        }

        Conclude(step, Verdict.Pass, []);
        if (step.Every is { } every)
        {
            // Inside a repeat it begins anew.
            _backgroundSteps.RemoveAll(part => ReferenceEquals(part.Step, step));
            _backgroundSteps.Add(
                (step, PlayLaterRounds(step, every, _cluster.Now).GetEnumerator()));
        }
    }

    private IEnumerable<bool> Crash(Step step)
    {
        _variables.TryFix(Template.Framework);
        var watch = new CrashWatch(
            step,
            text => StartWatch(step with { Expression = text }, _journal.Last),
            line => Begin(step, line));
        using var trigger = RunLines(step, step.Lines).GetEnumerator();
        for (trigger.MoveNext(); !watch.IsDue(Facts, _cluster.Now); trigger.MoveNext())
        {
            if (!watch.IsNear && (_now - _began > step.Within || _subject.HasExited))
            {
                string[] why = ["the crash point was not reached", .. watch.Unmet];
                Conclude(step, step.IsOptional ? Verdict.Pass : Verdict.NotApplicable, why);
                yield break;
            }

            yield return true;
        }

        _newestDo = _journal.Last;
        foreach (var turn in RunLines(step, [Step.Restart]))
        {
            yield return turn;
        }

        // The first line of a trigger may have reached the point.
        while (trigger.MoveNext())
        {
            yield return true;
        }

        Conclude(step, Verdict.Pass, []);
    }

    private IEnumerable<bool> RunLines(Step step, IEnumerable<string> lines)
    {
        var before = _journal.Last;
        _firstLine = null;
        foreach (var line in lines.TakeWhile(_ => !IsOver))
        {
            var outcome = Begin(step, line);
            while (!outcome.IsCompleted)
            {
                yield return true;
            }

            if (outcome.Result.Refusal is { } refusal && !step.IsOptional)
            {
                Conclude(step, Verdict.Unclear, [$"refused: {refusal}"], before);
                yield break;
            }

            _notes.AddRange(outcome.Result.Refusal is { } why ? [$"refused: {why}"] : []);
            _firstLine ??= outcome.Result.Sequence ?? before;
            _subject.Disturb(line);
        }
    }

    /// <summary>The later rounds of a step with <c>every</c>.</summary>
    private IEnumerable<bool> PlayLaterRounds(Step step, DurationDistribution every, Instant due)
    {
        var random = new DeterministicRandom(_scenario.Server.Cluster.Seed);
        var (subject, refused, reason) = ((ulong)_draws++, 0, "");
        for (var round = 2; round <= (step.Times ?? int.MaxValue); round++)
        {
            due += every.Sample(random.Uniform("every", subject, round));
            do
            {
                yield return true;
            }
            while (_cluster.Now < due);

            foreach (var line in step.Lines)
            {
                var outcome = Begin(step, line);
                while (!outcome.IsCompleted)
                {
                    yield return true;
                }

                _subject.Disturb(line);

                // A periodic step sometimes finds no target; that is no error.
                if (outcome.Result.Refusal is { } refusal)
                {
                    (refused, reason) = (refused + 1, refusal);
                    if (line == Step.Work)
                    {
                        Conclude(step, Verdict.Unclear, [$"refused: {refusal}"], _journal.Last);
                        yield break;
                    }
                }
            }

            _results.NoteRounds(step, round, refused, reason);
        }
    }

    private Task<LineOutcome> Begin(Step step, string line)
    {
        _subject.MarkStart(line);
        if (line is Step.Restart or Step.Pause)
        {
            _cluster.Simulator.Linter?.OnProcessStopped(_subject.Name, line == Step.Restart);
            return step.IsOptional && _subject.ExitCode is not null
                ? Task.FromResult(new LineOutcome(null, "the process has exited"))
                : _process.StopAsync(line == Step.Pause, step.Down);
        }

        // A variable may come from the framework, so the reader's check is not enough.
        var filled = _variables.Fill(line);
        return ActionLines.FindDanger(filled) is { } danger
            ? Task.FromResult(new LineOutcome(null, danger))
            : _host.DoAsync(filled);
    }

    private void BeginNever(Step step)
    {
        if (!_nevers.Exists(never => ReferenceEquals(never.Step, step))
            && StartWatch(step) is { } watch)
        {
            _nevers.Add(watch);
            CheckNever(watch);
        }
    }

    private void CheckNever(Watch never)
    {
        // The framework cannot be blamed for the cluster before it came.
        if (IsOver || _start is null || !never.Holds(Facts))
        {
            return;
        }

        _nevers.Remove(never);
        var step = never.Step;
        _results.Record(ResultOf(step, step.Otherwise, never.Began) with
        {
            Details = [$"it happened {Watch.Text(_now - never.Began)} after the step began"],
            Evidence = _results.EvidenceSince(Math.Max(never.Since, _newestDo)),
        });
        if (step.Otherwise == Verdict.Fail)
        {
            End(null);
        }
    }

    private void EndNevers(Predicate<Watch> isMeant)
    {
        foreach (var never in _nevers.FindAll(isMeant))
        {
            _nevers.Remove(never);
            var result = ResultOf(never.Step, Verdict.Pass, never.Began);
            _results.Record(never.IsForgotten
                ? result with
                {
                    Verdict = Verdict.Unclear,
                    Details = ["unknown: the journal has dropped entries that this step needs"],
                }
                : result);
        }
    }

    /// <returns>Null if the value of a variable has made the expression invalid.</returns>
    private Watch? StartWatch(Step step, long? from = null)
    {
        var text = _variables.FillExpression(step.Expression ?? "");
        if (!WaitExpression.TryParse(text, isOfScenario: true, out var expression, out var error))
        {
            Conclude(step, Verdict.Unclear, [error], _journal.Last);
            return null;
        }

        var since = from ?? (step.Since is { } id ? _marks[id] : _newestDo);
        return new(step, expression!, _journal, since, _now) // valid, so parsed
        {
            // What an earlier step has waited for must not break a never that follows it.
            SkippedUpTo = step is { Verb: Verb.Never, Since: null } ? _awaitedUpTo : 0,
        };
    }

    private void Mark(string id, long sequence)
    {
        _marks[id] = sequence;
        _variables.Set(id, sequence);
    }

    private void Conclude(
        Step step,
        Verdict verdict,
        IReadOnlyList<string> details,
        long since = 0,
        Watch? watch = null)
    {
        _results.Record(ResultOf(step, verdict, _began) with
        {
            Problem = watch?.Problem,
            Doubt = watch?.Doubt,
            IsLeftOut = step.IsOptional
                && (details.Count > 0 || _notes.Count >= Math.Max(1, step.Lines.Count)),
            Details = [.. details, .. _notes],
            Evidence = verdict == Verdict.Pass ? [] : _results.EvidenceSince(since),
        });
        if (verdict is Verdict.Unclear or Verdict.NotApplicable)
        {
            End(null);
        }
    }

    private StepResult ResultOf(Step step, Verdict verdict, TimeSpan began) =>
        new(step, _variables.Fill(step.Text), verdict)
        {
            Duration = _now - began,
            Because = step.Because is { } because ? _variables.Fill(because) : null,
        };

    private void Abort(string why)
    {
        if (_current is { } step)
        {
            _results.Record(ResultOf(step, Verdict.Unclear, _began) with
            {
                Details = [why, .. _awaited?.Unmet ?? []],
                Evidence = _results.EvidenceSince(_awaited?.Since ?? _newestDo),
            });
        }

        End(why);
    }

    private void AbortWithoutFramework(string why)
    {
        End(why);
        Result = Result! with { HasNoFramework = true }; // just ended
    }

    private void End(string? abortReason)
    {
        _ = _process.ContinueAsync(); // the host awaits it
        Result ??= _results.Close(
            _scenario, _firstEntry, step => ResultOf(step, Verdict.Skipped, _now)) with
        {
            AbortReason = abortReason,
            Duration = _now,
            Findings = new JournalCursor(_journal, _firstEntry)
                .Prove(_cluster.Simulator.Linter?.View.Findings ?? [], _findingsBefore),
        };
    }
}
