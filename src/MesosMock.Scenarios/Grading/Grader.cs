namespace MesosMock.Scenarios.Grading;

/// <summary>Puts a framework through checks, one after the other. It prints nothing.</summary>
/// <param name="plan">What is to be done.</param>
/// <param name="bed">Has the mock and the framework, and ends a scenario at Ctrl-C.</param>
/// <param name="listener">Hears of the progress.</param>
internal sealed class Grader(GradePlan plan, TestBed bed, IGradeListener listener)
{
    private readonly Dictionary<Check, CheckResult> _results = [];
    private FrameworkFacts _facts = FrameworkFacts.Unknown;

    // The newest check whose traces may be left; null for none.
    private CheckResult? _last;

    // Why no more checks can be done; null while they can.
    private string? _abortReason;

    private bool IsJob => _facts.Kind == FrameworkKind.Batch;

    private Assumptions Assumptions => new() { Kind = _facts.Kind, Job = _facts.Seen.Job };

    /// <summary>Does all checks. After a cancellation the rest of them is skipped.</summary>
    public async Task<GradeResult> RunAsync()
    {
        var hasNoFramework = false;
        try
        {
            listener.OnBegin(CheckCatalogue.Peace);
            var probe = new Probe(plan, bed, listener);
            _facts = await probe.RunAsync();
            _results[CheckCatalogue.Peace] = CheckJudge.JudgePeace(_facts, probe.Result);
            hasNoFramework = _facts.Seen.Info is null;
            _abortReason = _facts.AbortReason is { } why ? $"it was never steady: {why}" : null;
            listener.OnProbed(_facts);
            foreach (var check in plan.Checks)
            {
                var result = await ResultOfAsync(check);
                if (_facts.AbortReason is null)
                {
                    listener.OnResult(result);
                }
            }
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C stops the run, and the results so far are reported.
        }

        return Conclude() with { HasNoFramework = hasNoFramework };
    }

    private GradeResult Conclude()
    {
        var counted = _results.Values.SelectMany(result => result.Findings)
            .Where(proven => !proven.IsLate).Select(proven => proven.Finding.Rule).ToHashSet();
        var checks = plan.Checks.Select(check => _results.GetValueOrDefault(check)
            ?? new(check, Verdict.Skipped, "the run was interrupted"));
        return new(plan, _facts, [.. checks])
        {
            Unplanned =
            [
                .. _results.Values.Where(result => !plan.Checks.Contains(result.Check)
                    && result.Verdict is Verdict.Weak or Verdict.Fail or Verdict.Broken),
            ],
            LateFindings =
            [
                .. bed.Findings.Where(proven =>
                    proven.Finding.Severity > Severity.Hint
                        && !counted.Contains(proven.Finding.Rule)),
            ],
        };
    }

    private async Task<CheckResult> ResultOfAsync(Check check) =>
        _results.GetValueOrDefault(check) ?? (_results[check] = await JudgeAsync(check));

    private async Task<CheckResult> JudgeAsync(Check check)
    {
        var lack = _facts.AbortReason is null ? _facts.FindUnmetNeed(check.Needs) : null;

        // One bug is to fail one check, and not all that need a launch.
        if (lack is null && check.Needs == Needs.Retry
            && await ResultOfAsync(CheckCatalogue.TaskFailed)
                is { HasRecovered: false, Verdict: not Verdict.Broken })
        {
            lack = "the framework does not recover from a failed task; see "
                + $"{CheckCatalogue.TaskFailed.Id}";
        }

        if (lack is not null)
        {
            return new(check, Verdict.NotApplicable, lack);
        }

        var result = await PlayAsync(check, null);
        var isDoubtful = result is { Verdict: Verdict.Fail or Verdict.Broken }
            or { Verdict: Verdict.Weak, WeakReason: WeakReason.Slow };
        return isDoubtful && !result.IsOnFreshStart && _abortReason is null && !plan.IsByHand
            ? await RepeatAsync(result)
            : result;
    }

