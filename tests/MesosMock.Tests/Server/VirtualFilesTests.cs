namespace MesosMock.Tests.Server;

/// <summary>Tests how the <c>/files</c> endpoints map virtual paths to real files.</summary>
public sealed class VirtualFilesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly VirtualFiles _files = new();

    public VirtualFilesTests()
    {
        Directory.CreateDirectory(Path.Combine(_folder.Path, "box", "below"));
        File.WriteAllText(Path.Combine(_folder.Path, "box", "out.txt"), "abc");
        File.WriteAllText(_folder.PathOf("secret"), "secret");
        if (!OperatingSystem.IsWindows())
        {
            const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite
                | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
            File.SetUnixFileMode(Path.Combine(_folder.Path, "box", "out.txt"), Mode);
        }

        _files.Attach("/sandbox/", _folder.PathOf("box"));
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Fact", "E-105")]
    public void The_files_API_lists_a_directory_sorted_by_path_with_symbolic_permissions()
    {
        var entries = _files.Browse("/sandbox")!;

        Assert.Equal(["/sandbox/below", "/sandbox/out.txt"], entries.Select(entry => entry.Path));
        Assert.StartsWith("d", entries[0].Mode, StringComparison.Ordinal);
        var mode = OperatingSystem.IsWindows() ? "-rw-------" : "-rw-r--r--";
        Assert.Equal((mode, 3L), (entries[1].Mode, entries[1].Size));
    }

    [Theory]
    [InlineData("/sandbox/../secret")]
    [InlineData("/sandbox/../../etc/passwd")]
    [InlineData("/sandbox/none")]
    [InlineData("/sandbox/out.txt/below")]
    [InlineData("/sand")]
    [InlineData("/")]
    [InlineData("")]
    [InlineData("sandbox")]
    public void The_files_API_finds_no_path_outside_the_attached_directories(string path)
    {
        Assert.False(_files.TryResolve(path, out _));
        Assert.Null(_files.Browse(path));
    }

    [Fact]
    [Trait("Fact", "E-104")]
    public void A_read_through_the_files_API_returns_at_most_64_KiB()
    {
        var path = _folder.PathOf("long");
        File.WriteAllBytes(path, new byte[100_000]);

        var part = new RealFile(path).Read(10, null);

        Assert.Equal((100_000, 65_536), (part.Size, part.Data.Length));
    }
}
