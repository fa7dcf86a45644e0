namespace MesosMock.Tests.CommandLine;

/// <summary>Input that has no effect is reported, in text that is safe for the terminal.</summary>
public sealed class IgnoredInputTests
{
    [Theory]
    [InlineData("--headless --ascii", "--ascii: has no effect without a console")]
    [InlineData("--json --theme paper", "--theme: has no effect without a console")]
    [InlineData("grade --list --json-file a.json", "--json-file: has no effect with --list")]
    public async Task A_flag_without_effect_gets_a_warning(string line, string expected)
    {
        var answer = await CommandLineHarness.InvokeAsync(line.Split(' '));

        Assert.Equal(0, answer.Code);
        Assert.Contains(expected, answer.Error);
    }

    [Theory]
    [InlineData("fault add update.duplicate --mode one", true)]
    [InlineData("tasks crash-loop task(later-*) --mode 1", true)]
    [InlineData("fault add update.duplicate", false)]
    [InlineData("fault add update.duplicate --mode one --max 1", false)]
    [InlineData("fault add update.duplicate --mode 2", false)]
    [InlineData("fault add conn.silent --mode one", false)]
    public void A_passive_fault_with_mode_one_warns_that_it_may_hit_more(
        string line, bool isTold)
    {
        var effect = new TestCluster().Act(line);

        Assert.Equal(isTold, effect.Contains("; mode ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_read_only_flag_is_refused_in_headless_mode()
    {
        var answer = await CommandLineHarness.InvokeAsync(["--headless", "--read-only"]);

        Assert.Contains("[control] read_only", ConsoleSession.FindReadOnlyProblem(answer.Started!));
    }

    [Theory]
    [InlineData("validate", "[keys]\nF2 = 'panic'\nf2 = 'undo'", "is the same key as F2")]
    [InlineData("validate", "[keys]\nctrl-i = 'panic'", "send it as Tab")]
    [InlineData("validate", "[keys]\nF2 = \"a\\u001b[2J\"", "a·[2J")]
    [InlineData(
        "validate",
        "[[executor_rule]]\nmatch = 'all'\nmessage = { FAILED = 'a', failed = 'b' }",
        "is the same state as FAILED")]
    [InlineData("validate", "[[fault]]\nfault = 'kill.lost'\nmode = 1", "mode 1 does not limit")]
    [InlineData(
        "validate",
        "[[fault]]\nfault = 'task.stuck-staging'\nfor = '3s'\nparameters.then = 'failed'",
        "write parameters.for=3s")]
    [InlineData(
        "import",
        """
        {"slaves": [{"id": "c1-S0", "hostname": "a", "resources": {"cpus": 1, "mem": 64},
          "attributes": {"rack": "r 1\u001b[2J"}}]}
        """,
        "1·[2J")]
    public async Task Config_commands_report_entries_of_their_input_file_that_have_no_effect(
        string verb, string text, string expected)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder.PathOf("file"), text);

        var answer = await CommandLineHarness.InvokeAsync(["config", verb, folder.PathOf("file")]);

        Assert.Contains(expected, answer.Error);
        Assert.DoesNotContain('\e', answer.Error + answer.Output);
    }
}
