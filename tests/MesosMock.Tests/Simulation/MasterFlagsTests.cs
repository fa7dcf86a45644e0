using System.Text;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests the settings of <c>[master]</c> that mirror Mesos flags, from the configuration
/// file to their effect.</summary>
public sealed class MasterFlagsTests
{
    private const string Finite = "\n[mesos]\ncapacity = 'finite'\n";

    private const string Quota = """
        {"type":"UPDATE_QUOTA","update_quota":{"quota_configs":
         [{"role":"ops","guarantees":{"cpus":{"value":1}}}]}}
        """;

    [Theory]
    [InlineData("cluster", "'Prod 1'", "Prod 1")]
    [InlineData("weights", "'a=2, b/c=0.5'", "a=2,b/c=0.5")]
    [InlineData("fair_sharing_excluded_resource_names", "['gpus', 'disk']", "{ disk, gpus }")]
    [InlineData("min_allocatable_resources", "'disk:1|cpus:1;mem:32'", "disk:1|cpus:1;mem:32")]
    [InlineData("allocator_agent_recovery_factor", "0.5", "0.5")]
    [InlineData("allocator_recovery_timeout", "'0secs'", "0ns")]
    [InlineData("agent_reregister_timeout", "'20mins'", "20mins")]
    [InlineData("agent_ping_timeout", "'5s'", "5secs")]
    [InlineData("max_agent_ping_timeouts", "3", "3")]
    [InlineData("max_completed_frameworks", "0", "0")]
    [InlineData("max_completed_tasks_per_framework", "1", "1")]
    [InlineData("max_unreachable_tasks_per_framework", "2", "2")]
    [InlineData("max_operator_event_stream_subscribers", "3", "3")]
    [InlineData("offer_constraints_re2_max_program_size", "200", "200")]
    [InlineData("publish_per_framework_metrics", "false", "false")]
    [InlineData("zk", "'zk://me:secret@a:1,[::1]:2/x/y/'", "zk://me:***@a:1,[::1]:2/x/y")]
    [InlineData("zk_session_timeout", "'30secs'", "30secs")]
    public void A_configuration_key_shows_in_the_master_flags(
        string key, string value, string shown) =>
        Assert.Equal(shown, MasterFlags.Of(Start($"{key} = {value}").Simulator.Options)[key]);

    [Theory]
    [InlineData("weights = 'a'", "\"a\" is not a role with a weight above 0")]
    [InlineData("weights = 'a=0'", "\"a=0\" is not a role with a weight above 0")]
    [InlineData("min_allocatable_resources = 'cpus:-1'", "\"cpus:-1\" has another form")]
    [InlineData("min_allocatable_resources = 'cpus'", "\"cpus\" has another form")]
    [InlineData("agent_reregister_timeout = '9mins'", "is shorter than 10m")]
    [InlineData("agent_ping_timeout = '16mins'", "is longer than 15m")]
    [InlineData("whitelist = 'file:///no/such/file'", "there is no such file")]
    [InlineData("zk = 'me:secret@a:1/x'", "does not begin with zk://")]
    [InlineData("zk = 'zk://me:secret@a:1/'", "has no path")]
    [InlineData("zk = 'zk://me:1/secret@a:1/x'", "has a / before its @")]
    [InlineData("zk = 'zk://secret@a:1/x'", "has no user:password")]
    [InlineData("zk = 'zk://a:1,me:secret/x'", "server 2 is not a host")]
    [InlineData("zk = 'zk://a:1/x//y'", "has a path that ZooKeeper does not take")]
    public void An_invalid_master_setting_is_refused_without_showing_a_password(
        string line, string words)
    {
        var problem = Assert.Single(Load(line).Problems);

        Assert.Contains(words, problem);
        Assert.DoesNotContain("secret", problem);
    }

    [Fact]
    public void The_ZooKeeper_URL_can_be_read_from_a_file()
    {
        var loaded = WithFile("\uFEFFzk://me:secret@a:1/x\r\n\r\n", "zk", Load);

        Assert.Equal("zk://me:secret@a:1/x", loaded.Settings?.Server.ZooKeeper);
        Assert.DoesNotContain(":secret", ConfigurationExplanation.Write(loaded.Rows));
    }

