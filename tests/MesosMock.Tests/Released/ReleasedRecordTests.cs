namespace MesosMock.Tests.Released;

/// <summary>Tests <c>--record</c> files that users keep from earlier releases, for example for a
/// bug report. The recording of failures uses every fault and every ratio of its release.</summary>
public sealed class ReleasedRecordTests
{
    public static TheoryData<string> RecentReleases =>
        [.. ReleasedFiles.All.SkipWhile(release => release != ReleasedFiles.Fifth).Skip(1)];

    [SampledTheory(1)]
    [MemberData(nameof(RecentReleases))]
    public void A_recording_of_a_recent_release_replays_without_a_difference(string release)
    {
        var lines = ReleasedFiles.Read(release, "record.jsonl").TrimEnd().Split('\n');

        var result = Run(release, "record.jsonl");

        Assert.Null(result.Difference);
        Assert.False(result.IsCutShort);

        // The first line is the header, and the last one marks the end.
        Assert.Equal(lines.Length - 2, result.Commands);
    }

    /// <summary>The tasks of this recording have UUIDs, by which that release drew their failures.
    /// Its <c>undo</c> has a journal number from before ratios had an entry.</summary>
    [Fact]
    public void A_recording_with_random_task_ids_replays_with_the_draws_of_its_release()
    {
        var result = Run(ReleasedFiles.Fifth, "record-of-random-ids.jsonl");

        Assert.Null(result.Difference);
        Assert.True(result.IsOfOtherVersion);
        Assert.False(result.IsCutShort);
    }

    /// <summary>
    /// Behaviour has been corrected since the release, so the records' own digests cannot match.
    /// These are the digests of today's replay. Change one only together with
    /// <c>RecordJson.BehaviourVersion</c>.
    /// </summary>
    [SampledTheory(1)]
    [InlineData(ReleasedFiles.First, "record.jsonl", 143, 2, "21df7b64952e65c5")]
    [InlineData(ReleasedFiles.First, "record-of-failures.jsonl", 93, 3, "e3cac07dca23bd3b")]
    [InlineData(ReleasedFiles.Second, "record.jsonl", 99, 2, "066605ff1bb0f18a")]
    [InlineData(ReleasedFiles.Third, "record.jsonl", 100, 66, "6b9b8f737137635f")]
    [InlineData(ReleasedFiles.Fourth, "record.jsonl", 98, 61, "9b31b9fd23ae73a5")]
    [InlineData(ReleasedFiles.Fifth, "record.jsonl", 95, 61, "914e6f70b259c58e")]
    public void A_recording_of_an_older_release_replays_to_its_end_with_a_known_result(
        string release, string file, long commands, int differentLine, string digest)
    {
        var result = Run(release, file);

        Assert.True(result.IsOfOtherVersion);
        Assert.False(result.IsCutShort);
        Assert.Equal(commands, result.Commands);
        Assert.Equal(differentLine, result.Difference?.Line);
        Assert.Equal(digest, result.Digest);
    }

    private static ReplayResult Run(string release, string file)
    {
        using var record = File.OpenRead(ReleasedFiles.PathOf(release, file));
        return Replay.Run(record);
    }
}
