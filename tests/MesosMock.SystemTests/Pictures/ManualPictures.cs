using System.Text.RegularExpressions;
using System.Xml.Linq;
using MesosMock.SystemTests.Page;
using MesosMock.SystemTests.Terminal;

namespace MesosMock.SystemTests.Pictures;

/// <summary>Takes the manual's screenshots of the running program. MESOSMOCK_PICTURES=1 replaces
/// the stored ones.</summary>
internal static class ManualPictures
{
    /// <summary>The trait of the tests that take a screenshot.</summary>
    public const string TraitName = "Takes";

    public const string TraitValue = "pictures";

    private const string Variable = "MESOSMOCK_PICTURES";
    private const int TabsLine = 1;

    public static bool IsRenewing => Environment.GetEnvironmentVariable(Variable) == "1";

    /// <summary>Asserts that the stored picture of the console has the tabs of the new one, and
    /// shows the patterns. If the pictures are being renewed, the new one is stored first.
    /// </summary>
    public static void Verify(string name, string picture, IEnumerable<string> patterns)
    {
        if (IsRenewing)
        {
            File.WriteAllText(PathOf(name), picture);
        }

        // The tab of Lint comes with the first finding, which a slow computer can cause.
        var steady = LinesOf(picture)[TabsLine].Replace(" 9 Lint", "");
        var tabs = Regex.Escape(steady).Replace(@"\ 0\ ", @"( 9 Lint)? 0 ");
        var missing = FindMissing(File.ReadAllText(PathOf(name)), [.. patterns, tabs]);
        Assert.True(missing is null, $"{name} is stale, and {Variable}=1 renews it: {missing}");
    }

    /// <summary>Waits until a terminal shows what the picture is about, and verifies the stored
    /// picture.</summary>
    /// <param name="screen">The terminal.</param>
    /// <param name="name">The picture's file.</param>
    /// <param name="patterns">What the picture's text in the manual describes.</param>
    public static async Task TakeAsync(TmuxScreen screen, string name, params string[] patterns)
    {
        var picture = "";
        await Patience.UntilAsync(async () =>
        {
            picture = ScreenPicture.Draw(await screen.CaptureAsync());
            return FindMissing(picture, patterns);
        });

        Verify(name, picture, patterns);
    }

    /// <summary>Waits until a page shows what the picture is about, and photographs it.</summary>
    /// <param name="url">The page.</param>
    /// <param name="name">The picture's file.</param>
    /// <param name="patterns">What the picture's text in the manual describes.</param>
    public static async Task TakeAsync(Uri url, string name, params string[] patterns)
    {
        using var folder = new TemporaryFolder();
        var file = IsRenewing ? PathOf(name) : folder.PathOf(name);
        var shows = string.Join('\n', patterns);

        await BrowserTests.RunAsync(
            "picture.mjs", ("URL", url.AbsoluteUri), ("FILE", file), ("SHOWS", shows));

        Assert.True(File.Exists(file), $"the browser has not written {file}");
    }

    private static string PathOf(string name) =>
        Path.Combine(Checkout.Root, "docs", "pictures", name);

    private static string? FindMissing(string picture, string[] patterns)
    {
        var text = string.Join('\n', LinesOf(picture));
        var missing = patterns.FirstOrDefault(pattern => !Regex.IsMatch(text, pattern));
        return missing is null ? null : $"\"{missing}\" is not on\n{text}";
    }

    /// <summary>The words of each line, scene after scene. A picture leaves out blank runs, so one
    /// space stands for any gap.</summary>
    private static string[] LinesOf(string picture) =>
    [
        .. XDocument.Parse(picture).Descendants().Where(one => one.Name.LocalName == "text")
            .GroupBy(text => (text.Parent, text.Attribute("y")?.Value), text => text.Value)
            .Select(line => Regex.Replace(string.Join(' ', line), " +", " ").Trim()),
    ];
}
