using System.Buffers;
using MesosMock.Protocol.V1.Master;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Tests.Server;

/// <summary>Answers that are written item by item.</summary>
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

    [Theory]
    [MemberData(nameof(Answers))]
    public async Task Written_item_by_item_it_is_the_same(
        CallType asked, WireFormat format, int tasks)
    {
        var view = new ClusterView(ClusterWith(tasks).Simulator);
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

    [Theory]
    [InlineData(WireFormat.Json, 0)]
    [InlineData(WireFormat.Json, 300)]
    [InlineData(WireFormat.Json, 8_000)]
    [InlineData(WireFormat.Protobuf, 0)]
    [InlineData(WireFormat.Protobuf, 300)]
    [InlineData(WireFormat.Protobuf, 8_000)]
    public async Task The_first_record_of_a_stream_is_one_record_in_pieces_of_a_megabyte(
        WireFormat format, int tasks)
    {
        var view = new ClusterView(ClusterWith(tasks).Simulator);
        using var expected = RecordBuffer.Take();
        WireCodec.Write(OperatorEvents.Subscribed(view, format), format, expected);
        var pieces = new List<byte[]>();

        var size = await new SnapshotRecord(view, format).WriteAsync(piece =>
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
    public void A_large_snapshot_is_prepared_in_several_turns_and_only_once()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 1000));
        cluster.Subscribe();
        var effects = cluster.Effects.Count;

        var replies = Enumerable.Range(0, 10)
            .Select(_ => cluster.Apply(new Command.PrepareView())).ToArray();

        Assert.Equal([CallReply.Accepted, CallReply.Accepted], replies[..2]);
        Assert.Equal([CallReply.Done, CallReply.Done], replies[^2..]);
        Assert.Equal(effects, cluster.Effects.Count);
        Assert.Equal(1000, cluster.Cluster.View.Agents.Sum(agent => agent.Offers.Count));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(7)]
    [InlineData(300)]
    public void What_equal_tasks_use_is_their_sum(int tasks)
    {
        var used = ClusterWith(tasks).Cluster.View.Frameworks[0].Used;

        Assert.Equal((tasks / 1000.0, (double)tasks), (used.Cpus, used.Mem));
    }

    [Fact]
    public void Statuses_count_as_unacknowledged_until_they_are_or_their_stream_ends()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2));
        var framework = cluster.Subscribe(TestCluster.InfoOf("demo") with { FailoverTimeout = 60 });
        framework.Acknowledges = false;
        framework.Launch(framework.Offers.First(), "a");
        framework.Launch(framework.Offers.Last(), "b");
        cluster.Advance(30);
        Assert.Equal(2, cluster.Cluster.CountUnacknowledged(framework.StreamId));

        for (var state = 0; state < 3; state++)
        {
            framework.Acknowledge(framework.Updates.Last(status => status.TaskId.Value == "a"));
        }

        Assert.Equal(1, cluster.Cluster.CountUnacknowledged(framework.StreamId));

        framework.Close();
        Assert.Equal(0, framework.Record.Unacknowledged);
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
