namespace MesosMock.Scenarios.Running;

/// <summary>What the user's stops mean for the outcome of a replay.</summary>
/// <param name="WhyNoPass">Why a pass would say nothing about the story; null if it would.</param>
/// <param name="CauseAtStop">Like <see cref="ActionStory.CauseAtStop"/>.</param>
/// <param name="Unverified">What a pass lacks, since the user was late; null for nothing.</param>
internal sealed record StopsInReplay(string? WhyNoPass, string? CauseAtStop, string? Unverified);

/// <summary>Plays the step <c>restart</c> of a replay whose framework the user runs: asks for the
/// stop and for the start, and learns of both from <see cref="ManualStops"/>.</summary>
internal sealed class ManualRestart(ScenarioRun run)
{
    private const string Helped = "your restart of the framework may have ended its problem";

    // A shorter downtime was only the time that the restart took.
    private static readonly TimeSpan RestartTime = TimeSpan.FromSeconds(10);

    private readonly HashSet<long> _askedStops = [];
    private TaskCompletionSource<LineOutcome>? _stopped;
    private Phase _phase;
    private TimeSpan _down;
    private TimeSpan _phaseBegan;
    private (long? Sequence, StopReason Reason) _earlierStop;
    private (bool IsBlamed, bool IsFailureUnderWay) _momentAsked;
    private Instant _polledAt;
    private string? _unverified;
    private string? _missed;

    private enum Phase
    {
        None,
        AwaitsStop,
        StaysDown,
        AwaitsStart,
    }

    public bool IsDown => _phase is Phase.StaysDown or Phase.AwaitsStart;

    /// <summary>Whether the steps and their time limits wait for the user.</summary>
    public bool AwaitsUser => _phase is Phase.AwaitsStop or Phase.AwaitsStart;

    /// <summary>The simulated time that has passed in waits for the user.</summary>
    public TimeSpan Waited { get; private set; }

    /// <summary>What the user has to do; null for nothing.</summary>
    public string? Request => _phase switch
    {
        Phase.AwaitsStop when _down == TimeSpan.Zero =>
            "restart your framework now, and keep its saved state",
        Phase.AwaitsStop => "stop your framework now, and do not start it yet",
        Phase.StaysDown => $"leave your framework stopped for {SpanText.Rough(_down)}",
        Phase.AwaitsStart => "start your framework again now, with its saved state",
        _ => null,
    };

    private ManualStops Stops => run.Cluster.Observers.ManualStops;

    private (bool IsBlamed, bool IsFailureUnderWay) Moment =>
        (run.Subject.IsBlamed, run.Subject.IsFailureUnderWay);

    public bool Plays(string line) =>
        line == Step.Restart && run.Scenario.Assumptions.AsksForRestarts && !run.Host.IsStarted;

    /// <summary>Leaves the step out if the framework has ended at a failure, and is not back.
    /// </summary>
    public bool TrySkipAfterCrash()
    {
        if (Stops is not { Last.Return: null, Reason: StopReason.Crash, IsProcessRunning: false })
        {
            return false;
        }

        // A framework whose process the mock cannot see may only have closed its stream.
        _missed = "the framework seemed to have crashed, so its restart was left out";
        return true;
    }

    /// <summary>Completes when the framework has stopped.</summary>
    public Task<LineOutcome> AskAsync(Step step)
    {
        // The user may have stopped it during the countdown, but a crash is no answer.
        _earlierStop = (Stops.IsStoppedByUser ? null : Stops.Last?.Sequence, Stops.Reason);
        _down = NeedsDowntime(step) ? step.Down : TimeSpan.Zero;
        _momentAsked = Moment;
        _stopped = new();
        Begin(Phase.AwaitsStop);
        return _stopped.Task;
    }

    /// <returns>Why the replay cannot go on; null if it can.</returns>
    public string? Advance()
    {
        if (AwaitsUser)
        {
            Waited += run.Cluster.Now - _polledAt;
        }

        _polledAt = run.Cluster.Now;
        if (_phase == Phase.AwaitsStop && Stops.Last is { } stop && IsAnswer(stop))
        {
            OnStop(stop);
        }

        if (_phase == Phase.StaysDown && run.Now - _phaseBegan >= _down)
        {
            Begin(Phase.AwaitsStart);
        }

        if (!IsDown || Stops.Last is not { Return: not null })
        {
            return null;
        }

        var isEarly = _phase == Phase.StaysDown;
        Begin(Phase.None);
        return isEarly
            ? $"the framework was back too soon; it must stay stopped for {SpanText.Rough(_down)}"
            : null;
    }

    public StopsInReplay Describe()
    {
        var stories = run.Cluster.Observers.Stories.Drafts.Select(story => story.Stops);
        var mayHaveHelped = stories.SelectMany(story => story.Steps)
            .Any(stop => stop.OpenProblem is not null && !_askedStops.Contains(stop.Sequence));
        var cause = stories.LastOrDefault(story => story.Cause is not null)?.Cause;
        return new(mayHaveHelped ? Helped : _missed, cause, _unverified);
    }

    /// <summary>A process that only closes its stream has not been stopped.</summary>
    private bool IsAnswer(ManualStop stop)
    {
        var isNew = (stop.Sequence, Stops.Reason) != _earlierStop;
        var hasEnded =
            stop.Return is null ? !Stops.IsProcessRunning : Stops.Reason != StopReason.Reconnect;
        return isNew && hasEnded;
    }

    /// <summary>Whether something may happen while the framework is down.</summary>
    private bool NeedsDowntime(Step step)
    {
        var simulator = run.Cluster.Simulator;
        var down = step.Down * simulator.Clock.Speed;
        var next = run.Scenario.Steps.SkipWhile(other => !ReferenceEquals(other, step)).Skip(1)
            .FirstOrDefault(other => other.Verb == Verb.Do);
        var failoverTimeout = run.Subject.Info?.FailoverTimeout;
        return step.Down > RestartTime
            || (next is not null && (next.After ?? TimeSpan.Zero) <= down)
            || run.Cluster.Observers.Failures.State.Planned?.At < simulator.Now + down
            || (failoverTimeout > 0 && failoverTimeout < down.TotalSeconds);
    }

    private void OnStop(ManualStop stop)
    {
        var delay = run.Now - _phaseBegan;
        if (run.Subject.IsDisturbed && delay > StoryVerdict.UsualDelay)
        {
            _unverified = $"that it survives a restart {SpanText.Rough(delay)} sooner, as recorded";
            run.Notes.Unverified.Add(_unverified);
            if (Moment != _momentAsked)
            {
                _missed = $"you stopped the framework {SpanText.Rough(delay)} too late for this "
                    + "failure; replay again, or run the export";
            }
        }

        _askedStops.Add(stop.Sequence);
        Begin(Phase.StaysDown);
        _stopped?.SetResult(LineOutcome.Done);
    }

    private void Begin(Phase phase)
    {
        _phase = phase;
        _phaseBegan = run.Now;
    }
}
