using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Master;

/// <summary>Each explanation for a missing offer names its cause, and following its advice produces
/// an offer.</summary>
public sealed class OfferReasonTests
{
    private const string Usual = "cpus:4;mem:4096";

    [Theory]
    [InlineData("agents kill all", "S0 is killed")]
    [InlineData("agents drain all", "S0 is drained")]
    [InlineData("agents deactivate all", "S0 is deactivated")]
    [InlineData("offers withhold agent(S0)", "S0 is withheld")]
    [InlineData("frameworks no-offers all", "an action has stopped all offers to web")]
    [InlineData("resources shortage", "a resource shortage takes 100% of S0 for 0:57")]
    [InlineData("fault add offer.drought", "fault 1 offer.drought withholds S0 from web")]
    public void Running_the_action_that_the_mock_suggests_removes_the_obstacle_to_offers(
        string line, string reason)
    {
        var cluster = Start();
        var web = cluster.Subscribe("web");
        web.Decline(web.Offers.Single(), refuseSeconds: 0);
        cluster.Act(line);
        cluster.Advance(3);

        var words = WordsOf(cluster, web);
        var offersBefore = web.Offers.Count();
        cluster.Act(words.EndLine!);
        cluster.Advance(5);

        Assert.Equal(reason, words.Text);
        Assert.Equal((1, 2), (offersBefore, web.Offers.Count()));
    }

    [Theory]
    [InlineData("cpus:4;mem:4096;gpus:2", "S0 has GPUs, and web lacks GPU_RESOURCES")]
    [InlineData("cpus(db):4;mem(db):64", "S0 has cpus:4;mem:64 reserved for role db, not *")]
    [InlineData("cpus:0.001;mem:8", "free for web, but an offer needs cpus:0.01 or mem:32")]
    public void The_resources_of_an_agent_are_named_as_the_reason_for_no_offers(
        string resources, string reason)
    {
        var cluster = Start(resources);

        var web = cluster.Subscribe("web");

        Assert.Empty(web.Offers);
        Assert.EndsWith(reason, WordsOf(cluster, web).Text);
    }

    [Fact]
    public void The_reason_for_no_offers_has_the_filter_expiry_and_what_the_offer_lacked()
    {
        var cluster = Start("cpus(db):4;mem:4096");
        var web = cluster.Subscribe("web");
        web.Decline(web.Offers.Single(), refuseSeconds: 300);
        cluster.Advance(3);

        var words = WordsOf(cluster, web);

        Assert.Equal("offer declined; filter ends in 4:57", words.Summary);
        Assert.EndsWith("since S0 has cpus:4 reserved for role db, not *", words.Text);
        Assert.StartsWith("REVIVE", words.Advice);
    }

    [Fact]
    public void The_reason_for_no_offers_names_the_framework_that_holds_or_uses_the_agent()
    {
        var cluster = Start();
        var other = cluster.Subscribe("other");
        var web = cluster.Subscribe("web");
        cluster.Advance(7);

        var whileHeld = WordsOf(cluster, web).Text;
        var ofHolder = WordsOf(cluster, other).Text;
        other.Launch(other.Offers.Single(), "big", Usual);

        Assert.Equal("other has held an offer of S0 for 7 s", whileHeld);
        Assert.Equal("other has not answered its offer of S0 for 7 s", ofHolder);
        Assert.Equal("tasks of other use cpus:4;mem:4096 of S0", WordsOf(cluster, web).Text);
    }

    [Fact]
    public void A_missing_REVOCABLE_RESOURCES_capability_is_given_as_reason_for_no_offers()
    {
        var cluster = Start();
        var web = cluster.Subscribe("web");
        web.Launch(web.Offers.Single(), "big", Usual);

        cluster.Act("agents oversubscribe all cpus:2");

        Assert.Equal("lacks REVOCABLE_RESOURCES", WordsOf(cluster, web).Brief);
    }

    [Theory]
    [InlineData("dev", "limits", 0, "role dev has a quota limit of cpus:0;mem:0")]
    [InlineData("prod", "guarantees", 4, "for the quota guarantee of role prod (cpus:4;mem:4096)")]
    public void A_quota_and_its_role_are_named_as_the_reason_for_no_offers(
        string role, string kind, int cpus, string reason)
    {
        var cluster = Start();
        SetQuota(cluster, role, kind, cpus);

        var web = cluster.Subscribe("web", ["dev"]);

        Assert.Empty(web.Offers);
        Assert.Contains(reason, WordsOf(cluster, web).Text);
    }

