namespace MesosMock.Tests.Released;

/// <summary>
/// Records that people keep, as for a bug that they reported. The record of failures has every
/// fault and every ratio of its release in it.
/// </summary>
public sealed class ReleasedRecordTests
{
    [Theory]
    [InlineData(ReleasedFiles.First, "record.jsonl", 143)]
    [InlineData(ReleasedFiles.First, "record-of-failures.jsonl", 93)]
    [InlineData(ReleasedFiles.Second, "record.jsonl", 99)]
    public void A_record_replays_to_its_end(string release, string file, long commands)
    {
        using var record = File.OpenRead(ReleasedFiles.PathOf(release, file));

        var result = Replay.Run(record);

        // A version that has corrected a result says so, and may differ.
        Assert.True(result.IsOfOtherVersion || result.Difference is null, $"{result.Difference}");
        Assert.True(result.IsOfOtherVersion || release != ReleasedFiles.First);
        Assert.False(result.IsCutShort);
        Assert.Equal(commands, result.Commands);
    }
}
