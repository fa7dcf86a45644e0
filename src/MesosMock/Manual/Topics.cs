using System.Text;

namespace MesosMock.Manual;

/// <summary>The pages of the manual that are part of the program: all but those for
/// contributors.</summary>
internal static class Topics
{
    private const string Folder = "manual/";

    /// <summary>The pages under each heading of docs/README.md, in reading order.</summary>
    public static ILookup<string, string> Groups { get; } = ReadGroups();

    /// <summary>The names of all pages, such as <c>command-line</c>, in reading order.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. Groups.SelectMany(group => group)];

    private static IEnumerable<string> Resources =>
        typeof(Topics).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Folder, StringComparison.Ordinal));

    /// <summary>The topic of a word or a path, such as <c>docs/COMMAND_LINE.md</c>.</summary>
    public static string NameOf(string text) =>
        Path.GetFileName(text).ToLowerInvariant().Replace(".md", "", StringComparison.Ordinal)
            .Replace('_', '-').Replace(' ', '-');

    /// <summary>Reads a page of the manual.</summary>
    /// <returns>Its Markdown; null if there is no such topic.</returns>
    public static string? Read(string name)
    {
        var found = Resources.FirstOrDefault(resource => NameOf(resource) == name);
        return found is null ? null : Encoding.UTF8.GetString(EmbeddedFiles.Read(found));
    }

    public static bool Mentions(string name, string text) =>
        Read(name) is { } page && page.Contains(text, StringComparison.OrdinalIgnoreCase);

    /// <summary>The first heading of a page.</summary>
    public static string TitleOf(string name)
    {
        var page = Read(name) ?? "";
        var heading = page.Split('\n', 2)[0];
        return heading.TrimStart('#').Trim().Replace("`", "");
    }

    private static ILookup<string, string> ReadGroups()
    {
        var contents = Encoding.UTF8.GetString(EmbeddedFiles.Read("contents.md"));
        var embedded = Resources.Select(NameOf).ToHashSet();
        var pages =
            from section in contents.Split("\n## ").Skip(1)
            from link in section.Split("](").Skip(1)
            let name = NameOf(link.Split(')', '#')[0])
            where embedded.Contains(name)
            select (Heading: section.Split('\n', 2)[0].Trim(), Name: name);
        return pages.ToLookup(page => page.Heading, page => page.Name);
    }
}
