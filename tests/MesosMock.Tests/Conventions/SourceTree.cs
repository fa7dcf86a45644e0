using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>The project's own files.</summary>
internal static partial class SourceTree
{
    /// <summary>All C# source files that are not generated, in a defined order. Those kept from
    /// earlier releases count as test data and are left out.</summary>
    public static IReadOnlyList<SourceFile> Files { get; } =
        [.. new[] { "src", "tests", "samples" }.SelectMany(Under)];

    /// <summary>Names of the projects of `src` that a project of `src` refers to.</summary>
    public static IEnumerable<string> ReferencesOf(string project) =>
        ProjectReference()
            .Matches(File.ReadAllText(PathOf($"src/{project}/{project}.csproj")))
            .Where(match => !match.Value.Contains("Analyzer", StringComparison.Ordinal))
            .Select(match => Path.GetFileNameWithoutExtension(match.Groups["path"].Value));

    private static IEnumerable<SourceFile> Under(string folder) =>
        Directory.EnumerateFiles(PathOf(folder), "*.cs", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Checkout.Root, path).Replace('\\', '/'))
            .Where(path => !path.Contains("/obj/", StringComparison.Ordinal)
                && !path.Contains("/bin/", StringComparison.Ordinal)
                && !path.StartsWith("tests/Released/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(path => new SourceFile(path, File.ReadAllLines(PathOf(path))));

    private static string PathOf(string path) => Path.Combine(Checkout.Root, path);

    [GeneratedRegex("""<ProjectReference\s+Include="(?<path>[^"]+)"[^>]*>""")]
    private static partial Regex ProjectReference();
}
