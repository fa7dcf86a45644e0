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
    public void Whoever_reads_the_old_content_reads_it_to_its_end()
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
    public void Rights_and_links_stay_as_they_were()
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
    public void A_device_is_written_to_and_not_replaced()
    {
        UserFile.Write("/dev/null", "text"u8);

        Assert.Throws<IOException>(() => UserFile.Write("/dev/full", "text"u8));
        Assert.False(File.Exists($"/dev/null.{Environment.ProcessId}.new"));
    }

    [Fact]
    public void A_new_file_overwrites_none()
    {
        UserFile.Create(Target, "first"u8);

        Assert.Throws<IOException>(() => UserFile.Create(Target, "second"u8));

        Assert.Equal("first", Encoding.UTF8.GetString(File.ReadAllBytes(Target)));
        Assert.Single(Directory.GetFiles(_folder.Path));
    }
}
