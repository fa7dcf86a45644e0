namespace MesosMock.Scenarios.Grading;

/// <summary>Puts a framework through checks. It prints nothing.</summary>
/// <param name="plan">What is to be done.</param>
/// <param name="start">Starts a mock.</param>
/// <param name="listener">Hears of the progress, on any thread.</param>
/// <param name="cancellationToken">Ends the run; the results so far are kept.</param>
internal sealed class Grader(
    GradePlan plan, MockStarter start, IGradeListener listener, CancellationToken cancellationToken)
{
    private static readonly TimeSpan ControlMargin = TimeSpan.FromSeconds(10);

    private readonly Dictionary<Check, Task<CheckResult>> _results = [];
    private FrameworkFacts _facts = FrameworkFacts.Unknown;
    private CheckResult? _peace;

    private IEnumerable<CheckResult> Results =>
        _results.Values.Where(task => task.IsCompletedSuccessfully).Select(task => task.Result);

    /// <summary>Does all checks. After a cancellation the rest of them is skipped.</summary>
    public async Task<GradeResult> RunAsync()
    {
        await using var bed = new TestBed(plan, start, CheckCatalogue.Peace.Id, cancellationToken);
        var findings = bed.Findings;
        try
        {
            var probe = new Probe(plan, bed, listener);
            _facts = await probe.RunAsync();
            _peace = CheckVerdict.JudgePeace(_facts, probe.Result);
            listener.OnProbed(_facts);
            ProvenFinding[] ofPeace = [.. bed.Findings];
            if (plan.IsByHand && _facts.Kind != FrameworkKind.Batch)
            {
                await JudgeAllAsync(new SharedPlayer(bed, listener), isParallel: false);
            }
            else if (plan.Jobs == 1 && await StaleState.WouldOutliveAsync(bed, _facts, plan))
            {
                listener.OnNote("its state outlives a mock, so the checks share one mock until one "
                    + $"fails, and all its output is in peace.log. {StaleState.Remedy}");
                using var player = new KeepingPlayer(bed, listener);
                await JudgeAllAsync(player, isParallel: false);
            }
            else
            {
                // The restart that looked for state is no check, so its findings are not told.
                findings = ofPeace;
                await bed.DisposeAsync();
                await JudgeFreshAsync(plan);
            }
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C stops the run, and the results so far are reported.
        }
        catch (IOException error) when (_peace is not null)
        {
            // The command of --reset has failed. That must not lose the results so far.
            return Conclude(findings, Verdict.Unclear, error.Message);
        }

        return Conclude(findings, Verdict.Skipped, "the run was interrupted");
    }

    private async Task JudgeFreshAsync(GradePlan current)
    {
        using var player = new FreshPlayer(current, start, listener, cancellationToken);
        try
        {
            await JudgeAllAsync(player, current.Jobs > 1);
            await RepeatFailuresAsync(player);
        }
        catch (OperationCanceledException) when (player.Conflict is { } why)
        {
            listener.OnConflict(why);
            await JudgeFreshAsync(current with { Jobs = 1 });
        }
    }

    private async Task JudgeAllAsync(ICheckPlayer player, bool isParallel)
    {
        _results.Clear();
        _results[CheckCatalogue.Peace] = Task.FromResult(Tell(_peace!)); // set by the probe
        foreach (var check in plan.Checks)
        {
            var result = ResultOfAsync(check, player);
            await (isParallel ? Task.CompletedTask : result);
        }

        await Task.WhenAll(_results.Values);
    }

    /// <summary>Runs one check of each cause again, to tell how well its failure repeats.</summary>
    private async Task RepeatFailuresAsync(FreshPlayer player)
    {
        CheckResult[] failures =
        [
            .. plan.Checks.Select(check => _results[check].Result)
                .Where(result => result.Verdict == Verdict.Fail && result.Check != _peace?.Check
                    && plan is { Checks.Count: > 1, IsByHand: false }
                    && plan.Known.Excuse(result) is null)
                .DistinctBy(result => result.Cause),
        ];
        if (failures.Length > 0)
        {
            listener.OnNote($"running {Counts.Of(failures.Length, "failed check")} again, to see "
                + "whether the failure repeats; Ctrl-C skips that");
        }

        var repeated = await Task.WhenAll(failures.Select(async first => first with
        {
            SecondRun = await player.PlayAsync(first.Check, first.Facts ?? _facts),
        }));
        Array.ForEach(repeated, result => _results[result.Check] = Task.FromResult(result));
    }

    /// <summary>The checks without a result get a verdict and its reason.</summary>
    private GradeResult Conclude(IEnumerable<ProvenFinding> findings, Verdict rest, string why)
    {
        var results = Results.ToDictionary(result => result.Check);
        var counted = Results.SelectMany(result => result.Findings)
            .Where(proven => !proven.IsLate).Select(proven => proven.Finding.Rule).ToHashSet();
        var checks =
            plan.Checks.Select(check => results.GetValueOrDefault(check) ?? new(check, rest, why));
        return new(plan, _facts, [.. checks])
        {
            HasNoFramework = _peace is not null && _facts.Seen.Info is null,
            Unplanned =
            [
                .. Results.Where(result => !plan.Checks.Contains(result.Check)
                    && result.Verdict is Verdict.Weak or Verdict.Fail or Verdict.Unclear),
            ],
            LateFindings =
            [
                .. findings.Where(proven => proven.Finding.Severity > Severity.Hint
                    && !counted.Contains(proven.Finding.Rule)),
            ],
        };
    }

    /// <summary>Only the caller's thread adds results, so the dictionary needs no lock.</summary>
    private Task<CheckResult> ResultOfAsync(Check check, ICheckPlayer player)
    {
        if (_results.GetValueOrDefault(check) is { } known)
        {
            return known;
        }

        var refusal = _facts.AbortReason is { } why
            ? new CheckResult(check, Verdict.Unclear, $"it was never steady: {why}")
            : _facts.FindUnmetNeed(check.Needs) is { } lack
                ? new(check, Verdict.NotApplicable, lack)
                : null;
        if (refusal is not null)
        {
            return _results[check] = Task.FromResult(Tell(refusal));
        }

        Check[] required =
        [
            .. check.Requires.Select(CheckCatalogue.Find),
            .. check.Needs == Needs.Retry ? [CheckCatalogue.TaskFailed] : (Check[])[],
        ];
        Task<CheckResult>[] earlier = [.. required.Select(other => ResultOfAsync(other, player))];
        return _results[check] = JudgeAsync(check, player, earlier, FactsForAsync(check, player));
    }

    /// <summary>Adds what the last steps of a check in <c>full</c> may demand.</summary>
    private async Task<FrameworkFacts> FactsForAsync(Check check, ICheckPlayer player)
    {
        if (plan.Profile != Profile.Full || _facts.Kind != FrameworkKind.Service
            || check == CheckCatalogue.TaskFailed)
        {
            return _facts;
        }

        var failed = ResultOfAsync(CheckCatalogue.TaskFailed, player);
        var restarted = check.IsDeep ? ResultOfAsync(CheckCatalogue.Restart, player) : null;
        return _facts with
        {
            ReplacesTasks = (await failed).HasRecovered,
            SurvivesRestart = restarted is not null && (await restarted).Verdict == Verdict.Pass,
        };
    }

    private async Task<CheckResult> JudgeAsync(
        Check check, ICheckPlayer player, Task<CheckResult>[] earlier, Task<FrameworkFacts> known)
    {
        if (FindLack(check, await Task.WhenAll(earlier)) is { } lack)
        {
            return Tell(new(check, Verdict.NotApplicable, lack));
        }

        var facts = await known;
        var result = await player.PlayAsync(check, facts);
        if (result.HasReplacedHealthyTask && await KillsWithoutTroubleAsync(result, player))
        {
            result = await player.PlayAsync(check, facts with { HasTimeLimit = true });
        }

        return Tell(result);
    }

    /// <summary>One bug is to fail one check, and not all that build on it.</summary>
    private string? FindLack(Check check, CheckResult[] earlier)
    {
        var calls = earlier.SelectMany(result => result.Timeline.Messages).Select(call => call.Text)
            .Concat(_facts.Calls);
        return Array.Find(earlier, result => result.Verdict != Verdict.Unclear
            && (!result.HasRecovered || result.Damage > Damage.Wrong)) switch
        {
            { Verdict: Verdict.NotApplicable } other => other.Sentence,
            { } other => $"the framework does not recover from {other.Check.Id}",
            _ when check.ShownBy is { } call && !calls.Contains(call) => $"it sends no {call}",
            _ => null,
        };
    }

    /// <summary>A framework that kills as soon without any trouble has a time limit for its tasks.
    /// </summary>
    private async Task<bool> KillsWithoutTroubleAsync(CheckResult result, ICheckPlayer player)
    {
        var time = TimeSpan.FromSeconds(Math.Ceiling(result.Duration.TotalSeconds)) + ControlMargin;
        var control =
            new Check(result.Check.Id, Profile.Quick, "", [CheckFile.NoKill, CheckFile.Pause(time)])
            {
                Ending = Ending.Open,
            };
        return player is not SharedPlayer
            && (await player.PlayAsync(control, _facts)).HasReplacedHealthyTask;
    }

    private CheckResult Tell(CheckResult result)
    {
        if (_facts.AbortReason is null && plan.Checks.Contains(result.Check))
        {
            listener.OnResult(result);
        }

        return result;
    }
}

/// <summary>Hears how a run goes on.</summary>
internal interface IGradeListener
{
    /// <summary>Something that the user should know, such as why the run takes longer.</summary>
    void OnNote(string text);

    void OnProbed(FrameworkFacts facts);

    /// <summary>A mock is started for a check.</summary>
    void OnBegin(Check check);

    /// <summary>That mock has ended.</summary>
    void OnEnd(Check check);

    void OnResult(CheckResult result);

    /// <summary>The results so far are dropped, and the checks run one after the other.</summary>
    void OnConflict(string why);
}
