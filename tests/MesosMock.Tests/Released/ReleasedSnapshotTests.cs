using System.Text;

namespace MesosMock.Tests.Released;

/// <summary>
/// A console and a mock of different releases. Each <c>snapshots.bin</c> holds three answers of a
/// released mock to <c>GET console</c>: empty, with two frameworks, and after several actions.
/// </summary>
public sealed class ReleasedSnapshotTests
{
    public static TheoryData<string> Releases => [.. ReleasedFiles.With("snapshots.bin")];

    [Theory]
    [MemberData(nameof(Releases))]
    public void The_cluster_state_is_read_from_console_snapshots_of_earlier_releases(string release)
    {
        var view = Read(release)[^1].View;

        Assert.Equal(7UL, view.Options.Seed);
        Assert.Equal(new ClockState(5, true), view.Clock);
        Assert.Equal(["demo", "careless"], view.Frameworks.Select(one => one.Info.Name));
        Assert.Equal([false, false, false, true], view.AllAgents.Select(one => one.IsPartitioned));
        Assert.NotNull(view.AllAgents[2].Drain);

        var task = Assert.Single(view.Frameworks[1].Tasks);
        Assert.Equal(("job-1", "dev"), (task.Id.Value, task.Role));
        Assert.Equal(view.AllAgents[0].Id, task.AgentId);
        Assert.Equal(("kill.lost", 0.5), (view.Faults[0].FaultId, view.Faults[0].Probability));
        Assert.Equal("to demo", view.HeldMessages[0].Way);
        Assert.Contains("CALL-STREAM-ID", view.Lint.Findings.Select(one => one.Rule));
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void Traffic_and_journal_are_read_from_console_snapshots_of_earlier_releases(
        string release)
    {
        var snapshots = Read(release);

        Assert.Contains(
            snapshots.SelectMany(one => one.Traffic),
            record => record is { IsCall: true, Path: "/api/v1/scheduler", Status: 400 });
        Assert.Contains(
            snapshots.SelectMany(one => one.Journal),
            entry => entry is { Kind: JournalKind.Event, Task: "web-1.2", State: "TASK_FAILED" });
    }

    [Fact]
    public void Stories_are_read_from_old_console_snapshots_that_contain_them()
    {
        var before = Read(ReleasedFiles.Second)[^1].View.Stories;
        var stories = Read(ReleasedFiles.Third)[^1].View.Stories;

        Assert.Empty(before);
        var story = Assert.Single(stories, one => one.Line == "tasks force task:web-1 FAILED");
        Assert.Equal("task web-1.2 forced to TASK_FAILED", story.Effect);
        Assert.Contains("told demo: web-1.2 FAILED", story.Steps.Select(step => step.Text));
        Assert.Contains("no harm, 4 of 4 running", stories.Select(one => one.End));
    }

    [Fact]
    public void Scheduler_process_and_breakpoints_are_read_if_an_old_snapshot_has_them()
    {
        var before = Read(ReleasedFiles.Third)[^1].View;
        var view = Read(ReleasedFiles.Fourth)[^1].View;

        Assert.Null(before.Scheduler);
        Assert.NotNull(view.Scheduler);
        Assert.Contains("mesosmock demo-framework", view.Scheduler.Command);
        Assert.Contains("waiting", view.Scheduler.Output.Select(line => line.Text));
        Assert.Single(view.Breaks?.Breakpoints ?? []);
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void Console_snapshots_of_earlier_releases_survive_a_round_trip(string release)
    {
        var snapshots = Read(release);
        var journey = new Journey();

        Assert.NotEmpty(snapshots);
        Assert.All(snapshots, sent => Assert.Null(Difference.Find(sent, journey.Send(sent))));
    }

    /// <summary>A console of an earlier release reads a snapshot's properties by position, and
    /// skips those that follow.</summary>
    [Theory]
    [MemberData(nameof(Releases))]
    public void Console_snapshots_keep_every_property_of_earlier_releases_in_its_place(
        string release)
    {
        var released = PropertiesIn(BytesOf(release));
        var writer = new SnapshotWriter();

        var today = Read(release).SelectMany(writer.Write).SelectMany(piece => piece.ToArray());

        Assert.NotEmpty(released);
        Assert.Empty(released.Except(PropertiesIn([.. today])));
        Assert.Equal(1, SnapshotWriter.Format);
    }

    private static byte[] BytesOf(string release) =>
        File.ReadAllBytes(ReleasedFiles.PathOf(release, "snapshots.bin"));

    private static List<ClusterSnapshot> Read(string release)
    {
        var bytes = BytesOf(release);
        var reader = new SnapshotReader();
        var snapshots = new List<ClusterSnapshot>();

        Assert.Equal(bytes.Length, reader.Read(bytes, snapshots));
        Assert.Empty(reader.Unknown);
        return snapshots;
    }

    /// <summary>The property names that a snapshot writer sends before the first object of each
    /// type.</summary>
    private static List<string> PropertiesIn(byte[] bytes)
    {
        var properties = new List<string>();
        using var input = new BinaryReader(new MemoryStream(bytes));
        while (input.BaseStream.Position < bytes.Length)
        {
            var record = TransferRecord.Read(input.ReadBytes(TransferRecord.HeadSize));
            if (record.Kind != TransferRecord.Names)
            {
                input.BaseStream.Position += record.Length;
                continue;
            }

            var count = ReadSize(input);
            for (var i = 0; i < count; i++)
            {
                var name = Encoding.UTF8.GetString(input.ReadBytes(ReadSize(input)));
                properties.Add($"shape {record.Number}, place {i}: {name}");
            }
        }

        return properties;
    }

    // Drops the lowest bit, which is the sign in ZigZag encoding.
    private static int ReadSize(BinaryReader input) => input.Read7BitEncodedInt() >> 1;
}
