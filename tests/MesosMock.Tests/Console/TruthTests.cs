using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>The console names the real causes of failures, and does not show a dropped call or
/// event as delivered.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class TruthTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_shows_cause_and_history_of_a_task_killed_after_a_partition()
    {
        var console = new PlayedConsole(140, 40).Press("c").Wait(9).Press("u").Wait(2);

        var page = console.Terminal.Type("/work-0.1").Press("Enter", "Enter").Screen();

        Assert.Matches("(?s)State: +KILLED.*because [\\d:.]+ call KILL work-0.1", page);
        Assert.DoesNotMatch("because [\\d:.]+ call ACKNOWLEDGE", page);
        Assert.Matches(@"RUNNING \S+ → UNREACHABLE 8.0s → RUNNING \S+ → .*KILLED", page);
    }

    [Fact]
    public void An_update_queued_behind_an_unacknowledged_one_shows_the_action_as_cause()
    {
        var console = new DrivenConsole(140, 40);
        console.Framework.Acknowledges = false;
        console.Cluster.Act("tasks force task(web-1) RUNNING");
        console.Cluster.Act("tasks force task(web-1) FAILED");

        console.Framework.Acknowledges = true;
        console.Cluster.Advance(11);
        console.Refresh();

        var screen = console.Press("4", "a", "Enter").Screen();
        Assert.Matches("because [\\d:.]+ action tasks force task:web-1 FAILED", screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_Traffic_pane_merges_acks_marks_faults_and_can_hide_heartbeats()
    {
        var console = new HeadlessConsole(140, 30);
        var traffic = new FakeTraffic();
        var heartbeat = new TrafficRecord
        {
            Message = new TrafficMessage.ToScheduler(new Event { Type = EventType.Heartbeat }),
        };
        traffic.Add(heartbeat);
        traffic.Add(heartbeat with
        {
            Interference = new(InterferenceKind.Swallowed, new(2, "conn.silent")),
        });
        console.App.Context.Sources.Traffic = traffic;
        console.Obey(new ObservedCluster(new(), Instant.Epoch));

        var all = console.Press("7").Screen();
        var quiet = console.Press("a").Screen();

        Assert.Matches("UPDATE .* FAILED +✓ acknowledged in 25.0 ms", all);
        Assert.DoesNotContain("in  ACKNOWLEDGE", all);
        Assert.Equal([3, 2], [all.Split("out HEART").Length, quiet.Split("out HEART").Length]);
        Assert.Matches("HEARTBEAT .* ✖ swallowed by fault 2 conn.silent", quiet);
        Assert.Contains("in  ACKNOWLEDGE", console.Press("/").Type("type:ACK").Screen());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_timeline_summarises_an_action_on_many_agents_in_a_few_rows()
    {
        var console = new PlayedConsole(120, 40, agents: 200);
        var agents = console.Run.Cluster.View.AllAgents.Take(100).Select(agent => agent.Id.Value);
        console.Run.Act($"agents partition agent({string.Join(',', agents)})", 3);

        Assert.Contains("100 agents: each is marked unreachable", console.Press("8").Screen);
        Assert.InRange(console.Terminal.App.Deck.List.Table.Count, 1, 12);
        Assert.DoesNotMatch("(?<!Id:.*)[0-9a-f]{12}-S", console.Press("3 e").Screen);
    }

    [Fact]
    public void A_master_failover_does_not_reset_the_uptime_shown_in_the_console() =>
        Assert.Contains("up 00:45", new PlayedConsole().Press("m f").Wait(20).Screen);
}
