namespace MesosMock.Tests.Released;

/// <summary>
/// What the releases gave to their users, in a folder for each commit. These files are data: a test
/// that fails on them has found something that users lose.
/// </summary>
internal static class ReleasedFiles
{
    public const string First = "0e4b604";
    public const string Second = "3218e98";

    public static IReadOnlyList<string> All { get; } = [First, Second];

    /// <summary>One case of a theory for each release.</summary>
    public static TheoryData<string> Releases => [.. All];

    public static string PathOf(string release, string file) =>
        Path.Combine(Checkout.Root, "tests", "Released", release, file);

    public static string Read(string release, string file) =>
        File.ReadAllText(PathOf(release, file));

    /// <summary>The lines of a file in all releases, each line once.</summary>
    public static IEnumerable<string> LinesOf(string file) =>
        All.SelectMany(release => File.ReadLines(PathOf(release, file))).Distinct();
}
