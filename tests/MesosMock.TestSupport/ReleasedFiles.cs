using System.Security.Cryptography;

namespace MesosMock.TestSupport;

/// <summary>
/// What users have stored with earlier releases. Each folder of <c>tests/Released</c> has the files
/// of one release, and their checksums.
/// </summary>
internal static class ReleasedFiles
{
    public const string First = "0e4b604";
    public const string Second = "3218e98";
    public const string Third = "8c392f7";
    public const string Fourth = "0310462";
    public const string Fifth = "864892c";

    /// <summary>The folder with the lists of what the newest release has documented.</summary>
    public const string Documented = "all";

    /// <summary>The folder with exports of 0.8.0, and with their results in that release.</summary>
    public const string Exports = "dbab511/exports";

    public const string Checksums = "SHA256SUMS";

    /// <summary>Each folder, with the start of the checksum of its list of checksums. A new release
    /// adds a line, and changes only that of <see cref="Documented"/>.</summary>
    public static IReadOnlyList<(string Name, string Checksum)> Folders { get; } =
    [
        (First, "7c0073241397a483"),
        (Second, "cf5668060b6e8e6b"),
        (Third, "ba1d1b6179e10b8c"),
        (Fourth, "9c5beea61ca71852"),
        (Fifth, "c114456d13d8c1cf"),
        ("04b9485", "e337e690bcf55382"),
        ("13fc604", "ad7d219e9b47532e"),
        ("dbab511", "48d861512eaa773a"),
        ("3f08835", "744b586ba02bfde1"),
        ("a2d0276", "ebbc70c80a8a0ec5"),
        ("752c052", "77eb925c5d85df75"),
        ("76fc905", "6417a9de4bfe9fa1"),
        ("3e18ca0", "1ab34b92ac4e1b53"),
        (Documented, "436479dee0ed4896"),
    ];

    /// <summary>The same for all folders that have a list of checksums.</summary>
    public static IReadOnlyList<(string Name, string Checksum)> Guarded { get; } =
        [.. Folders, (Exports, "69502e618572b745")];

    /// <summary>The commits of the releases, oldest first.</summary>
    public static IReadOnlyList<string> All { get; } =
        [.. Folders.Select(folder => folder.Name).Where(name => name != Documented)];

    public static string Root => Path.Combine(Checkout.Root, "tests", "Released");

    /// <summary>The releases that have a file whose name starts with a text; at least
    /// one.</summary>
    public static string[] With(string start)
    {
        string[] found = [.. All.Where(release => NamesIn(release, start).Any())];
        Assert.NotEmpty(found);
        return found;
    }

    /// <summary>Of the releases that have a file, the first one for each of its texts.</summary>
    public static string[] ThatChanged(string name) =>
        [.. With(name).DistinctBy(release => ChecksumsOf(release)[name])];

    public static IEnumerable<string> NamesIn(string folder, string start = "") =>
        ChecksumsOf(folder).Keys.Where(name => name.StartsWith(start, StringComparison.Ordinal));

    public static string PathOf(string folder, string name) =>
        Path.GetFullPath(name, Path.Combine(Root, folder));

    public static string Read(string folder, string name) => File.ReadAllText(PathOf(folder, name));

    /// <summary>The lines of a list of documented names; at least one.</summary>
    public static string[] LinesOf(string list)
    {
        var lines = File.ReadAllLines(PathOf(Documented, list));
        Assert.NotEmpty(lines);
        return lines;
    }

    /// <summary>Copies a release for a test whose programs may write beside its files.</summary>
    /// <returns>A new folder in <paramref name="parent"/>, named after the release.</returns>
    public static string Copy(string release, string parent)
    {
        var folder = Path.Combine(parent, release);
        foreach (var name in NamesIn(release))
        {
            var copy = new FileInfo(Path.Combine(folder, name));
            copy.Directory!.Create(); // the path is no root
            File.Copy(PathOf(release, name), copy.FullName);
        }

        return folder;
    }

    public static string ChecksumOf(string path) =>
        Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)));

    public static Dictionary<string, string> ChecksumsOf(string folder) =>
        File.ReadLines(Path.Combine(Root, folder, Checksums))
            .Select(line => line.Split("  ", 2))
            .ToDictionary(parts => parts[1], parts => parts[0]);
}
