using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>However and whenever an agent is lost, nothing shows its tasks as healthy.</summary>
public sealed class LostAgentLawTests
{
    private const string Failover = "master failover --gap 10s --agents-back 20s";
    private const string Outlook = "(unreachable in|noticed in|timeout|back in) \\d+:\\d\\d"
        + "|until a master leads|no master leads|no leader";

    // Each of these keeps S1 away for longer than the test takes.
    private static readonly string[] Ways =
    [
        "agents kill agent(S1) --detect 70s",
        "agents partition agent(S1) --detect 70s --return-after never",
        "agents partition agent(S1) --detect 70s --return-after 65s",
        "agents restart agent(S1) --down 65s",
        "agents new-id agent(S1) --down 65s",
        "agents reconfigure agent(S1) --reboot --down 65s",
        "agents reconfigure agent(S1) --attributes rack:r9 --down 1s",
        "fault add agent.partition-return --target agent(S1) detect=70s return_after=100s",
        "fault add agent.return-new-id --target agent(S1) return_after=65s",
        "fault add agent.restart --target agent(S1) down=65s",
        "fault add agents.mass-loss --target agent(S1) percent=1 rate=70s",
    ];

    // The master takes part in these, so it knows at once.
    private static readonly string[] Told =
    [
        "agents gone", "agents drain", "agents remove", "agents maintenance",
        "agent.gone-by-operator",
    ];

    public static TheoryData<string> AllWays => [.. Ways];

    [Fact]
    public void The_list_has_each_action_and_fault_that_fails_agents()
    {
        var actions = ActionCatalogue.Infos.Where(one => one.FailsAgents).Select(one => one.Name);
        var faults = FaultCatalogue.All.Where(one => one.FailsAgents).Select(one => one.Id);

        Assert.All(
            actions.Concat(faults).Except(Told),
            name => Assert.Contains(Ways, way => way.Contains($"{name} ")));
    }

    [SampledTheory(1)]
    [MemberData(nameof(AllWays))]
    public void Without_a_failover(string way) => Check(Start().Act(way));

    [SampledTheory(1)]
    [MemberData(nameof(AllWays))]
    public void Before_a_failover(string way)
    {
        var console = Start().Act(way).Act(Failover);

        Check(console);
        Check(Resubscribe(console.Wait(30)));
    }

    [SampledTheory(1)]
    [MemberData(nameof(AllWays))]
    public void After_a_failover(string way) =>
        Check(Resubscribe(Start().Act(Failover, 32)).Act(way));

    /// <summary>Most failures need a registered agent, and are refused or wait.</summary>
    [SampledTheory(1)]
    [InlineData("agents kill agent(S1)", 2)]
    [InlineData("agents kill agent(S1)", 12)]
    [InlineData("agents new-id agent(S1) --down 65s", 12)]
    [InlineData("agents reconfigure agent(S1) --reboot --down 65s", 12)]
    public void During_a_failover(string way, double seconds) =>
        Check(Resubscribe(Start().Act(Failover, seconds).Act(way, 30)));

    [Fact]
    public void An_id_that_the_new_master_awaits_in_vain_has_no_running_service()
    {
        var console = Start().Act("agents new-id agent(S1) --down 20s").Act(Failover, 32);

        var screen = Resubscribe(console).Screen;

        Assert.Contains("3/6 services, 3 unconfirmed  S1 will be marked unreachable in", screen);
        Assert.Contains("3 tasks running · 3 unconfirmed", screen);
    }

    [Fact]
    public void The_tasks_stay_doubtful_when_the_new_master_gives_up()
    {
        var console = Start().Act(Failover).Act("agents kill agent(S1)", 30);

        var screen = Resubscribe(console).Wait(600).Screen;

        Assert.Equal(3, Regex.Count(screen, @"\? web-1\.\d"));
        Assert.DoesNotMatch($"{Outlook}|tasks run, unknown", screen);
    }

    [Fact]
    public void An_agent_on_its_way_to_the_new_master_is_not_lost()
    {
        var screen = Start().Act(Failover, 12).Screen;

        Assert.Equal(6, Regex.Count(screen, @"● web-\d\.\d"));
        Assert.Contains("6 tasks running", screen);
        Assert.DoesNotMatch($"unconfirmed|agent away|{Outlook}", screen);
    }

    [SampledTheory(1)]
    [InlineData(24, @"S1 .*\? web-1\.0 +\? web-1\.1")]
    [InlineData(60, @"S1 +✖[^S]*\?\?")]
    [InlineData(240, "[▸ ]✖")]
    public void Smaller_sizes_show_a_kill_during_a_failover(int agents, string look)
    {
        var console = new BoardConsole(new(agents, racks: 2), 120, 35);

        var screen = Resubscribe(console.Act(Failover).Act("agents kill agent(S1)", 30)).Screen;

        Assert.Matches(look, screen);
        Assert.Contains($"{(2 * agents) - 2} tasks running · 2 unconfirmed", screen);
    }

    [Fact]
    public void The_line_about_the_cursor_says_when_the_master_will_notice()
    {
        var console = new BoardConsole(new(agents: 24, racks: 2), 120, 35);
        console.Act("agents partition agent(S1) --detect 43s --return-after never");

        console.Click(BoardKind.Task, target => target.Agent?.Name == "S1").Wait(0);
        Assert.Contains("unconfirmed: S1 partitioned, marked unreachable in 0:41", console.Screen);
        console.Click(BoardKind.Agent, target => target.Agent?.Name == "S1").Wait(0);
        Assert.Contains("· partitioned · marked unreachable in 0:41", console.Screen);
    }

    private static BoardConsole Start() => new(new(agents: 2, tasksEach: 3), 140, 40);

    private static BoardConsole Resubscribe(BoardConsole console)
    {
        var framework = console.Cluster.Framework;
        var info = TestCluster.InfoOf("shop", null, FrameworkInfoCapabilityType.PartitionAware);
        console.Cluster.Mesos.Subscribe(
            info with { Id = framework.Id, Checkpoint = true, FailoverTimeout = 3600 });
        return console.Wait(1);
    }

    private static void Check(BoardConsole console)
    {
        var board = console.Press("1").Screen;
        Expect(board, @"\? web-1\.\d +agent (down|away)", 3);
        Expect(board, @"● web-0\.\d", 3);
        Expect(board, $"[║╚╎└│╰] ?(marked |not noticed )?({Outlook})", 1);
        Expect(board, "3 tasks running · 3 unconfirmed", 1);
        Expect(board, "◐ shop +3/6 services, 3 unconfirmed", 1);
        var health = Assert.Single(console.Cluster.View.Health);
        Assert.Equal(3, TrendSample.Of(health, health).Running);

        Expect(console.Press("4").Screen, @"web-1\.\d +\? agent (down|away)", 3);
        Expect(console.Press("3 End").Screen, @"task  web-1\.0 \? unconfirmed: S1 ", 1);
        Expect(console.Press("M").Screen, @"S1 .* \?\?\? ", 1);
        console.Press("M");
    }

    private static void Expect(string screen, string pattern, int count) =>
        Assert.True(Regex.Count(screen, pattern) == count, $"{count} of {pattern} in\n{screen}");
}
