namespace MesosMock.Grading;

/// <summary>Puts a framework through checks, one after the other. It prints nothing.</summary>
/// <param name="plan">What is to be done.</param>
/// <param name="bench">Has the mock and the framework.</param>
/// <param name="onlooker">Hears of the progress.</param>
internal sealed class Grader(GradePlan plan, Bench bench, IGradeOnlooker onlooker)
{
    private readonly Dictionary<Check, CheckResult> _results = [];
    private Portrait _portrait = new(FrameworkKind.Service, "") { Trouble = "interrupted" };

    // Why mock and framework must start anew before the next check; null if they need not.
    private string? _restartReason;
    private string? _trouble;
    private bool _isFresh = true;
    private bool _mayHaveLeft;

    private Premise Premise => new() { Kind = _portrait.Kind, Job = _portrait.Seen.Job };

    /// <summary>Does all checks. After a cancellation the rest of them is skipped.</summary>
    public async Task<GradeResult> RunAsync()
    {
        var isDeserted = false;
        try
        {
            onlooker.OnBegin(CheckCatalogue.Peace);
            var introduction = new Introduction(plan, bench, onlooker);
            _portrait = await introduction.RunAsync();
            _results[CheckCatalogue.Peace] = CheckJudge.JudgePeace(_portrait, introduction.Result);
            isDeserted = _portrait.Seen.Info is null;
            _trouble = _portrait.Trouble is { } why ? $"it was never steady: {why}" : null;
            onlooker.OnMet(_portrait);
            foreach (var check in plan.Checks)
            {
                var result = await ResultOfAsync(check);
                if (_portrait.Trouble is null)
                {
                    onlooker.OnResult(result);
                }
            }
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C reports what there is.
        }

        return new(
            plan,
            _portrait,
            _results.GetValueOrDefault(CheckCatalogue.Peace),
            [
                .. plan.Checks.Select(check => _results.GetValueOrDefault(check)
                    ?? new(check, Verdict.Skipped, "the run was interrupted")),
            ])
        {
            IsDeserted = isDeserted,
        };
    }

    private async Task<CheckResult> ResultOfAsync(Check check) =>
        _results.GetValueOrDefault(check) ?? (_results[check] = await JudgeAsync(check));

    private async Task<CheckResult> JudgeAsync(Check check)
    {
        var lack = _portrait.Trouble is null ? _portrait.FindLack(check.Needs) : null;

        // One bug is to fail one check, and not all that need a launch.
        if (lack is null && check.Needs == Needs.Retry
            && await ResultOfAsync(CheckCatalogue.TaskFailed)
                is { HasRecovered: false, Verdict: not Verdict.Broken })
        {
            lack = $"it does not get over a failed task; see {CheckCatalogue.TaskFailed.Id}";
        }

        if (lack is not null)
        {
            return new(check, Verdict.NotApplicable, lack);
        }

        var result = await PlayAsync(check);

        // A framework may pause longer for each failure that earlier checks have brought it.
        if (result is { Verdict: Verdict.Weak, Price: Price.Slow, IsOnFreshStart: false }
            && !plan.IsByHand)
        {
            _restartReason = $"to see whether {check.Id} is slow without the checks before it";
            var again = await PlayAsync(check);
            result = again with { Duration = result.Duration + again.Duration };
        }

        return result;
    }

    private async Task<CheckResult> PlayAsync(Check check)
    {
        if (_trouble is null)
        {
            onlooker.OnBegin(check);
            await PrepareAsync();
        }

        if (_trouble is not null)
        {
            return _mayHaveLeft && plan.IsByHand
                ? new(check, Verdict.NotApplicable, "it has left after the check before, as it may")
                : new(check, Verdict.Broken, _trouble);
        }

        var file = new CheckFile(check, _portrait, plan);
        var played = await bench.PlayAsync(Premise, CheckFile.Write(file.Steps, file.Variables));
        var result = new CheckJudge(check, file, _portrait, played).Judge() with
        {
            Restart = _restartReason,
            IsOnFreshStart = _isFresh,
        };
        (_isFresh, _mayHaveLeft) = (false, check.Ending == Ending.Open);
        _trouble = played.IsDeserted ? played.Trouble : null;
        _restartReason = result.Verdict == Verdict.Fail ? $"after {check.Id} had failed"
            : !result.HasRecovered ? $"since {check.Id} did not leave it steady"
            : check.ReplacesAgent && plan.Server.Cluster.Agents.Count > 1
                ? $"since {check.Id} changed the agents"
            : null;
        return result;
    }

    /// <summary>Brings the cluster and the framework back to where they were at the start.
    /// </summary>
    private async Task PrepareAsync()
    {
        if (_portrait.Kind == FrameworkKind.Batch)
        {
            await bench.StartAsync(FrameworkKind.Batch);
            (_restartReason, _isFresh) = (null, true);
            return;
        }

        if (_isFresh || ((_restartReason is null || plan.IsByHand) && await TryHealAsync()))
        {
            _restartReason = null;
            return;
        }

        if (_trouble is null)
        {
            _restartReason ??= "since it was not steady again after the check before";
            var started = await Introduction.StartAsync(bench, _portrait, plan);
            _isFresh = true;
            _trouble = started.Verdict == Verdict.Pass
                ? null
                : $"it was not steady after a new start: {CheckJudge.WhyStopped(started)}";
        }
    }

    private async Task<bool> TryHealAsync()
    {
        if (_restartReason is not null)
        {
            // A check that ended early may have left agents deactivated. If not, this is refused.
            await bench.PlayAsync(
                Premise, new CheckStep("do = 'agents reactivate agent(state=deactivated)'"));
        }

        var healed = await bench.PlayAsync(
            Premise,
            new("do = 'panic'"),
            new($"wait = 'steady', within = '{(plan.IsByHand ? "{patience}" : "60s")}'"));
        if (healed.Verdict != Verdict.Pass && plan.IsByHand)
        {
            _trouble = "it is not steady since an earlier check, and only a command after -- "
                + $"can be started anew: {CheckJudge.WhyStopped(healed)}";
        }

        return healed.Verdict == Verdict.Pass;
    }
}

/// <summary>Hears how a grade goes on.</summary>
internal interface IGradeOnlooker
{
    /// <summary>All that the framework does from now on is for this check.</summary>
    void OnBegin(Check check);

    /// <summary>Getting to know it takes longer than usual.</summary>
    void OnDelay(string why);

    void OnMet(Portrait portrait);

    void OnResult(CheckResult result);
}