    [Fact]
    public void The_reason_for_no_offers_has_the_attributes_and_quota_of_a_declined_offer()
    {
        var options = TestCluster.Options(agents: 1, Usual, CapacityMode.Finite);
        var cluster = new TestCluster(
            options with { Agents = [options.Agents[0] with { Attributes = "disk:ssd" }] });
        SetQuota(cluster, "dev", "limits", cpus: 1);
        var web = cluster.Subscribe("web", ["dev"]);

        web.Decline(web.Offers.Single());

        Assert.EndsWith(
            "with attributes disk:ssd, since its own role dev has a quota limit of cpus:1;mem:1024",
            WordsOf(cluster, web).Text);
    }

    [Fact]
    public void Maintenance_and_the_offer_timeout_are_named_as_reasons_for_no_launches()
    {
        var cluster = new TestCluster(
            TestCluster.Options() with { OfferTimeout = TimeSpan.FromSeconds(2) });
        cluster.Subscribe("web");
        cluster.Act("agents maintenance all --in 5s");
        cluster.Advance(6);

        var notes = LaunchReasons.Summarize(cluster.Observers).Skip(1).Select(note => note.Text);

        Assert.Equal(
            ["offers expire after 2 s", "machines are down for maintenance: mesos-agent-0"], notes);
    }

    [Fact]
    public void The_offer_constraint_that_an_agent_fails_is_given_as_reason_for_no_offers()
    {
        var cluster = Start();

        var web = cluster.Subscribe(
            TestCluster.InfoOf("web", ["dev"]), suppressed: null, OnRack(cluster, "dev", "r9"));

        Assert.EndsWith("rack text_equals \"r9\"", WordsOf(cluster, web).Text);
    }

    [Fact]
    public void A_missing_role_is_given_as_the_reason_for_no_offers()
    {
        var cluster = Start();

        cluster.Subscribe("web", roles: []);

        Assert.Equal(
            ["web has launched nothing; it has had no offer", "web is subscribed to no role"],
            LaunchReasons.Summarize(cluster.Observers).Select(note => note.Text));
    }

    [Fact]
    public void Reasons_for_no_offers_cover_all_agents_of_a_large_cluster_only_on_request()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 1000, $"{Usual};gpus:1"));
        var web = cluster.Subscribe("web");
        cluster.Advance(3);

        var report = cluster.Cluster.ReportOffers(web.Id.Value);

        Assert.Empty(report.Agents);
        Assert.StartsWith("only 500 agents", report.Warnings[^1].Text);
        Assert.EndsWith("and 996 more)", Assert.Single(report.Description!.Reasons).Text);
    }

    [Fact]
    public void The_recovery_verdict_says_why_the_framework_gets_no_offers()
    {
        var run = new HandRun();
        run.Act("offers withhold agent(*)", seconds: 1);
        run.Cluster.Apply(new Command.Act("offers rescind all"));

        var story = run.Act("tasks force task({task}) FAILED", seconds: 10);

        Assert.Contains("gets no offers: S0 is withheld", story.End);
    }

    [Fact]
    public async Task A_scenario_step_that_times_out_gives_the_reason_for_no_offers()
    {
        const string Scenario = """
            [[cluster.agents]]
            resources = "cpus:4;mem:4096;gpus:1"
            [[step]]
            expect = "count(task(state=RUNNING)) == 3"
            within = "5s"
            """;

        var result = await HandRun.PlayAsync(Scenario, Grading.Bug.None);

        Assert.Contains(result.Steps[0].Details, line => line.Contains("lacks GPU_RESOURCES"));
    }

    internal static OfferConstraints OnRack(TestCluster cluster, string role, string rack) =>
        cluster.Read<OfferConstraints>($$"""
            { "role_constraints": { "{{role}}": { "groups": [{ "attribute_constraints": [{
              "selector": { "attribute_name": "rack" },
              "predicate": { "text_equals": { "value": "{{rack}}" } } }] }] } } }
            """);

    internal static void SetQuota(TestCluster cluster, string role, string kind, int cpus) =>
        cluster.Operate($$"""
            { "type": "UPDATE_QUOTA", "update_quota": { "force": true, "quota_configs": [{
              "role": "{{role}}",
              "{{kind}}": { "cpus": { "value": {{cpus}} }, "mem": { "value": {{cpus * 1024}} } }
            }] } }
            """);

    private static TestCluster Start(string resources = Usual) =>
        new(TestCluster.Options(agents: 1, resources, CapacityMode.Finite));

    private static NoOfferWords WordsOf(TestCluster cluster, TestFramework framework) =>
        cluster.Observers.ExplainOffers()
            .WordsOf(framework.Record.Roles[0], cluster.Simulator.AgentTable[0]);
}
