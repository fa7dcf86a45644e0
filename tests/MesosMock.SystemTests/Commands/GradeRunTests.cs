using System.Diagnostics;
using System.Text.Json;
using MesosMock.SystemTests.Page;

namespace MesosMock.SystemTests.Commands;

/// <summary>Tests <c>mesosmock grade</c> with real processes.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class GradeRunTests : IDisposable
{
    private readonly TemporaryFolder _folder = new("samples/python/framework.py");

    /// <inheritdoc/>
    public void Dispose() => _folder.Dispose();

    /// <summary>Combines several runs of <c>grade</c> in one test, since each takes 35 s in which
    /// it mostly waits.</summary>
    [BrowserTheory]
    [InlineData("report.mjs")]
    public async Task A_failed_grading_check_is_in_all_reports_and_a_baseline_file_excuses_it(
        string script)
    {
        await File.WriteAllTextAsync(PathOf("known.toml"), GradeTests.BlockOf("toml"));

        // Without its state folder the sample framework forgets its id.
        string[] check =
        [
            "--only", "scheduler-restart", "--kind", "service", "--",
            "env", "-u", "MESOSMOCK_STATE_DIR", "python3", "framework.py",
        ];

        var runs = await Task.WhenAll(
            RunAsync(
                ["--json-file=a.json", "--junit=a.xml", "--html=a.html", "--github", .. check]),
            RunAsync(["--baseline", "known.toml", "--output", "other", .. check]));

        var (exitCode, output, errors) = runs[0];
        Assert.True(exitCode == 1, output + errors);
        Assert.Matches("^::stop-commands::(\\w+)\n(?s:.*)\n::\\1::\n::error title=sched", output);
        Assert.Contains("<failure message=\"sample-python came back with a new id", Read("a.xml"));
        var report = JsonDocument.Parse(Read("a.json")).RootElement.GetProperty("checks")[0];
        Assert.Equal("lost", report.Text("damage"));
        Assert.True(runs[1].ExitCode == 0, runs[1].Output);
        await BrowserTests.RunAsync(script, ("REPORT", PathOf("a.html")));
    }

    [FactWith("python3", "sh")]
    public async Task A_framework_keeps_its_saved_state_when_a_scenario_crashes_or_pauses_it()
    {
        await File.WriteAllTextAsync(PathOf("a.toml"), """
            step = [
              { crash = "call(ACCEPT)", down = "1s" },
              { expect = "count(task(state=RUNNING, framework={framework})) == 3" },
              { do = ["pause", "tasks force task({task}) FAILED"], down = "5m" },
              { after = "1s", expect = "call(ACKNOWLEDGE, task={task}) == 0", within = "0s" },
              { do = "scheduler resume" },
              { expect = "call(ACCEPT) and count(framework(*)) == 1" },
            ]
            """);

        var (exitCode, output, errors) = await RunCommandAsync(
            "scenario", "run", "a.toml", "--reset", "echo {state_dir} > folder", "--",
            "python3", "framework.py");

        Assert.True(exitCode == 0, output + errors);
        Assert.Contains("mesosmock-", Read("folder"));
        Assert.False(Directory.Exists(Read("folder").Trim()));
    }

    [FactWith("python3")]
    public async Task Explore_finds_no_bug_in_the_sample_framework_and_lists_what_it_did_not_try()
    {
        var line = Pages.Blocks.First(block => block.Page == "docs/guides/EXPLORE.md").Text
            .Replace("10m --jobs 16", "1s --jobs 2 --kind service", StringComparison.Ordinal)
            .Replace("samples/python/", "", StringComparison.Ordinal)
            .Replace("'", "", StringComparison.Ordinal);

        var (exitCode, output, errors) = await RunCommandAsync(line.Trim().Split(' ')[1..]);

        Assert.True(exitCode == 0, output + errors);
        Assert.Matches("(?s)0 findings in 2 sequences.*never reached", output);
    }

    [FactWith("sh")]
    public async Task A_failing_reset_command_aborts_grading_and_its_last_output_line_is_shown()
    {
        var (exitCode, _, errors) = await RunAsync("--reset", "echo no table; exit 3", "--", "sh");

        Assert.Equal(2, exitCode);
        Assert.Equal("exit code 2: the command of --reset exited with code 3: no table\n", errors);
    }

    [FactWith("sh")]
    public async Task The_grade_command_exits_with_3_if_the_framework_never_subscribes()
    {
        var (exitCode, output, _) =
            await RunAsync("--", "sh", "-c", "echo no master at {address}; exit 7");

        Assert.True(exitCode == 3, output);
        Assert.Contains("no framework subscribed: the process exited with code 7", output);
        Assert.Contains("| no master at 127.0.0.1:", output);
    }

    [FactWith("sh")]
    public async Task The_grade_command_still_writes_its_reports_when_it_gets_SIGTERM()
    {
        var (exitCode, output, _) = await RunAsync(
            "--junit", "a.xml", "--json-file", "a.json", "--", "sh", "-c",
            "kill -TERM $PPID; exec sleep 600");

        Assert.True(exitCode == 130, output);
        Assert.Contains("errors=\"1\" skipped=\"35\"", Read("a.xml"));
        Assert.Contains("\"exit_code\": 130", Read("a.json"));
    }

    private string PathOf(string name) => Path.Combine(_folder.Path, name);

    private string Read(string name) => File.ReadAllText(PathOf(name));

    private Task<(int ExitCode, string Output, string Errors)> RunAsync(params string[] words) =>
        RunCommandAsync(["grade", .. words]);

    private Task<(int ExitCode, string Output, string Errors)> RunCommandAsync(
        params string[] words) => Programs.RunAsync(
            new ProcessStartInfo(MockProgram.Path, words) { WorkingDirectory = _folder.Path },
            timeMax: TimeSpan.FromMinutes(10));
}
