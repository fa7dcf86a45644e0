namespace MesosMock.Tests.CommandLine;

/// <summary>How <c>--script</c> and <c>scenario run</c> read the file of a talk.</summary>
public sealed class ScriptOptionTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("demo --large --script talk", 7)]
    [InlineData("demo --large --script talk --seed 9", 9)]
    public async Task The_built_in_talk_opens_by_its_name_with_its_seed(string line, ulong seed)
    {
        var answer = await CommandLineHarness.InvokeAsync(line.Split(' '));

        Assert.Equal("", answer.Error);
        Assert.Equal(seed, answer.Started!.Cluster.Seed);
        Assert.All(
            answer.Started.Console.Script!.Steps, step => Assert.InRange(step.Say!.Length, 1, 78));
    }

    [Theory]
    [InlineData("demo --script talk", "the built-in talk needs mesosmock demo --large")]
    [InlineData("--script talk", "for a file of that name, write ./talk")]
    [InlineData("demo --script missing.toml", "missing.toml: ")]
    public async Task A_script_that_cannot_be_opened_is_refused(string line, string expected)
    {
        var answer = await CommandLineHarness.InvokeAsync(line.Split(' '));

        Assert.Equal(2, answer.Code);
        Assert.Contains(expected, answer.Error);
    }

    [Fact]
    public async Task A_talk_needs_the_console()
    {
        var answer = await InvokeAsync("demo --headless", "{ say = 'Hello' }");

        Assert.Contains("needs the console", ConsoleSession.FindScriptProblem(answer.Started!));
    }

    [Theory]
    [InlineData("demo", "{ pane = 'timelime' }", "pane: \"timelime\" is unknown; did you mean")]
    [InlineData("demo", "{ bug = 'crashs' }", "bug: \"crashs\" is unknown; did you mean")]
    [InlineData("demo", "{ sey = 'a' }", "\"sey\" is unknown; did you mean")]
    [InlineData("demo", "{ say = 3 }", "say: ")]
    [InlineData("demo", "{ say = 'a', after = '1s' }", "after does not go with say")]
    [InlineData("demo", "{ say = 'a', wait = 'steady' }", "say does not go with wait")]
    [InlineData("demo", "{ bug = 'crashes', do = 'heal' }", "bug and do cannot be combined")]
    [InlineData("run", "{ bug = 'crashes' }", "bug needs the demo framework")]
    [InlineData("run", "{ do = 'undo' }", "do: undo needs an earlier do")]
    [InlineData("run", "{ do = 'tasks kill task({task})' }", "do: {task} is only for scenario run")]
    [InlineData("run", "{ do = 'heal', every = '1s' }", "every is only for scenario run")]
    [InlineData("run", "{ crash = 'call(ACCEPT)' }", "crash is only for scenario run")]
    [InlineData("run", "{ repeat = 2, step = [{ say = 'a' }] }", "repeat is only for scenario run")]
    public async Task A_mistake_gets_one_line_with_its_place(
        string command, string step, string expected)
    {
        var answer = await InvokeAsync(command, step);

        Assert.Equal(2, answer.Code);
        Assert.Contains($"a.toml:2: step 1: {expected}", answer.Error);
        Assert.Single(answer.Error.TrimEnd().Split('\n'));
    }

    [Theory]
    [InlineData("agents partition agent(rack=r2)", "partition rack r2")]
    [InlineData("agents kill task(db-1)", "kill the agent of db-1")]
    [InlineData("agents kill agent({victim})", "kill agent S1")]
    [InlineData("tasks force task(web-1,else_replica=1) DROPPED", "drop task web-1")]
    [InlineData("ratio set task_failed=0.1 --for 5s", "10% of tasks get FAILED for 5s")]
    [InlineData("master failover", "fail the master over")]
    public async Task A_step_is_announced_in_words(string line, string title)
    {
        var answer = await InvokeAsync("run", $"{{ do = '{line}' }}", "variables.victim = 'S1'");

        Assert.Equal(title, answer.Started!.Console.Script!.Steps[0].Actions[0].Title);
    }

    [Fact]
    public async Task A_test_opens_as_a_talk_of_its_actions()
    {
        const string Steps = """
            { never = 'lint(error)' }, { do = 'work' }, { wait = 'steady' },
            { after = '9s', do = 'restart', down = '5s' }, { do = 'pause', down = '5s' },
            { do = 'frameworks disconnect framework({framework})' }, { expect = 'steady' }
            """;

        var answer = await InvokeAsync("run", Steps, "cluster.like_mesos = true");

        var steps = answer.Started!.Console.Script!.Steps;
        Assert.Equal(
            [
                "scheduler kill", "scheduler restart", "scheduler pause", "scheduler resume",
                "frameworks disconnect framework(*)",
            ],
            steps.Select(step => Assert.Single(step.Actions).Line));
        Assert.Equal([true, false, false, false, false], steps.Select(step => step.AwaitsSteady));
        Assert.Contains("[cluster] and [framework] have no effect in a talk", answer.Error);
    }

    [Fact]
    public void A_test_leaves_out_what_only_a_talk_plays_and_warns_of_a_bug()
    {
        const string Text = """
            step = [
              { say = 'a' }, { do = 'heal', say = 'b', pane = 'board' },
              { bug = 'crashes' }, { pane = 'lint' }, { bug = 'none' },
            ]
            """;

        var loaded = ScenarioReader.Read("a.toml", Text, ScenarioOverrides.None);

        var step = Assert.Single(loaded.Scenario!.Steps);
        Assert.Equal(("2", "do heal"), (step.Number, step.Text));
        Assert.StartsWith("a.toml:3: step 3: bug is ignored", Assert.Single(loaded.Warnings));
    }

    [Fact]
    public void A_talk_without_an_action_is_no_test_that_could_pass()
    {
        var loaded = ScenarioReader.Read("a", "step = [{ say = 'a' }]", ScenarioOverrides.None);

        Assert.Contains("open the file with --script", Assert.Single(loaded.Problems));
    }

    [Fact]
    public async Task The_command_of_an_exported_talk_gets_the_options_of_the_cluster()
    {
        var answer = await InvokeAsync("demo --large --agents 9 --seed 3 --port 0", "{ say = '' }");

        Assert.Equal(["--agents", "9", "--large"], answer.Started!.Console.ClusterOptions);
    }

    private Task<CommandLineAnswer> InvokeAsync(string command, string steps, string more = "")
    {
        var path = _folder.PathOf("a.toml");
        File.WriteAllText(path, $"step = [\n{steps}\n]\n{more}");
        return CommandLineHarness.InvokeAsync([.. command.Split(' '), "--script", path]);
    }
}
