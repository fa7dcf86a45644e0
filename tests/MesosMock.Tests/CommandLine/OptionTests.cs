namespace MesosMock.Tests.CommandLine;

/// <summary>Tests the options of all commands, and how the help shows them.</summary>
public sealed class OptionTests
{
    [Fact]
    public async Task Help_shows_the_commands_first_and_names_the_flags_of_the_original()
    {
        var help = (await CommandLineHarness.InvokeAsync(["--help"])).Output;

        Assert.Matches("(?s)Commands:.*The cluster:.*--like-mesos.*-c, --config FILE", help);
        Assert.Matches(@"(?s)Mesosmock's\s+-config\b.*Mesosmock's\s+-logLevel\b", help);
        Assert.DoesNotContain("--no-guard", help);
    }

    [Theory]
    [InlineData("--realistic", "unknown option \"--realistic\"")]
    [InlineData("demo --keep-tasks-running", "unknown option \"--keep-tasks-running\"")]
    [InlineData("grade --patience 40s -- true", "unknown option \"--patience\"")]
    [InlineData("explore --level=3 -- true", "unknown option \"--level\"")]
    [InlineData("grade --json a.json -- true", "did you mean \"--json-file\"?")]
    [InlineData("scenario run FILE --json a.json -- true", "did you mean \"--json-file\"?")]
    [InlineData("scenario run --json=a.json FILE", "did you mean \"--json-file\"?")]
    [InlineData("scenario run FILE --set patience=5s", "no file has a variable \"patience\"")]
    [InlineData("scenario run FILE --fail-on fail -- true", "warning")]
    [InlineData("grade --fail-on weak -- true", "warning")]
    public async Task A_name_that_is_no_option_or_value_is_never_taken_for_another(
        string line, string expected)
    {
        using var file = new TemporaryFile("variables.timeout = '9s'\nstep = [{ do = 'heal' }]");

        var answer = await CommandLineHarness.InvokeAsync(
            [.. line.Split(' ').Select(word => word == "FILE" ? file.Path : word)]);

        Assert.Equal((2, ""), (answer.Code, answer.Output));
        Assert.Contains(expected, Assert.Single(answer.Error.TrimEnd().Split('\n')));
    }

    [Theory]
    [InlineData("run")]
    [InlineData("grade")]
    [InlineData("explore")]
    [InlineData("console")]
    [InlineData("scenario run")]
    public async Task The_help_of_a_command_with_many_options_puts_each_option_in_a_group(
        string command)
    {
        var answer = await CommandLineHarness.InvokeAsync([.. command.Split(' '), "--help"]);

        Assert.Contains("The cluster:", answer.Output);
        Assert.DoesNotContain("Other options:", answer.Output);
    }

    [Fact]
    public void A_flag_has_the_same_short_alias_and_value_type_in_every_command()
    {
        var options = OptionsBelow(CommandLineHarness.CreateRoot());

        Assert.All(options.GroupBy(option => option.Name), uses => Assert.Single(
            uses.DistinctBy(option => (
                option.ValueType,
                option.HelpName?.ToUpperInvariant(),
                option.Aliases.FirstOrDefault(alias => alias.Length == 2)))));
    }

    [Theory]
    [InlineData("run")]
    [InlineData("demo")]
    [InlineData("grade")]
    [InlineData("explore")]
    [InlineData("scenario run SCENARIO")]
    public async Task Every_command_that_starts_a_cluster_reads_the_same_flags(string command)
    {
        using var scenario = new TemporaryFile("step = [{ do = 'heal' }]");
        using var config = new TemporaryFile("speed = -1");
        var words = command.Split(' ').Select(word => word.Replace("SCENARIO", scenario.Path));

        var answer = await CommandLineHarness.InvokeAsync(
            [.. words, "--like-mesos", "-c", config.Path, "--agents", "0", "--seed", "x"]);

        Assert.Equal(2, answer.Code);
        Assert.All(
            ["speed: -1", "--agents: 0", "--seed: "], text => Assert.Contains(text, answer.Error));
    }

    [Fact]
    public async Task The_help_command_lists_the_manual_pages_in_reading_order()
    {
        var answer = await CommandLineHarness.InvokeAsync(["help"]);

        Assert.Matches("(?s)  readme .*  install .*  grade .*  changelog ", answer.Output);
    }

    [Theory]
    [InlineData("run --agents 7", 7)]
    [InlineData("demo --agents 2", 2)]
    [InlineData("demo", 5)]
    public async Task The_agents_flag_sets_the_number_of_agents(string line, int count)
    {
        var answer = await CommandLineHarness.InvokeAsync(line.Split(' '));

        Assert.Equal(count, answer.Started!.Cluster.Agents.Single().Count);
    }

    [Fact]
    public async Task The_agents_flag_is_refused_if_the_config_file_defines_agent_groups()
    {
        using var file = new TemporaryFile("[[agents]]");

        var answer = await CommandLineHarness.InvokeAsync(["-c", file.Path, "--agents", "3"]);

        Assert.Equal(
            (2, "--agents: cannot be used because there are [[agents]] groups\n"),
            (answer.Code, answer.Error));
    }

    [Fact]
    public async Task The_demo_framework_reports_all_errors_in_its_command_line()
    {
        var answer = await CommandLineHarness.InvokeAsync(["demo-framework", "{url}", "--bug=x"]);

        Assert.Equal(2, answer.Code);
        Assert.Matches("--bug: .*no-relaunch.*\ninvalid URL", answer.Error);
    }

    private static IEnumerable<System.CommandLine.Option> OptionsBelow(
        System.CommandLine.Command command) =>
        command.Options.Concat(command.Subcommands.SelectMany(OptionsBelow));
}
