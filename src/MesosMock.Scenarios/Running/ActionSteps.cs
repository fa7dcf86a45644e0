using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Running;

/// <summary>Plays the scenario steps that run action lines: <c>do</c> and <c>crash</c>. Each
/// <c>yield</c> lasts until the next turn.</summary>
internal sealed class ActionSteps(ScenarioRun run, WaitSteps waits)
{
    // The journal entry of the current step's first executed line; null for none.
    private long? _firstLineEntry;

    // Whether a step has run an action, and not only "work".
    private bool _hasActed;

    // A counter that gives each step with "every" its own random numbers.
    private ulong _periodicStepCount;

    public FurtherAgents Further { get; } = new();

    public IEnumerable<bool> Do(Step step)
    {
        // The wait for "when", the wait for variables and the action lines are lazy sequences, so
        // each begins when the previous one has ended.
        var condition = step.Expression is null ? [] : waits.Await(step);
        var variables = waits.AwaitVariables(step, withLines: true);
        var lines = step.Together is null
            ? RunLines(step, step.Lines)
            : new TogetherStep(run, this, step).Play();
        foreach (var turn in condition.Concat(variables).Concat(lines))
        {
            yield return turn;
        }

        if (run.IsOver || _firstLineEntry is not { } sequence)
        {
            yield break;
        }

        run.NewestDo = sequence;
        if (step.Id is { } id)
        {
            run.Mark(id, sequence);
        }

        run.Conclude(step, StepVerdict.Done, details: []);
        run.Variables.ForgetVictim();
        if (step.Every is { } every)
        {
            // When a repeat runs this periodic step again, cancel the rounds that it started
            // before.
            run.BackgroundSteps.RemoveAll(part => ReferenceEquals(part.Step, step));
            var rounds = PlayLaterRounds(step, every, run.Cluster.Now).GetEnumerator();
            run.BackgroundSteps.Add((step, rounds));
        }
    }

    public IEnumerable<bool> Crash(Step step)
    {
        // Resolve {framework} even if the crash step does not use it, since the action that hangs
        // the framework's next call may.
        run.Variables.TryResolve(Template.Framework);
        var watch = new CrashWatch(
            step,
            text => run.StartWatch(step with { Expression = text }, run.Journal.Last),
            line => StartLine(step, line));

        // The crash step's action lines run while the crash point is awaited: each MoveNext
        // advances them by one turn of the cluster's loop.
        using var trigger = RunLines(step, step.Lines).GetEnumerator();
        var until = run.AnsweringNow + step.Within - (run.Now - run.StepBegan);
        trigger.MoveNext();
        while (!watch.AdvanceToCrash(run.Facts, run.Cluster.Now))
        {
            var isTooLate = run.AnsweringNow > until || run.Subject.HasExited;
            if (isTooLate && !watch.AwaitsReaction)
            {
                var missed = StepVerdict.OfMissedCrashPoint(step);
                run.Conclude(step, missed, ["the crash point was not reached", .. watch.Unmet]);
                yield break;
            }

            yield return true;
            trigger.MoveNext();
        }

        run.NewestDo = run.Journal.Last;
        foreach (var turn in RunLines(step, [Step.Restart]))
        {
            yield return turn;
        }

        // The crash may have come before the crash step's last action line, so the remaining lines
        // run now.
        while (trigger.MoveNext())
        {
            yield return true;
        }

        run.Conclude(step, StepVerdict.Done, details: []);
    }

    /// <summary>Advances each step with <c>every</c>, and drops the steps that have
    /// ended.</summary>
    public void AdvanceBackgroundSteps()
    {
        foreach (var background in run.BackgroundSteps.ToArray())
        {
            if (run.IsOver)
            {
                run.BackgroundSteps.Clear();
                return;
            }

            var hasRoundsLeft = background.Rounds.MoveNext();
            if (!hasRoundsLeft)
            {
                run.BackgroundSteps.Remove(background);
            }
        }
    }

    public IEnumerable<bool> RunLines(Step step, IEnumerable<string> lines)
    {
        var before = run.Journal.Last;
        run.FirstDo ??= before;
        _firstLineEntry = null;
        foreach (var line in lines)
        {
            // A crash must happen at its crash point, even while the user delivers messages one by
            // one.
            while (run.Stops.IsStopped && step.Verb != Verb.Crash)
            {
                yield return true;
            }

            if (run.IsOver)
            {
                yield break;
            }

            NoteSubstitutes(line);
            var outcome = StartLine(step, line);
            while (!outcome.IsCompleted)
            {
                yield return true;
            }

            if (outcome.Result.Refusal is { } refusal)
            {
                if (!step.IsOptional && !MayMiss(step, line))
                {
                    run.Conclude(step, Verdicts.Broken, [$"refused: {refusal}"], before);
                    yield break;
                }

                if (!step.IsOptional)
                {
                    run.Hits.Add(StepHit.Nothing(step));
                }

                run.Notes.AddFailure($"refused: {refusal}");
            }

            _hasActed |= line != Step.Work;
            _firstLineEntry ??= outcome.Result.Sequence ?? before;
            var past = run.Cluster.Simulator.Actions.History.Find(outcome.Result.Sequence ?? 0);
            run.Notes.Facts.Add(past?.Result.Facts ?? ActionFacts.None);
            Disturb(line, outcome.Result);

            // The action may have made the cluster stop at a breakpoint.
            run.PollForStop();
        }
    }

