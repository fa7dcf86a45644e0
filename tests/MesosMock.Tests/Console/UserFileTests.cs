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

        UserFile.Write(Target, OutputKind.Any, "new"u8);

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

        UserFile.Write(link, OutputKind.Any, "new"u8);

        Assert.NotNull(File.ResolveLinkTarget(link, returnFinalTarget: false));
        Assert.Equal("new", File.ReadAllText(Target));
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Target));
    }

    [LinuxFact(Linux.Files)]
    public void Saving_to_a_device_file_writes_to_the_device_instead_of_replacing_it()
    {
        UserFile.Write("/dev/null", OutputKind.Empty, "text"u8);

        Assert.Throws<IOException>(() => UserFile.Write("/dev/full", OutputKind.Empty, "text"u8));
        Assert.Empty(File.ReadAllBytes("/dev/null"));
    }

    [Fact]
    public void A_new_file_replaces_only_an_empty_one()
    {
        File.WriteAllText(Target, "");
        UserFile.Write(Target, OutputKind.Empty, "first"u8);

        Assert.Throws<IOException>(() => UserFile.Write(Target, OutputKind.Empty, "second"u8));

        Assert.Equal("first", Encoding.UTF8.GetString(File.ReadAllBytes(Target)));
        Assert.Single(Directory.GetFiles(_folder.Path));
    }

    [Fact]
    public void An_error_does_not_name_the_draft()
    {
        var error = Assert.Throws<IOException>(
            () => UserFile.Write(_folder.PathOf("missing/file"), OutputKind.Empty, "text"u8));

        Assert.Equal("the folder does not exist", error.Message);
    }

    [Fact]
    public void A_file_that_has_changed_since_it_was_read_is_neither_replaced_nor_deleted()
    {
        var read = OutputKind.Unchanged("a = 1"u8.ToArray());
        File.WriteAllText(Target, "a = 2");

        Assert.Throws<IOException>(() => UserFile.Write(Target, read, "a = 3"u8));
        UserFile.Delete(Target, read);

        Assert.Equal("a = 2", File.ReadAllText(Target));
    }

    [LinuxFact(Linux.Files)]
    public void A_link_stands_for_its_target_also_if_that_is_missing()
    {
        var link = File.CreateSymbolicLink(_folder.PathOf("link"), "config.toml").FullName;

        UserFile.Write(link, OutputKind.PortFile, "80\n"u8);
        var written = File.ReadAllText(Target);
        UserFile.Delete(link, OutputKind.PortFile);
        var wasDeleted = !File.Exists(Target);
        File.WriteAllText(Target, "mine");

        Assert.Equal(("80\n", true), (written, wasDeleted));
        Assert.Throws<IOException>(() => UserFile.Write(link, OutputKind.PortFile, "80\n"u8));
        Assert.Equal("mine", File.ReadAllText(link));
    }

    [LinuxFact(Linux.Files)]
    public void A_descriptor_that_leads_to_a_file_adds_to_it()
    {
        File.WriteAllText(Target, "earlier lines\n");
        using var opened =
            File.OpenHandle(Target, FileMode.Append, FileAccess.Write, FileShare.ReadWrite);

        UserFile.Write($"/dev/fd/{opened.DangerousGetHandle()}", OutputKind.PortFile, "80\n"u8);

        Assert.Equal("earlier lines\n80\n", File.ReadAllText(Target));
    }
}
