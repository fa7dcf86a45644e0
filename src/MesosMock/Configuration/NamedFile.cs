namespace MesosMock.Configuration;

/// <summary>A text file that a key of the configuration names.</summary>
/// <param name="Path">Its path, as the process opens it.</param>
/// <param name="Text">Its content, without a byte order mark.</param>
internal sealed record NamedFile(string Path, string Text)
{
    private const string Scheme = "file://";

    /// <summary>Reads the file, or reports why that is not possible.</summary>
    /// <param name="section">The table of the key.</param>
    /// <param name="key">The key.</param>
    /// <param name="name">Its value: a path, with or without <c>file://</c> as in Mesos.</param>
    /// <returns>The file; null after a problem.</returns>
    public static NamedFile? Read(SectionReader section, string key, string name)
    {
        var path = Resolve(section, key, name);
        try
        {
            var text = TextFile.Decode(ConfigurationLoader.ReadFile(path));
            return new(path, text.TrimStart('\uFEFF'));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or FormatException or ArgumentException)
        {
            section.Problem(key, $"{path} {ConfigurationLoader.DescribeTrouble(path, error)}");
            return null;
        }
    }

    /// <summary>The path that a key means: one in a file is relative to that file.</summary>
    public static string Resolve(SectionReader section, string key, string name) =>
        System.IO.Path.Combine(
            section.FolderOf(key),
            name.StartsWith(Scheme, StringComparison.Ordinal) ? name[Scheme.Length..] : name);
}
