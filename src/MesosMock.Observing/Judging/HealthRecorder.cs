namespace MesosMock.Observing.Judging;

/// <summary>Writes one judge's polls into its history, and tells the judge from that history how
/// long the framework has been calm.</summary>
internal sealed class HealthRecorder(HealthHistory history, Observers observers)
{
    private readonly PollSource _source = new(observers);
    private readonly QueueTime _queue = new();
    private long _steps = observers.Failures.Steps;
    private long _countRestarts = observers.Health?.Restarts ?? 0;
    private TimeSpan _assumedCalm;
    private bool _hasChanged;
    private Problem? _lackOfCalm;

    // The poll that is under way.
    private Poll _poll = new(TimeSpan.Zero);

    public HealthHistory History => history;

    /// <inheritdoc cref="PollSource.Now"/>
    public TimeSpan Now => _source.Now;

    /// <summary>Whether a failure has begun, and the framework has not been steady since its last
    /// step.</summary>
    public bool IsInFailure { get; private set; }

    /// <summary>The time since the last poll, if nothing has hindered the framework in it.
    /// </summary>
    public TimeSpan Unhindered =>
        history.Last is { Doubt: null, Problem: not { Damage: Damage.Dead } } ? Ran : TimeSpan.Zero;

    /// <summary>The time since the last poll in which the framework and the mock could run.
    /// </summary>
    public TimeSpan Ran => history.Last is { } last
        ? Durations.Max(TimeSpan.Zero, _poll.At - last.At - _poll.Lost)
        : TimeSpan.Zero;

    /// <inheritdoc cref="PollSource.Skip"/>
    public void Skip(TimeSpan span) => _source.Skip(span);

    public void OnAction() => IsInFailure = true;

    /// <summary>Restarts the calm time at the next poll that is written.</summary>
    public void OnChange()
    {
        _hasChanged = true;
        _assumedCalm = TimeSpan.Zero;
    }

    /// <summary>Lets the time limit begin anew at the poll that is under way.</summary>
    public void RestartLimit() => _poll = _poll with { RestartsLimit = true };

    /// <summary>Counts time before the next poll as calm, which the polls do not show.</summary>
    public void AssumeCalm(TimeSpan calm) => _assumedCalm = calm;

    /// <returns>Whether a failure has taken a step since the last poll.</returns>
    public bool BeginPoll()
    {
        var restarts = observers.Health?.Restarts ?? 0;
        _poll = _source.Take() with { RestartsLimit = restarts != _countRestarts };
        _countRestarts = restarts;
        _lackOfCalm = null;

        var steps = observers.Failures.Steps;
        var hasStepped = steps != _steps;
        _steps = steps;
        IsInFailure |= hasStepped;
        return hasStepped;
    }

    /// <returns>Null if a framework that is healthy now has been calm for long enough.</returns>
    public Problem? FindLackOfCalm(TimeSpan needed, Judge judge)
    {
        _poll = Describe(judge) with { CalmNeeded = needed };
        _lackOfCalm = history.FindCalm(_poll) < needed ? _poll.LackOfCalm : null;
        return _lackOfCalm;
    }

    /// <summary>Ends the poll with what the judge has found.</summary>
    public void Write(Judge judge)
    {
        if (_queue.Track(judge))
        {
            RestartLimit();
        }

        var isSteady = judge.Problem is null;
        history.Add(Describe(judge) with
        {
            Problem = ReferenceEquals(judge.Problem, _lackOfCalm) ? null : judge.Problem,
            Doubt = judge.Doubt,
            LintError = _source.FindLintError(judge.Framework.Info.Name),
            Unverified = isSteady ? judge.Evidence.OfLastPass : [],
            Differences = judge.Differences,
            PatienceLeft = judge.PatienceLeft,
            WatchesJobs = judge.Jobs.IsWatching,
            LacksExitCode = judge.Jobs.LacksExitCode,
            HasEnded = judge.HasEnded,
            OwedCall = isSteady ? FindOwedCall(judge.Framework) : null,
        });
        _hasChanged = false;
        _assumedCalm = TimeSpan.Zero;
        IsInFailure &= !isSteady || _poll.StepDueAt is not null;
    }

    private string? FindOwedCall(Framework framework) =>
        observers.Linter?.Find(framework.Id)?.FindOwed().FirstOrDefault(owed => owed.IsError)?.Text;

    private Poll Describe(Judge judge) => _poll with
    {
        Framework = judge.Framework.Info.Name,
        HasStatedHealth = judge.HasStatedHealth,
        HasChanged = _hasChanged,
        Calm = _assumedCalm,
    };
}
