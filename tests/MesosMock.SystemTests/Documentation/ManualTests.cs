using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.SystemTests.Terminal;

namespace MesosMock.SystemTests.Documentation;

/// <summary>
/// Runs the manual's code blocks that one shell beside one mock cannot run: those that start a
/// mock or need a terminal. Only ports and the paths of built programs are replaced.
/// </summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class ManualTests : IDisposable
{
    private const string Port = "5050";

    private static readonly string[] PagesOfTests =
    [
        "docs/guides/CLIENTS.md", "docs/guides/CONFIGURATION.md", "docs/guides/CONSOLE.md",
        "docs/guides/SAMPLES.md", "docs/INSTALL.md",
    ];

    private readonly TemporaryFolder _folder = new();

    /// <inheritdoc/>
    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Every_manual_page_that_refers_to_ManualTests_has_a_test_in_that_class() =>
        Assert.Empty(
            Pages.Blocks.Where(IsOurs).Select(block => block.Page).Except(PagesOfTests));

    [FactWith("bash", "curl")]
    public async Task Saved_master_state_can_be_imported_as_a_configuration_and_with_its_tasks()
    {
        var lines = BlocksOf("docs/guides/CONFIGURATION.md", count: 1)[0].Split('\n');
        await using var original = await StartAsync("mesosmock demo");
        _ = await RunAsync(
            "mesosmock ctl wait 'count(task(state=RUNNING,name=web-*)) == 3' --timeout 120s",
            original.Port);

        _ = await RunAsync(string.Join('\n', lines[..^1]), original.Port);
        var agentsOnly = await StateOfAsync(lines[^1]);
        var withTasks = await StateOfAsync($"{lines[^1]} --with-tasks");

        Assert.Equal(5, agentsOnly.GetProperty("slaves").GetArrayLength());
        Assert.Empty(agentsOnly.GetProperty("frameworks").EnumerateArray());
        Assert.Contains(
            withTasks.GetProperty("frameworks")[0].GetProperty("tasks").EnumerateArray(),
            task => task.Text("name") == "web-1");
        Assert.Contains("[[agents]]", File.ReadAllText(_folder.PathOf("cluster.toml")));
    }

    [FactWith("bash", "curl")]
    public async Task An_agent_answers_on_its_own_port_as_the_manual_shows()
    {
        var blocks = BlocksOf("docs/guides/CLIENTS.md", count: 2);
        await using var mock = await StartAsync(
            blocks[0].Replace("5051", "0", StringComparison.Ordinal));
        var agents = await RunAsync($"curl -fsS http://127.0.0.1:{Port}/slaves", mock.Port);
        var agent = JsonDocument.Parse(agents).RootElement.GetProperty("slaves")[0];

        var output = await RunAsync(
            $"curl -s http://127.0.0.1:{Port}/state http://127.0.0.1:{Port}/metrics/snapshot",
            agent.GetProperty("port").GetInt32());

        Assert.Contains($"\"id\":\"{agent.Text("id")}\"", output);
        Assert.Contains("slave/uptime_secs", output.Replace("\\/", "/", StringComparison.Ordinal));
    }

    /// <summary>PageCommandTests runs the calls that follow on the page.</summary>
    [FactWith("bash", "curl")]
    public async Task The_mock_for_the_first_task_with_curl_has_two_agents()
    {
        await using var mock = await StartAsync(BlocksOf("docs/guides/CLIENTS.md", count: 2)[1]);

        var agents = await RunAsync($"curl -fsS http://127.0.0.1:{Port}/slaves", mock.Port);

        var listed = JsonDocument.Parse(agents).RootElement.GetProperty("slaves");
        Assert.Equal(2, listed.GetArrayLength());
    }

    [FactWith("bash", "python3")]
    public async Task The_job_sample_finishes_its_jobs_on_a_mock_in_the_background()
    {
        var lines = BlocksOf("docs/guides/SAMPLES.md", count: 1)[0].Split('\n');
        await using var mock = await StartAsync(lines[0].ReplaceOnce(" &", ""));

        var output = await RunAsync(
            lines[1].ReplaceOnce("samples/", $"'{Checkout.Root}'/samples/"), mock.Port);

        Assert.Equal(9, Regex.Count(output, "finished, launches: "));
    }

    [FactWith("bash", "python3")]
    public async Task The_wheel_and_the_npm_package_are_made_without_a_native_program()
    {
        var command = BlocksOf("docs/INSTALL.md", count: 1)[0];

        await RunAsync(command.ReplaceOnce("packaging/", $"'{Checkout.Root}'/packaging/"));

        var made = Directory.GetFiles(_folder.PathOf("artifacts"));
        Assert.Single(made, file => file.EndsWith("-any.whl", StringComparison.Ordinal));
        Assert.Single(made, file => file.EndsWith("-npm-any.tgz", StringComparison.Ordinal));
    }

    [FactWith("tmux")]
    public async Task The_console_opens_on_the_demo_and_on_a_mock_in_another_process()
    {
        var blocks = BlocksOf("docs/guides/CONSOLE.md", count: 1);
        await using var demo = await TmuxScreen.OpenAsync();
        await using var remote = await TmuxScreen.OpenAsync();

        await EnterAsync(demo, "mesosmock demo --port 0");
        var port = (await demo.WaitForMatchAsync(@"MesosMock  http://127\.0\.0\.1:(\d+)\s"))
            .Groups[1].Value;
        await EnterAsync(remote, blocks[0].Replace(Port, port, StringComparison.Ordinal));

        await remote.WaitForAsync("1 framework");
        await remote.PressAsync("4");
        await remote.WaitForAsync("web-1");
    }

    private static bool IsOurs(CodeBlock block) => block.OtherTest == nameof(ManualTests);

    /// <summary>The expected count of code blocks makes a test fail when its documentation page
    /// gains a block that nobody runs.</summary>
    private static string[] BlocksOf(string page, int count)
    {
        string[] blocks =
        [
            .. Pages.Blocks.Where(block => block.Page == page && IsOurs(block))
                .Select(block => block.Text),
        ];
        Assert.Equal(count, blocks.Length);
        return blocks;
    }

    private static Task EnterAsync(TmuxScreen screen, string line) => screen.EnterAsync(
        $"PATH='{Path.GetDirectoryName(MockProgram.Path)}':$PATH; {line}");

    /// <summary>Starts a mock by a command line of the manual, headless and on a free
    /// port.</summary>
    private static Task<MockProcess> StartAsync(string line)
    {
        var words = line.Split(' ');
        Assert.Equal("mesosmock", words[0]);
        return MockProcess.StartAsync([.. words[1..].Where(word => word != "--headless")]);
    }

    /// <summary>Starts a mock by a command line of the manual in the test's folder, and reads its
    /// state.</summary>
    private async Task<JsonElement> StateOfAsync(string line) => JsonDocument.Parse(
        await RunAsync(
            $$"""
            exec 3< <(exec {{line}} --headless --port 0 2>&1)
            trap "kill $!; cat <&3 >&2" EXIT
            curl -fsS "$(sed -n '/^listening on /{s///p;q;}' <&3)/state"
            """)).RootElement;

    private async Task<string> RunAsync(string script, int port = 0)
    {
        script = port == 0 ? script : script.Replace(Port, $"{port}", StringComparison.Ordinal);
        var (exitCode, output, errors) = await Programs.RunAsync(
            new ProcessStartInfo("bash", ["-ec", script])
            {
                WorkingDirectory = _folder.Path,
                Environment =
                {
                    ["MESOSMOCK_URL"] = $"http://127.0.0.1:{port}",
                    ["PATH"] = MockProgram.SearchPath,
                },
            });
        Assert.True(exitCode == 0, $"exit code {exitCode} after:\n{output}\n{errors}");
        return output;
    }
}
