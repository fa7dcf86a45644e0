namespace MesosMock.Tests.Released;

/// <summary>A released file cannot change unnoticed. These tests need no history, so they also work
/// in a source archive.</summary>
public sealed class ReleasedFilesTests
{
    public static TheoryData<string, string> Folders
    {
        get
        {
            var folders = new TheoryData<string, string>();
            foreach (var (name, checksum) in ReleasedFiles.Guarded)
            {
                folders.Add(name, checksum);
            }

            return folders;
        }
    }

    [Theory]
    [MemberData(nameof(Folders))]
    public void Every_released_file_has_its_released_bytes(string folder, string checksumOfList)
    {
        var list = Path.Combine(ReleasedFiles.Root, folder, ReleasedFiles.Checksums);

        Assert.Equal(checksumOfList, ReleasedFiles.ChecksumOf(list)[..16]);
        Assert.All(ReleasedFiles.ChecksumsOf(folder), file => Assert.Equal(
            file.Value, ReleasedFiles.ChecksumOf(ReleasedFiles.PathOf(folder, file.Key))));
    }

    [Fact]
    public void Every_stored_file_belongs_to_a_release()
    {
        var stored = Directory.GetFiles(ReleasedFiles.Root, "*", SearchOption.AllDirectories)
            .Where(path => Path.GetFileName(path) != ReleasedFiles.Checksums);

        var needed =
            from folder in ReleasedFiles.Guarded
            from name in ReleasedFiles.NamesIn(folder.Name)
            select ReleasedFiles.PathOf(folder.Name, name);

        Assert.Equal([Path.Combine(ReleasedFiles.Root, "README.md")], stored.Except(needed));
    }

    [Fact]
    public void Rewriting_refuses_the_folder_of_the_releases_and_every_released_file()
    {
        var files =
            from folder in ReleasedFiles.Guarded
            from name in ReleasedFiles.NamesIn(folder.Name)
            select ReleasedFiles.PathOf(folder.Name, name);
        var indirect = Path.Combine(Checkout.Root, "docs", "..", "tests", "Released", "new.txt");

        Assert.All(files.Append(indirect), path => Assert.False(Golden.MayRewrite(path), path));
        Assert.True(Golden.MayRewrite(Path.Combine(Checkout.Root, "config.example.toml")));
    }

    [Fact]
    public void Only_the_class_that_refuses_released_files_reads_the_variable_for_rewriting()
    {
        var readers = SourceTree.Files.Where(file =>
            file.Lines.Any(line => line.Contains($"\"{Golden.RewriteVariable}\"")));

        Assert.Equal("tests/MesosMock.Tests/Goldens/Golden.cs", Assert.Single(readers).Path);
    }
}
