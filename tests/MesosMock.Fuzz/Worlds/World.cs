using MesosMock.Observing.Lint;
using MesosMock.Simulation.Journal;

namespace MesosMock.Fuzz.Worlds;

/// <summary>The fuzzed cluster, and what its clients know of it.</summary>
internal sealed class World(ClusterOptions options, IJournal? journal)
{
    public ClusterOptions Options { get; } = options;

    public ObservedCluster Cluster { get; } =
        new(options, new Instant(17_000_000_000_000_000), journal);

    public Simulator Simulator => Cluster.Simulator;

    public bool IsFinite => Options.Capacity == CapacityMode.Finite;

    public IEnumerable<Framework> Frameworks => Simulator.FrameworkTable.Known;

    public IEnumerable<Agent> Agents => Simulator.AgentTable.All;

    /// <summary>Advances the linter's real time; the linter must not fail, whatever it has
    /// seen.</summary>
    public void PassRealTime(TimeSpan span)
    {
        if (Cluster.Observers.Linter is not { } linter)
        {
            return;
        }

        for (var left = span; left > TimeSpan.Zero; left -= Linter.TickInterval)
        {
            linter.Now += Linter.TickInterval;
            linter.Tick(_ => false);
        }

        _ = linter.TakeNews();
    }

    /// <summary>Whether a framework exists only inside the simulator, which emits nothing for
    /// it.</summary>
    public static bool IsPhantom(Framework framework) =>
        framework.StreamId?.StartsWith("phantom-", StringComparison.Ordinal) == true;

    public static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new BrokenInvariantException(message);
        }
    }
}

/// <summary>The simulator broke an invariant.</summary>
internal sealed class BrokenInvariantException(string message) : Exception(message);
