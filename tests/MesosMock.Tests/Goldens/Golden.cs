using System.Runtime.CompilerServices;

namespace MesosMock.Tests.Goldens;

/// <summary>
/// Compares text with a file that is kept beside this one. <c>MESOSMOCK_REWRITE=1</c> writes the
/// files anew instead; a changed file belongs into a commit that says why it changed.
/// </summary>
internal static class Golden
{
    public const string RewriteVariable = "MESOSMOCK_REWRITE";

    /// <summary>Writes a generated file if the golden files are being regenerated.</summary>
    public static void Rewrite(string path, string text)
    {
        if (Environment.GetEnvironmentVariable(RewriteVariable) != "1")
        {
            return;
        }

        Assert.True(MayRewrite(path), $"{path} is a released file, and is never rewritten");
        _ = Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    /// <summary>Whether a file lies outside the releases.</summary>
    public static bool MayRewrite(string path) =>
        !Path.GetFullPath(path).StartsWith(ReleasedFiles.Root, StringComparison.Ordinal);

    /// <summary>Compares a text with its golden file, and names the first line that
    /// differs.</summary>
    /// <param name="name">The file's path below this folder.</param>
    /// <param name="actual">The code's current output; ends with a line feed.</param>
    public static void Verify(string name, string actual)
    {
        var path = Path.Combine(Folder(), name);
        Rewrite(path, actual);

        Assert.True(File.Exists(path), $"{name} is missing; {RewriteVariable}=1 writes it");
        var expected = File.ReadAllText(path).ReplaceLineEndings("\n").Split('\n');
        var lines = actual.Split('\n');
        for (var i = 0; i < Math.Min(expected.Length, lines.Length); i++)
        {
            Assert.True(
                expected[i] == lines[i],
                $"{name}:{i + 1}\n  expected {expected[i]}\n  actual   {lines[i]}");
        }

        Assert.Equal(expected.Length, lines.Length);
    }

    /// <summary>Compares a text with the generated part of a page, which stands between
    /// <c>&lt;!-- NAME --&gt;</c> and <c>&lt;!-- end of NAME --&gt;</c>.</summary>
    /// <param name="page">The page's path in the checkout.</param>
    /// <param name="name">The name of the part.</param>
    /// <param name="actual">The code's current output; ends with a line feed.</param>
    public static void VerifyPart(string page, string name, string actual)
    {
        var path = Path.Combine(Checkout.Root, page);
        var text = File.ReadAllText(path).ReplaceLineEndings("\n");
        var begin = $"<!-- {name} -->\n";
        Assert.Contains(begin, text);
        var start = text.IndexOf(begin, StringComparison.Ordinal) + begin.Length;
        var end = text.IndexOf($"<!-- end of {name} -->", StringComparison.Ordinal);
        var expected = text[..start] + actual.ReplaceLineEndings("\n") + text[end..];
        Rewrite(path, expected);

        Assert.Equal(expected, File.ReadAllText(path).ReplaceLineEndings("\n"));
    }

    /// <summary>The lines of a golden file that is never regenerated, since it holds facts about
    /// Mesos itself.</summary>
    /// <param name="name">The file's path below this folder.</param>
    /// <returns>The lines, without the empty ones.</returns>
    public static IReadOnlyList<string> Lines(string name) =>
    [
        .. File.ReadLines(Path.Combine(Folder(), name)).Where(line => line.Length > 0),
    ];

    private static string Folder([CallerFilePath] string path = "") =>
        Path.GetDirectoryName(path)!;
}
