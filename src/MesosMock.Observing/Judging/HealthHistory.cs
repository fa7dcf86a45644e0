namespace MesosMock.Observing.Judging;

/// <summary>
/// All that a judge has seen of one framework, as values. Of equal polls in a row it keeps the
/// first and the last, so its size follows the number of changes.
/// </summary>
internal sealed class HealthHistory
{
    /// <summary>The most polls that are kept.</summary>
    public const int PollsMax = 4_000;

    private readonly List<Poll> _polls = [];

    /// <summary>The polls, the oldest first.</summary>
    public IReadOnlyList<Poll> Polls => _polls;

    /// <summary>The newest poll; null before the first.</summary>
    public Poll? Last => _polls is [.., var last] ? last : null;

    /// <summary>How long the framework has been healthy and unchanged at the next poll, without the
    /// time in which it or the mock stood still.</summary>
    public TimeSpan FindCalm(Poll next)
    {
        if (next.IsUnhealthy)
        {
            return TimeSpan.Zero;
        }

        if (next.HasChanged || Last is not { IsUnhealthy: false } last)
        {
            return next.Calm;
        }

        return Durations.Max(next.Calm, last.Calm + (next.At - last.At) - next.Lost);
    }

    public void Add(Poll poll)
    {
        var hasChanged = poll.HasChanged && !poll.IsUnhealthy;
        poll = poll with { Calm = FindCalm(poll), HasChanged = hasChanged };
        if (_polls is [.., var first, var last] && last.Repeats(first) && poll.Repeats(last))
        {
            // A limit runs out while the first poll holds, and some work may be back by then.
            _polls[^2] = last.Problem is null ? first : first with { Problem = last.Problem };
            _polls[^1] = poll;
            return;
        }

        if (_polls.Count == PollsMax)
        {
            MakeRoom();
        }

        _polls.Add(poll);
    }

    public HealthHistory Copy()
    {
        var copy = new HealthHistory();
        copy._polls.AddRange(_polls);
        return copy;
    }

    /// <summary>The polls from a moment on. The first one is the state at that moment. What a poll
    /// has found holds until the next one, so it is repeated right before that. A verdict then does
    /// not depend on how often the judge has polled.</summary>
    public IEnumerable<Poll> Since(TimeSpan start)
    {
        var first = Math.Max(0, _polls.FindLastIndex(poll => poll.At <= start));
        Poll? before = null;
        foreach (var poll in _polls.Skip(first))
        {
            if (before is null)
            {
                before = poll.At < start ? poll.HeldUntil(start, TimeSpan.Zero) : poll;
                yield return before;
                continue;
            }

            var justBefore = Durations.Max(before.At, poll.At - TimeSpan.FromTicks(1));
            var held = before.HeldUntil(justBefore, poll.Lost) with { Stall = poll.Stall };

            // The judge looks for a flood only once the calm time is over, so it began earlier.
            var isFlood = poll.Problem is { Kind: ProblemKind.CallFlood };
            yield return isFlood ? held with { Calm = before.Calm } : held;
            before = poll;
            yield return poll with { Lost = TimeSpan.Zero, Stall = TimeSpan.Zero };
        }
    }

    /// <summary>Thins out the polls of a framework that keeps changing. Dropping them would drop
    /// the time that has counted towards a limit, and a wait might never end.</summary>
    private void MakeRoom()
    {
        var kept = new List<Poll> { _polls[0] };
        var hasMerged = true;
        foreach (var poll in _polls.Skip(1))
        {
            var before = kept[^1];
            var isUnsteady = before.Problem is not null || before.Calm < before.CalmNeeded;
            hasMerged = !hasMerged && isUnsteady && before.Problem is not { IsFinal: true };
            if (!hasMerged)
            {
                kept.Add(poll);
                continue;
            }

            kept[^1] = poll with
            {
                Lost = before.Lost + poll.Lost,
                Stall = before.Stall + poll.Stall,
                RestartsLimit = before.RestartsLimit || poll.RestartsLimit,
            };
        }

        _polls.Clear();
        _polls.AddRange(kept.TakeLast(PollsMax * 3 / 4));
    }
}

/// <summary>What a judge has seen at one moment, and what has happened since its last poll.
/// </summary>
/// <param name="At">Real time, without the stalls of the mock.</param>
internal sealed record Poll(TimeSpan At)
{
    // The real time of a planned step is computed at each poll, and so differs a little.
    private static readonly TimeSpan DueTimeError = TimeSpan.FromSeconds(1);

    /// <summary>The framework's name.</summary>
    public string Framework { get; init; } = "";

    /// <summary>Why the framework is not steady; null if it is, or only lacks calm time.</summary>
    public Problem? Problem { get; init; }

    /// <summary>Why the framework is not to blame if it is not steady; null if it is.</summary>
    public Doubt? Doubt { get; init; }

    /// <summary>Whether the stream or the tasks have changed, or a failure has taken a step. The
    /// calm time then begins anew.</summary>
    public bool HasChanged { get; init; }

