using System.IO.Pipelines;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Tests.Server;

/// <summary>Tests an operator's stream that ends before its client has read the whole initial
/// snapshot.</summary>
public sealed class OperatorStreamEndTests
{
    [Fact]
    public async Task An_operator_stream_client_that_disconnects_is_not_reported_as_slow() =>
        Assert.Equal(StreamEnd.ByClient, await EndInSnapshotAsync(StreamEnd.ByClient));

    [Fact]
    public async Task An_operator_stream_that_the_master_ends_mid_snapshot_is_dropped_as_slow() =>
        Assert.Equal(StreamEnd.BehindBound, await EndInSnapshotAsync(StreamEnd.ByMaster));

    private static async Task<StreamEnd> EndInSnapshotAsync(StreamEnd end)
    {
        var pipe = new Pipe(new(pauseWriterThreshold: 2, resumeWriterThreshold: 1));
        using var stream = new OperatorStream(
            "stream",
            WireFormat.Json,
            new RecordOutput(pipe.Writer, isChunked: true),
            new(TimeSpan.FromSeconds(15), 2, new FakeTimeProvider(), new(), NullLogger.Instance));
        stream.Begin(new TestCluster(TestCluster.Options()).Cluster.View);
        stream.Pump()!.Execute();
        _ = await pipe.Reader.ReadAsync();

        stream.Finish(end);

        return await stream.Ended;
    }
}
