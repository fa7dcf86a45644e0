using System.Net.WebSockets;
using System.Text.Json;

namespace MesosMock.SystemTests.Samples;

/// <summary>Runs samples under real debuggers.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class DebuggerTests
{
    private const string Stated = "like_mesos = true\n[framework]\nreplicas = 3\n";

    [FactWith("bash", "setsid", "javac", "jdb")]
    public async Task A_stop_at_a_breakpoint_fails_a_framework_only_with_the_time_limits_on()
    {
        using var classes = new TemporaryFolder();
        var (code, output, errors) = await Programs.RunAsync(
            new("javac", ["-d", classes.Path, "samples/java/Framework.java"])
            {
                WorkingDirectory = Checkout.Root,
            });
        Assert.True(code == 0, output + errors);
        using var never = new TemporaryFile($"{Stated}timeout = 'never'");
        using var usual = new TemporaryFile(Stated);
        await using var freeMock = await MockProcess.StartAsync("--config", never.Path);
        await using var twinMock = await MockProcess.StartAsync("--config", usual.Path);
        await using var free = new Session(freeMock, classes.Path);
        await using var twin = new Session(twinMock, classes.Path);
        await Task.WhenAll(free.RunAsync(), twin.RunAsync());

        // The twin stops later, so the first stop has outlasted the limit when the twin fails.
        await free.StopAtFailureAsync();
        await twin.StopAtFailureAsync();
        await twin.AwaitVerdictAsync("fail");
        Assert.Contains("ACK-MISSING", await twin.ListFindingsAsync());
        await free.AwaitVerdictAsync("open");
        await free.ContinueAsync();

        await free.AwaitVerdictAsync("pass");
        Assert.Empty(await free.ListFindingsAsync());
    }

    [FactWith("bash", "setsid", "node")]
    public async Task A_restart_of_Node_under_an_attached_debugger_is_a_step_of_the_story()
    {
        using var configuration = new TemporaryFile($"{Stated}timeout = 'never'");
        using var folder = new TemporaryFolder("samples/javascript/framework.mjs");
        await using var mock = await MockProcess.StartAsync("--config", configuration.Path);
        using var firstDebugger = new ClientWebSocket();
        using var secondDebugger = new ClientWebSocket();
        await using var first = await StartAsync(firstDebugger);
        await mock.Control.WaitAsync("count(task(state=RUNNING)) == 3");
        await mock.Control.DoAsync("master failover --gap 5s");

        await first.SignalAsync("KILL");
        await UntilToldAsync("ended: node (pid");
        await using var second = await StartAsync(secondDebugger);

        var stories = await UntilToldAsync("SUBSCRIBE");
        Assert.DoesNotContain("behind a proxy", stories);

        async Task<BackgroundProgram> StartAsync(ClientWebSocket debugger)
        {
            var master = $"http://127.0.0.1:{mock.Port}";
            var node = new BackgroundProgram(
                ["node", "--inspect-brk=127.0.0.1:0", "framework.mjs", master], folder.Path);
            var address = (await node.LineWithAsync("ws://")).Split(' ')[^1];
            await debugger.ConnectAsync(new Uri(address), default);
            var run = """{"id":1,"method":"Runtime.runIfWaitingForDebugger"}"""u8.ToArray();
            await debugger.SendAsync(run, WebSocketMessageType.Text, endOfMessage: true, default);
            return node;
        }

        async Task<string> UntilToldAsync(string step)
        {
            var text = "";
            await Patience.UntilAsync(async () =>
            {
                (_, text) = await mock.Control.ReadAsync("stories");
                return text.Contains(step) ? null : $"{step} in {text}";
            });
            return text;
        }
    }

    /// <summary>The sample under <c>jdb</c>, of which the mock knows nothing.</summary>
    private sealed class Session(MockProcess mock, string classes) : IAsyncDisposable
    {
        private const string Handler = "Framework.onUpdate";

        private readonly BackgroundProgram _debugger = new(
            ["jdb", "-classpath", classes, "Framework", $"http://127.0.0.1:{mock.Port}"], classes);

        public async Task RunAsync()
        {
            await _debugger.TypeAsync("run");

            // No update may be under way when the breakpoint is set.
            const string Expr = "count(task(state=RUNNING)) == 3 and steady";
            var wait = new { expr = Expr, timeout = "90s" };
            var (status, body) =
                await mock.Control.PostAsync("wait", JsonSerializer.Serialize(wait));
            Assert.True(status == 200, $"{body}\n{_debugger.Output}");
        }

        public async Task StopAtFailureAsync()
        {
            await _debugger.TypeAsync($"stop in {Handler}");
            await _debugger.LineWithAsync($"Set breakpoint {Handler}");
            await mock.Control.DoAsync("tasks force task(web-0.*) FAILED");
            await _debugger.LineWithAsync("Breakpoint hit");
        }

        public async Task ContinueAsync()
        {
            await _debugger.TypeAsync($"clear {Handler}");
            await _debugger.TypeAsync("cont");
        }

        public Task AwaitVerdictAsync(string verdict) => Patience.UntilAsync(async () =>
        {
            var (_, body) = await mock.Control.GetAsync("stories");
            var story = body.GetProperty("stories")[0];
            var hasVerdict = story.GetProperty("verdict").GetString() == verdict;
            return hasVerdict ? null : $"not {verdict}: {story}\n{_debugger.Output}";
        });

        public async Task<List<string?>> ListFindingsAsync()
        {
            var (_, body) = await mock.Control.GetAsync("lint");
            var findings = body.GetProperty("findings").EnumerateArray();
            return [.. findings.Select(finding => finding.GetProperty("rule").GetString())];
        }

        public ValueTask DisposeAsync() => _debugger.DisposeAsync();
    }
}