    /// <summary>Whether the time limit begins anew: the counts of the condition <c>healthy</c> have
    /// done so, or an upgrade has taken a step.</summary>
    public bool RestartsLimit { get; init; }

    /// <summary>The time since the last poll in which the framework or the mock could not
    /// run.</summary>
    public TimeSpan Lost { get; init; }

    /// <summary>How long the mock has stalled since the last poll, beyond <see cref="Lost"/>.
    /// </summary>
    public TimeSpan Stall { get; init; }

    /// <summary>The calm time so far. The history works it out; a judge may give a lower bound.
    /// </summary>
    public TimeSpan Calm { get; init; }

    public TimeSpan CalmNeeded { get; init; }

    public bool HasStatedHealth { get; init; }

    public FailureState Failures { get; init; } = FailureState.None;

    /// <summary>When the planned step of <see cref="Failures"/> comes, on the scale of
    /// <see cref="At"/>; null without one, and while the cluster's time stands still.</summary>
    public TimeSpan? StepDueAt { get; init; }

    /// <summary>The linter's newest error about the framework; null for none.</summary>
    public LintError? LintError { get; init; }

    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified { get; init; } = [];

    /// <inheritdoc cref="Judgement.Differences"/>
    public IReadOnlyList<Problem> Differences { get; init; } = [];

    /// <inheritdoc cref="Judge.PatienceLeft"/>
    public TimeSpan PatienceLeft { get; init; }

    /// <inheritdoc cref="JobJudge.IsWatching"/>
    public bool WatchesJobs { get; init; }

    /// <inheritdoc cref="JobJudge.LacksExitCode"/>
    public bool LacksExitCode { get; init; }

    /// <inheritdoc cref="Judge.HasEnded"/>
    public bool HasEnded { get; init; }

    /// <summary>The call whose absence will be an error of the linter, in words; null for none.
    /// </summary>
    public string? OwedCall { get; init; }

    /// <summary>Whether the framework has a problem that ends its calm time. A verdict that only
    /// waits for evidence, such as the next result of a probe, does not.</summary>
    public bool IsUnhealthy => Problem is { Kind: not ProblemKind.RecentChange };

    /// <summary>The problem of a healthy framework whose calm time is not over.</summary>
    public Problem LackOfCalm => new(ProblemKind.RecentChange, Framework)
    {
        Found = Calm.TotalSeconds,
        Expected = CalmNeeded.TotalSeconds,
        Detail = HasStatedHealth
            ? $"it has not stayed healthy for {SpanText.Rough(CalmNeeded)}"
            : "",
    };

    /// <summary>What a later poll would have found if nothing had happened.</summary>
    /// <param name="moment">The time of the later poll.</param>
    /// <param name="lost">The time until then in which the framework could not run.</param>
    public Poll HeldUntil(TimeSpan moment, TimeSpan lost) => this with
    {
        At = moment,
        Calm = IsUnhealthy ? TimeSpan.Zero : Calm + (moment - At) - lost,
        Lost = lost,
        Stall = TimeSpan.Zero,
        HasChanged = false,
        RestartsLimit = false,
    };

    /// <summary>Whether nothing that a verdict depends on has happened since an earlier poll.
    /// </summary>
    public bool Repeats(Poll earlier)
    {
        var hasEvent = HasChanged || RestartsLimit || Lost + Stall > TimeSpan.Zero;
        var hasOtherCalm = !IsUnhealthy && Calm != earlier.Calm + (At - earlier.At);
        var hasMovedStep = (StepDueAt - earlier.StepDueAt)?.Duration() > DueTimeError;
        return !hasEvent && !hasOtherCalm && !hasMovedStep
            && KindOfProblem() == earlier.KindOfProblem()
            && Doubt?.Kind == earlier.Doubt?.Kind
            && Problem?.AtWorst?.Kind == earlier.Problem?.AtWorst?.Kind
            && Differences.Select(KeyOf).SequenceEqual(earlier.Differences.Select(KeyOf))
            && WatchesJobs == earlier.WatchesJobs
            && LacksExitCode == earlier.LacksExitCode
            && HasEnded == earlier.HasEnded
            && (OwedCall is null) == (earlier.OwedCall is null)
            && CalmNeeded == earlier.CalmNeeded
            && Failures == earlier.Failures
            && StepDueAt.HasValue == earlier.StepDueAt.HasValue
            && LintError == earlier.LintError
            && Unverified.SequenceEqual(earlier.Unverified);
    }

    private static (ProblemKind, string) KeyOf(Problem difference) =>
        (difference.Kind, difference.App);

    private (ProblemKind Kind, bool IsFinal, Guess Guess)? KindOfProblem() =>
        Problem is { } problem ? (problem.Kind, problem.IsFinal, problem.Guess) : null;
}

/// <summary>An error of the linter.</summary>
/// <param name="Entry">The newest journal entry that shows the error.</param>
/// <param name="Rule">The rule's id.</param>
/// <param name="Message">What the framework did.</param>
internal sealed record LintError(long Entry, string Rule, string Message);
