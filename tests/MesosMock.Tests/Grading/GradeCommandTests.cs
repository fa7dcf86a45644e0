namespace MesosMock.Tests.Grading;

/// <summary>Tests what <c>mesosmock grade</c> does before it starts anything.</summary>
public sealed class GradeCommandTests
{
    [SampledTheory(3)]
    [InlineData("", "no framework: put its command after --")]
    [InlineData("./scheduler", "put -- before your framework's command")]
    [InlineData("--", "the framework's command is missing")]
    [InlineData("--wait -- x", "cannot be combined")]
    [InlineData("--only agent-gon -- x", "did you mean \"agent-gone\"?")]
    [InlineData("--only baseline --skip * -- x", "--skip: leaves no check")]
    [InlineData("--show nothing", "--list shows all")]
    [InlineData("--profile quik -- x", "did you mean \"quick\"?")]
    [InlineData("--kind batch --replicas 3 -- x", "only a service has replicas")]
    [InlineData("--timeout 1s -- x", "--timeout: ")]
    [InlineData("--timeout 2h -- x", "is longer than 1h")]
    [InlineData("--jobs 0 -- x", "--jobs: ")]
    [InlineData("--jobs 2 --port 5050 -- x", "cannot be combined with --port")]
    [InlineData("--supervise --wait", "needs the framework's command")]
    [InlineData("-- x {zk}", "{zk} needs --zk URL")]
    [InlineData("--work {zk} -- x", "{zk} needs --zk URL")]
    [InlineData("--jobs 2 --reset wipe -- x", "would delete the state of the copies")]
    [InlineData("--jobs 2 --reset ${WIPE} -- x", "would delete the state of the copies")]
    [InlineData("--zk host -- x", "--zk: ")]
    [InlineData("--zk zk://me:***@127.0.0.1:1/a -- x", "--zk: replace *** with the password")]
    [InlineData("--zk file://no-such-url -- x", "no-such-url")]
    [InlineData("--seed x -- x", "--seed: ")]
    [InlineData("--fail-on hint -- x", "--fail-on: ")]
    [InlineData("--config no.toml -- x", "no.toml: ")]
    [InlineData("--baseline no.toml -- x", "no.toml: ")]
    [InlineData("--baseline a.toml --write-baseline b.toml -- x", "name different files")]
    [InlineData("--html a.html --json-file a.html -- x", "is also the file of --json-file")]
    [InlineData("--write-baseline no/such.toml -- x", "the folder does not exist")]
    public async Task A_usage_error_makes_grade_exit_with_2(string line, string expected)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal((2, ""), (answer.Code, answer.Output));
        Assert.Contains(expected, answer.Error);
    }

    [Theory]
    [InlineData("--only")]
    [InlineData("--baseline")]
    [InlineData("--write-baseline")]
    [InlineData("--output")]
    [InlineData("--config")]
    [InlineData("--html")]
    [InlineData("--framework")]
    [InlineData("--work")]
    [InlineData("--reset")]
    [InlineData("--probe")]
    public async Task An_empty_value_of_a_grade_option_is_a_usage_error(string option)
    {
        var answer = await CommandLineHarness.InvokeAsync(["grade", option, "", "--", "x"]);

        Assert.Equal(2, answer.Code);
        Assert.StartsWith($"{option}: ", answer.Error);
    }

    [Fact]
    public async Task Grade_reports_all_usage_errors_at_once()
    {
        var answer = await InvokeAsync("--profile x --replicas 0 --only y,z");

        Assert.Equal(5, answer.Error.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
    }

    [Theory]
    [InlineData("--list", 145)]
    [InlineData("--list --profile full", 138)]
    [InlineData("--list --profile full --skip crash-starting", 138)]
    [InlineData("--list --only crash-starting", 1)]
    [InlineData("--list --profile quick", 12)]
    [InlineData("--list --profile standard", 35)]
    [InlineData("--list --only stream-* --skip *-way", 4)]
    public async Task Grade_lists_only_the_checks_that_its_options_select(string line, int count)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal(count, answer.Output.Split('\n').Count(text => text is [not ' ', ..]));
    }

    [Fact]
    public async Task Grade_has_its_default_limit_in_place_of_never()
    {
        using var file = new TemporaryFile("[framework]\ntimeout = 'never'\n");

        var answer = await InvokeAsync($"--show task-lost --config {file.Path}");

        Assert.Contains("variables.timeout = '125s'", answer.Output);
        Assert.DoesNotContain("\"never\"", answer.Output);
    }

    [Fact]
    public async Task The_scenario_that_grade_shows_for_a_check_uses_the_given_timeout()
    {
        var answer = await InvokeAsync("--show task-lost --timeout 40s");

        Assert.Contains("variables.prompt = '15s'\nvariables.timeout = '45s'", answer.Output);
    }

    [Theory]
    [InlineData("master-redirects", true)]
    [InlineData("master-failover", false)]
    public async Task The_scenario_that_grade_shows_for_a_check_has_as_many_masters_as_it_needs(
        string id, bool hasThree)
    {
        var answer = await InvokeAsync($"--show {id}");

        Assert.Equal(hasThree, answer.Output.Contains("\ncount = 3"));
    }

    private static Task<CommandLineAnswer> InvokeAsync(string line) =>
        CommandLineHarness.InvokeAsync(
            ["grade", .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
}
