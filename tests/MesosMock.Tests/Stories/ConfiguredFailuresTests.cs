using System.Text;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Tests.Stories;

public sealed class ConfiguredFailuresTests
{
    [Theory]
    [InlineData("FINISHED = 1.0", 0)]
    [InlineData("TASK_FINISHED = 1.0", 0)]
    [InlineData("FINISHED = 0.7, FAILED = 0.3", 1)]
    public void A_rule_that_lets_tasks_finish_is_no_failure(string ends, int failures)
    {
        var text = $"[[task_rule]]\nmatch = 'task(job-*)'\nrun_for = '6s'\nend = {{ {ends} }}";
        var loaded = ConfigurationLoader.Read("a.toml", Encoding.UTF8.GetBytes(text), flags: []);

        var rules = ConfiguredFailures.DescribeRules(LiveOptions.Of(loaded.Settings!.Cluster));

        Assert.Equal(failures, rules.Count);
    }
}
