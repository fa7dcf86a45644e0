using System.Security.Cryptography;

namespace MesosMock.TestSupport;

/// <summary>
/// The files of earlier releases. A test that fails on them has found a break of compatibility.
/// Each folder of <c>tests/Released</c> has the files of one release, and their checksums.
/// </summary>
internal static class ReleasedFiles
{
    public const string First = "0e4b604";
    public const string Second = "3218e98";
    public const string Third = "8c392f7";
    public const string Fourth = "0310462";
    public const string Fifth = "864892c";

    /// <summary>The folder with the newest package, and with the lists of what any release has
    /// offered.</summary>
    public const string Cumulative = "all";

    /// <summary>The folder with exports of 0.8.0, and with their results in that release.</summary>
    public const string Exports = "dbab511/exports";

    public const string Checksums = "SHA256SUMS";

    /// <summary>Each folder, with the start of the checksum of its list of checksums. A new release
    /// adds a line, and changes only that of <see cref="Cumulative"/>.</summary>
    public static IReadOnlyList<(string Name, string Checksum)> Folders { get; } =
    [
        (First, "363b2ffa0bd56fc6"),
        (Second, "7b804e23bfbebb7b"),
        (Third, "6d5713cf798b25b9"),
        (Fourth, "f16ca1c0a511e9e9"),
        (Fifth, "bfe5fecd276731e4"),
        ("04b9485", "bb8836ebfeb84e46"),
        ("13fc604", "54537aef9470cc67"),
        ("dbab511", "db1db1bfc4854049"),
        ("3f08835", "f8c40cbb1f99f5f7"),
        ("a2d0276", "93e78ed18413263c"),
        ("752c052", "b5f4ecf4a9c311b8"),
        (Cumulative, "dcea3ee0fc32b769"),
    ];

    /// <summary>The same for all folders that have a list of checksums.</summary>
    public static IReadOnlyList<(string Name, string Checksum)> Guarded { get; } =
        [.. Folders, (Exports, "69502e618572b745")];

    /// <summary>The commits of the releases, oldest first.</summary>
    public static IReadOnlyList<string> All { get; } =
        [.. Folders.Select(folder => folder.Name).Where(name => name != Cumulative)];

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

    public static string PackageOf(string folder) =>
        PathOf(folder, NamesIn(folder, "MesosMock.Testing.").Single());

    public static string Read(string folder, string name) => File.ReadAllText(PathOf(folder, name));

    /// <summary>The lines of a cumulative list; at least one.</summary>
    public static string[] LinesOf(string list)
    {
        var lines = File.ReadAllLines(PathOf(Cumulative, list));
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
