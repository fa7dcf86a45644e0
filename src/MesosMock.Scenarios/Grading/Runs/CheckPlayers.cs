using System.Collections.Concurrent;

namespace MesosMock.Scenarios.Grading;

/// <summary>Gets a framework into the state that a check starts from, and runs the check.</summary>
internal interface ICheckPlayer
{
    Task<CheckResult> PlayAsync(Check check, FrameworkFacts facts);
}

/// <summary>Gives each check a new mock and a new process of the framework.</summary>
/// <param name="plan">Says how many checks run in parallel.</param>
/// <param name="start">Starts a mock.</param>
/// <param name="listener">Is notified when a check begins.</param>
/// <param name="cancellationToken">Ends all checks, which then throw.</param>
internal sealed class FreshPlayer(
    GradePlan plan, MockStarter start, IGradeListener listener, CancellationToken cancellationToken)
    : ICheckPlayer, IDisposable
{
    private readonly SemaphoreSlim _slots = new(plan.Jobs);

    private readonly CancellationTokenSource _stop =
        CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);

    private readonly ConcurrentDictionary<Check, Task<CheckResult>> _early = [];

    // An interrupted job may have saved its progress outside its state folder.
    private bool _isJobHalfDone;

    /// <summary>Why copies of the framework cannot run in parallel; null if they seem able to. Once
    /// a conflict is known, all checks are cancelled.</summary>
    public string? Conflict { get; private set; }

    public bool HasStartedEarly => !_early.IsEmpty;

    private bool IsParallel => plan.Jobs > 1;

    /// <summary>Starts checks before the results are known that they build on, as if those had
    /// passed. Each is judged when its result is requested, by the facts known then.</summary>
    /// <param name="facts">What is known so far.</param>
    /// <param name="countMax">How many checks may run.</param>
    public void StartEarly(FrameworkFacts facts, int countMax)
    {
        var canPlay = facts is { OutlastsSteps: true, AbortReason: null, ForbiddenRepeat: null };
        if (!IsParallel || !canPlay)
        {
            return;
        }

        facts = facts with { SurvivesRestart = facts.FindUnmetNeed(Needs.Restart) is null };
        var chosen = plan.Checks
            .Where(check => check.BreaksSomething && plan.FindObstacle(check, facts) is null)
            .OrderBy(check => check != CheckCatalogue.TaskFailed)
            .ThenBy(check => check.IsDeep)
            .Take(countMax);
        foreach (var check in chosen.Except(_early.Keys).OrderByDescending(one => one.Estimate))
        {
            _early[check] = PlayAnewAsync(check, facts);
        }
    }

    /// <summary>Waits for the checks that started early, which may yet find that copies of the
    /// framework conflict.</summary>
    public async Task AwaitEarlyAsync()
    {
        // A check's error is thrown when its result is requested.
        Task all = Task.WhenAll(_early.Values);
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Stops the early checks whose results were never requested.</summary>
    public async Task StopAsync()
    {
        await _stop.CancelAsync();
        await AwaitEarlyAsync();
    }

    public async Task<CheckResult> PlayAsync(Check check, FrameworkFacts facts)
    {
        if (_early.TryRemove(check, out var early)
            && TestBed.JudgeAgain(await early, facts, plan.For(check)) is { } result)
        {
            return result;
        }

        return await PlayAnewAsync(check, facts);
    }

    /// <summary>Waits for a free slot, and runs a function on a new test bed.</summary>
    public async Task<T> UseAsync<T>(Check check, Func<TestBed, Task<T>> use)
    {
        await _slots.WaitAsync(_stop.Token);
        try
        {
            listener.OnBegin(check);
            await using var bed = new TestBed(plan.For(check), start, check.Id, _stop.Token);
            return await use(bed);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            // The error ends the run, so the other checks need not go on.
            await _stop.CancelAsync();
            throw;
        }
        finally
        {
            listener.OnEnd(check);
            _slots.Release();
        }
    }

    public void Dispose()
    {
        _slots.Dispose();
        _stop.Dispose();
    }

    private async Task<CheckResult> PlayAnewAsync(Check check, FrameworkFacts facts)
    {
        await StopIfAsync(
            IsParallel && facts.SharesCheckpoint,
            $"its copies would share their checkpoint. {StaleState.Remedy}");
        var result = await UseAsync(check, async bed =>
        {
            var followsHalfDoneJob = _isJobHalfDone;
            var first = await StartAndPlayAsync(bed, check, facts);
            if (followsHalfDoneJob && first.Verdict != Verdict.Pass)
            {
                // Run the check again: the batch framework may only have finished what an
                // interrupted earlier run left over.
                return await StartAndPlayAsync(bed, check, facts);
            }

            // A job may finish between its choice and the action that should hit it.
            var hasMissed = facts.IsOfJobs && first.Reason is CheckReason.NotInjected;
            return hasMissed && !check.IsBurst ? await StartAndPlayAsync(bed, check, facts) : first;
        });
        if (IsParallel && result.HasFailedToStart)
        {
            // Retry once, since the framework may have failed to start only because the computer
            // was busy.
            result = await UseAsync(check, bed => StartAndPlayAsync(bed, check, facts));
            var reason = CheckSentences.WhyStopped(result.Played!); // it was played
            var guess = result.ExitCode is null ? "" : ", as if it had a fixed port";
            await StopIfAsync(
                result.HasFailedToStart,
                $"a copy of it does not start beside the others{guess}: {reason}. If it listens "
                    + $"on a port, give it {FreePorts.Placeholder}");
        }

        return result;
    }

    private async Task<CheckResult> StartAndPlayAsync(
        TestBed bed, Check check, FrameworkFacts facts)
    {
        bed.StartTime = facts.SubscribeTime + facts.FirstTaskTime;
        if (facts.Kind == FrameworkKind.Batch || check.IsFromStart)
        {
            await bed.StartAsync(facts.Kind);
            var result = await bed.PlayAsync(check, facts, isSteady: false);
            await StopIfStateIsSharedAsync(result.Played!); // it was played
            _isJobHalfDone =
                plan.Jobs == 1 && facts.Kind == FrameworkKind.Batch && !result.HasRecovered;
            return result;
        }

        var started = await BaselineRun.StartAsync(bed, facts);
        await StopIfStateIsSharedAsync(started);
        return BaselineRun.HasHeld(started)
            ? await bed.PlayAsync(check, facts, isSteady: true)
            : CheckResults.OfFailedStart(check, started);
    }

    private Task StopIfStateIsSharedAsync(ScenarioResult result) => StopIfAsync(
        IsParallel && StaleState.IsShownBy(result.Framework),
        $"its copies would share their state: {StaleState.Advice}");

    private async Task StopIfAsync(bool isConflict, string why)
    {
        if (isConflict)
        {
            Conflict ??= why;
            await _stop.CancelAsync();
            _stop.Token.ThrowIfCancellationRequested();
        }
    }
}

