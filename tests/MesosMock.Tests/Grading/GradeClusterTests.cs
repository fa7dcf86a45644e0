using MesosMock.Scenarios.Exploring;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>Tests what <c>grade</c> and <c>explore</c> keep of a configuration.</summary>
public sealed class GradeClusterTests
{
    private const string Configuration = """
        allow_task_directives = true
        speed = 10
        [emulation.task_state]
        ratio_task_failed = 0.0
        [emulation.agent]
        delay_agent_detected = "75s"
        [emulation.resources]
        competitors = 1
        competitor_cpus = 0.5
        competitor_mem = 64
        [[executor_rule]]
        match = "task(*)"
        labels = { run_for = "1.5" }
        crash_after = "1s"
        """;

    [SampledTheory(1)]
    [InlineData(Configuration, "allow_task_directives speed crash_after")]
    [InlineData("emulation.resources.competitors = 1", "competitors")]
    public void Grade_warns_only_about_the_configuration_settings_that_it_ignores(
        string text, string expected)
    {
        var warnings = GradeCluster.WarnOfIgnored(Load(text));

        var keys = warnings.Select(line => line.Split(" is ignored")[0].Split(' ', '.')[^1]);
        Assert.Equal(expected, string.Join(' ', keys));
    }

    [Theory]
    [InlineData("apps.web.replicas = 3", false)]
    [InlineData("apps.job.retries_jobs = true", true)]
    [InlineData("apps.job.repeats_jobs = false", true)]
    [InlineData("apps.job.max_attempts = 3", true)]
    [InlineData("apps.job.constant_flow = true", true)]
    public void A_key_on_the_jobs_of_an_app_lets_them_finish(string key, bool keepsRunTimes)
    {
        var design = Load($"[framework]\n{key}").Settings!.Server.Cluster.Design;

        Assert.Equal(keepsRunTimes, GradeCluster.KeepsRunTimes(design, hasProbe: false));
    }

    [Fact]
    public void Grade_and_its_scenarios_keep_an_executor_rule_but_drop_its_crash_setting()
    {
        var plan = Only("task-lost") with { Server = GradeCluster.ServerOf(Load(Configuration)) };
        var facts = FrameworkFacts.Typical;

        var shown = Read(new CheckFile(plan.Checks[0], facts, plan).Show());
        var failed = new CheckResult(plan.Checks[0], new(Verdict.Fail), "");
        var found = Read(FindingFile.Write(failed, facts, plan));

        Assert.All([plan.Server, shown, found], server =>
        {
            var rule = Assert.Single(server.Cluster.ExecutorRules);
            Assert.Equal("1.5", Assert.Single(rule.Labels).Value);
            Assert.Null(rule.CrashAfter);
            Assert.False(server.Cluster.AllowTaskDirectives);
            Assert.True(server.Lint.IsEnabled);
            Assert.Equal(1, server.Speed);
            Assert.Equal(1, server.Cluster.Resources.Competitors);
        });
    }

    [SampledTheory(1)]
    [InlineData(Bug.None, "")]
    [InlineData(Bug.IgnoresLost, "agent-new-id lost")]
    public async Task Configuration_settings_that_grade_applies_do_not_change_its_verdicts(
        Bug bug, string expected)
    {
        var plan = Only("agent-new-id", "agent-restarts", "offer-share", "master-failover");

        var grade = await RunAsync(
            new(bug), plan with { Server = GradeCluster.ServerOf(Load(Configuration)) });

        Assert.Equal(expected, NotPassed(grade));
    }

    private static LoadedConfiguration Load(string text)
    {
        using var file = new TemporaryFile(text);
        var loaded = GradeCluster.Load(file.Path, null);
        Assert.Empty(loaded.Problems);
        return loaded;
    }

    private static MasterServerOptions Read(string text)
    {
        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario;
        Assert.NotNull(scenario);
        return scenario.Server;
    }
}
