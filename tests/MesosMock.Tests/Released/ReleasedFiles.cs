namespace MesosMock.Tests.Released;

/// <summary>Files from earlier releases, in a folder for each release's commit. They are fixed test
/// data: a test that fails on them has found a break of compatibility.</summary>
internal static class ReleasedFiles
{
    public const string First = "0e4b604";
    public const string Second = "3218e98";
    public const string Third = "8c392f7";
    public const string Fourth = "0310462";
    public const string Fifth = "864892c";

    public static IReadOnlyList<string> All { get; } = [First, Second, Third, Fourth, Fifth];

    public static string Root => Path.Combine(Checkout.Root, "tests", "Released");

    /// <summary>One case of a theory for each release.</summary>
    public static TheoryData<string> Releases => [.. All];

    /// <summary>All releases except the first, which had no grade, scenarios, linter or remote
    /// console.</summary>
    public static TheoryData<string> ReleasesSinceSecond => [.. All.Skip(1)];

    public static string PathOf(string release, string file) => Path.Combine(Root, release, file);

    public static string PackageOf(string release) =>
        Directory.GetFiles(Path.Combine(Root, release), "*.nupkg").Single();

    public static string Read(string release, string file) =>
        File.ReadAllText(PathOf(release, file));

    /// <summary>The lines of a file in all releases, each line once.</summary>
    public static IEnumerable<string> LinesOf(string file) =>
        All.SelectMany(release => File.ReadLines(PathOf(release, file))).Distinct();
}