    /// <summary>Notes the selectors of a line that find their task only by its order.</summary>
    public void NoteSubstitutes(string line)
    {
        if (ActionLines.Parse(run.Variables.Fill(line)) is not { } parsed)
        {
            return;
        }

        var target = parsed.Action is AddFault ? parsed.Arguments.Text(AddFault.Target) : null;
        var ofFault = Selector.TryParse(target ?? "", out var valid, out _) ? valid : null;
        foreach (var selector in parsed.Selectors.Append(ofFault).OfType<Selector>())
        {
            var tasks = run.Cluster.Simulator.ActionTargets.Substitutes(selector).ToList();
            if (tasks is not [])
            {
                var taken = tasks is [var only] ? ShortId.Words(only.Id.Value) : "another";
                var isOver = tasks[0].Framework.ListedTasks.Any(selector.IsNamed);
                var why = selector.Names is [var name, ..] && !isOver
                    ? $"none is named {ShortId.Words(name.Text)}"
                    : "that one was over";
                run.Notes.Unverified.Add($"that it hit the same task ({why}, so it took {taken})");
            }
        }
    }

    /// <summary>Runs the repetitions of a step with <c>every</c>, after its first round.</summary>
    private IEnumerable<bool> PlayLaterRounds(Step step, DurationDistribution every, Instant due)
    {
        var random = new DeterministicRandom(run.Scenario.Server.Cluster.Seed);
        var stepNumber = _periodicStepCount;
        _periodicStepCount++;
        var refused = 0;
        var reason = "";
        var lastRound = step.Times ?? int.MaxValue;
        for (var round = 2; round <= lastRound; round++)
        {
            due += every.Sample(random.Uniform("every", stepNumber, round));
            do
            {
                yield return true;
            }
            while (run.Cluster.Now < due || run.Stops.IsStopped);

            foreach (var line in step.Lines)
            {
                var outcome = StartLine(step, line);
                while (!outcome.IsCompleted)
                {
                    yield return true;
                }

                Disturb(line, outcome.Result);

                // A periodic step sometimes finds no target; that is no error.
                if (outcome.Result.Refusal is { } refusal)
                {
                    refused++;
                    reason = refusal;
                    if (line == Step.Work)
                    {
                        var since = run.Journal.Last;
                        run.Conclude(step, Verdicts.Broken, [$"refused: {refusal}"], since);
                        yield break;
                    }
                }
            }

            run.Results.NoteRounds(step, round, refused, reason);
        }
    }

    /// <summary>Whether a line may be refused by chance: an earlier step has killed the same agent,
    /// or a job has ended while <c>together</c> waited. The run then goes on, and has too little.
    /// The <c>undo</c> of such a failure is refused, too.</summary>
    private bool MayMiss(Step step, string line)
    {
        if (step.Verb != Verb.Do || !run.Scenario.HasStory
            || ActionLines.Parse(run.Variables.Fill(line)) is not { } action)
        {
            return false;
        }

        var isFailure = action.Action.Info.Role is ActionRole.Failure or ActionRole.AgentFailure;
        return isFailure
            ? _hasActed || step.Together is not null
            : action.Action is UndoAction && run.Hits.Exists(hit => hit.Tasks == 0);
    }

    private void Disturb(string line, LineOutcome outcome)
    {
        var past = run.Cluster.Simulator.Actions.History.Find(outcome.Sequence ?? 0);
        if (run.Subject.IsDisturbed && past is { Result.Facts.ChangesNothing: true })
        {
            return;
        }

        var changesProcess = ActionLines.ChangesProcess(run.Variables.Fill(line));
        run.Subject.Disturb(line, changesProcess);

        // A ratio of 0 has the role of a failure, but begins none.
        var isFailure = changesProcess
            || (past?.Info.Role is ActionRole.Failure or ActionRole.AgentFailure
                && run.Cluster.Observers.Failures.State.Newest == outcome.Sequence);
        run.HasUnjudgedFailure |= isFailure;
        run.HasUnjudgedRecovery |= isFailure;
    }

    private Task<LineOutcome> StartLine(Step step, string line)
    {
        run.Subject.MarkStart(line);
        if (Step.IsStop(line))
        {
            var isRestart = line != Step.Pause;
            run.Cluster.Observers.Linter?.OnProcessStopped(run.Subject.Name, isRestart);
            var hasCrashedByHand =
                step.IsOptional && run.ByHand.Plays(line) && run.ByHand.TrySkipAfterCrash();
            if (hasCrashedByHand || (step.IsOptional && run.Subject.ExitCode is not null))
            {
                return Task.FromResult(LineOutcome.Refused("the process has exited"));
            }

            return run.ByHand.Plays(line)
                ? run.ByHand.AskAsync(step)
                : run.Process.StopAsync(line, step.Down);
        }

        // A variable's value may come from the framework, so validating the action line when the
        // file is read is not enough.
        var filled = run.Variables.Fill(line);
        if (ActionLines.FindDanger(filled) is { } danger)
        {
            return Task.FromResult(LineOutcome.Refused(danger));
        }

        if (step.Together is null)
        {
            filled = Further.Extend(filled, run.Cluster.Simulator);
        }

        run.Stops.OnLine(filled);
        return run.Host.DoAsync(filled);
    }
}
