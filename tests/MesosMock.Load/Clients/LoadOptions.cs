namespace MesosMock.Load.Clients;

/// <summary>The options of a load test.</summary>
internal sealed record LoadOptions
{
    public int Frameworks { get; init; } = 1;

    public int TasksPerOffer { get; init; } = 1;

    /// <summary>The most unfinished tasks of a framework; at this limit it holds its offers.
    /// Default 1, which measures latency without queueing.</summary>
    public int InFlightMax { get; init; } = 1;

    public int Connections { get; init; } = 1;

    public bool Acknowledges { get; init; } = true;

    /// <summary>Whether all offers are declined instead of accepted.</summary>
    public bool Declines { get; init; }

    public int OperatorSubscribers { get; init; }

    /// <summary>Whether there is an extra subscriber that never reads.</summary>
    public bool HasStalledReader { get; init; }

    /// <summary>Prefix of the task ids. The mock is configured to keep tasks named
    /// <see cref="RunningName"/> running.</summary>
    public string TaskName { get; init; } = "brief";

    /// <summary>The number of tasks that a framework launches before it wants no more
    /// offers.</summary>
    public long TasksMax { get; init; } = long.MaxValue;

    public double TasksPerSecond { get; init; } = double.PositiveInfinity;

    /// <summary>The interval at which a rate-limited framework launches its next batch of
    /// tasks.</summary>
    public TimeSpan Pace { get; init; } = TimeSpan.FromMilliseconds(10);

    /// <summary>Whether connections repeat a DECLINE that names no offer, instead of launching
    /// tasks.</summary>
    public bool RepeatsCall { get; init; }

    /// <summary>Prefix of the ids of tasks that run for days.</summary>
    public const string RunningName = "running";

    /// <summary>Whether tasks count as done once they are running.</summary>
    public bool TasksRunOn => TaskName == RunningName;
}
