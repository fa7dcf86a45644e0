using System.Text.Json;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests actions that write files, through the executable.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class FileActionTests
{
    private const string Before =
        """
        # mine, do not lose
        ip = "127.0.0.1"   # here
        [emulation.task_state]
        ratio_task_failed = 0.0 # was 0.1
        ratio_task_lost = 0.25
        delay_task_staging = 0.0 # at once
        delay_task_starting = "500ms" # soon
        send_task_staging = true # as ever

        """;

    [LinuxFact(Linux.Processes)]
    public async Task Saving_ratios_writes_readable_values_and_keeps_the_config_file_comments()
    {
        using var file = new TemporaryFile(Before);
        await using var mock = await MockProcess.StartAsync($"-config={file.Path}");
        await mock.Control.DoAsync("ratio set failed=0.125 staging=1.5 delay_task_starting=2m");
        await mock.Control.DoAsync("ratio set next_state=exp(mean=10s) send_task_staging=false");
        await mock.Control.DoAsync("ratio set lost=0.5 delay_lost_recovered=1h for 60s");

        var (status, _) = await mock.Control.ActAsync("ratio save");

        Assert.Equal(200, status);
        Assert.Equal(
            """
            # mine, do not lose
            ip = "127.0.0.1"   # here
            [emulation.task_state]
            ratio_task_failed = 0.125 # was 0.1
            ratio_task_lost = 0.25
            delay_task_staging = 1.5 # at once
            delay_task_starting = "2m" # soon
            send_task_staging = false # as ever
            delay_task_next_state = "exp(mean=10s)"

            """,
            await File.ReadAllTextAsync(file.Path));
        await using var again = await MockProcess.StartAsync($"-config={file.Path}");
    }

    /// <summary>With like_mesos, a delay of 1 s is no longer the default, and must be written.
    /// </summary>
    [LinuxFact(Linux.Processes)]
    public async Task Saving_ratios_with_like_mesos_writes_exactly_the_changed_values()
    {
        const string LikeMesos = "like_mesos = true\n[emulation.task_state]\n";
        using var file = new TemporaryFile(LikeMesos);
        await using var mock = await MockProcess.StartAsync("-c", file.Path);
        await mock.Control.DoAsync("ratio set delay_task_starting=1s");

        await mock.Control.DoAsync("ratio save");

        var saved = await File.ReadAllTextAsync(file.Path);
        Assert.Equal(LikeMesos + "delay_task_starting = 1.0\n", saved);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Saving_ratios_leaves_an_invalid_config_file_unchanged_and_the_mock_running()
    {
        using var file = new TemporaryFile(Before);
        await using var mock = await MockProcess.StartAsync($"-config={file.Path}");
        await File.WriteAllTextAsync(file.Path, "ip = \n");
        await mock.Control.DoAsync("ratio set failed=0.125");

        var (status, body) = await mock.Control.ActAsync("ratio save");
        var (after, _) = await mock.Control.GetAsync("state");

        Assert.Equal((409, 200), (status, after));
        Assert.StartsWith($"{file.Path}:1: ", body.GetProperty("error").GetString());
        Assert.Equal("ip = \n", await File.ReadAllTextAsync(file.Path));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Record_start_and_record_stop_write_the_journal_to_a_new_local_file()
    {
        var name = $"record-{Guid.NewGuid():N}.jsonl";
        await using var mock = await MockProcess.StartAsync();

        var (early, _) = await mock.Control.ActAsync("record stop");
        var (started, _) = await mock.Control.ActAsync($"record start {name}");
        var (twice, _) = await mock.Control.ActAsync("record start other");
        await mock.Control.DoAsync("agents add 1");
        var (stopped, _) = await mock.Control.ActAsync("record stop");
        await mock.Control.DoAsync("agents add 2");
        var (existing, why) = await mock.Control.ActAsync($"record start {name}");
        var (elsewhere, _) = await mock.Control.ActAsync("record start ../x");
        var lines = await File.ReadAllLinesAsync(name);
        File.Delete(name);

        Assert.Equal((409, 200, 409, 200), (early, started, twice, stopped));
        Assert.Equal((409, 400), (existing, elsewhere));
        Assert.Contains("exists", why.GetProperty("error").GetString());
        Assert.Contains(lines, line => line.Contains("agents add 1"));
        Assert.DoesNotContain(lines, line => line.Contains("agents add 2"));
        Assert.All(lines, line => JsonDocument.Parse(line).Dispose());
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_failed_ratio_save_shows_as_refused_in_the_log_and_in_a_replayed_record()
    {
        using var file = new TemporaryFile(Before);
        using var record = new TemporaryFile();
        await using var mock =
            await MockProcess.StartAsync("-c", file.Path, "--record", record.Path);
        File.Delete(file.Path);

        Assert.Equal(409, (await mock.Control.ActAsync("ratio save")).Status);
        var (_, _, log) = await mock.StopAsync("TERM");
        var replay = await MockCommand.RunAsync("replay", record.Path);

        Assert.Contains("ratio save: refused: ", log);
        Assert.DoesNotContain("are in the configuration file", log);
        Assert.Contains(": the same: ", replay.Output);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Two_mocks_that_share_a_journal_file_and_a_log_file_lose_no_lines()
    {
        using var folder = new TemporaryFolder();
        using var file = new TemporaryFile(
            $"journal.file = '{folder.PathOf("journal")}'\nlog.file = '{folder.PathOf("log")}'");
        await using var first = await MockProcess.StartAsync("-c", file.Path);
        await using var second = await MockProcess.StartAsync("-c", file.Path);

        await first.Control.DoAsync("agents add 3");
        await second.Control.DoAsync("agents add 4");
        await first.Control.DoAsync("agents add 5");
        await Task.WhenAll(first.StopAsync("TERM"), second.StopAsync("TERM"));

        Assert.All((string[])["journal*", "log*"], name => Assert.All(
            (int[])[3, 4, 5],
            count => Assert.Contains(
                $"agents add {count}: ",
                string.Concat(Directory.GetFiles(folder.Path, name).Select(File.ReadAllText)))));
    }

    [LinuxFact(Linux.Processes)]
    public async Task An_old_record_file_is_replaced_by_an_owner_only_file_only_if_startup_works()
    {
        const string Head = """{"format":2,"behaviour":10,"seed":7,"start":1""";
        using var record = new TemporaryFile(Head.PadRight(100_000, '0'));

        var refused = await MockProcess.RunAsync(
            "--port", "0", "--port-file", "/dev/full", "--record", record.Path);
        var kept = new FileInfo(record.Path).Length;
        await using var mock = await MockProcess.StartAsync("--record", record.Path);
        var second = await MockProcess.RunAsync("--port", "0", "--record", record.Path);
        await mock.StopAsync("TERM");

        Assert.Equal((2, 100_000), (refused.ExitCode, kept));
        Assert.EndsWith("another mock is writing it\n", second.Errors);
        Assert.Contains(": the same: ", (await MockCommand.RunAsync("replay", record.Path)).Output);
        Assert.True(OperatingSystem.IsWindows() || File.GetUnixFileMode(record.Path)
            == (UnixFileMode.UserRead | UnixFileMode.UserWrite));
    }
}
