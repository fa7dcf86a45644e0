namespace MesosMock.Tests.Combinations;

/// <summary>What a <see cref="DesignedFramework"/> knows of one run. It is the law's oracle. All
/// times are seconds since the start.</summary>
internal sealed class OwnAccount
{
    /// <summary>When it first left its design; null if it has not.</summary>
    public double? ErredAt
    {
        get => field ?? HarmedAt;
        set;
    }

    /// <summary>From when its harm is certain; null if it is not.</summary>
    public double? HarmedAt { get; set; }

    /// <summary>When a pool has shrunk without a KILL, by not replacing lost tasks; null if it has
    /// not. To the master it has given them up.</summary>
    public double? ShrankQuietlyAt { get; set; }

    /// <summary>When its queue had finished its start: each place has taken a second job. Null if
    /// it has not.</summary>
    public double? FlowsSince { get; set; }

    /// <summary>When it first declined an offer; null if it has not.</summary>
    public double? DeclinesSince { get; set; }

    /// <summary>Its services after each change, the oldest first.</summary>
    public List<ServiceCounts> Counts { get; } = [new(0, [], [], IsStarting: true)];

    /// <summary>When it has launched or killed a task to scale or to upgrade.</summary>
    public List<double> Changes { get; } = [];

    /// <summary>When it has lost a task or its stream.</summary>
    public List<double> Losses { get; } = [];

    public ServiceCounts CountsAt(double moment) =>
        Counts.FindLast(counts => counts.At <= moment) ?? Counts[0];

    public override string ToString() =>
        $"erred at: {ErredAt}; harmed at: {HarmedAt}; losses at: {string.Join(' ', Losses)}; "
        + $"tasks: {string.Join(", ", Counts.Skip(1))}";
}

/// <summary>The services of a framework at a moment.</summary>
/// <param name="At">The moment.</param>
/// <param name="Tasks">For each app, how many tasks it has that are neither away nor unhealthy.
/// </param>
/// <param name="Meant">For each app, how many it has by design.</param>
/// <param name="IsStarting">Whether it had yet to launch tasks of its start or its growth.</param>
internal sealed record ServiceCounts(double At, int[] Tasks, int[] Meant, bool IsStarting)
{
    public bool IsAsMeant => Tasks.SequenceEqual(Meant);

    public bool HasSurplus => Tasks.Sum() > Meant.Sum();

    public bool IsLike(ServiceCounts other) => IsStarting == other.IsStarting
        && Tasks.SequenceEqual(other.Tasks) && Meant.SequenceEqual(other.Meant);

    public override string ToString() =>
        $"{string.Join('+', Tasks)} of {string.Join('+', Meant)} at {At}";
}
