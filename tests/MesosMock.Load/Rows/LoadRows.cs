using MesosMock.Load.Clients;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Rows;

/// <summary>The rows of the load-test table, and the load of each.</summary>
internal static class LoadRows
{
    private static readonly TargetOptions Small = new() { Agents = 100 };
    private static readonly TargetOptions Middle = new() { Agents = 1000 };
    private static readonly TargetOptions Large = new() { Agents = 10_000 };

    /// <summary>A load with one task in flight per framework, which measures latency without
    /// queueing.</summary>
    private static readonly LoadOptions Sequential = new();

    /// <summary>A load with ten tasks per ACCEPT and a thousand tasks in flight.</summary>
    public static LoadOptions Life { get; } = new()
    {
        TasksPerOffer = 10,
        InFlightMax = 1000,
        Connections = 4,
    };

    /// <summary>All rows of the load-test table, in order.</summary>
    public static IReadOnlyList<LoadRow> All { get; } =
    [
        new("sequential-1", LoadUnit.Task, Large, Sequential),
        new("sequential-10", LoadUnit.Task, Large, Sequential with { Frameworks = 10 }),
        new("sequential-50", LoadUnit.Task, Large, Sequential with { Frameworks = 50 }),
        new("batch", LoadUnit.Task, Middle, Life with
        {
            TasksPerOffer = 100,
            InFlightMax = 10_000,
        })
        { ComesInWaves = true },
        new("singles", LoadUnit.Task, Large, Life with { TasksPerOffer = 1 }),
        new("life", LoadUnit.Task, Small, Life),
        Relaxed("relaxed-1", 1),
        Relaxed("relaxed-10", 10),
        Relaxed("relaxed-50", 50),
        new("fan-out", LoadUnit.Event, Small, Life with { OperatorSubscribers = 10 }),
        new("fan-out-stalled", LoadUnit.Event, Small, Life with
        {
            OperatorSubscribers = 10,
            HasStalledReader = true,
        }),
        new(
            "offers",
            LoadUnit.Offer,
            Large with { AllocationInterval = TimeSpan.FromSeconds(1) },
            new() { Declines = true, Frameworks = 10 })
        { ComesInWaves = true },
        Calls("calls-4", 4),
        Calls("calls-32", 32),
    ];

    /// <summary>No framework acknowledges updates, and the mock is configured not to wait for
    /// acknowledgements.</summary>
    private static LoadRow Relaxed(string name, int frameworks) => new(
        name,
        LoadUnit.Task,
        Large with { RequiresAcknowledgement = false },
        Sequential with { Frameworks = frameworks, Acknowledges = false });

    private static LoadRow Calls(string name, int connections) => new(
        name,
        LoadUnit.Call,
        new() { AllocationInterval = TimeSpan.FromSeconds(1) },
        new() { RepeatsCall = true, Connections = connections });
}

/// <summary>One row of the table: a load, and how the servers are set up for it.</summary>
internal sealed record LoadRow(string Name, LoadUnit Unit, TargetOptions Target, LoadOptions Load)
{
    /// <summary>Whether this load's units arrive in bursts: about once a second, ten thousand at a
    /// time.</summary>
    public bool ComesInWaves { get; init; }

    /// <summary>Benchmarks a bursty load for longer, so that one extra burst does not skew the
    /// measured rate.</summary>
    public RunLength Fit(RunLength length) =>
        ComesInWaves ? length with { Measured = 4 * length.Measured } : length;
}

/// <summary>The unit in which a load is counted.</summary>
internal enum LoadUnit
{
    /// <summary>Throughput is counted in tasks that ended.</summary>
    Task,

    /// <summary>Throughput is counted in task events that operators received.</summary>
    Event,

    /// <summary>Throughput is counted in offers that a framework received.</summary>
    Offer,

    Call,
}
