using MesosMock.EndToEndTests.RealTasks;
using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.SystemTests.Commands;

/// <summary>When the mock deletes one of its folders, a user's folder that is mounted inside it
/// stays intact.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class MountTests : IDisposable
{
    // The mounts end with the mock's own namespace, and need no root.
    private static readonly string[] Unshare = ["unshare", "--map-root-user", "--mount"];

    private readonly TemporaryFolder _folder = new();
    private readonly string _photos;
    private readonly string _temporary;
    private readonly UnixFileMode _mode;

    public MountTests()
    {
        _photos = Directory.CreateDirectory(_folder.PathOf("photos")).FullName;
        _temporary = Directory.CreateDirectory(_folder.PathOf("my 1% [tmp]")).FullName;
        File.WriteAllText(Photo, "cat");
        File.SetAttributes(Photo, FileAttributes.ReadOnly);
        _mode = new FileInfo(Photo).UnixFileMode;
    }

    private string Photo => $"{_photos}/cat.jpg";

    private string[] Wrapper => [$"TMPDIR={_temporary}", .. Unshare];

    /// <summary>A shell command that mounts the user's folder twice under an unusual name, and its
    /// file once.</summary>
    private string Mount =>
        $"d='a 1\\%s\n' && mkdir \"$d\" && touch one && mount --bind {_photos} \"$d\" && "
        + $"mount --bind {_photos} \"$d\" && mount --bind {Photo} one && pwd -P";

    public void Dispose() => _folder.Dispose();

    [TheoryWith("unshare", "mount")]
    [InlineData("TERM")]
    [InlineData("KILL")]
    public async Task On_exit_the_mock_removes_mounts_in_sandboxes_before_deleting_them(
        string signal)
    {
        await using var mock = await MockProcess.StartUnderAsync(Wrapper, "--run-tasks");
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);
        var sandbox = await RunAsync(scheduler, Shell(Mount));

        await mock.StopAsync(signal);

        await WaitUntilDeletedAsync(sandbox);
    }

    [FactWith("unshare", "mount")]
    public async Task Sandboxes_that_cannot_be_unmounted_are_kept_and_the_log_says_so()
    {
        File.CreateSymbolicLink(_folder.PathOf("umount"), "/bin/false");
        File.CreateSymbolicLink(_folder.PathOf("fusermount"), "/bin/false");
        File.CreateSymbolicLink(_folder.PathOf("fusermount3"), "/bin/false");
        await using var mock = await MockProcess.StartUnderAsync(
            [$"PATH={_folder.Path}:{MockProgram.SearchPath}", .. Wrapper], "--run-tasks");
        await using var scheduler = await SubscribeAsync(mock.Port, mock.Control);
        await RunAsync(scheduler, Shell(Mount));

        var (_, output, errors) = await mock.StopAsync("TERM");

        AssertUntouched();
        Assert.Contains("cannot be unmounted", output + errors);
    }

    [FactWith("unshare", "mount")]
    public async Task A_destroyed_volume_is_unmounted_and_the_mounts_of_its_source_stay()
    {
        const string Volume = """
            {"name":"disk","type":"SCALAR","scalar":{"value":8},"role":"db",
            "disk":{"persistence":{"id":"v"},"volume":{"container_path":"data","mode":"RW"}}}
            """;
        const string Cpus = """{"name":"cpus","type":"SCALAR","scalar":{"value":1}}""";
        using var file = new TemporaryFile(
            "realistic = true\nagents = [{ resources = 'cpus:1;disk(db):8' }]");
        await using var mock = await MockProcess.StartUnderAsync(
            Wrapper, "--run-tasks", "--config", file.Path);
        await using var scheduler = new RealScheduler(
            await Subscriber.SubscribeAsync(mock.Port, """{"user":"u","name":"n","role":"db"}"""),
            mock.Control);
        await scheduler.AcceptAsync(
            () => $$$"""{"type":"CREATE","create":{"volumes":[{{{Volume}}}]}}""");
        var disk = $"{_photos}/disk";
        var line = $"mount --make-rshared / && mkdir {disk} && mount -t tmpfs none {disk} && "
            + $"cd data && mkdir all && mount --rbind {_photos} all && pwd -P";
        var volume = await RunAsync(scheduler, $"""{Shell(line)},"resources":[{Cpus},{Volume}]""");

        // An offer that was made while the task ran lacks the volume, and is declined.
        const string Destroy = $$$"""{"type":"DESTROY","destroy":{"volumes":[{{{Volume}}}]}}""";
        do
        {
            await scheduler.AcceptAsync(() => HasVolume() ? Destroy : "");
        }
        while (!HasVolume());

        await WaitUntilDeletedAsync(volume);
        var question = $"""{Shell($"mountpoint -q {disk}; echo $?")},"resources":[{Cpus}]""";
        Assert.Equal("0", await RunAsync(scheduler, question, "question"));

        // Stop the mock and wait until its sandboxes are gone; after a kill, their cleanup would
        // race with the test's deletion of its folder.
        var sandboxes = Assert.Single(Directory.GetDirectories(_temporary, "mesosmock-tasks-*"));
        await mock.StopAsync("TERM");
        await WaitUntilDeletedAsync(sandboxes);

        bool HasVolume() => scheduler.Offer.GetRawText().Contains("persistence");
    }

    [FactWith("unshare", "mount")]
    public async Task The_state_folder_of_a_scenario_is_unmounted_and_then_deleted()
    {
        using var file = new TemporaryFile("""step = [{ wait = "steady" }]""");
        string[] framework = ["sh", "-c", $"cd \"$0\" && {Mount} && exit 7", "{state_dir}"];

        var (_, output, _) = await Programs.RunAsync(new(
            "env",
            [.. Wrapper, MockProgram.Path, "scenario", "run", file.Path, "--", .. framework]));

        Assert.Contains("exited with code 7", output);
        AssertUntouched();
        Assert.Empty(Directory.GetDirectories(_temporary));
    }

    /// <returns>The line that the task has printed.</returns>
    private static async Task<string> RunAsync(
        RealScheduler scheduler, string members, string id = "t")
    {
        await scheduler.LaunchAsync(members, id);
        await scheduler.UpdateAsync("TASK_FINISHED", id);
        return (await scheduler.WaitForOutputAsync(id)).Text("stdout").TrimEnd();
    }

    private async Task WaitUntilDeletedAsync(string folder)
    {
        Assert.StartsWith(_temporary, folder);
        await Patience.UntilAsync(
            () => Task.FromResult(Path.Exists(folder) && File.Exists(Photo) ? folder : null));
        AssertUntouched();
    }

    private void AssertUntouched()
    {
        Assert.Equal("cat", File.ReadAllText(Photo));
        Assert.Equal(_mode, new FileInfo(Photo).UnixFileMode);
    }
}
