using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>The screen names real causes, and does not show as sent what never arrived.</summary>
public sealed class TruthTests
{
    [Fact]
    public void A_task_that_came_back_and_was_killed_has_its_cause_and_its_whole_history()
    {
        var console = new PlayedConsole(140, 40).Press("c").Wait(9).Press("u").Wait(2);

        var page = console.Terminal.Type("/work-0.1").Press("Enter", "Enter").Screen();

        Assert.Matches("(?s)State: +KILLED.*because [\\d:.]+ call KILL work-0.1", page);
        Assert.DoesNotMatch("because [\\d:.]+ call ACKNOWLEDGE", page);
        Assert.Matches(@"RUNNING \S+ → UNREACHABLE 8.0s → RUNNING \S+ → .*KILLED", page);
    }

    [Fact]
    public void An_update_that_waited_for_an_acknowledgement_keeps_the_action_as_its_cause()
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
    public void Traffic_folds_acknowledgements_marks_faults_and_hides_routine_by_one_key()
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
        console.Obey(new Cluster(new(), Instant.Epoch).Apply);

        var all = console.Press("7").Screen();
        var quiet = console.Press("a").Screen();

        Assert.Matches("UPDATE .* FAILED +✓ acknowledged in 25.0 ms", all);
        Assert.DoesNotContain("in  ACKNOWLEDGE", all);
        Assert.Equal([3, 2], [all.Split("out HEART").Length, quiet.Split("out HEART").Length]);
        Assert.Matches("HEARTBEAT .* ✖ swallowed by fault 2 conn.silent", quiet);
        Assert.Contains("in  ACKNOWLEDGE", console.Press("/").Type("type:ACK").Screen());
    }

    [Fact]
    public void An_action_on_many_agents_takes_few_rows_and_few_words()
    {
        var console = new PlayedConsole(120, 40, agents: 200);
        var agents = console.Run.Cluster.View.AllAgents.Take(100).Select(agent => agent.Id.Value);
        console.Run.Act($"agents partition agent({string.Join(',', agents)})", 3);

        Assert.Contains("100 agents: each is marked unreachable", console.Press("8").Screen);
        Assert.InRange(console.Terminal.App.Deck.List.Table.Count, 1, 12);
        Assert.DoesNotMatch("(?<!Id:.*)[0-9a-f]{12}-S", console.Press("3 e").Screen);
    }

    [Fact]
    public void The_time_since_the_start_goes_on_after_a_failover() =>
        Assert.Contains("up 00:45", new PlayedConsole().Press("m f").Wait(20).Screen);
}