/// <summary>Runs all checks on one mock, because the user started the framework.</summary>
/// <param name="bed">The mock, whose framework is steady.</param>
/// <param name="listener">Is notified when a check begins.</param>
internal sealed class SharedPlayer(TestBed bed, IGradeListener listener) : ICheckPlayer
{
    private readonly Lock _lock = new();
    private Task _playing = Task.CompletedTask;
    private CheckResult? _lastResult;

    // Why no more checks can be done; null while they can.
    private string? _abortReason;

    public Task<CheckResult> PlayAsync(Check check, FrameworkFacts facts)
    {
        // Lock, since a check's prerequisite checks are requested concurrently.
        lock (_lock)
        {
            var result = PlayAfterAsync(_playing, check, facts);
            _playing = result;
            return result;
        }
    }

    /// <summary>Ends any failures that the previous check left active, and waits for
    /// <c>steady</c>.</summary>
    public static async Task<ScenarioResult> HealAsync(
        TestBed bed, CheckResult? last, FrameworkFacts facts)
    {
        var assumptions = new Assumptions { Kind = facts.Kind };
        if (last is { HasRecovered: false })
        {
            // Reactivate any agents that a check left deactivated by ending early. If there are
            // none, the action is just refused.
            await bed.PlayAsync(
                assumptions, CheckStep.Do("agents reactivate agent(state=deactivated)"));
        }

        return await bed.PlayAsync(
            assumptions,
            CheckStep.Do("heal"),
            CheckStep.Wait(CheckStep.Steady, TimeLimit.Timeout));
    }

    /// <summary>A framework that has exited as it may is steady, too.</summary>
    public static bool IsReady(ScenarioResult healed) =>
        BaselineRun.HasHeld(healed) && !healed.Framework.HasExited;

    /// <summary>A check does not apply if its framework is rightly gone since the last one.
    /// </summary>
    public static CheckResult ExcuseAbsence(CheckResult unclear, CheckResult? last) =>
        last is { Check.MayExit: true }
            ? new(unclear.Check, Verdicts.NotApplicable, "the framework left in an earlier check")
            : unclear;

