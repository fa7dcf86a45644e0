using System.Runtime.Versioning;
using System.Text;

namespace MesosMock.Tests.Console;

/// <summary>A user's file keeps its old content until the new content is written.</summary>
public sealed class UserFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Target => _folder.PathOf("config.toml");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void An_open_reader_still_gets_the_old_content_of_a_replaced_file()
    {
        File.WriteAllText(Target, "old content");
        using var reader = new StreamReader(Target);

        UserFile.Write(Target, "new"u8);

        Assert.Equal("old content", reader.ReadToEnd());
        Assert.Equal("new", File.ReadAllText(Target));
        Assert.Single(Directory.GetFiles(_folder.Path));
    }

    [LinuxFact(Linux.Files)]
    [UnsupportedOSPlatform("windows")]
    public void Writing_a_file_keeps_its_permissions_and_links()
    {
        File.WriteAllText(Target, "old");
        File.SetUnixFileMode(Target, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        var link = _folder.PathOf("link.toml");
        File.CreateSymbolicLink(link, Target);

        UserFile.Write(link, "new"u8);

        Assert.NotNull(File.ResolveLinkTarget(link, returnFinalTarget: false));
        Assert.Equal("new", File.ReadAllText(Target));
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Target));
    }

    [LinuxFact(Linux.Files)]
    public void Saving_to_a_device_file_writes_to_the_device_instead_of_replacing_it()
    {
        UserFile.Write("/dev/null", "text"u8);

        Assert.Throws<IOException>(() => UserFile.Write("/dev/full", "text"u8));
        Assert.False(File.Exists($"/dev/null.{Environment.ProcessId}.new"));
    }

    [Fact]
    public void Creating_a_new_file_never_overwrites_an_existing_one()
    {
        UserFile.Create(Target, "first"u8);

        Assert.Throws<IOException>(() => UserFile.Create(Target, "second"u8));

        Assert.Equal("first", Encoding.UTF8.GetString(File.ReadAllBytes(Target)));
        Assert.Single(Directory.GetFiles(_folder.Path));
    }
}
