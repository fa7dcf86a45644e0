using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests which resources a shortage withholds, how it ends, and who is blamed.</summary>
public sealed class ShortageTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    [Theory]
    [InlineData("undo")]
    [InlineData("heal")]
    [InlineData("resources shortage 0")]
    [InlineData(null)]
    public void A_resource_shortage_withholds_offered_and_freed_resources_until_it_ends(string? end)
    {
        var (cluster, framework) = Start();
        framework.Launch(framework.Offers.First(), "t", "cpus:0.1;mem:32");
        cluster.Advance(10);
        Assert.NotEmpty(cluster.Cluster.View.Agents[0].Offers);

        cluster.Act("resources shortage");
        cluster.Advance(30);
        Assert.Empty(cluster.Cluster.View.Agents[0].Tasks);
        Assert.Empty(cluster.Cluster.View.Agents[0].Offers);
        Assert.Equal(
            "resource shortage 100%", Assert.Single(cluster.Cluster.View.ActiveChanges).Text);
        cluster.Act(end ?? "fault list");
        cluster.Advance(end is null ? 31 : 1);

        Assert.Equal(4, cluster.Cluster.View.Agents[0].Offered.Cpus);
        Assert.Empty(cluster.Cluster.View.ActiveChanges);
    }

    [Theory]
    [InlineData("fault list", 1)]
    [InlineData("agents add", 2)]
    [InlineData("agents partition all --return-after 5s", 1)]
    [InlineData("resources shortage 50%", 2)]
    public void During_a_partial_resource_shortage_the_rest_of_each_agent_is_offered(
        string line, double cpus)
    {
        var (cluster, _) = Start();

        cluster.Act("resources shortage 75%");
        cluster.Act(line);
        cluster.Advance(20);

        Assert.Equal(cpus, cluster.Cluster.View.Agents.Sum(agent => agent.Offered.Cpus));
    }

    [Theory]
    [InlineData(0.5, "cpus:2;gpus:1;ports:[1-9]", "cpus:1;gpus:1;ports:[1-9]")]
    [InlineData(1, "cpus:2;cpus(web):1;ports:[1-9]", "cpus(web):1")]
    public void A_resource_shortage_leaves_reservations_alone_and_takes_only_whole_GPUs(
        double share, string total, string left)
    {
        var resources = ResourceSetText.Parse(total).Resources;

        Assert.Equal(
            ResourceSetText.Parse(left).Resources,
            new Shortage(share, default).LeftOf(resources, resources));
    }

    [Theory]
    [InlineData(CapacityMode.Infinite, "resources shortage", "capacity = \"finite\"")]
    [InlineData(CapacityMode.Infinite, "ratio set competitors=1", "capacity = \"finite\"")]
    [InlineData(CapacityMode.Finite, "resources shortage 150%", "from 0 to 1")]
    [InlineData(CapacityMode.Finite, "resources shortage for 0s", "above 0s")]
    [InlineData(CapacityMode.Finite, "resources shortage 0", "no resource shortage")]
    [InlineData(CapacityMode.Finite, "ratio set agent_interval=0s", "not allowed")]
    [InlineData(CapacityMode.Finite, "ratio set competitors=1.5", "not allowed")]
    public void A_refused_resource_action_says_what_to_change(
        CapacityMode capacity, string line, string reason)
    {
        var reply = Start(capacity).Cluster.Apply(new Command.Act(line));

        Assert.False(reply.IsSuccess);
        Assert.Contains(reason, reply.Body);
    }

    [Fact]
    public void Simulated_competing_frameworks_can_be_added_resized_and_removed()
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: CapacityMode.Finite));

        Assert.Equal(1, CpusAfter("ratio set competitors=1 competitor_cpus=1 competitor_mem=64"));
        Assert.Equal(2, CpusAfter("ratio set competitor_cpus=2"));
        Assert.Equal(0, CpusAfter("ratio reset"));
        Assert.Empty(cluster.Cluster.View.Frameworks);

        double CpusAfter(string line)
        {
            cluster.Act(line);
            cluster.Advance(8);
            return cluster.Cluster.View.UsedCpus;
        }
    }

    [Fact]
    public void A_new_interval_for_agent_or_resource_failures_counts_from_when_it_is_set()
    {
        var (cluster, _) = Start();
        cluster.Act("ratio set resources_lost=0.5 agent_gone=1");

        cluster.Act("ratio set resources_interval=2s agent_interval=3s");
        cluster.Advance(3);

        Assert.Equal(2, cluster.Cluster.View.AllAgents[0].Loss?.Resources.Cpus);
        Assert.Empty(cluster.Cluster.View.Agents);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void All_resources_return_after_any_mix_of_shortages_and_other_failures()
    {
        string[] lines =
        [
            "resources shortage", "resources shortage 60% for 9s", "undo", "heal",
            "ratio set resources_lost=0.7 resources_interval=3s", "ratio set competitors=2 for 7s",
            "ratio set competitors=1", "ratio set competitor_cpus=1", "ratio reset",
            "master failover", "agents partition all --mode one --return-after 8s",
            "agents restart all --mode one", "tasks force all --mode one FAILED",
        ];
        for (var seed = 0; seed < 30; seed++)
        {
            var random = new Random(seed);
            var run = StartRun(Bug.None);
            foreach (var line in random.GetItems(lines, 25))
            {
                run.Cluster.Apply(new Command.Act(line));
                run.Wait(random.Next(5));
            }

            run.Act("ratio reset", 0);
            run.Act("heal", 90);

            var view = run.Cluster.View;
            var competitors = view.Frameworks.Count(framework => framework.IsPhantom);
            var cpus = view.Agents.Sum(agent => agent.Total.Cpus);
            Assert.Equal((seed, 0, 12.0), (seed, competitors, cpus));
            Assert.All(view.Agents, agent => Assert.Null(agent.Loss));
        }
    }

    [Fact]
    public void The_verdict_is_unclear_while_a_resource_shortage_prevents_a_relaunch()
    {
        var run = StartRun(Bug.None);
        Assert.Contains("fail a task during", run.Act("resources shortage for 5m", 30).End);

        Assert.Matches("^unclear: no agent has room .* shortage", run.Act(Fail, 240).End);
        Assert.StartsWith("recovered", run.Wait(120).End);
        Assert.Null(StoryChoice.FindToReplay(run.Cluster.View));
    }

    [SampledTheory(1)]
    [InlineData("resources shortage", "fault list")]
    [InlineData("resources shortage for 1h", "heal")]
    [InlineData("resources shortage for 1h", "resources shortage 0")]
    public Task A_buggy_framework_fails_once_a_shortage_ends_and_in_the_scenario_export(
        string begin, string end)
    {
        var run = StartRun(Bug.IgnoresFailed);
        run.Act(begin, 5);
        run.Act(Fail, 30);
        Assert.Null(StoryChoice.FindToReplay(run.Cluster.View));
        run.Act(end, 240);

        var text = run.ExportFailed();

        Assert.Contains("do = \"resources shortage", text);
        return ExportedBugTests.AssertTellsApartAsync(text, Bug.IgnoresFailed);
    }

    [Fact]
    public void An_exported_scenario_does_not_wait_for_a_resource_shortage_that_was_ended()
    {
        var run = StartRun(Bug.None);
        run.Act("resources shortage", 5);
        run.Act("resources shortage 0", 20);

        Assert.Contains("{ expect = \"steady\"", run.Export());
    }

    private static HandRun StartRun(Bug bug)
    {
        var options = TestCluster.Options(3, capacity: CapacityMode.Finite).KeepingTasksRunning();
        return new(new FrameworkTraits(bug), new MasterServerOptions { Cluster = options });
    }

    private static (TestCluster Cluster, TestFramework Framework) Start(
        CapacityMode capacity = CapacityMode.Finite)
    {
        var cluster = new TestCluster(TestCluster.Options(capacity: capacity));
        var framework = cluster.Subscribe("demo");
        framework.Acknowledges = true;
        cluster.Advance(1);
        return (cluster, framework);
    }
}
