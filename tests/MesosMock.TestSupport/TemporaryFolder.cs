namespace MesosMock.TestSupport;

/// <summary>A folder outside the checkout that is gone after the test.</summary>
internal sealed class TemporaryFolder : IDisposable
{
    /// <param name="copies">Files of the checkout to copy into the folder.</param>
    public TemporaryFolder(params string[] copies)
    {
        foreach (var file in copies)
        {
            File.Copy(
                System.IO.Path.Combine(Checkout.Root, file),
                PathOf(System.IO.Path.GetFileName(file)));
        }
    }

    public string Path { get; } = Directory.CreateTempSubdirectory("mesosmock-").FullName;

    public string PathOf(string name) => System.IO.Path.Combine(Path, name);

    public void Dispose() => Directory.Delete(Path, recursive: true);
}

/// <summary>A file in a <see cref="TemporaryFolder"/> of its own.</summary>
internal sealed class TemporaryFile : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    /// <param name="content">The file's text; null for a file that does not exist yet.</param>
    public TemporaryFile(string? content = "")
    {
        if (content is not null)
        {
            File.WriteAllText(Path, content);
        }
    }

    public string Path => _folder.PathOf("file.toml");

    public void Dispose() => _folder.Dispose();
}
