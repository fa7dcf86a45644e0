namespace MesosMock.Observing.Judging;

/// <summary>The calls that a framework has made in the last few seconds.</summary>
internal sealed class CallRate
{
    // A framework floods the master if it calls at this multiple of its usual rate, plus a margin
    // in calls per second.
    private const int FloodFactor = 5;
    private const int FloodMargin = 5;

    public static readonly TimeSpan Window = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(100);

    private readonly Queue<(TimeSpan Time, long Calls)> _samples = new();
    private TimeSpan _sampledAt;

    /// <summary>The framework's current number of calls per second.</summary>
    public double Current { get; private set; }

    /// <summary>Calls per second when the framework was steady.</summary>
    public double Usual { get; set; }

    /// <returns>Null unless the framework floods the master.</returns>
    public Problem? FindFlood(string framework) => Current > (FloodFactor * Usual) + FloodMargin
        ? new(ProblemKind.CallFlood, framework) { Found = Current, Expected = Usual }
        : null;

    /// <summary>Estimates a usual rate that was not measured: the framework's average, plus one
    /// call a second for each replica.</summary>
    public void EstimateUsual(long calls, TimeSpan age, int replicas) =>
        Usual = (calls / Durations.Max(age, Window).TotalSeconds) + replicas;

    public void Sample(TimeSpan now, long calls)
    {
        while (_samples.TryPeek(out var oldest) && now - oldest.Time > Window)
        {
            _samples.Dequeue();
        }

        if (_samples.Count == 0 || now - _sampledAt >= SampleInterval)
        {
            _samples.Enqueue((now, calls));
            _sampledAt = now;
        }

        // Clamp at 0: the call count restarts when the master creates a new object for the
        // framework.
        var recentCalls = Math.Max(0, calls - _samples.Peek().Calls);
        Current = recentCalls / Window.TotalSeconds;
    }
}
