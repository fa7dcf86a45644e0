namespace MesosMock.Load.Clients;

/// <summary>A histogram of latencies in buckets of 3 %, from a microsecond to an hour. One thread
/// records.</summary>
internal sealed class Latencies
{
    private const double Growth = 1.03;
    private const int Buckets = 750;

    private readonly long[] _counts = new long[Buckets];

    public long Count => _counts.Sum();

    public void Record(TimeSpan time)
    {
        var microseconds = Math.Max(time.TotalMicroseconds, 1);
        _counts[Math.Min((int)(Math.Log(microseconds) / Math.Log(Growth)), Buckets - 1)]++;
    }

    public void Add(Latencies other)
    {
        for (var i = 0; i < Buckets; i++)
        {
            _counts[i] += other._counts[i];
        }
    }

    /// <summary>A percentile of the recorded latencies.</summary>
    /// <param name="share">From 0 to 1.</param>
    /// <returns>Milliseconds; not a number if nothing was recorded.</returns>
    public double Milliseconds(double share)
    {
        var wanted = share * Count;
        var seen = 0L;
        for (var i = 0; i < Buckets; i++)
        {
            seen += _counts[i];
            if (seen > 0 && seen >= wanted)
            {
                return Math.Pow(Growth, i + 0.5) / 1000;
            }
        }

        return double.NaN;
    }

    /// <summary>The median and the 99th percentile, in milliseconds.</summary>
    public override string ToString() => $"{Milliseconds(0.5):0.00}, {Milliseconds(0.99):0.00}";
}

/// <summary>Times from ACCEPT to a task's first and to its last update.</summary>
internal sealed class LaunchTimes
{
    public Latencies First { get; } = new();

    public Latencies Last { get; } = new();

    public void Add(LaunchTimes other)
    {
        First.Add(other.First);
        Last.Add(other.Last);
    }
}
