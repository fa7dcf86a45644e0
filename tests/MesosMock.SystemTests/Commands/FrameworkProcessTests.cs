using MesosMock.EndToEndTests.RealTasks;
using MesosMock.Scenarios.Supervision;

namespace MesosMock.SystemTests.Commands;

[Trait(Tier.Name, Tier.System)]
public sealed class FrameworkProcessTests
{
    [FactWith("bash", "setsid")]
    public async Task A_framework_process_does_not_inherit_dotnet_runtime_variables_of_the_mock()
    {
        using var folder = new TemporaryFolder();
        const string Show = "echo count=$((100 + $(env | grep -c INLINE_COMPLETIONS)))";
        await using var mock = new BackgroundProgram(
            [MockProgram.Path, "--headless", "--port", "0", "--", "sh", "-c", Show],
            folder.Path,
            []);

        Assert.Contains("count=100", await mock.LineWithAsync("count=1"));
    }

    [FactWith("bash", "setsid")]
    public async Task A_framework_process_does_not_inherit_the_ignored_signals_of_the_mock()
    {
        using var folder = new TemporaryFolder();
        const string Start =
            "trap '' INT QUIT; exec \"$0\" --headless --port 0 -- grep SigIgn /proc/self/status";
        await using var mock =
            new BackgroundProgram(["bash", "-c", Start, MockProgram.Path], folder.Path, []);

        var line = await mock.LineWithAsync("SigIgn:");

        // 0x1006 has the signal mask bits of SIGINT, SIGQUIT and SIGPIPE.
        Assert.Equal(0, Convert.ToInt32(line.TrimEnd()[^4..], 16) & 0x1006);
    }

    [FactWith("bash", "setsid", "python3")]
    public async Task The_mock_exits_when_the_process_named_by_exit_with_becomes_a_zombie()
    {
        const string Script = """
            import subprocess, sys
            owner = subprocess.Popen(["cat"], stdin=subprocess.PIPE)
            command = [sys.argv[1], "--headless", "--port", "0", "--exit-with", str(owner.pid)]
            mock = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            mock.stdout.readline()
            owner.stdin.close()
            mock.communicate()
            print(mock.returncode, open(f"/proc/{owner.pid}/stat").read().split()[2])
            """;

        var run = await Programs.RunAsync(new("python3", ["-c", Script, MockProgram.Path]));

        Assert.Equal("0 Z", run.Output.Trim());
    }

    [FactWith("bash", "setsid", "python3")]
    public async Task A_mock_that_runs_out_of_file_descriptors_logs_that_and_keeps_running()
    {
        const string Script = """
            import re, socket, subprocess, sys
            command = ["sh", "-c", 'ulimit -n 400; exec "$0" --headless --port 0', sys.argv[1]]
            mock = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            lines = (line.decode() for line in mock.stdout)
            port = next(port for line in lines for port in re.findall(r"127.0.0.1:(\d+)", line))
            clients = [socket.create_connection(("127.0.0.1", int(port))) for _ in range(450)]
            print(next(line for line in lines if "takes no connections" in line))
            clients[0].sendall(b"GET /health HTTP/1.0\r\n\r\n")
            print(clients[0].recv(100))
            mock.kill()
            """;

        var run = await Programs.RunAsync(new("python3", ["-c", Script, MockProgram.Path]));

        Assert.Contains("too many open files", run.Output);
        Assert.Contains("200 OK", run.Output);
    }

    [FactWith("setsid", "timeout")]
    public async Task Killing_a_framework_process_also_kills_an_orphan_in_its_own_process_group()
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var wrapper = new ChildProcess(
            new("sh", ["-c", "timeout 600 sh -c 'echo started; sleep 600' & exit 0"]),
            new(["http://127.0.0.1:1"], null, null),
            TimeProvider.System,
            new() { OnOutput = (_, _) => started.TrySetResult() });
        await started.Task.WaitAsync(Patience.Max);
        await wrapper.WaitAsync();
        Assert.False(wrapper.IsGone);

        await wrapper.KillAsync();

        await Patience.UntilAsync(
            () => Task.FromResult(wrapper.IsOutputOpen ? "the orphan still runs" : null));
    }

    [FactWith("unshare", "mount", "setsid")]
    public async Task Without_setsid_the_mock_warns_and_its_guard_still_kills_an_orphan()
    {
        const string Hide = "mount --bind /dev/null $(command -v setsid) && exec \"$0\" \"$@\"";
        using var file = new TemporaryFile("");
        await using var mock = await MockProcess.StartUnderAsync(
            ["unshare", "--map-root-user", "--mount", "sh", "-c", Hide],
            ["--", "sh", "-c", $"(sleep 600 & echo $! > {file.Path}); exec sleep 600"]);
        await Patience.UntilAsync(async () =>
            await File.ReadAllTextAsync(file.Path) is [.., '\n'] ? null : "it has not started");
        await Patience.UntilAsync(() =>
            Task.FromResult(mock.Errors.Contains("install setsid") ? null : "there is no warning"));

        await mock.StopAsync("KILL");

        await RealScheduler.WaitForStateAsync('Z', int.Parse(File.ReadAllText(file.Path)));
    }

    [FactWith("sh", "ps")]
    public async Task Without_a_process_group_pausing_a_wrapper_script_also_pauses_its_child()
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
