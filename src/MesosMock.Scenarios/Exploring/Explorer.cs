using System.Collections.Concurrent;

namespace MesosMock.Scenarios.Exploring;

/// <summary>Runs fault sequences until time runs out, and shrinks those that fail.</summary>
/// <param name="plan">The cluster, the seed and the jobs.</param>
/// <param name="start">Starts a mock.</param>
/// <param name="listener">Receives progress reports, on any thread.</param>
/// <param name="cancellationToken">Ends the run; the findings so far are kept.</param>
internal sealed class Explorer(
    GradePlan plan, MockStarter start, IGradeListener listener, CancellationToken cancellationToken)
{
    private const int RepeatsMax = 3;

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<Symptom, ExploreFinding> _findings = [];
    private readonly ConcurrentDictionary<Symptom, int> _failures = [];
    private readonly ConcurrentDictionary<string, bool> _reached = [];
    private FrameworkFacts _facts = FrameworkFacts.Unknown;
    private int _drawn;
    private int _judged;
    private int _undecided;
    private int _unconfirmed;

    /// <summary>The number of fault sequences that have a verdict.</summary>
    public int Judged => _judged;

    public int Causes => _failures.Count;

    /// <summary>Called with an <c>explore</c> finding before it is reported, and whenever it
    /// changes.</summary>
    public Action<ExploreFinding>? OnFound { get; init; }

    /// <summary>Called with a finding that turned out to be a false alarm.</summary>
    public Action<ExploreFinding>? OnDropped { get; init; }

    /// <param name="isOver">Whether to stop starting new sequences.</param>
    public async Task<ExploreResult> RunAsync(Func<bool> isOver)
    {
        try
        {
            await using (var bed = new TestBed(plan, start, "baseline", cancellationToken))
            {
                _facts = await new BaselineRun(plan, bed, listener).RunAsync();
            }

            listener.OnLearned(_facts);
            if (_facts is { AbortReason: null, Kind: not FrameworkKind.Idle })
            {
                await SearchAsync(plan, isOver);
            }
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C stops the run, and the findings so far are reported.
        }
        catch (IOException error) when (!_findings.IsEmpty)
        {
            // The command of --reset has failed. That must not lose the findings so far.
            listener.OnNote(error.Message);
        }

        var findings = _findings.Values
            .OrderBy(finding => finding.Number)
            .Select(finding => finding with { Sequences = _failures[finding.Result.Symptom] });
        var applicable = ExploreFault.All.Where(fault => fault.Step.Fits(_facts));

        // The faults of failing sequences count as having had an effect, too: a fault's step does
        // not pass if the framework fails during it.
        var failing = findings.SelectMany(finding => finding.Sequence.Faults);
        var reached = _reached.Keys.Concat(failing.Select(fault => fault.Name));
        return new(_facts, _judged, [.. findings])
        {
            Undecided = _undecided,
            Unconfirmed = _unconfirmed,
            Unreached = [.. applicable.Select(fault => fault.Name).Except(reached)],
        };
    }

    private async Task SearchAsync(GradePlan current, Func<bool> isOver)
    {
        using var player = new FreshPlayer(current, start, listener, cancellationToken);
        try
        {
            var isAllowed = await LearnAsync(player);
            var generator =
                new FaultSequenceGenerator(plan.Server.Cluster.Seed, isAllowed, _facts.JobTime);
            await Task.WhenAll(Enumerable.Range(0, current.Jobs).Select(_ => RunJobAsync()));

            async Task RunJobAsync()
            {
                while (!isOver())
                {
                    var (number, sequence) = DrawNext(generator);
                    await PlaySequenceAsync(number, sequence, player);
                }
            }
        }
        catch (OperationCanceledException) when (player.Conflict is { } why)
        {
            listener.OnConflict(why);
            foreach (var finding in _findings.Values)
            {
                Drop(finding);
            }

            _failures.Clear();
            await SearchAsync(current with { Jobs = 1 }, isOver);
        }
    }

    /// <summary>Runs the basic checks. Faults that the framework does not survive even in isolation
    /// are left out, since they would fail most sequences.</summary>
    /// <returns>Whether a fault may be drawn.</returns>
    private async Task<Predicate<ExploreFault>> LearnAsync(FreshPlayer player)
    {
        var requiredIds = ExploreFault.All.Select(fault => fault.Requires).OfType<string>();
        var ids = requiredIds.Prepend(CheckCatalogue.TaskFailed.Id).Distinct();
        var results = await Task.WhenAll(ids.Select(id => PlayCheckAsync(id, player)));
        CheckResult[] failed = Array.FindAll(results, result => !result.HasRecovered);
        foreach (var result in failed)
        {
            listener.OnNote($"faults like {result.Check.Id} are left out: {result.Sentence}");
        }

        _facts = results.Aggregate(_facts, (known, result) => known.LearnDesign(result));
        var failedIds = failed.Select(result => result.Check.Id).ToHashSet();
        _facts = _facts with { ReplacesTasks = !failedIds.Contains(CheckCatalogue.TaskFailed.Id) };
        return fault =>
        {
            var losesTasks = fault.FailsTasks && !_facts.ReplacesTasks;
            var needsFailedCheck = fault.Requires is { } id && failedIds.Contains(id);
            return fault.Step.Fits(_facts) && !losesTasks && !needsFailedCheck;
        };
    }

    private async Task<CheckResult> PlayCheckAsync(string id, FreshPlayer player)
    {
        var check = CheckCatalogue.Find(id);
        if (_facts.FindUnmetNeed(check.Needs) is { } lack)
        {
            return new CheckResult(check, Verdicts.NotApplicable, lack);
        }

        // A bug that only the liveness test shows is for the sequences to find.
        return await player.PlayAsync(check, _facts with { ReplacesTasks = false });
    }

    private (int Number, FaultSequence Sequence) DrawNext(FaultSequenceGenerator generator)
    {
        lock (_lock)
        {
            _drawn++;
            return (_drawn, generator.Next());
        }
    }

    private async Task PlaySequenceAsync(int number, FaultSequence sequence, FreshPlayer player)
    {
        var id = $"burst-{number}";
        var result = await player.PlayAsync(sequence.ToCheck(id), _facts);
        Interlocked.Increment(ref _judged);
        if (!result.IsJudged)
        {
            Interlocked.Increment(ref _undecided);
        }

        NoteReached(sequence, result);
        if (result.Verdict != Verdict.Fail && !result.IsAsked)
        {
            return;
        }

        var failures = _failures.AddOrUpdate(result.Symptom, 1, (_, count) => count + 1);
        var isNewSymptom = failures == 1;
        if (isNewSymptom)
        {
            // Record the finding before shrinking it, so that it is not lost if this program exits.
            var finding = FindingOf(number, sequence, result);
            Keep(finding);
            listener.OnNote(
                $"{id} ({sequence}) {finding.Outcome}, and is being shrunk: {result.Sentence}");
            await ShrinkAndConfirmAsync(finding, player);
        }
    }

    private async Task ShrinkAndConfirmAsync(ExploreFinding finding, FreshPlayer player)
    {
        var first = finding.Result;
        var tries = 0;
        while (await FindSmallerAsync(finding, NextId, player) is { } smaller)
        {
            finding = smaller;
            Keep(finding);
        }

        // The finding's scenario file is run as the user will run it.
        var repeats = new List<Task<ScenarioResult>>();
        for (var i = 0; i < RepeatsMax; i++)
        {
            var check = finding.Result.Check with { Id = NextId() };
            repeats.Add(player.UseAsync(check, PlayFileAsync));
        }

        var runs = await Task.WhenAll(repeats);
        var failures = runs.Count(
            run => first.IsAsked ? run.Judgement.IsRemarkable : run.HasFailure);
        finding = finding with { Runs = runs.Length, Failures = failures };
        Keep(finding);
        if (finding.Failures == 0)
        {
            // Drop the finding, which did not reproduce. A later fault sequence with the same cause
            // may be more reliable.
            Drop(finding);
            _failures.TryRemove(first.Symptom, out _);
            Interlocked.Increment(ref _unconfirmed);
            listener.OnNote(first.IsAsked
                ? $"{first.Check.Id} showed no difference in {runs.Length} runs"
                : $"{first.Check.Id} did not fail again in {runs.Length} runs");
        }

        // Each rerun gets its own id, since the id names the framework's log file.
        string NextId()
        {
            tries++;
            return $"{first.Check.Id}.{tries}";
        }

        async Task<ScenarioResult> PlayFileAsync(TestBed bed)
        {
            await bed.StartAsync(_facts.Kind);
            return await bed.PlayFileAsync(finding.File);
        }
    }

    private void Keep(ExploreFinding finding)
    {
        _findings[finding.Result.Symptom] = finding;
        OnFound?.Invoke(finding);
    }

    private void Drop(ExploreFinding finding)
    {
        _findings.TryRemove(finding.Result.Symptom, out _);
        OnDropped?.Invoke(finding);
    }

    /// <returns>A finding with one fault less and the same symptom; null for none.</returns>
    private async Task<ExploreFinding?> FindSmallerAsync(
        ExploreFinding finding, Func<string> nextId, FreshPlayer player)
    {
        FaultSequence[] candidates = [.. finding.Sequence.Shrink()];
        var results = await Task.WhenAll(
            candidates.Select(sequence => player.PlayAsync(sequence.ToCheck(nextId()), _facts)));
        foreach (var (candidate, result) in candidates.Zip(results))
        {
            NoteReached(candidate, result);
        }

        foreach (var (candidate, result) in candidates.Zip(results))
        {
            if (result.Symptom == finding.Result.Symptom)
            {
                return FindingOf(finding.Number, candidate, result);
            }
        }

        return null;
    }

    private ExploreFinding FindingOf(int number, FaultSequence sequence, CheckResult result) =>
        new(number, sequence, result, FindingFile.Write(result, _facts, plan));

    private void NoteReached(FaultSequence sequence, CheckResult result)
    {
        if (result.HasFailedToStart || result.Played is not { } played)
        {
            return;
        }

        var file = new CheckFile(result.Check, _facts, plan) { IsSteady = true };
        var faultSteps = played.Steps.Skip(file.Opening.Count);
        foreach (var (fault, step) in sequence.Faults.Zip(faultSteps))
        {
            var hadEffect = fault.AddsRule
                ? played.Framework.Faults.Contains(fault.Name)
                : step is { Verdict: Verdict.Pass, IsLeftOut: false };
            if (hadEffect)
            {
                _reached[fault.Name] = true;
            }
        }
    }
}
