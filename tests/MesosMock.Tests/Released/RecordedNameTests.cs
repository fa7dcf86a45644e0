using System.Text;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Released;

/// <summary>The names of simulator commands, their fields and effects must not change, since
/// <c>--record</c> files and their digests contain them.</summary>
public sealed class RecordedNameTests
{
    [Fact]
    public void Every_command_in_a_recording_keeps_the_format_of_the_first_release()
    {
        var released = ReleasedFiles.Read(ReleasedFiles.First, "commands.jsonl");
        using var source = new MemoryStream(Encoding.UTF8.GetBytes(
            "{\"format\":2,\"start\":0,\"cluster\":{}}\n" + released));
        using var reader = new RecordReader(source);
        using var copy = new MemoryStream();
        using var log = new CommandLog(new LineFile(copy, Assert.Fail));

        _ = reader.ReadHeader();
        while (reader.ReadLine() is { Command: { } command } line)
        {
            log.Write(line.At, command);
        }

        log.Flush();

        Assert.Equal(released, Encoding.UTF8.GetString(copy.ToArray()));
    }

    [Fact]
    public void Every_reply_has_the_same_replay_digest_as_in_earlier_releases()
    {
        using var digest = new RunDigest();
        ReplyContent[] contents =
        [
            new ReplyContent.Refusal(new(404, "m", ["n"])),
            new ReplyContent.Spoilt(ReplySpoil.None, TimeSpan.Zero, TimeSpan.FromSeconds(1), true),
            new ReplyContent.Spoilt(ReplySpoil.Hang),
            new ReplyContent.Spoilt(ReplySpoil.Reset),
        ];

        foreach (var content in contents)
        {
            digest.Add(new CallReply(400, "b", content));
        }

        Assert.Equal("f990166602510842", digest.Current);
    }

    [Fact]
    public void Every_cluster_effect_has_the_same_replay_digest_as_in_earlier_releases()
    {
        var effects = new Dictionary<string, Effect[]>
        {
            ["0819213c0b085039"] = [new Effect.AskBeforeSubscribe(true)],
            ["ace4df735824795f"] =
            [
                new Effect.Cut("s", StreamCut.Rst), new Effect.Cut("s", StreamCut.Fin),
                new Effect.Cut("s", StreamCut.MidRecord),
            ],
            ["e63dd259021bff33"] = [new Effect.EndStream("s")],
            ["36ef16c0edfbedb5"] = Moments(
                FaultMoment.Armed, FaultMoment.Fired, FaultMoment.WouldFire,
                FaultMoment.Disarmed, FaultMoment.Healed, FaultMoment.Expired),
            ["af86bcaa10e35827"] =
            [
                new Effect.Note(NoteLevel.Information, "x") { Agent = "a", IsOfMaster = true },
                new Effect.Note(NoteLevel.Warning, "x") { Framework = "f" },
            ],
            ["f1692fe0d02cfa32"] = [new Effect.Publish(new())],
            ["67fe42f244d96ea2"] = [new Effect.RecordJournal("f")],
            ["c6857249a48e25e0"] =
            [
                new Effect.SaveRatios([new("k", new RatioValue.Share(1), new RatioValue.Share(0))]),
            ],
            ["e38467c345f5abd7"] = [new Effect.Send("s", new() { Type = EventType.Heartbeat })],
            ["579c5c7e3166b965"] = Damages(
                RecordDamageKind.WrongLength, RecordDamageKind.LengthNotDigits,
                RecordDamageKind.BrokenBody, RecordDamageKind.BrokenText,
                RecordDamageKind.BitFlip, RecordDamageKind.Truncated,
                RecordDamageKind.UnknownField, RecordDamageKind.NullField,
                RecordDamageKind.UnknownType),
            ["08e69170f292bf4c"] = [new Effect.SetClock(new(2, true))],
            ["6e1a3d628f026bce"] = Shapes(
                StreamSplit.None, StreamSplit.Bytes, StreamSplit.Random,
                StreamSplit.InsideLength, StreamSplit.InsideUtf8),
            ["c8a066c00fdb62a3"] = [new Effect.SkipTime(TimeSpan.FromSeconds(1))],
            ["dab254a6eacd7fec"] = [new Effect.Snapshot("s", new TestCluster().Cluster.View)],
        };

        Assert.All(effects, one => Assert.Equal(one.Key, DigestOf(one.Value)));
    }

    private static string DigestOf(Effect[] effects)
    {
        using var digest = new RunDigest();
        foreach (var effect in effects)
        {
            digest.Add(effect);
        }

        return digest.Current;
    }

    private static Effect[] Moments(params FaultMoment[] moments) =>
        [.. moments.Select(moment => new Effect.Fault(1, "f", moment, "s"))];

    private static Effect[] Damages(params RecordDamageKind[] kinds) =>
        [.. kinds.Select(kind => new Effect.SendDamaged("s", new(), new(kind, 0.5) { Bytes = 1 }))];

    private static Effect[] Shapes(params StreamSplit[] splits) =>
        [.. splits.Select(split => new Effect.Shape("s", new() { Split = split }))];
}
