using System.Buffers;
using MesosMock.Protocol.V1.Master;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Tests.Server;

/// <summary>Tests large operator API responses, which are serialized item by item.</summary>
public sealed class LargeAnswerTests
{
    private static readonly CallType[] Asked =
    [
        CallType.GetState, CallType.GetTasks, CallType.GetExecutors, CallType.GetFrameworks,
        CallType.GetAgents,
    ];

    public static IEnumerable<object[]> Answers =>
        from asked in Asked
        from format in Enum.GetValues<WireFormat>()
        from tasks in (int[])[0, 1, 300]
        select new object[] { asked, format, tasks };

    [SampledTheory(5)]
    [MemberData(nameof(Answers))]
    internal async Task A_response_written_item_by_item_equals_one_written_at_once(
        CallType asked, WireFormat format, int tasks)
    {
        var view = new ClusterView(ClusterWith(tasks).Simulator);

        await AssertSameAsync(asked, view, format);
    }

    [SampledTheory(2)]
    [InlineData(WireFormat.Json, 0)]
    [InlineData(WireFormat.Json, 300)]
    [InlineData(WireFormat.Json, 8_000)]
    [InlineData(WireFormat.Protobuf, 0)]
    [InlineData(WireFormat.Protobuf, 300)]
    [InlineData(WireFormat.Protobuf, 8_000)]
    internal async Task The_operator_SUBSCRIBED_event_is_one_record_written_in_megabyte_pieces(
        WireFormat format, int tasks)
    {
        var view = new ClusterView(ClusterWith(tasks).Simulator);
        using var expected = RecordBuffer.Take();
        WireCodec.Write(OperatorEvents.Subscribed(view, format), format, expected);
        var pieces = new List<byte[]>();

        var size = await new SnapshotRecord(view, format, new(null)).WriteAsync(piece =>
        {
            pieces.Add(piece.ToArray());
            return Task.CompletedTask;
        });

        Assert.Equal(
            expected.Frame().ToArray(), pieces.SelectMany(piece => piece).ToArray());
        Assert.Equal(expected.Frame().Length, size);
        Assert.Equal((size - 1) / RecordPieces.PieceMax, pieces.Count - 1);
    }

    [Fact]
    public void A_large_cluster_snapshot_is_prepared_over_several_loop_turns_and_only_once()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 1000));
        cluster.Subscribe();

        Assert.InRange(CountTurns(cluster, between: () => { }), 3, 10);
        Assert.Equal(1, CountTurns(cluster, between: () => { }));
    }

    [Fact]
    public void Preparing_a_snapshot_finishes_even_if_all_agents_change_between_loop_turns()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 1000));

        Assert.InRange(CountTurns(cluster, between: () => cluster.Subscribe()), 3, 10);
    }

    private static async Task AssertSameAsync(CallType asked, ClusterView view, WireFormat format)
    {
        var expected = new ArrayBufferWriter<byte>();
        WireCodec.Write(OperatorAnswers.Of(asked, view, format), format, expected);
        using var actual = new MemoryStream();
        var context = new DefaultHttpContext();
        context.Response.Body = actual;

        await OperatorEndpoint.SendAsync(
            context, asked, LargeAnswers.Of(asked, view, format)!, format);

        await context.Response.BodyWriter.CompleteAsync();
        Assert.Equal(expected.WrittenMemory.ToArray(), actual.ToArray());
    }

    private static int CountTurns(TestCluster cluster, Action between)
    {
        var command = new Command.PrepareView();
        var turns = 1;
        for (; turns < 20 && cluster.Apply(command) != CallReply.Done; turns++)
        {
            between();
        }

        return turns;
    }

    private static TestCluster ClusterWith(int tasks)
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2));
        var framework = cluster.Subscribe("demo", ["dev"]);
        framework.Accept(framework.Offers.First(), TestFramework.LaunchOf(
            [.. Enumerable.Range(0, tasks).Select(number => TestFramework.TaskOf(
                framework.Offers.First(), $"t-{number}", "cpus:0.001;mem:1"))]));
        cluster.Advance(2);
        cluster.Subscribe("gone").Close();
        return cluster;
    }
}
