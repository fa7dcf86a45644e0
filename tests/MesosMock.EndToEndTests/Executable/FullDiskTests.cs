using System.Diagnostics;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>What the executable says when its files cannot grow.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class FullDiskTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [LinuxFact(Linux.Files)]
    public async Task Each_lost_file_is_on_the_web_page_in_the_log_and_in_the_last_lines()
    {
        await File.WriteAllTextAsync(
            _folder.PathOf("config"), "journal.file = 'journal'\nlog.file = 'log'");
        await using var mock =
            await StartAsync(blocksMax: 0, "-c", "config", "--record", "rec", "--html", "page");
        string[] texts = ["the record rec has", "journal has ended", "log lacks", "report page"];

        await mock.Control.DoAsync("agents add 1");
        await Patience.UntilAsync(async () =>
        {
            var (_, state) = await mock.Control.GetAsync("state?only=overview");
            return texts.FirstOrDefault(text => !state.GetRawText().Contains(text));
        });
        var (code, _, log) = await mock.StopAsync("TERM");

        Assert.Equal(1, code);
        Assert.All(texts, text => Assert.Equal(2, log.Split(text).Length - 1));
        Assert.EndsWith("\nexit code 1: a file is incomplete\n", log);
    }

    [LinuxFact(Linux.Files)]
    public async Task A_lost_record_stays_on_the_web_page_after_a_reset()
    {
        await using var mock = await MockProcess.StartAsync("--record", "/dev/full");

        await mock.Control.DoAsync("cluster reset");
        var (_, state) = await mock.Control.GetAsync("state?only=overview");

        Assert.Contains("/dev/full has ended early: No space left on device", state.GetRawText());
    }

    [LinuxTheory(Linux.Files)]
    [InlineData("record start journal")]
    [InlineData("ratio save")]
    public async Task An_action_that_cannot_write_is_refused_and_leaves_no_file(string action)
    {
        await File.WriteAllTextAsync(_folder.PathOf("config"), "# mine\n");
        await using var mock = await StartAsync(blocksMax: 0, "-c", "config");
        await mock.Control.DoAsync("ratio set failed=0.5");

        var (status, _) = await mock.Control.ActAsync(action);

        Assert.Equal(409, status);
        Assert.Equal([_folder.PathOf("config")], Directory.GetFiles(_folder.Path));
    }

    [LinuxTheory(Linux.Files)]
    [InlineData("record stop", 409, "first has ended early: File too large")]
    [InlineData("record start second", 200, "second")]
    public async Task After_a_journal_file_has_ended_its_stop_is_refused_and_another_can_start(
        string action, int expected, string answer)
    {
        await using var mock = await StartAsync(blocksMax: 8);
        await mock.Control.DoAsync("record start first");
        await Patience.UntilAsync(async () =>
        {
            await mock.Control.DoAsync("agents add 10");
            var (_, state) = await mock.Control.GetAsync("state?only=overview");
            return state.GetRawText().Contains("first has ended") ? null : "the file goes on";
        });

        var (status, body) = await mock.Control.ActAsync(action);

        Assert.Equal(expected, status);
        Assert.Contains(answer, body.GetRawText());
    }

    [LinuxFact(Linux.Files)]
    public async Task The_notice_of_a_lost_journal_file_ends_when_the_file_is_recorded_anew()
    {
        await using var mock = await StartAsync(blocksMax: 8);
        await mock.Control.DoAsync("record start first");
        await Patience.UntilAsync(async () =>
        {
            await mock.Control.DoAsync("agents add 10");
            return await HasNoticeAsync() ? null : "the file goes on";
        });

        var (status, _) = await mock.Control.ActAsync("record start first");
        Assert.Equal(409, status);
        Assert.True(await HasNoticeAsync());

        File.Delete(_folder.PathOf("first"));
        await mock.Control.DoAsync("record start first");
        Assert.False(await HasNoticeAsync());

        async Task<bool> HasNoticeAsync()
        {
            var (_, state) = await mock.Control.GetAsync("state?only=overview");
            return state.GetProperty("overview").GetProperty("write_failures").GetArrayLength() > 0;
        }
    }

    [LinuxTheory(Linux.Files)]
    [InlineData("--version")]
    [InlineData("--headless --port 0 --json")]
    public async Task A_command_fails_if_its_standard_output_is_a_full_file(string arguments)
    {
        var start = new ProcessStartInfo(
            "sh", ["-c", $"exec \"$0\" {arguments} >/dev/full", MockProgram.Path]);

        var (code, _, errors) = await Programs.RunAsync(start, timeMax: Patience.Max);

        Assert.Equal(2, code);
        Assert.Contains("standard output cannot be written: No space left on device", errors);
    }

    /// <summary>Starts a mock in the folder, whose files take so many blocks of 512 bytes.
    /// </summary>
    private Task<MockProcess> StartAsync(int blocksMax, params string[] arguments)
    {
        // The runtime maps its code through a file, unless that is switched off.
        var script =
            $"cd '{_folder.Path}'; trap '' XFSZ; ulimit -f {blocksMax}; exec \"$0\" \"$@\"";
        return MockProcess.StartUnderAsync(
            ["DOTNET_EnableWriteXorExecute=0", "sh", "-c", script], arguments);
    }
}
