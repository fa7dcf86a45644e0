using MesosMock.Scenarios.Processes;

namespace MesosMock.SystemTests.Commands;

public sealed class FrameworkProcessTests
{
    [FactWith("bash", "setsid")]
    public async Task The_framework_gets_no_runtime_setting_of_the_mock()
    {
        using var folder = new TemporaryFolder();
        const string Show = "echo count=$((100 + $(env | grep -c INLINE_COMPLETIONS)))";
        await using var mock = new BackgroundProgram(
            [MockProgram.Path, "--headless", "--port", "0", "--", "sh", "-c", Show],
            folder.Path,
            []);

        Assert.Contains("count=100", await mock.LineWithAsync("count=1"));
    }

    [FactWith("sh", "ps")]
    public async Task Without_a_process_group_a_pause_reaches_the_framework_of_a_wrapper()
    {
        var started = new TaskCompletionSource<string>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        await using var wrapper = new ChildProcess(
            new("sh", ["-c", "sleep 600 & echo $!; wait"]),
            new(["http://127.0.0.1:1"], null, null),
            TimeProvider.System,
            new() { OnOutput = (text, _) => started.TrySetResult(text), MayHaveGroup = false });
        var child = (await started.Task.WaitAsync(Patience.Max)).Trim();

        wrapper.TrySuspend(true);
        const string AwaitStop = "until ps -o stat= -p $0 | grep T; do :; done";
        var run = await Programs.RunAsync(new("sh", ["-c", AwaitStop, child]));
        wrapper.TrySuspend(false);

        Assert.StartsWith("T", run.Output);
    }
}
