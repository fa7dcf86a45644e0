using System.Text;

namespace MesosMock.Manual;

/// <summary>The pages of the manual, which are part of the program.</summary>
internal static class Topics
{
    private const string Folder = "manual/";

    /// <summary>The names of all pages, such as <c>command-line</c>, in alphabetical order.
    /// </summary>
    public static IReadOnlyList<string> Names { get; } =
        [.. Resources.Select(NameOf).Order(StringComparer.Ordinal)];

    private static IEnumerable<string> Resources =>
        typeof(Topics).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Folder, StringComparison.Ordinal));

    /// <summary>The topic of a word or a path, such as <c>docs/COMMAND_LINE.md</c>.</summary>
    public static string NameOf(string text) =>
        Path.GetFileName(text).ToLowerInvariant().Replace(".md", "", StringComparison.Ordinal)
            .Replace('_', '-').Replace(' ', '-');

    /// <summary>Reads a page.</summary>
    /// <returns>Its Markdown; null if there is no such topic.</returns>
    public static string? Read(string name) =>
        Resources.FirstOrDefault(resource => NameOf(resource) == name) is { } found
            ? Encoding.UTF8.GetString(EmbeddedFiles.Read(found))
            : null;

    public static bool Mentions(string name, string text) =>
        Read(name)?.Contains(text, StringComparison.OrdinalIgnoreCase) == true;

    /// <summary>The first heading of a page.</summary>
    public static string TitleOf(string name) =>
        (Read(name) ?? "").Split('\n', 2)[0].TrimStart('#').Trim().Replace("`", "");
}
