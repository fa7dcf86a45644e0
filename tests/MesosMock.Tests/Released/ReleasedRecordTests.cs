namespace MesosMock.Tests.Released;

/// <summary>Tests <c>--record</c> files that users keep from earlier releases, for example for a
/// bug report. The recording of failures uses every fault and every ratio of its release.</summary>
public sealed class ReleasedRecordTests
{
    public static TheoryData<string> Records =>
    [
        .. from release in ReleasedFiles.All
           from name in ReleasedFiles.NamesIn(release, "record")
           select $"{release}/{name}",
    ];

    [SampledTheory(4)]
    [MemberData(nameof(Records))]
    public void A_stored_record_replays_to_its_end(string path)
    {
        var lines = File.ReadAllLines(Path.Combine(ReleasedFiles.Root, path));

        var result = Run(lines);

        // The first line is the header, and the last one marks the end.
        Assert.Equal(lines.Length - 2, result.Commands);
        Assert.False(result.IsCutShort);
    }

    [Fact]
    public void A_record_of_format_2_is_compared_by_count_only()
    {
        var result = Run(LinesOfFormat2());

        Assert.True(result.IsOfOtherVersion);
        Assert.False(result.HasDigests);
        Assert.Null(result.Difference);
    }

    [Fact]
    public void Another_count_in_a_record_of_format_2_is_a_difference_that_ends_nothing()
    {
        var lines = LinesOfFormat2();
        lines[9] = lines[9].Replace("\"effects\":", "\"effects\":9", StringComparison.Ordinal);

        var result = Run(lines);

        Assert.Equal(9, result.Difference?.Line);
        Assert.Equal(lines.Length - 2, result.Commands);
    }

    private static string[] LinesOfFormat2() =>
        File.ReadAllLines(ReleasedFiles.PathOf("76fc905", "record.jsonl"));

    private static ReplayResult Run(string[] lines)
    {
        using var record =
            new MemoryStream(System.Text.Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        return Replay.Run(record);
    }
}