    /// <summary>Earlier checks may have made its pauses long, or left a job half done on disk.
    /// </summary>
    private async Task<CheckResult> RepeatAsync(CheckResult first)
    {
        var fresh = await PlayAsync(
            first.Check, $"to try {first.Check.Id} without the checks before it");
        var result = (first.Verdict, fresh.Verdict) switch
        {
            (not Verdict.Fail, _) or (_, Verdict.Fail) => fresh,
            (_, Verdict.Broken or Verdict.NotApplicable) => first,
            _ when IsJob => fresh,
            _ => first with
            {
                Verdict = first.MayBeBackoff ? Verdict.Weak : Verdict.Fail,
                Damage = first.MayBeBackoff ? null : first.Damage,
                HasRecovered = true,
                Sentence = $"only after other checks, not from a fresh start: {first.Sentence}",
            },
        };
        return result with { Duration = first.Duration + fresh.Duration, Restart = fresh.Restart };
    }

    /// <param name="check">The check.</param>
    /// <param name="reason">Why it needs a fresh start; null if it does not.</param>
    private async Task<CheckResult> PlayAsync(Check check, string? reason)
    {
        var restart = _abortReason is null ? await PrepareAsync(check, reason) : null;
        if (_abortReason is not null)
        {
            return plan.IsByHand && _last?.Check.Ending == Ending.Open
                ? new(check, Verdict.NotApplicable, "the framework left, which the last check "
                    + "allows")
                : new(check, Verdict.Broken, _abortReason);
        }

        var file = new CheckFile(check, _facts, plan);
        var played = await bed.PlayAsync(Assumptions, CheckFile.Write(file.Steps, file.Variables));
        _abortReason = played.HasNoFramework ? played.AbortReason : null;
        return _last = new CheckJudge(check, file, _facts, played).Judge() with
        {
            Restart = restart,
            IsOnFreshStart = _last is null,
        };
    }

    /// <summary>Brings the cluster and the framework back to where they were at the start, or
    /// sets the trouble.</summary>
    /// <returns>Why they were started anew; null if they were not, or if they always are.</returns>
    private async Task<string?> PrepareAsync(Check check, string? reason)
    {
        listener.OnBegin(check);
        if (IsJob)
        {
            // Only a job that came to its end has surely left nothing behind.
            await bed.StartAsync(FrameworkKind.Batch);
            _last = _last is { HasRecovered: false } ? _last : null;
            return null;
        }

        if (_last is null)
        {
            return null;
        }

        if (plan.IsByHand)
        {
            _abortReason = await HealAsync(_last, "{patience}") is { } why
                ? "the framework is not steady since an earlier check, and grade can only restart "
                    + "a command after --: {why}"
                : null;
            return null;
        }

        reason ??= FindRestartReason(_last) ?? (await HealAsync(_last, "60s") is { } unwell
            ? $"since it was not steady after {_last.Check.Id}: {unwell}"
            : null);
        if (reason is not null)
        {
            var started = await Probe.StartAsync(bed, _facts, plan);
            _last = null;
            _abortReason = started.Verdict == Verdict.Pass
                ? null
                : $"it was not steady after a new start: {CheckJudge.WhyStopped(started)}";
        }

        return reason;
    }

    private string? FindRestartReason(CheckResult last) => last switch
    {
        { Verdict: Verdict.Fail } => $"after {last.Check.Id} had failed",
        { HasRecovered: false } => $"since {last.Check.Id} did not leave it steady",
        { Check.ReplacesAgent: true } when plan.Server.Cluster.Agents.Count > 1 =>
            $"since {last.Check.Id} changed the agents",
        _ => null,
    };

    /// <returns>Why it is not steady within the limit; null if it is.</returns>
    private async Task<string?> HealAsync(CheckResult last, string limit)
    {
        if (!last.HasRecovered)
        {
            // A check that ended early may have left agents deactivated. If not, this is refused.
            await bed.PlayAsync(
                Assumptions, new CheckStep("do = 'agents reactivate agent(state=deactivated)'"));
        }

        var healed = await bed.PlayAsync(
            Assumptions, new("do = 'panic'"), new($"wait = 'steady', within = '{limit}'"));
        return healed.Verdict == Verdict.Pass ? null : CheckJudge.WhyStopped(healed);
    }
}

/// <summary>Hears how a grade goes on.</summary>
internal interface IGradeListener
{
    /// <summary>All that the framework does from now on is for this check.</summary>
    void OnBegin(Check check);

    /// <summary>Getting to know it takes longer than usual.</summary>
    void OnDelay(string why);

    void OnProbed(FrameworkFacts facts);

    void OnResult(CheckResult result);
}
