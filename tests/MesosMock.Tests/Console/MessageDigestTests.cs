using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>The newest calls and events in the panel below the board.</summary>
public sealed class MessageDigestTests
{
    private readonly FakeTraffic _traffic = new();

    [Theory]
    [InlineData(80, 24)]
    [InlineData(120, 35)]
    public void Before_the_first_action_they_stand_below_the_hint(int width, int height) =>
        Assert.Matches(
            @"(?s)Select a task.*master → marathon  UPDATE FAILED  web-2 .*"
                + "marathon → master  ACKNOWLEDGE  web-2 ",
            Start(width, height).Screen);

    [Fact]
    public void The_lines_rest_between_two_changes_and_a_flood_of_one_kind_takes_one_line()
    {
        var console = Start();
        var before = console.Screen;
        for (var number = 0; number < 1000; number++)
        {
            AddUpdate($"job-{number}");
        }

        Assert.Equal(before, console.Screen);
        console.Terminal.Time.Advance(MessageDigest.Interval);
        Assert.Matches(
            @"ACKNOWLEDGE  web-2 .*\n.*UPDATE RUNNING  job-0, job-1 and 998 more", console.Screen);
    }

    [Theory]
    [InlineData(true, ": launch db")]
    [InlineData(false, "")]
    public void A_launch_names_its_offer_and_a_refusal_its_answer(bool hasType, string tasks)
    {
        var cluster = new BoardCluster(2);
        var offer = cluster.Framework.Offers.First();
        var launch = TestFramework.LaunchOf(TestFramework.TaskOf(offer, "db", "cpus:1"));
        launch = hasType ? launch : launch with { Type = null };
        _traffic.Add(new()
        {
            IsCall = true,
            Status = 403,
            Answer = "Framework is not subscribed",
            Message = new TrafficMessage.OfScheduler(new Call
            {
                Type = CallType.Accept,
                Accept = new() { OfferIds = [offer.Id], Operations = [launch] },
            }),
        });

        Assert.Matches(
            $@"→ master  ACCEPT  O\d{tasks}  ✖ 403 Framework is not subscribed",
            Start(120, 35).Screen);
    }

    [Fact]
    public void A_heartbeat_takes_no_line()
    {
        _traffic.Add(new()
        {
            Message = new TrafficMessage.ToScheduler(new Event { Type = EventType.Heartbeat }),
        });

        var screen = Start(120, 35).Screen;

        Assert.Contains("ACKNOWLEDGE", screen);
        Assert.DoesNotContain("HEARTBEAT", screen);
    }

    [Fact]
    public void A_peers_escape_sequence_stays_text()
    {
        AddUpdate("web\u001b[2J\nx");

        var screen = Start().Screen;

        Assert.Contains("UPDATE RUNNING  web", screen);
        Assert.DoesNotContain('\u001b', screen);
    }

    [Fact]
    public void A_story_takes_their_place_until_it_has_passed_and_folded()
    {
        var console = new PlayedConsole(120, 35);
        console.Terminal.App.Context.Sources.Traffic = _traffic;
        Assert.Contains("→ master", console.Screen);

        Assert.DoesNotContain("→ master", console.Press("f f").Wait(1).Screen);
        Assert.Matches("(?s)✓ pass.*→ master", console.Wait(60).Screen);
    }

    private BoardConsole Start(int width = 80, int height = 24)
    {
        var console = new BoardConsole(new(2), width, height);
        console.Terminal.App.Context.Sources.Traffic = _traffic;
        return console;
    }

    private void AddUpdate(string task) => _traffic.Add(new()
    {
        Message = new TrafficMessage.ToScheduler(new Event
        {
            Type = EventType.Update,
            Update = new() { Status = new() { TaskId = new(task), State = TaskState.Running } },
        }),
    });
}