    private async Task<CheckResult> PlayAfterAsync(Task earlier, Check check, FrameworkFacts facts)
    {
        await earlier;
        listener.OnBegin(check);
        var result = await PlayUnlessAbortedAsync(check, facts);
        listener.OnEnd(check);
        return result;
    }

    private async Task<CheckResult> PlayUnlessAbortedAsync(Check check, FrameworkFacts facts)
    {
        if (_abortReason is null && _lastResult is not null)
        {
            _abortReason = await HealOrExplainAsync(_lastResult, facts);
        }

        if (_abortReason is null)
        {
            _lastResult = await bed.PlayAsync(check, facts, isSteady: false);
            return _lastResult;
        }

        return ExcuseAbsence(new(check, Verdicts.Broken, _abortReason), _lastResult);
    }

    /// <returns>Why the framework is not steady again; null if it is.</returns>
    private async Task<string?> HealOrExplainAsync(CheckResult last, FrameworkFacts facts)
    {
        var healed = await HealAsync(bed, last, facts);
        return IsReady(healed)
            ? null
            : "the framework is not steady since an earlier check, and grade can only restart a "
                + $"command after --: {CheckSentences.WhyStopped(healed)}";
    }
}

/// <summary>Runs checks on the same mock until one fails, because the framework would carry its
/// saved state over to a new mock.</summary>
/// <param name="bed">The mock on which the service has built its state.</param>
/// <param name="listener">Is notified when a check begins.</param>
internal sealed class KeepingPlayer(TestBed bed, IGradeListener listener)
    : ICheckPlayer, IDisposable
{
    // Runs checks one at a time, since a check's prerequisites are requested concurrently.
    private readonly SemaphoreSlim _turn = new(1);
    private CheckResult? _lastResult;
    private ScenarioResult? _lastStart;

    public async Task<CheckResult> PlayAsync(Check check, FrameworkFacts facts)
    {
        if (check.IsFromStart)
        {
            return new(check, Verdicts.NotApplicable, "the check needs a start without old state");
        }

        await _turn.WaitAsync();
        try
        {
            listener.OnBegin(check);
            return await PlayInTurnAsync(check, facts);
        }
        finally
        {
            listener.OnEnd(check);
            _turn.Release();
        }
    }

    public void Dispose() => _turn.Dispose();

    private async Task<CheckResult> PlayInTurnAsync(Check check, FrameworkFacts facts)
    {
        if (!await TryHealAsync(facts))
        {
            var last = _lastResult;
            var anew = await PlayOnNewMockAsync(check, facts);
            _lastResult = anew;
            return anew.HasFailedToStart ? SharedPlayer.ExcuseAbsence(anew, last) : anew;
        }

        var result = await bed.PlayAsync(check, facts, isSteady: true);
        _lastResult = result;

        // Earlier checks may have lengthened the framework's backoff, so a bad result is retried on
        // a new mock. That is not possible for a database, whose volumes are on the current mock.
        var isBad = result.Verdict == Verdict.Fail || result.WeakReason == WeakReason.Slow;
        var needsRetry = isBad && !facts.Seen.HasVolumes;
        if (!needsRetry)
        {
            return result;
        }

        _lastResult = await PlayOnNewMockAsync(check, facts);
        return _lastResult.IsJudged ? _lastResult : result;
    }

    /// <returns>Whether the next check can use the same mock.</returns>
    private async Task<bool> TryHealAsync(FrameworkFacts facts)
    {
        if (_lastResult is { Verdict: Verdict.Fail } or { HasFailedToStart: true })
        {
            return false;
        }

        var healed = await SharedPlayer.HealAsync(bed, _lastResult, facts);
        return SharedPlayer.IsReady(healed);
    }

    private async Task<CheckResult> PlayOnNewMockAsync(Check check, FrameworkFacts facts)
    {
        // A framework that failed to start is not started again, since its saved state would make
        // the next start fail, too.
        if (_lastStart is { } failedStart && !BaselineRun.HasHeld(failedStart))
        {
            return CheckResults.OfFailedStart(check, failedStart);
        }

        _lastStart = await BaselineRun.StartAsync(bed, facts);
        return BaselineRun.HasHeld(_lastStart)
            ? await bed.PlayAsync(check, facts, isSteady: true)
            : CheckResults.OfFailedStart(check, _lastStart);
    }
}
