namespace MesosMock.TestSupport;

/// <summary>Texts made of characters that are special in action lines, shells, TOML and
/// JSON.</summary>
internal static class AwkwardTexts
{
    public const int Seed = 51;

    private static readonly string[] Pieces =
    [
        "\"", "'", " ", "  ", "\t", "\n", "(", ")", "{", "}", "=", ":", ",", "--", "#", "\\", "a",
        "é😀", "all", "task:x", "marked", "for", "{\"exit-code\":3}", "'b'", "\"c\"", "error(5)",
        "{task}", "%20", "\u00a0",
    ];

    /// <summary>An endless, deterministic sequence of texts with special characters. The first has
    /// leading and trailing spaces.</summary>
    public static IEnumerable<string> Generate()
    {
        yield return $" {string.Concat(Pieces.Except(["\n", "\t"]))} ";

        var random = new Random(Seed);
        while (true)
        {
            yield return string.Concat(random.GetItems(Pieces, random.Next(1, 5)));
        }
    }

    /// <summary>The texts that can be typed into a single-line field.</summary>
    public static IEnumerable<string> GenerateLines() =>
        Generate().Where(text => !text.Any(char.IsControl));
}
