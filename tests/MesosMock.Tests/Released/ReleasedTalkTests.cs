namespace MesosMock.Tests.Released;

/// <summary>The talks that people keep from earlier releases.</summary>
public sealed class ReleasedTalkTests
{
    private const string Talk = "samples/talk.toml";

    public static TheoryData<string> Releases => [.. ReleasedFiles.ThatChanged(Talk)];

    [Theory]
    [MemberData(nameof(Releases))]
    public async Task A_talk_of_an_earlier_release_opens_with_each_of_its_texts(string release)
    {
        var path = ReleasedFiles.PathOf(release, Talk);
        var texts = File.ReadLines(path).Count(line => line.Split(" = ")[0] == "say");

        var answer = await CommandLineHarness.InvokeAsync(["demo", "--large", "--script", path]);

        Assert.Equal("", answer.Error);
        Assert.Equal(texts, answer.Started!.Console.Script!.Steps.Count);
    }
}
