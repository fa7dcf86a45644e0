using System.Text.Json;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests events and calls that are held in transit, read, changed and forwarded.</summary>
public sealed class HeldMessageTests
{
    private readonly TestCluster _cluster = new();
    private readonly TestFramework _framework;

    public HeldMessageTests()
    {
        _framework = _cluster.Subscribe();
        _framework.Acknowledges = true;
        _cluster.Advance(1);
    }

    private ViewList<HeldMessageView> Held => _cluster.Cluster.View.HeldMessages;

    [Fact]
    public void An_event_that_the_user_holds_back_can_be_read_and_released_unchanged()
    {
        _cluster.Act("messages hold framework:demo --type UPDATE --max 1");
        Launch("t-1");
        Assert.Empty(_framework.Updates);
        var held = Assert.Single(Held);
        Assert.Equal("UPDATE t-1 TASK_STARTING", held.Text);
        Assert.Equal("to demo", held.Way);

        var effect = _cluster.Act($"messages send {held.Number}");

        Assert.Equal("UPDATE t-1 TASK_STARTING to demo sent on", effect);
        Assert.Equal(held.ToJson(), TestCluster.Json(_framework.Events[^1]));
        Assert.Empty(Held);
        _cluster.Advance(5);
        Assert.Equal(TaskState.Running, _framework.Updates.Last().State);
    }

    [Fact]
    public void The_wait_for_the_acknowledgement_of_a_held_update_starts_at_its_release()
    {
        _framework.Acknowledges = false;
        _cluster.Act("messages hold framework:demo --type UPDATE --max 1");
        Launch("t-1");
        _cluster.Advance(60);
        Assert.Empty(_cluster.Cluster.View.Unacknowledged);

        _cluster.Act("messages send 1");

        var wait = Assert.Single(_cluster.Cluster.View.Unacknowledged);
        Assert.Equal(("t-1", _cluster.Now), (wait.TaskId?.Value, wait.Since));
    }

    [Fact]
    public void An_edit_that_makes_a_held_message_too_long_is_refused()
    {
        _cluster.Act("messages hold framework:demo --type UPDATE --max 1");
        Launch("t-1");

        var reply = _cluster.Apply(new Command.Act(
            $"messages send 1 {{\"type\":\"{new string('x', 1_000_000)}\"}}"));

        Assert.Equal("the message has 1000011 letters; allowed: 1000000", reply.Body);
    }

    [Fact]
    public void An_edited_event_is_delivered_in_place_of_the_held_one()
    {
        _cluster.Act("messages hold framework:demo --type UPDATE --max 1");
        Launch("t-1");
        var json = Assert.Single(Held).ToJson()
            .Replace("TASK_STARTING", "TASK_ERROR", StringComparison.Ordinal);

        _cluster.Act($"messages send 1 {json.Replace(",", ",\n    ", StringComparison.Ordinal)}");

        Assert.Equal(json, TestCluster.Json(_framework.Events[^1]));
    }

    [Theory]
    [InlineData("{\n\"type\":\"UPDATE\",\n  \"update\":{\"stats\":{}}}",
        "line 3, column 13: \"stats\" is no field of update; did you mean \"status\"?")]
    [InlineData("""{"type":"UPDAT"}""",
        "line 1, column 9: \"UPDAT\" is no value of type; did you mean \"UPDATE\"?")]
    [InlineData("""{"type":"UPDATE"}""", "Expecting 'update' to be present")]
    [InlineData("""{"type":"UPDATE","update":{"status":{"state":"TASK_LOST"}}}""",
        "Missing required fields: update.status.task_id")]
    [InlineData("""{"type":"UPDATE","update":[]}""",
        "line 1, column 27: update must be one value, not a list")]
    [InlineData("""{"type":"UPDATE",}""", "line 1, column 18: ")]
    [InlineData("""{"type":"UPDATE" """, "line 1, column ")]
    [InlineData("UPDATE", "line 1, column 1: ")]
    public void An_invalid_edit_of_a_held_message_is_refused_with_its_position(
        string json, string reason)
    {
        _cluster.Act("messages hold framework:demo --type UPDATE --max 1");
        Launch("t-1");

        var reply = _cluster.Apply(new Command.Act($"messages send 1 {json}"));

        Assert.Equal(400, reply.Status);
        Assert.StartsWith(reason, reply.Body, StringComparison.Ordinal);
        Assert.Single(Held);
    }

    [Fact]
    public void A_held_call_is_answered_at_once_and_applied_when_it_is_released()
    {
        Launch("t-1");
        _cluster.Act("messages hold framework:demo --type KILL");

        Assert.Equal(202, _framework.Kill("t-1").Status);
        _cluster.Advance(5);
        Assert.Equal(TaskState.Running, _framework.Updates.Last().State);
        var refused = _cluster.Apply(new Command.Act(
            """messages send 1 {"type":"KILL","framework_id":{"value":"x"},"""
                + "\"kill\":{\"task_id\":{\"value\":\"t-1\"}}}"));
        Assert.StartsWith("framework_id: ", refused.Body, StringComparison.Ordinal);
        _cluster.Act("messages send 1");

        _cluster.Advance(5);
        Assert.Equal(TaskState.Killed, _framework.Updates.Last().State);
    }

