using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Transfer;

/// <summary>Tests what each snapshot sends to a console in another process.</summary>
public sealed class SnapshotTests
{
    private readonly Journey _journey = new();

    [Fact]
    public void Unchanged_snapshot_data_is_not_sent_again_and_stays_the_same_object()
    {
        var cluster = Crowd(tasks: 2000);
        var first = _journey.Send(new() { View = cluster.Cluster.View });
        var all = _journey.Bytes;

        cluster.Apply(new Command.Act("tasks force task(t-7) RUNNING"));
        var second = _journey.Send(new() { View = cluster.Cluster.View });

        var (before, after) = (first.View.Frameworks[0].Tasks, second.View.Frameworks[0].Tasks);
        Assert.Equal(2000, after.Count);
        Assert.Equal(["t-7"], after.Except(before).Select(task => task.Id.Value));
        Assert.Same(after[5], second.View.FindAgent(after[5].AgentId)!.Tasks
            .Single(task => task.Id == after[5].Id));
        Assert.True(_journey.Bytes * 40 < all, $"{_journey.Bytes} of {all} bytes");
    }

    [Fact]
    public void The_snapshot_of_a_large_cluster_is_sent_to_a_console_in_small_pieces()
    {
        var cluster = Crowd(tasks: 2000);

        var sizes = new SnapshotWriter().Write(new() { View = cluster.Cluster.View })
            .Select(piece => piece.Length).ToArray();

        Assert.True(sizes.Length > 5, $"{sizes.Length} pieces");
        Assert.All(sizes, size => Assert.InRange(size, 1, 200_000));
    }

    [Fact]
    public void Calls_events_and_journal_entries_reach_a_remote_console_unchanged()
    {
        var journal = new KeptJournal();
        var cluster = new TestCluster(journal: journal);
        var framework = cluster.Subscribe("demo", ["dev"]);
        framework.Acknowledges = true;
        framework.Launch(framework.Offers.First(), "t");
        cluster.Advance(7);
        var snapshot = new ClusterSnapshot
        {
            View = cluster.Cluster.View,

            // A journal entry's operations and task names are not sent to remote consoles: only
            // wait conditions read them, and those run in the mock.
            Journal =
            [
                .. journal.Entries.Select(entry =>
                    entry with { Operations = default, TaskName = null, LaunchedNames = default }),
            ],
            Totals = new(1, 2, 3),
            TrafficMissed = 5,
            Traffic =
            [
                .. framework.Events.Select(one => RecordOf(new TrafficMessage.ToScheduler(one))),
                RecordOf(new TrafficMessage.OfScheduler(new() { Type = CallType.Revive })),
                RecordOf(new TrafficMessage.OfOperator(
                    new() { Type = MesosMock.Protocol.V1.Master.CallType.GetAgents })),
                RecordOf(new TrafficMessage.ToOperator(
                    new() { Type = MesosMock.Protocol.V1.Master.EventType.Heartbeat })),
                RecordOf(new TrafficMessage.Snapshot(new ClusterView(cluster.Simulator))),
                RecordOf(null),
            ],
        };

        var came = _journey.Send(snapshot);

        Assert.NotEmpty(snapshot.Journal);
        Assert.Null(Difference.Find(snapshot, came));
        Assert.Equal(
            snapshot.Traffic.Select(record => TextOf(record.Message)),
            came.Traffic.Select(record => TextOf(record.Message)));
    }

    [Theory]
    [InlineData("offers withhold agent(S1)")]
    [InlineData("agents partition agent(S1) --return-after 9s")]
    [InlineData("agents drain agent(S1) --grace 3s")]
    [InlineData("agents deactivate agent(S1)")]
    [InlineData("frameworks no-offers framework(demo)")]
    [InlineData("frameworks disconnect framework(demo)")]
    [InlineData("ratio set failed=0.25 next_state=uniform(1s,9s) for 30s")]
    [InlineData("tasks stick task(t-1) --for 30s")]
    [InlineData("fault add agent.black-hole --target agent(S1) --probability 0.5")]
    [InlineData("expect set apps.a.replicas=per-agent apps.b.replicas=0 run_for.t-*=9s")]
    [InlineData("time speed 3x")]
    [InlineData("time pause")]
    [InlineData("master failover")]
    public void The_effect_of_an_action_shows_in_the_next_snapshot_for_a_remote_console(string line)
    {
        var cluster = Crowd(tasks: 40);
        var before = cluster.Cluster.View;
        _ = _journey.Send(new() { View = before });

        Assert.Equal(200, cluster.Apply(new Command.Act(line)).Status);
        cluster.Advance(0);
        var after = cluster.Cluster.View;
        var came = _journey.Send(new() { View = after });

        Assert.NotNull(Difference.Find(before, after));
        Assert.Null(Difference.Find(after, came.View));
    }

