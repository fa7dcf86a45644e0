using BenchmarkDotNet.Attributes;

namespace MesosMock.Benchmarks.Simulator;

/// <summary>Benchmarks a task's whole life in the simulator alone: launch, three updates, three
/// acknowledgements.</summary>
[MemoryDiagnoser]
public class TaskLife
{
    private const int Tasks = 1000;

    private BenchCluster _cluster = new(1);

    /// <summary>Size of the cluster; what a task costs must not depend on it.</summary>
    [Params(10, 1000, 10_000)]
    public int Agents { get; set; }

    /// <summary>Whether a journal is kept, as a server does.</summary>
    [Params(false, true)]
    public bool HasJournal { get; set; }

    [GlobalSetup]
    public void Setup() => _cluster = new(
        Agents, HasJournal ? new JournalStore(100_000, null, TimeProvider.System) : null);

    [Benchmark(OperationsPerInvoke = Tasks)]
    public long Launch_and_acknowledge_to_the_end()
    {
        for (var i = 0; i < Tasks; i++)
        {
            _cluster.Launch(1);
        }

        return _cluster.Ended == _cluster.Launched
            ? _cluster.Ended
            : throw new InvalidOperationException($"only {_cluster.Ended} tasks ended");
    }
}
