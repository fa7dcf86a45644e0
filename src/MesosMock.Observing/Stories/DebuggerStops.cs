namespace MesosMock.Observing.Stories;

/// <summary>A time in which the tested framework stood still, as at a breakpoint.</summary>
internal sealed record DebuggerStop(Instant From, Instant Until)
{
    /// <summary>How much of the time between two moments the framework stood still.</summary>
    public static TimeSpan Sum(IEnumerable<DebuggerStop> stops, Instant from, Instant until)
    {
        var overlaps = stops.Select(stop => Durations.Min(stop.Until - from, until - from)
            - Durations.Max(stop.From - from, TimeSpan.Zero));
        return TimeSpan.FromTicks(overlaps.Sum(overlap => Math.Max(overlap.Ticks, 0)));
    }
}

/// <summary>Keeps the silences of the tested framework that are over, so that an export can leave
/// them out of its pauses.</summary>
internal sealed class DebuggerStops(Observers observers, Judges judges)
{
    // Older stops stay in the pauses of an export.
    private const int KeptMax = 128;

    private static readonly TimeSpan PollPause = TimeSpan.FromMilliseconds(250);

    private TimeSpan _nextPollAt;
    private Silence? _present;
    private Silence? _absence;

    /// <summary>The oldest first. A list is never changed, so snapshots share it.</summary>
    public IReadOnlyList<DebuggerStop> All { get; private set; } = [];

    public bool IsStanding => _present is not null;

    private IClusterFacts Cluster => observers.Cluster;

    public void Update()
    {
        var now = observers.RealTime.Now;
        if (now < _nextPollAt || judges.Tested is not { } framework)
        {
            return;
        }

        _nextPollAt = now + PollPause;

        // A breakpoint in the reconnect path leaves no stream that could be silent.
        var staysAway =
            judges.TestedJudge is { Problem.Kind: ProblemKind.NotSubscribed, Doubt: null }
            && observers.ManualStops.Last is not { Return: null };
        _absence = staysAway ? _absence ?? new(now, Cluster.Now) : null;
        var silence = observers.Silences.Find(framework) ?? _absence;
        if (_present is { } over && over != silence)
        {
            All = [.. All.TakeLast(KeptMax - 1), new(over.Began, silence?.Began ?? Cluster.Now)];
            _present = null;
        }

        if (now - silence?.Since >= StoryVerdict.UsualDelay && StandsStill(framework))
        {
            _present = silence;
        }
    }

    /// <summary>A framework that owes no answer may be waiting by its design, as for a backoff.
    /// </summary>
    private bool StandsStill(Framework framework) =>
        observers.TimeLimits.AreOff || observers.Silences.IsAsked(framework);
}