    [Fact]
    public void Each_kind_of_story_reaches_a_remote_console()
    {
        var cluster = new HandRun().Cluster;
        string[] lines = ["heal", "ratio reset", "agents kill agent(S1)", "agents heal agent(S1)"];
        Assert.All(lines, line => Assert.True(cluster.Apply(new Command.Act(line)).IsSuccess));

        var came = _journey.Send(new() { View = cluster.View });

        Assert.Equal(
            [StoryKind.Heal, StoryKind.Repair, StoryKind.Disturbance, StoryKind.Step],
            came.View?.Stories.Select(story => story.Kind));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_played_scenario_reaches_a_remote_console_also_without_a_process(bool hasProcess)
    {
        var cluster = Crowd(tasks: 4).Cluster;
        var watch = cluster.Observers.Scheduler;
        watch.Update(hasProcess ? new("demo") : null);
        watch.Played = new("a story", "");

        var came = _journey.Send(new() { View = cluster.View }).View;

        Assert.Equal("a story", came?.Played?.Title);
        Assert.Equal(hasProcess, came?.Scheduler is not null);
        Assert.Same(watch.TakeSnapshot(), watch.TakeSnapshot());
    }

    [Fact]
    public void Lint_findings_reach_a_remote_console_intact_and_again_when_they_change()
    {
        var cluster = new TestCluster(journal: new KeptJournal());
        _ = cluster.Cluster.Observers.StartLinter(new() { Ignore = ["*@other"] });
        TestFramework[] frameworks = [cluster.Subscribe("demo"), cluster.Subscribe("other")];

        for (var count = 1; count <= 2; count++)
        {
            Array.ForEach(frameworks, framework => cluster.Apply(new Command.Scheduler(
                null, new() { Type = CallType.Revive, FrameworkId = framework.Id })));
            var sent = cluster.Cluster.View;
            var came = _journey.Send(new() { View = sent }).View;

            Assert.Null(Difference.Find(sent.Lint, came.Lint));
            Assert.Equal(
                [(count, false, 1), (count, true, 1)],
                came.Lint.Findings.Select(
                    one => ((int)one.Count, one.IsIgnored, one.Evidence.Count)));
        }
    }

    [Fact]
    public void A_remote_console_refuses_bytes_that_are_not_a_cluster_snapshot()
    {
        var reader = new SnapshotReader();

        Assert.Throws<FormatException>(() => reader.Read("HTTP/1.1 200 OK\r\n\r\n"u8, []));
    }

    [Theory]
    [InlineData(-1, "a record is too short")]
    [InlineData(1, "a record is too long")]
    public void A_remote_console_refuses_a_record_with_other_properties(int surplus, string reason)
    {
        var sent = new SnapshotWriter().Write(new() { View = new TestCluster().Cluster.View })
            .SelectMany(piece => piece.ToArray()).ToArray();
        var first = TransferRecord.Read(sent);
        var content = sent.AsSpan(TransferRecord.HeadSize, first.Length + surplus);
        var changed = new ByteBuffer();
        TransferRecord.Write(first.Kind, first.Number, content, changed);

        var error = Assert.Throws<FormatException>(
            () => new SnapshotReader().Read(changed.Span, []));

        Assert.Equal(reason, error.Message);
    }

    private static TestCluster Crowd(int tasks)
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 20));
        var framework = cluster.Subscribe("demo", ["dev"]);
        var offers = framework.Offers.ToArray();
        for (var i = 0; i < offers.Length; i++)
        {
            framework.Accept(offers[i], TestFramework.LaunchOf(
            [
                .. Enumerable.Range(0, tasks / offers.Length).Select(number =>
                    TestFramework.TaskOf(
                        offers[i], $"t-{number * offers.Length + i}", "cpus:0.01;mem:1")),
            ]));
        }

        return cluster;
    }

    private static TrafficRecord RecordOf(TrafficMessage? message) => new()
    {
        Sequence = 7,
        Missed = 1,
        Time = DateTimeOffset.UnixEpoch.AddDays(7),
        IsCall = true,
        Path = "/api/v1/scheduler",
        StreamId = "stream",
        Framework = "demo",
        Format = WireFormat.Protobuf,
        Size = 12,
        Status = 202,
        Answer = "so be it",
        Latency = TimeSpan.FromMilliseconds(3),
        Headers = [new("Accept", "*/*")],
        Body = new byte[] { 1, 2, 3 },
        Message = message,
        Interference = new(default, new(3, "update.lost")),
        Method = "PUT",
        Target = "/api/v1/scheduler?a=1",
        Note = new(RequestNoteKind.Misspelt, "cause", "remedy") { StreamId = "stream" },
    };

    private static string? TextOf(TrafficMessage? message) => message is null
        ? null
        : message.Describe().Text + Convert.ToHexString(message.Encode(WireFormat.Json));
}
