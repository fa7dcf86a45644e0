using System.Diagnostics;
using System.Text.Json;
using MesosMock.Scenarios.Supervision;

namespace MesosMock.SystemTests.Commands;

/// <summary><c>mesosmock scenario</c> with the Python sample. Expected events have timeouts of
/// minutes; a short timeout is used only where the event never happens.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ScenarioTests : IDisposable
{
    private const string Recovery = """
        cluster.speed = 10
        step = [
          { wait = "count(task(state=RUNNING)) == 3", within = "3m" },
          { do = "tasks force task({task}) FAILED" },
          { wait = "event(UPDATE, state=FAILED)", within = "3m" },
          { expect = "missing(task(*)) == 0", within = "{limit}", because = "it is to run again" },
        ]
        variables = { limit = "3m" }
        """;

    private static readonly string[] Python = ["--", "python3", "framework.py", "{url}"];

    private readonly TemporaryFolder _folder = new("samples/python/framework.py");

    /// <inheritdoc/>
    public void Dispose() => _folder.Dispose();

    [FactWith("python3")]
    public async Task Scenarios_in_the_manual_pass_the_sample_framework_and_fail_a_broken_one()
    {
        string[] examples =
        [
            .. Pages.Blocks.Where(block => block.OtherTest == nameof(ScenarioTests))
                .Select(block => block.Text),
        ];
        var loadsNoState = SampleBug.ForgetsId with
        {
            Condition = "if STATE_FILE and os.path.exists(STATE_FILE):",
        };

        Assert.Equal(4, examples.Length);
        await Task.WhenAll(
            RecipeRun.AssertFindsAsync(
                SampleBug.ReplacesNoTask, run => run.RunScenarioAsync(examples[0])),
            RecipeRun.AssertFindsAsync(
                SampleBug.KeepsCopies,
                run => run.RunScenarioAsync(run.Shorten(examples[1], "60s\" },\n]", "7s\" },\n]"))),
            RecipeRun.AssertFindsAsync(
                SampleBug.ReplacesNoTask,
                run => run.RunScenarioAsync(
                    run.Shorten(examples[2], "\"steady\" }", "\"steady\", within = \"10s\" }"))),
            RecipeRun.AssertFindsAsync(loadsNoState, run => run.RunScenarioAsync(examples[3])));
    }

    [FactWith("python3", "sh", "setsid")]
    public async Task A_scenario_passes_if_the_framework_recovers_and_it_leaves_no_process()
    {
        Write("a.toml", Recovery);

        // The framework leaves an orphaned process, which the mock cannot find through the process
        // tree.
        var (exitCode, output, _) = await RunAsync(
            "run", "a.toml", "--json-file", "a.json", "--junit", "a.xml", "--", "sh", "-c",
            "(sleep 600 & echo $! > pids); echo $$ >> pids; exec python3 framework.py");

        Assert.True(exitCode == 0, output);
        var report = JsonDocument.Parse(Read("a.json")).RootElement.GetProperty("scenarios")[0];
        Assert.Equal("pass", report.Text("verdict"));
        Assert.Contains("failures=\"0\"", Read("a.xml"));
        AssertNoProcessIsLeft();
    }

    [FactWith("python3")]
    public async Task A_scenario_fails_if_the_framework_does_not_recover()
    {
        Write("a.toml", Recovery);
        Write("framework.py", Read("framework.py").Replace(
            "if not slot.task and now()", "if not slot.launches and now()"));

        var (exitCode, output, _) = await RunAsync(
            ["run", "a.toml", "--set", "limit=1s", .. Python]);

        Assert.True(exitCode == 1, output);
        Assert.Contains("because: it is to run again", output);
        Assert.Contains("missing(task:*) is 1, not == 0: web-", output);
        Assert.Matches(@"\d\d:\d\d:\d\d\.\d{3}  <- UPDATE web-\d\.1 TASK_FAILED", output);
        Assert.Matches(@"\| \S+ web-\d\.1 ", output);
        Assert.Contains("again: mesosmock scenario run a.toml --seed 1 --set limit=1s --", output);
    }

    [FactWith("python3")]
    public async Task A_weak_scenario_exits_with_1_only_with_fail_on_warning()
    {
        Write("a.toml", """
            step = [
              { wait = "event(UPDATE, state=FINISHED)", within = "3m" },
              { expect = "call(MESSAGE)", within = "1s", otherwise = "weak" },
            ]
            """);
        string[] run = ["run", "a.toml", "--like-mesos", "--run-for", "1s"];

        var (usual, output, _) = await RunAsync([.. run, "--json-file", "a.json", .. Python]);
        var (strict, _, _) = await RunAsync([.. run, "--fail-on", "warning", .. Python]);

        Assert.True((usual, strict) == (0, 1), output);
        var report = JsonDocument.Parse(Read("a.json")).RootElement.GetProperty("scenarios")[0];
        Assert.Equal("weak", report.Text("verdict"));
        Assert.Contains("\"expects\"", Read("a.json"));
    }

    [FactWith("python3")]
    public async Task Each_scenario_file_gets_a_verdict_and_a_broken_scenario_gives_exit_code_4()
    {
        Write("a.toml", """step = [{ need = "call(MESSAGE)", within = "1s" }]""");
        Write("b.toml", """step = [{ do = "work" }, { do = "tasks force task(none) FAILED" }]""");

        var (exitCode, output, _) = await RunAsync(
            ["run", "a.toml", "b.toml", "--work", "echo {port} > worked", .. Python]);

        Assert.True(exitCode == 4, output);
        Assert.Contains("2 scenarios: 1 broken, 1 n/a\nexit code 4: ", output);
        Assert.Matches("^[0-9]+\n$", Read("worked"));
    }

    [FactWith("sh")]
    public async Task A_scenario_run_exits_with_3_if_the_framework_never_subscribes()
    {
        Write("a.toml", Recovery);

        var (exitCode, output, _) = await RunAsync(
            "run", "a.toml", "--", "sh", "-c", "echo no master at {address}; exit 7");

        Assert.True(exitCode == 3, output);
        Assert.Contains("no framework subscribed: the process exited with code 7", output);
    }

    [FactWith("sh", "setsid")]
    public async Task Killing_a_scenario_run_also_ends_its_framework()
    {
        Write("a.toml", Recovery);

        // The framework kills the mock only after its large output was read; by then the mock has
        // set up the guard that ends the framework.
        await RunAsync(
            "run", "a.toml", "--", "sh", "-c",
            "echo $$ > pids; head -c 200000 /dev/zero; kill -KILL $PPID; exec sleep 600");

        var status = $"/proc/{Read("pids").Trim()}/cmdline";
        await Patience.UntilAsync(async () =>
            (await Programs.RunAsync(new("cat", [status]))).Output.Length > 0 ? "it runs" : null);
    }

    [FactWith("python3")]
    public async Task Scenario_output_cannot_inject_GitHub_commands_and_each_run_is_a_JUnit_case()
    {
        Write("a.toml", """step = [{ do = "agents add" }]""");
        var start = new ProcessStartInfo(
            MockProgram.Path, ["scenario", "run", "a.toml", "--junit", "a.xml", .. Python])
        {
            WorkingDirectory = _folder.Path,
            Environment = { ["GITHUB_ACTIONS"] = "true" },
        };

        var (_, output, _) = await Programs.RunAsync(start);

        Assert.Matches(@"(?s)\A::stop-commands::(\w+)\n.*\n::\1::\nexit code 0[^\n]*\n\z", output);
        Assert.Contains("tests=\"1\" failures=\"0\" errors=\"0\"", Read("a.xml"));
    }

    [FactWith("sh", "setsid")]
    public async Task SIGTERM_ends_a_scenario_run_with_a_report_and_leaves_no_process()
    {
        Write("a.toml", Recovery);

        var (exitCode, output, _) = await RunAsync(
            "run", "a.toml", "--json-file", "a.json", "--", "sh", "-c",
            "echo $$ > pids; kill -TERM $PPID; exec sleep 600");

        Assert.True(exitCode == 130, output);
        Assert.Contains("\"trouble\": \"interrupted\"", Read("a.json"));
        AssertNoProcessIsLeft();
    }

    [FactWith("python3", "sh", "setsid")]
    public async Task Closing_the_terminal_of_a_scenario_run_also_ends_the_framework_process()
    {
        Write("a.toml", """step = [{ do = "work" }, { after = "9m", do = "heal" }]""");

        // cat exits only when every process that inherited the pipe has exited, which shows that
        // none is left.
        var (_, output, errors) = await Programs.RunAsync(new ProcessStartInfo(
            "sh",
            [
                "-c", "(env --default-signal=HUP \"$@\" 3>&1) | cat; echo ended", "sh",
                MockProgram.Path, "scenario", "run", "a.toml", "--work", "kill -HUP $PPID",
                "--json-file", "a.json", "--", "sh", "-c", "sleep 3600 & exec python3 framework.py",
            ])
        {
            WorkingDirectory = _folder.Path,
        });

        Assert.EndsWith("ended\n", output);
        Assert.DoesNotContain("Exception", errors);
        Assert.Contains("\"trouble\": \"interrupted\"", Read("a.json"));
    }

    [FactWith("sh", "pgrep")]
    public async Task Without_a_process_group_stopping_a_wrapper_script_also_ends_its_child()
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var wrapper = new ChildProcess(
            new("sh", ["-c", "sleep 600 >/dev/null 2>&1 & echo $! > pids; echo started; wait"])
            {
                WorkingDirectory = _folder.Path,
            },
            new(["http://127.0.0.1:1"], null, null),
            TimeProvider.System,
            new() { OnOutput = (_, _) => started.TrySetResult(), MayHaveGroup = false });
        await started.Task.WaitAsync(Patience.Max);

        await wrapper.DisposeAsync();

        AssertNoProcessIsLeft();
    }

    [FactWith("python3", "sh")]
    public async Task A_scenario_verdict_is_unclear_if_the_mock_process_itself_was_suspended()
    {
        var file = Write("stall.toml", """
            cluster.master.heartbeat_interval = "1s"
            step = [
              { wait = "count(task(state=RUNNING)) == 3", within = "3m" },
              { never = "call(SUBSCRIBE)" },
              { do = "work" },
              { wait = "call(KILL)", within = "3m" },
            ]
            """);

        // Suspends the mock until the sample framework abandons its stream, which each unanswered
        // call delays.
        const string Stall = "kill -STOP $PPID; "
            + "until grep -q 'no subscription' log; do sleep 0.1; done; kill -CONT $PPID";
        var (exitCode, output, _) = await RunAsync(
            ["run", file, "--work", Stall, "--", "sh", "-c", "exec python3 framework.py > log"]);

        Assert.Equal(4, exitCode);
        Assert.Contains("unclear: the computer was too slow", output);
    }

    /// <summary>Asserts that no framework process still runs. Zombies are allowed, since a
    /// container may have nothing that reaps orphans.</summary>
    private void AssertNoProcessIsLeft() => Assert.All(
        Read("pids").Split('\n', StringSplitOptions.RemoveEmptyEntries),
        pid =>
        {
            try
            {
                Assert.Contains(") Z ", File.ReadAllText($"/proc/{pid}/stat"));
            }
            catch (IOException)
            {
                // The process is gone.
            }
        });

    private string Read(string name) => File.ReadAllText(Path.Combine(_folder.Path, name));

    private string Write(string name, string text)
    {
        File.WriteAllText(Path.Combine(_folder.Path, name), text);
        return name;
    }

    private Task<(int ExitCode, string Output, string Errors)> RunAsync(params string[] words) =>
        Programs.RunAsync(new ProcessStartInfo(MockProgram.Path, ["scenario", .. words])
        {
            WorkingDirectory = _folder.Path,
            Environment = { ["GITHUB_ACTIONS"] = "", ["PATH"] = MockProgram.SearchPath },
        });
}
