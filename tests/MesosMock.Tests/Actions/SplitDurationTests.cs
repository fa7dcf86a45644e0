namespace MesosMock.Tests.Actions;

/// <summary>Tests durations with spaces and without quotes.</summary>
public sealed class SplitDurationTests
{
    public static TheoryData<string, string> Parameters
    {
        get
        {
            TheoryData<string, string> parameters = [];
            foreach (var action in ActionCatalogue.Infos)
            {
                foreach (var parameter in action.Parameters.Where(one => one.IsDuration))
                {
                    parameters.Add(action.Name, parameter.Name);
                }
            }

            return parameters;
        }
    }

    [Theory]
    [MemberData(nameof(Parameters))]
    public void Each_duration_of_each_action_may_have_a_space_before_its_unit(
        string action, string parameter)
    {
        var target = ActionCatalogue.Find(action)!.Info.Targets is null ? "" : " all";
        var id = action == "fault add" ? " conn.reset" : "";
        var state = action == "tasks force" ? " FAILED" : "";
        var typed = $"{action}{id} --{parameter} 5 min{target}{state}";

        foreach (var line in (string[])[typed, ActionRequest.ToLine(typed.Split(' '))])
        {
            Assert.Null(ActionLineParser.Parse(line, out var parsed));
            Assert.Equal("5m", parsed!.Arguments.Words(parameter));
        }
    }

    [Theory]
    [InlineData("resources shortage for 5 min", "100% for 5m")]
    [InlineData("resources shortage for 5 0.5", "50% for 5s")]
    [InlineData("resources shortage for 1 h 30 min 90%", "90% for 90m")]
    [InlineData("time step 2 hours", "2h")]
    [InlineData("ratio set delay_task_starting=5 s +- 2 s for 1m 30s", "uniform(3s,7s) for 90s")]
    [InlineData("fault add agent.restart down=2 min", "added")]
    public void A_line_reads_a_duration_as_a_file_does(string line, string expected)
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: CapacityMode.Finite));

        Assert.Contains(expected, cluster.Act(line));
    }

    [Theory]
    [InlineData("resources shortage for 5 minuts", "for: \"5 minuts\"")]
    [InlineData("agents restart all --down 2 Min", "down: \"2 Min\"")]
    [InlineData("agents restart --down 2 web", "\"web\" is not a selector")]
    public void An_unknown_unit_is_blamed_on_its_duration(string line, string expected) =>
        Assert.StartsWith(expected, ActionLineParser.Parse(line, out _)?.Message);

    [Theory]
    [InlineData("wait steady --timeout 5 min")]
    [InlineData("wait --timeout=5 min steady")]
    public void The_timeout_of_a_wait_may_have_a_space_before_its_unit(string line)
    {
        var body = CtlRequest.FromLine(line).Body!;

        Assert.Equal(("steady", "5 min"), ($"{body["expr"]}", $"{body["timeout"]}"));
    }

    [Theory]
    [InlineData("grade --timeout 1 ms", "--timeout: ")]
    [InlineData("explore --for 1 ms", "--for: ")]
    public async Task An_option_reads_its_unit_from_the_next_word(string line, string expected)
    {
        var answer = await CommandLineHarness.InvokeAsync(line.Split(' '));

        Assert.Contains(expected, answer.Error);
    }
}