    [Fact]
    public void Releasing_a_held_call_reports_a_refusal_by_the_master()
    {
        _cluster.Act("messages hold framework:demo --type UPDATE_FRAMEWORK");
        _framework.Call(new Call
        {
            Type = CallType.UpdateFramework,
            UpdateFramework = new()
            {
                FrameworkInfo = TestCluster.InfoOf("demo") with { Id = _framework.Id, User = "x" },
            },
        });

        Assert.Equal(200, _framework.LastReply.Status);
        Assert.Contains("; the master refuses it: 400 ", _cluster.Act("messages send 1"));
    }

    [Theory]
    [InlineData("undo")]
    [InlineData("frameworks heal framework:demo")]
    [InlineData("heal")]
    public void Healing_releases_held_messages_in_order(string line)
    {
        _cluster.Act("messages hold framework:demo --type UPDATE");
        Launch("t-1");
        Launch("t-2");
        Assert.Empty(_framework.Updates);

        _cluster.Act(line);

        Assert.Empty(Held);
        Assert.Equal(
            ["t-1", "t-2"], _framework.Updates.Take(2).Select(one => one.TaskId.Value));
        Launch("t-3");
        Assert.Contains(_framework.Updates, one => one.TaskId.Value == "t-3");
    }

    [Theory]
    [InlineData("frameworks disconnect framework:demo")]
    [InlineData("frameworks remove framework:demo")]
    [InlineData("master failover")]
    public void Held_messages_are_lost_when_the_framework_disconnects(string line)
    {
        _cluster.Act("messages hold framework:demo --type UPDATE");
        Launch("t-1");
        Assert.Single(Held);

        _cluster.Act(line);

        Assert.Empty(Held);
        Assert.Contains(_cluster.Effects, effect => effect is Effect.Note note
            && note.Text == "1 held message lost with the connection of framework demo");
        Assert.Equal(409, _cluster.Apply(new Command.Act("messages send 1")).Status);
    }

    [Fact]
    public void A_new_subscription_drops_the_messages_held_for_the_previous_one()
    {
        _cluster.Act("messages hold framework:demo --type UPDATE");
        Launch("t-1");

        _cluster.Subscribe(TestCluster.InfoOf("demo") with { Id = _framework.Id });

        // After the framework resubscribes, the agent resends the update, which is held again under
        // a new number.
        Assert.Equal([2], Held.Select(one => one.Number));
    }

    [Theory]
    [InlineData("messages drop 1", true)]
    [InlineData("messages drop 1 --for-good", false)]
    public void A_held_update_that_is_dropped_is_resent_unless_it_is_dropped_permanently(
        string line, bool comes)
    {
        _cluster.Act("messages hold framework:demo --type UPDATE --max 1");
        Launch("t-1");

        _cluster.Act(line);
        _cluster.Advance(300);

        Assert.Equal(comes, _framework.Updates.Any());
        _cluster.Act("heal");
        _cluster.Advance(3000);
        Assert.NotEmpty(_framework.Updates);
    }

    [Fact]
    public void While_an_update_is_held_back_its_retries_do_not_reach_the_framework()
    {
        _cluster.Act("messages hold framework:demo --type UPDATE --max 1");
        Launch("t-1");

        _cluster.Advance(300);

        Assert.Empty(_framework.Updates);
        Assert.Single(Held);
    }

    [Fact]
    public void A_message_hold_for_selected_tasks_holds_only_messages_about_those_tasks()
    {
        _cluster.Act("messages hold framework:demo --task web-*");
        Launch("db-1");
        Launch("web-1");

        Assert.Equal(["ACCEPT"], Held.Select(one => one.Text));
        Assert.Equal(["db-1"], _framework.Updates.Select(one => one.TaskId.Value).Distinct());
    }

    [Fact]
    public void Messages_beyond_the_hold_limit_pass_through()
    {
        _cluster.Act("messages hold framework:demo --type SUPPRESS");
        for (var i = 0; i < HeldMessageView.CountMax + 2; i++)
        {
            _framework.Send(CallType.Suppress);
        }

        Assert.Equal(HeldMessageView.CountMax, Held.Count);
        Assert.Single(_cluster.Warnings, "1000 messages are held, and no more can be: others pass");
        Assert.EndsWith("; and 950 more", _cluster.Act("messages list"));
    }

    [Fact]
    public async Task The_control_API_and_remote_consoles_show_the_held_messages()
    {
        _cluster.Act("messages hold framework:demo --type UPDATE,KILL");
        Launch("t-1");
        _framework.Kill("t-1");
        using var endpoints = new EndpointHarness(_cluster);

        var (_, state) = await endpoints.AskAsync("/mesosmock/v1/state?only=messages");
        var messages = JsonDocument.Parse(state).RootElement.GetProperty("messages");
        Assert.Equal(
            ["TASK_STARTING"],
            messages.EnumerateArray().Where(one => !one.GetProperty("is_call").GetBoolean())
                .Select(one => one.GetProperty("message").GetProperty("update")
                    .GetProperty("status").GetProperty("state").GetString()));
        Assert.Equal(
            ["UPDATE t-1 TASK_STARTING", "KILL t-1"],
            messages.EnumerateArray().Select(one => one.GetProperty("text").GetString()));

        var view = _cluster.Cluster.View;
        var came = new Journey().Send(new() { View = view }).View;
        Assert.Null(Difference.Find(view, came));
        Assert.Equal(view.HeldMessages[0].ToJson(), came.HeldMessages[0].ToJson());
    }

    private void Launch(string id)
    {
        _framework.Launch(_framework.Offers.Last(), id);
        _cluster.Advance(3);
    }
}
