namespace MesosMock.Configuration.Tables;

/// <summary>A text file that a key of the configuration names.</summary>
/// <param name="Path">The file's path, as the process opens it.</param>
/// <param name="Text">The file's content.</param>
internal sealed record NamedFile(string Path, string Text)
{
    /// <summary>The prefix that Mesos allows before a path.</summary>
    public const string Scheme = "file://";

    /// <summary>Reads the file, or reports why that is not possible.</summary>
    /// <param name="section">The table of the key.</param>
    /// <param name="key">The key.</param>
    /// <param name="name">The key's value: a path, with or without <c>file://</c> as in
    /// Mesos.</param>
    /// <param name="isOfSecret">Whether the user may have written the secret itself instead of a
    /// path.</param>
    /// <returns>The file; null after a problem.</returns>
    public static NamedFile? Read(
        SectionReader section, string key, string name, bool isOfSecret = false)
    {
        var path = Resolve(section, key, name);
        try
        {
            return new(path, TextFile.Decode(InputFile.Read(path)));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or FormatException or ArgumentException)
        {
            var mayBeSecret = isOfSecret && !LooksLikePath(name);
            var subject = mayBeSecret ? "names a file, and that" : path;
            section.Problem(key, $"{subject} {InputFile.DescribeError(path, error)}");
            return null;
        }
    }

    /// <summary>Whether a value is JSON text, which Mesos takes in place of some files.</summary>
    public static bool IsJson(string value) => value.AsSpan().TrimStart() is ['{' or '[', ..];

    /// <summary>Resolves a key's path. A path in a configuration file is relative to that
    /// file.</summary>
    public static string Resolve(SectionReader section, string key, string name) =>
        System.IO.Path.Combine(section.FolderOf(key), PathOf(name));

    /// <summary>Strips the <see cref="Scheme"/> prefix from a file name.</summary>
    public static string PathOf(string name) =>
        name.StartsWith(Scheme, StringComparison.Ordinal) ? name[Scheme.Length..] : name;

    private static bool LooksLikePath(string name) =>
        name.StartsWith('/')
        || name.StartsWith("./", StringComparison.Ordinal)
        || name.StartsWith(Scheme, StringComparison.Ordinal)
        || System.IO.Path.GetExtension(name) is ".json" or ".txt" or ".key";
}
