using System.Buffers;
using BenchmarkDotNet.Attributes;

namespace MesosMock.Benchmarks.Simulator;

/// <summary>Benchmarks how long a state query blocks the simulator. Launches wait only while the
/// snapshot is taken; the response is written from it outside the simulator.</summary>
[MemoryDiagnoser]
public class ViewTaking
{
    private readonly ArrayBufferWriter<byte> _output = new(1 << 20);
    private BenchCluster _cluster = new(1);

    /// <summary>How many tasks run while the cluster snapshot is taken.</summary>
    [Params(1000, 10_000, 100_000)]
    public int Tasks { get; set; }

    [GlobalSetup]
    public void Setup()
    {
        _cluster = new(10_000, running: TimeSpan.FromDays(1));
        _cluster.Fill(Tasks);
        _cluster.TakeView();
    }

    [Benchmark(Description = "view after one launch")]
    public object After_one_change()
    {
        _cluster.Launch(1);
        return _cluster.TakeView();
    }

    [Benchmark(Description = "all tasks written as JSON, outside the simulator")]
    public int Written()
    {
        var view = _cluster.TakeView();
        var bytes = 0;
        foreach (var framework in view.Frameworks)
        {
            foreach (var task in framework.Tasks)
            {
                _output.ResetWrittenCount();
                WireCodec.Write(task.Record, WireFormat.Json, _output);
                bytes += _output.WrittenCount;
            }
        }

        return bytes;
    }
}
