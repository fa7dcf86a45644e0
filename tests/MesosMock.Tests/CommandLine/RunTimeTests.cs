namespace MesosMock.Tests.CommandLine;

/// <summary>How long tasks run, for each way to start a cluster.</summary>
public sealed class RunTimeTests
{
    private const string Ratio = "emulation.task_state.ratio_task_failed = 0.5\n";
    private const string Rule = "[[task_rule]]\nmatch = 'task(job-*)'\nrun_for = '2s'\n";
    private const string ByDelay = "the delay of the file";

    private static readonly string[] Command = ["--", Environment.ProcessPath!, "{url}"];

    [Theory]
    [InlineData("", "", "never")]
    [InlineData(Ratio, "", ByDelay)]
    [InlineData(Ratio, "--like-mesos", "never")]
    [InlineData(Ratio + Rule, "", "never")]
    [InlineData("emulation.task_state.ratio_task_dropped = 0.5", "", "never")]
    [InlineData("", "--run-for 5s", "5s")]
    [InlineData(Rule, "--like-mesos --run-for 5s", "5s")]
    [InlineData("run_for = '7s'", "", "7s")]
    [InlineData("run_for = '7s'", "--run-for 5s", "5s")]
    public async Task The_tasks_of_a_command_end_only_by_a_run_time_or_for_a_ratio_that_needs_it(
        string text, string flags, string expected)
    {
        using var file = new TemporaryFile(text);
        var words = flags.Split(' ', StringSplitOptions.RemoveEmptyEntries);

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path, .. words, .. Command]);

        var time = RunTimes.Find(answer.Started!.Cluster.TaskRules);
        Assert.Equal(expected, time is null ? ByDelay : RunTimes.Format(time));
    }

    [Theory]
    [InlineData("")]
    [InlineData("demo")]
    [InlineData("grade")]
    [InlineData("explore")]
    public async Task A_wrong_run_time_is_refused_by_its_flag(string command)
    {
        var words = command.Split(' ', StringSplitOptions.RemoveEmptyEntries);

        var answer = await CommandLineHarness.InvokeAsync([.. words, "--run-for", "soon"]);

        Assert.Equal(ExitCodes.Usage, answer.Code);
        Assert.Matches("--run-for.*soon", answer.Error);
    }

    [Fact]
    public void Every_command_that_configures_a_cluster_takes_a_run_time()
    {
        var root = CommandLineHarness.CreateRoot();
        var commands = root.Subcommands.SelectMany(one => one.Subcommands.Prepend(one))
            .Where(one => one.Options.Any(option => option.Name == "--like-mesos"))
            .ToList();

        Assert.NotEmpty(commands);
        Assert.All(commands, one => Assert.Contains(one.Options, o => o.Name == RunTimes.Flag));
    }

    [Theory]
    [InlineData("framework.kind = 'queue'", true)]
    [InlineData("framework.kind = 'batch'", true)]
    [InlineData("framework.retries_jobs = true", true)]
    [InlineData("framework.kind = 'service'", false)]
    [InlineData("run_for = '5s'\nframework.kind = 'queue'", false)]
    public async Task Stated_jobs_that_cannot_end_get_the_remedy_at_the_start(
        string text, bool warns)
    {
        using var file = new TemporaryFile(text);

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path, .. Command]);

        Assert.Equal(warns, answer.Error.Contains("give --run-for 10s", StringComparison.Ordinal));
    }
}
