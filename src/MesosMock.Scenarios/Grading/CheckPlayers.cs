namespace MesosMock.Scenarios.Grading;

/// <summary>Brings a framework to the start of a check, and plays the check.</summary>
internal interface ICheckPlayer
{
    Task<CheckResult> PlayAsync(Check check, FrameworkFacts facts);
}

/// <summary>Gives each check a new mock and a new process of the framework.</summary>
/// <param name="plan">Says how many run at one time.</param>
/// <param name="start">Starts a mock.</param>
/// <param name="listener">Hears when a check begins.</param>
/// <param name="cancellationToken">Ends all checks, which then throw.</param>
internal sealed class FreshPlayer(
    GradePlan plan, MockStarter start, IGradeListener listener, CancellationToken cancellationToken)
    : ICheckPlayer, IDisposable
{
    private readonly SemaphoreSlim _slots = new(plan.Jobs);

    private readonly CancellationTokenSource _stop =
        CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);

    // A job that was cut short may have noted its progress outside its folder for state.
    private bool _isJobHalfDone;

    /// <summary>Why copies of the framework cannot run side by side; null if they seem to. Once
    /// that is known, all checks are cancelled.</summary>
    public string? Conflict { get; private set; }

    public async Task<CheckResult> PlayAsync(Check check, FrameworkFacts facts)
    {
        var result = await UseAsync(check, async bed =>
        {
            var isInDoubt = _isJobHalfDone;
            var first = await PlayAsync(bed, check, facts);
            return isInDoubt && first.Verdict != Verdict.Pass
                ? await PlayAsync(bed, check, facts)
                : first;
        });
        if (plan.Jobs > 1 && result.HasFailedToStart)
        {
            // One failed start may be the fault of a busy computer.
            result = await UseAsync(check, bed => PlayAsync(bed, check, facts));
            await StopIfAsync(result.HasFailedToStart, "a copy of it does not start beside the "
                + $"others, as if it had a fixed port: {CheckVerdict.WhyStopped(result.Played!)}");
        }

        return result;
    }

    /// <summary>Runs something on a bed of its own, as soon as fewer than the jobs run.</summary>
    public async Task<T> UseAsync<T>(Check check, Func<TestBed, Task<T>> use)
    {
        await _slots.WaitAsync(_stop.Token);
        try
        {
            listener.OnBegin(check);
            await using var bed = new TestBed(plan, start, check.Id, _stop.Token);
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

    private async Task<CheckResult> PlayAsync(TestBed bed, Check check, FrameworkFacts facts)
    {
        if (facts.Kind == FrameworkKind.Batch || check.IsFromStart)
        {
            await bed.StartAsync(facts.Kind);
            var result = await bed.PlayAsync(check, facts, isSteady: false);
            await CheckStateAsync(result.Played!); // it was played
            _isJobHalfDone =
                plan.Jobs == 1 && facts.Kind == FrameworkKind.Batch && !result.HasRecovered;
            return result;
        }

        var started = await Probe.StartAsync(bed, facts);
        await CheckStateAsync(started);
        return started.Verdict == Verdict.Pass
            ? await bed.PlayAsync(check, facts, isSteady: true)
            : CheckVerdict.OfFailedStart(check, started);
    }

    private Task CheckStateAsync(ScenarioResult result) => StopIfAsync(
        plan.Jobs > 1 && StaleState.IsShownBy(result.Framework),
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

/// <summary>Plays all checks on one mock, because a person has started the framework.</summary>
/// <param name="bed">The mock, whose framework is steady.</param>
/// <param name="listener">Hears when a check begins.</param>
internal sealed class SharedPlayer(TestBed bed, IGradeListener listener) : ICheckPlayer
{
    private readonly Lock _lock = new();
    private Task _playing = Task.CompletedTask;
    private CheckResult? _last;

    // Why no more checks can be done; null while they can.
    private string? _abortReason;

    public Task<CheckResult> PlayAsync(Check check, FrameworkFacts facts)
    {
        // A check may require several others, which are asked for at once.
        lock (_lock)
        {
            var result = PlayAfterAsync(_playing, check, facts);
            _playing = result;
            return result;
        }
    }

    private async Task<CheckResult> PlayAfterAsync(Task earlier, Check check, FrameworkFacts facts)
    {
        await earlier;
        listener.OnBegin(check);
        _abortReason ??= _last is null ? null : await HealAsync(_last, facts);
        var result = _abortReason is null
            ? _last = await bed.PlayAsync(check, facts, isSteady: false)
            : _last?.Check.Ending == Ending.Open
                ? new(check, Verdict.NotApplicable, "the framework left, which the last check "
                    + "allows")
                : new(check, Verdict.Unclear, _abortReason);
        listener.OnEnd(check);
        return result;
    }

    /// <returns>Why the framework is not steady again; null if it is.</returns>
    private async Task<string?> HealAsync(CheckResult last, FrameworkFacts facts)
    {
        var assumptions = new Assumptions { Kind = facts.Kind };
        if (!last.HasRecovered)
        {
            // A check that ended early may have left agents deactivated. If not, this is refused.
            await bed.PlayAsync(
                assumptions, new CheckStep("do = 'agents reactivate agent(state=deactivated)'"));
        }

        var healed = await bed.PlayAsync(
            assumptions, new("do = 'panic'"), new("wait = 'steady', within = '{patience}'"));
        return healed.Verdict == Verdict.Pass
            ? null
            : "the framework is not steady since an earlier check, and grade can only restart a "
                + $"command after --: {CheckVerdict.WhyStopped(healed)}";
    }
}