    [Fact]
    public void Only_agents_of_the_whitelist_are_offered()
    {
        var cluster = WithFile("mesos-agent-1\r\nother\r\n", "whitelist", Start);

        Assert.Equal(["mesos-agent-1"], cluster.Subscribe().Offers.Select(one => one.Hostname));
    }

    [Theory]
    [InlineData("cpus:65", 0)]
    [InlineData("cpus:1;gpus:1", 0)]
    [InlineData("gpus:1|cpus:64;ports:1001", 2)]
    [InlineData("", 2)]
    public void An_agent_is_offered_only_if_it_meets_a_min_allocatable_resources_entry(
        string sets, int count)
    {
        var cluster = Start($"min_allocatable_resources = '{sets}'");

        Assert.Equal(count, cluster.Subscribe().Offers.Count());
    }

    [Theory]
    [InlineData("", 4)]
    [InlineData("weights = ['a=3']", 6)]
    public void Role_weights_decide_how_agents_are_shared(string line, int offers)
    {
        var cluster = Start(
            $"{line}{Finite}agent_count = 8\n[emulation.agent]\ndelay_agent_registration = 1");
        var first = cluster.Subscribe("first", ["a"]);
        cluster.Subscribe("second", ["b"]);

        cluster.Advance(10);

        Assert.Equal(offers, first.Offers.Count());
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("fair_sharing_excluded_resource_names = 'licences'", 2)]
    public void A_resource_excluded_from_fair_sharing_does_not_count_towards_a_DRF_share(
        string line, int offers)
    {
        var cluster = Start(
            $"{line}{Finite}[[agents]]\nresources = 'cpus:1;licences:1'\n"
            + "[[agents]]\ncount = 2\nresources = 'cpus:4'\n"
            + "[emulation.agent]\ndelay_agent_registration = 1");
        var first = cluster.Subscribe("first", ["a"]);
        cluster.Subscribe("second", ["b"]);

        cluster.Advance(10);

        Assert.Equal(offers, first.Offers.Count());
    }

    [Theory]
    [Trait("Fact", "P-063")]
    [InlineData("", true, 1, 4)]
    [InlineData("", true, 2, 0)]
    [InlineData(Finite, true, 1, 4)]
    [InlineData(Finite, true, 2, 0)]
    [InlineData(Finite, false, 2, 3)]
    [InlineData("allocator_agent_recovery_factor = 0.6" + Finite, true, 2, 3)]
    [InlineData("allocator_recovery_timeout = '20secs'" + Finite, true, 2, 3)]
    public void With_a_quota_a_new_leader_makes_no_offers_until_most_agents_are_back(
        string lines, bool hasQuota, int missing, int offers)
    {
        var cluster = Start($"{lines}\n[[agents]]\ncount = 5");
        if (hasQuota)
        {
            Assert.True(cluster.Operate(Quota).IsSuccess);
        }

        foreach (var agent in cluster.Simulator.AgentTable.All.Take(missing))
        {
            cluster.Simulator.AgentOutages.Kill(agent, TimeSpan.FromHours(1));
        }

        cluster.Act("master failover --gap 1s --agents-back uniform(2s,9s)");
        cluster.Advance(2);
        var framework = cluster.Subscribe();
        cluster.Advance(30);

        Assert.Equal(offers, framework.Offers.Count());
    }

