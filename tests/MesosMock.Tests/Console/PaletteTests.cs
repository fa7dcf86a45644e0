namespace MesosMock.Tests.Console;

/// <summary>When the command palette searches the cluster.</summary>
public sealed class PaletteTests
{
    [Fact]
    public void The_palette_searches_the_cluster_only_when_the_first_two_words_change()
    {
        List<string> searches = [];
        var palette = new Palette([], Find, _ => new("status", ""), history: [], run: _ => { });
        string[] texts = ["a", "ab", "ab ", "ab c", "ab c d", "ab c de", "a"];

        var counts = Array.ConvertAll(texts, CountRowsFor);

        Assert.Equal(["ab", "ab c"], searches);
        Assert.Equal([0, 1, 1, 1, 1, 1, 0], counts);

        int CountRowsFor(string text)
        {
            palette.Type(text);
            return palette.Count;
        }

        IEnumerable<PaletteEntry> Find(string words)
        {
            searches.Add(words);
            return [new(words, "a task")];
        }
    }
}
