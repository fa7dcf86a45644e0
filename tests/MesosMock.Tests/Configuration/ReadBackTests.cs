using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Configuration;

/// <summary>A writer gives out no text that its reader refuses, or reads as something else.
/// </summary>
public sealed class ReadBackTests
{
    [Fact]
    public void An_export_is_refused_if_it_would_not_load()
    {
        var apps = Enumerable.Range(0, AppDesign.AppsMax)
            .Select(app => $"apps.{(char)('g' + app / 20)}{(char)('g' + app % 20)}.gang_size = 1");
        var run = Play($"[framework]\n{string.Join('\n', apps)}");
        run.Act("expect set apps.work.replicas=3", 1);

        var (scenario, problem) = ScenarioWriter.Write(SourceOf(run));

        Assert.Null(scenario);
        Assert.Contains("has 201 apps", problem);
    }

    [Fact]
    public void An_export_keeps_an_infinite_capacity_beside_competitors()
    {
        var run = Play("mesos.capacity = 'infinite'\nemulation.resources.competitors = 1");

        var loaded = ScenarioReader.Read("f", run.Export(), ScenarioOverrides.None);

        Assert.Equal(CapacityMode.Infinite, loaded.Scenario?.Server.Cluster.Capacity);
    }

    [Fact]
    public void A_cluster_whose_agents_were_not_configured_can_be_exported()
    {
        var options = new MasterServerOptions { Cluster = new() { Agents = [] } };
        var run = new HandRun(new FrameworkTraits(), options);
        run.Act("agents add 3", 30);

        Assert.Equal("", ScenarioWriter.Write(SourceOf(run)).Problem);
    }

    [Fact]
    public void A_finding_of_explore_is_not_written_if_it_would_not_load()
    {
        using var folder = new TemporaryFolder();
        using var errors = new StringWriter();

        var path = new FindingFolder(folder.Path, errors).Write(1, "step = [{ do = 'agents' }]");

        Assert.Null(path);
        Assert.Contains("would not load", $"{errors}");
    }

    [Theory]
    [InlineData("[agent-dies]\nverdict = 'lost'", null)]
    [InlineData("[agent-dies]\nverdict = 'weak'", "agent-dies would be weak")]
    [InlineData("", "agent-dies would be not set")]
    [InlineData("[agent-dies]", "it would not load")]
    public void A_baseline_is_compared_with_its_text(string text, string? cause)
    {
        var baseline = new Baseline(
            new Dictionary<string, KnownFailure> { ["agent-dies"] = new("lost", "") });

        var problem = baseline.FindReadBackProblem("f", text);

        Assert.Equal(cause, problem?[..(cause?.Length ?? problem.Length)]);
    }

    private static HandRun Play(string configuration)
    {
        using var file = new TemporaryFile($"like_mesos = true\n{configuration}");
        var server = ConfigurationLoader.Load(file.Path, []).Settings!.Server;
        var run = new HandRun(new(Bug.None), server);
        run.Act("master failover", 30);
        return run;
    }

    private static ScenarioSource SourceOf(HandRun run) =>
        new("f", run.Cluster.View, new HashSet<long>());
}
