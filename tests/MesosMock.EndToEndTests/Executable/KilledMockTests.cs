using MesosMock.EndToEndTests.RealTasks;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>What becomes of the framework's processes when the mock ends.</summary>
[Trait(Tier.Name, Tier.Races)]
[Trait(Tier.Name, Tier.Native)]
public sealed class KilledMockTests
{
    private const string Inner = "sh -c 'echo $$ > $IDS; exec sleep 600'";

    [LinuxTheory(Linux.Processes)]
    [InlineData("KILL", $"{Inner}; true")]
    [InlineData("KILL", $"timeout 600 {Inner}; true")]
    [InlineData("KILL", $"setsid {Inner}; true")]
    [InlineData("KILL", $"(timeout 600 {Inner} &); sleep 600")]
    [InlineData("KILL", $"(setsid {Inner} &); sleep 600")]
    [InlineData("TERM", $"timeout 600 {Inner}; true")]
    public async Task No_descendant_of_the_framework_outlives_the_mock(string signal, string line)
    {
        using var file = new TemporaryFile("");
        await using var mock =
            await MockProcess.StartAsync("--env", $"IDS={file.Path}", "--", "sh", "-c", line);
        var id = await ReadIdAsync(file);

        // The mock takes this action only once it has finished starting the framework.
        await Patience.UntilAsync(async () =>
            await mock.Control.ActAsync("scheduler pause") is (not 200, var body)
                ? $"{body}"
                : null);
        await mock.Control.DoAsync("scheduler resume");

        await mock.StopAsync(signal);

        await RealScheduler.WaitForStateAsync('Z', id);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_later_run_of_the_probe_does_not_outlive_a_killed_mock()
    {
        using var file = new TemporaryFile("");
        using var runs = new TemporaryFile("");

        // The run blocks on a full pipe until the mock reads it. By then the guard knows the
        // run's session, which alone identifies a process that has cleared its environment.
        var later = $"head -c 200000 /dev/zero; echo $$ > {file.Path}; exec env -i sleep 600";
        var probe = $"[ -s {runs.Path} ] && {{ {later}; }}; echo > {runs.Path}";
        await using var mock = await MockProcess.StartAsync("--probe", probe);
        var id = await ReadIdAsync(file);

        await mock.StopAsync("KILL");

        await RealScheduler.WaitForStateAsync('Z', id);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_daemon_does_not_outlive_a_killed_mock_if_grep_has_only_POSIX_options()
    {
        using var file = new TemporaryFile("");
        using var folder = new TemporaryFolder();
        var path = Wrap(folder, "grep", "case $1 in -*[!-EFcefilnqsvx]*) exit 2 ;; esac");
        await using var mock = await MockProcess.StartUnderAsync(
            [path, $"IDS={file.Path}"], "--", "sh", "-c", $"(setsid {Inner} &); sleep 600");
        var id = await ReadIdAsync(file);

        await mock.StopAsync("KILL");

        await RealScheduler.WaitForStateAsync('Z', id);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_mock_finds_setsid_on_the_PATH()
    {
        using var file = new TemporaryFile("");
        using var folder = new TemporaryFolder();
        var path = Wrap(folder, "setsid", "export WRAPPED=1");

        await using var mock = await MockProcess.StartUnderAsync(
            [path], "--", "sh", "-c", $"echo 0$WRAPPED > {file.Path}; exec sleep 600");

        Assert.Equal(1, await ReadIdAsync(file));
    }

    /// <summary>Writes a script that runs a line and then the system's program.</summary>
    /// <returns>The assignment of a PATH on which the script comes first.</returns>
    private static string Wrap(TemporaryFolder folder, string program, string line)
    {
        var script = folder.PathOf(program);
        File.WriteAllText(script, $"#!/bin/sh\n{line}\nPATH=${{PATH#*:}} exec {program} \"$@\"\n");
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(script, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        return $"PATH={folder.Path}:{Environment.GetEnvironmentVariable("PATH")}";
    }

    private static async Task<int> ReadIdAsync(TemporaryFile file)
    {
        await Patience.UntilAsync(async () =>
            await File.ReadAllTextAsync(file.Path) is [.., '\n'] ? null : "it has not started");
        return int.Parse(await File.ReadAllTextAsync(file.Path));
    }
}
