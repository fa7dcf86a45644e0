using System.Collections.Concurrent;

namespace MesosMock.Scenarios.Exploring;

/// <summary>Plays bursts of trouble until the time is over, and shrinks those that fail.</summary>
/// <param name="plan">The cluster, the seed and the jobs.</param>
/// <param name="start">Starts a mock.</param>
/// <param name="listener">Hears of the progress, on any thread.</param>
/// <param name="cancellationToken">Ends the run; the findings so far are kept.</param>
internal sealed class Explorer(
    GradePlan plan, MockStarter start, IGradeListener listener, CancellationToken cancellationToken)
{
    private const int RepeatsMax = 3;

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<string, ExploreFinding> _findings = [];
    private readonly ConcurrentDictionary<string, int> _failures = [];
    private readonly ConcurrentDictionary<string, bool> _reached = [];
    private FrameworkFacts _facts = FrameworkFacts.Unknown;
    private int _drawn;
    private int _judged;
    private int _unconfirmed;

    /// <summary>The bursts that have a verdict.</summary>
    public int Judged => _judged;

    public int Causes => _failures.Count;

    /// <param name="isOver">Whether no more bursts are to begin.</param>
    public async Task<ExploreResult> RunAsync(Func<bool> isOver)
    {
        try
        {
            await using (var bed = new TestBed(plan, start, "peace", cancellationToken))
            {
                _facts = await new Probe(plan, bed, listener).RunAsync();
            }

            listener.OnProbed(_facts);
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

        var findings = _findings.Values.OrderBy(finding => finding.Number).Select(finding =>
            finding with { Bursts = _failures[finding.Result.Symptom] });
        return new(_facts, _judged, [.. findings])
        {
            Unconfirmed = _unconfirmed,
            Unreached =
            [
                .. Trouble.All.Where(trouble => trouble.Step.Fits(_facts))
                    .Select(trouble => trouble.Name).Except(_reached.Keys),
            ],
        };
    }

    private async Task SearchAsync(GradePlan current, Func<bool> isOver)
    {
        using var player = new FreshPlayer(current, start, listener, cancellationToken);
        try
        {
            var isAllowed = await LearnAsync(player);
            using var bursts =
                Burst.Draw(plan.Server.Cluster.Seed, isAllowed, _facts.JobTime).GetEnumerator();
            await Task.WhenAll(Enumerable.Range(0, current.Jobs).Select(async _ =>
            {
                while (!isOver())
                {
                    var (number, burst) = Next(bursts);
                    await TryAsync(number, burst, player);
                }
            }));
        }
        catch (OperationCanceledException) when (player.Conflict is { } why)
        {
            listener.OnConflict(why);
            _findings.Clear();
            _failures.Clear();
            await SearchAsync(current with { Jobs = 1 }, isOver);
        }
    }

    /// <summary>A plain bug would fail most bursts, so its troubles are left out.</summary>
    /// <returns>Whether a trouble may be drawn.</returns>
    private async Task<Predicate<Trouble>> LearnAsync(FreshPlayer player)
    {
        var checks = Trouble.All.Select(trouble => trouble.Requires).OfType<string>()
            .Prepend(CheckCatalogue.TaskFailed.Id).Distinct().Select(CheckCatalogue.Find);
        var results = await Task.WhenAll(checks.Select(async check =>
            _facts.FindUnmetNeed(check.Needs) is { } lack
                ? new(check, Verdict.NotApplicable, lack)
                : await player.PlayAsync(check, _facts)));
        CheckResult[] failed = Array.FindAll(results, result => !result.HasRecovered);
        foreach (var result in failed)
        {
            listener.OnNote($"troubles like {result.Check.Id} are left out: {result.Sentence}");
        }

        _facts = _facts with { ReplacesTasks = results[0].HasRecovered };
        return trouble => trouble.Step.Fits(_facts) && (_facts.ReplacesTasks || !trouble.FailsTasks)
            && !Array.Exists(failed, result => result.Check.Id == trouble.Requires);
    }

    private (int Number, Burst Burst) Next(IEnumerator<Burst> bursts)
    {
        lock (_lock)
        {
            bursts.MoveNext();
            return (++_drawn, bursts.Current);
        }
    }

    private async Task TryAsync(int number, Burst burst, FreshPlayer player)
    {
        var id = $"burst-{number}";
        var result = await player.PlayAsync(burst.ToCheck(id), _facts);
        Interlocked.Increment(ref _judged);
        NoteReached(burst, result);
        if (result.Verdict == Verdict.Fail
            && _failures.AddOrUpdate(result.Symptom, 1, (_, count) => count + 1) == 1)
        {
            listener.OnNote($"{id} ({burst}) failed, and is being shrunk: {result.Sentence}");
            await ConfirmAsync(number, burst, result, player);
        }
    }

    private async Task ConfirmAsync(int number, Burst burst, CheckResult first, FreshPlayer player)
    {
        // Ctrl-C must not lose a failure that is still being shrunk.
        var finding = _findings[first.Symptom] = FindingOf(number, burst, first);
        var tries = 0;
        while (true)
        {
            Burst[] smaller = [.. burst.Smaller()];
            var results = await Task.WhenAll(
                smaller.Select(other => player.PlayAsync(other.ToCheck(NextId()), _facts)));
            Array.ForEach([.. smaller.Zip(results)], pair => NoteReached(pair.First, pair.Second));
            var at = Array.FindIndex(results, other => other.Symptom == first.Symptom);
            if (at < 0)
            {
                break;
            }

            burst = smaller[at];
            finding = _findings[first.Symptom] = FindingOf(number, burst, results[at]);
        }

        // The file is run as the user will run it.
        var runs = await Task.WhenAll(Enumerable.Range(0, RepeatsMax).Select(_ => player.UseAsync(
            first.Check with { Id = NextId() },
            async bed =>
            {
                await bed.StartAsync(_facts.Kind);
                return await bed.PlayFileAsync(finding.File);
            })));
        finding = finding with { Runs = runs.Length, Failures = runs.Count(run => run.HasFailure) };
        _findings[first.Symptom] = finding;
        if (finding.Failures == 0)
        {
            // A later burst with this cause may repeat better.
            _findings.TryRemove(first.Symptom, out _);
            _failures.TryRemove(first.Symptom, out _);
            Interlocked.Increment(ref _unconfirmed);
            listener.OnNote($"{first.Check.Id} did not fail again in {runs.Length} runs");
        }

        // The id names the file for the framework's output, which runs must not share.
        string NextId() => $"{first.Check.Id}.{++tries}";
    }

    private ExploreFinding FindingOf(int number, Burst burst, CheckResult result) =>
        new(number, burst, result, FindingFile.Write(result, _facts, plan));

    private void NoteReached(Burst burst, CheckResult result)
    {
        if (result is not { HasFailedToStart: false, Played: { } played })
        {
            return;
        }

        var opening = new CheckFile(result.Check, _facts, plan) { IsSteady = true }.Opening.Count;
        foreach (var ((_, trouble), step) in burst.Parts.Zip(played.Steps.Skip(opening)))
        {
            var isFault = trouble.Step.Text.Contains(
                $"fault add {trouble.Name} ", StringComparison.Ordinal);
            if (isFault ? played.Framework.Faults.Contains(trouble.Name)
                : step is { Verdict: Verdict.Pass, IsLeftOut: false })
            {
                _reached[trouble.Name] = true;
            }
        }
    }
}
