using System.Diagnostics;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>A saved configuration means what the running mock did, or the save is refused.
/// </summary>
public sealed class SavedMeaningTests
{
    private const string Tasks = "[emulation.task_state]\n";
    private const string LikeMesos = "like_mesos = true\n";
    private const string Original = $"{Tasks}ratio_task_failed = 0.1\n";
    private const string Competitors = "[emulation.resources]\ncompetitors = 1\n";

    [LinuxTheory(Linux.Processes)]
    [InlineData("seed = 3\n", "ratio set task_failed=0.01", "run_for = \"never\"")]
    [InlineData(Original, "ratio set task_failed=0", "run_for = \"5s\"")]
    [InlineData(Original, "expect set run_for.a-*=1s", "run_for = \"5s\"")]
    [InlineData(Competitors, "ratio set competitors=0", "capacity = \"finite\"")]
    [InlineData(LikeMesos, "ratio set failed=1 --every never", "every_task_failed = \"never\"")]
    [InlineData(LikeMesos, "ratio set lost=0.5 --every 1m", "every_task_lost = \"1m\"")]
    [InlineData(LikeMesos, "ratio set dropped=0.5", "every_task_dropped = \"10s\"")]
    public async Task A_save_adds_the_key_that_keeps_the_meaning(
        string text, string line, string added)
    {
        using var file = new TemporaryFile(text);
        await using var mock = await MockProcess.StartAsync("-c", file.Path, "--", "sleep", "600");

        await mock.Control.DoAsync(line, $"{line.Split(' ')[0]} save");

        Assert.Contains(added, await File.ReadAllLinesAsync(file.Path));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_save_is_refused_if_the_file_would_not_load()
    {
        var apps = Enumerable.Range(0, 200)
            .Select(app => $"apps.{(char)('g' + app / 20)}{(char)('g' + app % 20)}.replicas = 1\n");
        var text = $"[framework]\n{string.Concat(apps)}";
        using var file = new TemporaryFile(text);
        await using var mock = await MockProcess.StartAsync("-c", file.Path);
        await mock.Control.DoAsync("expect set apps.web.replicas=3");

        var (status, body) = await mock.Control.ActAsync("expect save");

        Assert.Equal((409, text), (status, await File.ReadAllTextAsync(file.Path)));
        Assert.Contains("has 201 apps", body.Text("error"));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_configuration_from_a_named_pipe_takes_no_save()
    {
        using var folder = new TemporaryFolder();
        var pipe = folder.PathOf("config");
        using var maker = Process.Start("mkfifo", [pipe]);
        await maker.WaitForExitAsync();
        var writing = Task.Run(() => File.WriteAllText(pipe, LikeMesos));
        await using var mock = await MockProcess.StartAsync("-c", pipe);
        await writing;
        await mock.Control.DoAsync("ratio set task_failed=0.5", "expect set replicas=3");

        var ofRatio = await mock.Control.ActAsync("ratio save").WaitAsync(Patience.Max);
        var ofExpectation = await mock.Control.ActAsync("expect save").WaitAsync(Patience.Max);

        Assert.Equal((409, 409), (ofRatio.Status, ofExpectation.Status));
        Assert.Contains("is a pipe", ofRatio.Body.Text("error"));
    }
}
