namespace MesosMock.Observing.Judging;

/// <summary>Facts about a framework that only the part of the mock that started its process
/// knows.</summary>
internal sealed record HostFacts
{
    public static HostFacts Unknown { get; } = new();

    /// <summary>Whether the framework runs as a process that the mock supervises.</summary>
    public bool HasProcess { get; init; }

    /// <summary>Whether a scenario has killed or paused the framework's process for now.</summary>
    public bool IsStopped { get; init; }

    /// <summary>Whether the caller excludes the time of the cluster's current pause, so that the
    /// period for which the framework must stay healthy need not restart.</summary>
    public bool SkipsStop { get; init; }

    /// <summary>Whether another framework may still take this one's place in the test, so that no
    /// problem of it is final.</summary>
    public bool MayBeReplaced { get; init; }

    /// <summary>The exit code of the framework's process; null unless it has exited by
    /// itself.</summary>
    public int? ExitCode { get; init; }
}

/// <summary>Real time, in which a framework runs. The simulator's host reports it before each turn.
/// Only observers read it, so it does not affect the simulation.</summary>
internal sealed class RealTime(Observers observers)
{
    private const int HeartbeatsMissed = 2;

    private static readonly TimeSpan StandstillMin = TimeSpan.FromSeconds(15);

    private TimeSpan? _now;
    private TimeSpan _stalledWithinNow;

    /// <summary>The real time for which the mock has run, excluding stalls. It is the simulated
    /// time if nothing reports real time.</summary>
    public TimeSpan Now
    {
        get => _now ?? (observers.Cluster.Now - observers.Cluster.Started);
        set => _now = value;
    }

    /// <summary>The part of <see cref="Now"/> in which the framework waited for a processor or
    /// for a busy mock, or was suspended from outside.</summary>
    public TimeSpan Starved { get; set; }

    /// <summary>The part of <see cref="Now"/> in which the framework or the mock may not have run.
    /// </summary>
    public TimeSpan Lost => Starved + _stalledWithinNow;

    /// <summary>The total real time in which the mock's process was stalled or suspended.</summary>
    public TimeSpan Stalled { get; private set; }

    /// <summary>The total time of those stalls of the mock that were long enough for a framework to
    /// react to.</summary>
    public TimeSpan Standstill { get; private set; }

    /// <summary>Records a long turn of the cluster's loop, in which no call was answered. That does
    /// not count against the framework of a large cluster, where such turns add up.</summary>
    public void OnLongTurn(TimeSpan length)
    {
        if (observers.Pauses.IsClusterLarge)
        {
            Starved += length;
        }
    }

    /// <summary>Records a stall of the mock's process, whose length is left out of
    /// <see cref="Now"/>.</summary>
    /// <param name="length">How long the mock has certainly not run.</param>
    /// <param name="unknown">The time before that, in which the stall may already have begun.
    /// </param>
    public void OnStall(TimeSpan length, TimeSpan unknown = default)
    {
        _stalledWithinNow += unknown;
        Stalled += length;
        if (length >= StandstillMin
            || length >= HeartbeatsMissed * observers.Cluster.Options.HeartbeatInterval)
        {
            Standstill += length;
        }
    }
}