    [Theory]
    [InlineData("", "agents restart all --down 1h", 75)]
    [InlineData(
        "agent_reregister_timeout = '20mins'\nagent_ping_timeout = '5mins'",
        "agents restart all --down 1h",
        1200)]
    [InlineData("agent_ping_timeout = '4secs'", "agents partition all", 20)]
    [InlineData("max_agent_ping_timeouts = 2", "agents kill all", 30)]
    [InlineData(
        "agent_reregister_timeout = '20mins'", "master failover --gap 0s --agents-back 1h", 1200)]
    public void An_agent_becomes_unreachable_after_the_timeout_set_in_the_master_flags(
        string line, string action, int seconds)
    {
        var cluster = Start(line);
        cluster.Act(action);

        cluster.Advance(seconds - 1);
        var before = cluster.Cluster.View.UnreachableAgents.Count;
        cluster.Advance(2);

        Assert.Equal((0, 2), (before, cluster.Cluster.View.UnreachableAgents.Count));
    }

    [Fact]
    public void Completed_frameworks_and_tasks_are_kept_up_to_the_configured_limit()
    {
        var cluster = Start("max_completed_frameworks = 1\nmax_completed_tasks_per_framework = 1");

        foreach (var name in (string[])["first", "second"])
        {
            var framework = LaunchTwo(cluster, name);
            framework.Send(CallType.Teardown);
        }

        var kept = Assert.Single(cluster.Simulator.FrameworkTable.Completed);
        Assert.Equal(("second", 1), (kept.Info.Name, kept.CompletedTasks.Count));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Unreachable_tasks_are_kept_up_to_the_configured_limit(int count)
    {
        var cluster = Start($"max_unreachable_tasks_per_framework = {count}");
        var framework = LaunchTwo(cluster, "demo");
        cluster.Advance(1);

        cluster.Act("agents partition all");
        cluster.Advance(2);

        Assert.Equal(count, framework.Record.UnreachableTasks.Count);
    }

    [Fact]
    public void An_operator_stream_over_the_limit_closes_the_oldest()
    {
        var cluster = Start("max_operator_event_stream_subscribers = 1");

        cluster.Apply(new Command.Watch("first"));
        cluster.Apply(new Command.Watch("second"));

        Assert.Equal("first", Assert.Single(cluster.Effects.OfType<Effect.EndStream>()).StreamId);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("publish_per_framework_metrics = false", false)]
    public void Metrics_of_frameworks_can_be_switched_off(string line, bool isPublished)
    {
        var cluster = Start(line);

        var id = cluster.Subscribe().Id.Value;

        Assert.Equal(isPublished, cluster.Metrics().Keys.Any(name => name.Contains(id)));
    }

    [Theory]
    [InlineData(200, false)]
    [InlineData(120, true)]
    public void A_master_flag_sets_the_size_limit_for_regexes_in_offer_constraints(
        int size, bool isRefused)
    {
        var cluster = Start($"offer_constraints_re2_max_program_size = {size}");
        var constraints = cluster.Read<OfferConstraints>("""
            {"role_constraints":{"a":{"groups":[{"attribute_constraints":[{
             "selector":{"attribute_name":"rack"},"predicate":{"text_matches":{"regex":"a{150}"}}
            }]}]}}}
            """);

        var framework = cluster.Subscribe(TestCluster.InfoOf("demo", ["a"]), null, constraints);

        Assert.Equal(isRefused, framework.Error is not null);
        Assert.Equal(isRefused, $"{framework.Error}".EndsWith($"maximum of {size} allowed"));
    }

    private static TestFramework LaunchTwo(TestCluster cluster, string name)
    {
        var framework = cluster.Subscribe(name, null, FrameworkInfoCapabilityType.PartitionAware);
        foreach (var offer in framework.Offers.ToArray())
        {
            framework.Launch(offer, offer.Hostname);
        }

        return framework;
    }

    private static T WithFile<T>(string content, string key, Func<string, T> use)
    {
        using var file = new TemporaryFile(content);
        return use($"{key} = 'file://{file.Path}'");
    }

    private static LoadedConfiguration Load(string lines) => ConfigurationLoader.Read(
        "config.toml", Encoding.UTF8.GetBytes($"seed = 1\n[master]\n{lines}\n"), []);

    private static TestCluster Start(string lines)
    {
        var loaded = Load(lines);
        Assert.True(loaded.Settings is not null, string.Join('\n', loaded.Problems));
        return new(loaded.Settings.Cluster);
    }
}
