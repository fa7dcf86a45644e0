using System.Buffers;
using BenchmarkDotNet.Attributes;

namespace MesosMock.Benchmarks.Simulator;

/// <summary>Benchmarks a remote console's snapshots: sending the first one, sending the next after
/// a launch, and decoding the first.</summary>
[MemoryDiagnoser]
public class ViewSending
{
    private readonly ArrayBufferWriter<byte> _first = new(1 << 20);
    private readonly SnapshotWriter _writer = new();
    private BenchCluster _cluster = new(1);

    /// <summary>The number of running tasks in the benchmark's cluster.</summary>
    [Params(1000, 200_000)]
    public int Tasks { get; set; }

    [GlobalSetup]
    public void Setup()
    {
        _cluster = new(10_000, running: TimeSpan.FromDays(1));
        _cluster.Fill(Tasks);
        foreach (var piece in _writer.Write(new() { View = _cluster.TakeView() }))
        {
            _first.Write(piece.Span);
        }

        System.Console.WriteLine($"// {Tasks} tasks: {_first.WrittenCount} bytes");
    }

    [Benchmark(Description = "the first view")]
    public int First() => Write(new());

    [Benchmark(Description = "the view after one launch")]
    public int Next()
    {
        _cluster.Launch(1);
        return Write(_writer);
    }

    [Benchmark(Description = "reading the first view")]
    public int Read()
    {
        var snapshots = new List<ClusterSnapshot>();
        new SnapshotReader().Read(_first.WrittenSpan, snapshots);
        return snapshots.Count;
    }

    private int Write(SnapshotWriter writer)
    {
        var bytes = 0;
        foreach (var piece in writer.Write(new() { View = _cluster.TakeView() }))
        {
            bytes += piece.Length;
        }

        return bytes;
    }
}
