namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests A configuration file that is changed while the program runs.</summary>
public sealed class ReloadTests
{
    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_config_reload_logs_and_applies_changes_and_ignores_an_invalid_file()
    {
        using var file = new TemporaryFile(WithFailed(0.125));
        using var record = new TemporaryFile();
        await using var mock = await MockProcess.StartAsync(
            $"-config={file.Path}", "--record", record.Path);

        ReplaceAtOnce(file.Path, WithFailed(0.25) + "[master]\nversion = \"1.9.0\"\n");
        await UntilFailedIsAsync(mock.Control, 0.25);
        ReplaceAtOnce(file.Path, WithFailed(7));
        await UntilHeardAsync(mock, "the previous configuration stays");
        var afterBroken = await FailedAsync(mock.Control);

        // Overwrites the configuration file in place, so on a busy computer the mock may briefly
        // see it empty.
        await File.WriteAllTextAsync(file.Path, WithFailed(0.5));
        await UntilFailedIsAsync(mock.Control, 0.5);
        var (_, _, errors) = await mock.StopAsync("TERM");

        const string Key = "emulation.task_state.ratio_task_failed";
        Assert.Equal(0.25, afterBroken);
        Assert.True(errors.Contains($"INFO {file.Path}: {Key}: 0.125 -> 0.25"), errors);
        Assert.Contains(
            $"WARN {file.Path}: master.version: \"1.11.0\" -> \"1.9.0\"; this needs a restart",
            errors);
        Assert.Contains($"EROR {file.Path}:2:21: {Key}: ", errors);
        var (code, output, _) = await MockCommand.RunAsync("replay", record.Path);
        Assert.True(code == 0, output);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_config_reload_does_not_log_ratios_that_the_mock_saved_itself()
    {
        using var file = new TemporaryFile(WithFailed(0.125));
        await using var mock = await MockProcess.StartAsync($"-config={file.Path}");

        await mock.Control.DoAsync("ratio set failed=0.25");
        await mock.Control.DoAsync("ratio save");
        mock.Signal("HUP");
        ReplaceAtOnce(file.Path, WithFailed(0.25) + "ratio_task_lost = 0.5\n");
        await UntilHeardAsync(mock, "ratio_task_lost: 0.0 -> 0.5");
        var (_, _, errors) = await mock.StopAsync("TERM");

        Assert.DoesNotContain("ratio_task_failed: ", errors);
    }

    // Replaces the configuration file atomically, so that the mock never reads it half written.
    private static void ReplaceAtOnce(string path, string text)
    {
        File.WriteAllText(path + ".new", text);
        File.Move(path + ".new", path, overwrite: true);
    }

    private static string WithFailed(double ratio) =>
        FormattableString.Invariant(
            $"[emulation.task_state]\nratio_task_failed = {ratio:0.0###}\n");

    private static Task UntilFailedIsAsync(RawControl control, double ratio) =>
        Patience.UntilAsync(async () => await FailedAsync(control) is var now && now == ratio
            ? null
            : $"task_failed is {now}, not {ratio}");

    private static Task UntilHeardAsync(MockProcess mock, string text) => Patience.UntilAsync(
        () => Task.FromResult(
            mock.Errors.Contains(text, StringComparison.Ordinal) ? null : $"no \"{text}\""));

    private static async Task<double> FailedAsync(RawControl control) =>
        (await control.GetAsync("state?only=ratios")).Body
            .GetProperty("ratios").GetProperty("task_failed").GetDouble();
}
