using System.Text;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>What the Traffic pane shows of calls and events.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class TrafficPaneTests : IDisposable
{
    private readonly FakeTraffic _traffic = new();
    private readonly HeadlessConsole _console = new(160, 35);

    public TrafficPaneTests()
    {
        _console.App.Context.Sources.Traffic = _traffic;
        _console.App.Context.Sources.Url = "http://127.0.0.1:5050";
        Update();
        _console.Screen();
        _console.Press("7", "z");
    }

    public void Dispose() => _console.Dispose();

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_Traffic_pane_shows_which_task_each_call_or_event_is_about()
    {
        var screen = _console.Screen();

        Assert.Contains("UPDATE", screen);
        Assert.Matches("web-2 +FAILED", screen);
        Assert.Contains("following", screen);
        Assert.Matches("ACKNOWLEDGE +marathon +web-2 +202", ShowAcknowledgement().Screen());
    }

    [Theory]
    [InlineData("{\"type\": \"ACCEPT\", \"framework_id\": {\"value\": \"ID\"}, \"accept\": 1}", "")]
    [InlineData("{", "stream-0")]
    public void The_Traffic_pane_attributes_a_refused_call_to_its_framework(
        string body, string stream)
    {
        using var console = new DrivenConsole();
        var traffic = new FakeTraffic();
        console.App.Context.Sources.Traffic = traffic;
        traffic.Add(new()
        {
            IsCall = true,
            Status = 400,
            Answer = "Failed to parse",
            Headers = [new("Mesos-Stream-Id", stream)],
            Body = Encoding.UTF8.GetBytes(
                body.Replace("ID", console.Framework.Id.Value, StringComparison.Ordinal)),
        });
        console.Refresh();

        var screen = console.Press("7", "/").Type("framework:demo").Press("Enter").Screen();

        Assert.Matches("demo +.*400", screen);
    }

    [Fact]
    public void The_Traffic_pane_shows_how_long_the_acknowledgement_of_an_update_took() =>
        Assert.Matches("FAILED +✓ acknowledged in 25.0 ms +418 +25.0 ms", _console.Screen());

    [Fact]
    public void The_Traffic_pane_lists_a_call_before_the_events_that_it_caused()
    {
        var came = DateTimeOffset.UnixEpoch.AddSeconds(1);
        _traffic.Add(new TrafficRecord { Time = came.AddMilliseconds(1), Size = 777 });
        _traffic.Add(new TrafficRecord { Time = came, IsCall = true, Size = 555 });
        Update();

        Assert.Matches(@"(?s)in .*555.*\n.*out .*777", _console.Screen());
    }

    [Theory]
    [InlineData("type:UPDATE", "1 of 2")]
    [InlineData("code:400", "1 of 2")]
    [InlineData("size:>100", "1 of 2")]
    [InlineData("latency:>20ms", "1 of 2")]
    [InlineData("size:<0.4k !type:ACK", "1 of 3")]
    public void The_search_text_of_the_Traffic_pane_supports_columns_and_numbers(
        string filter, string count)
    {
        _console.Press("/").Type(filter).Press("Enter");

        Assert.Contains(count, _console.Screen());
    }

    [Fact]
    public void Clearing_the_search_text_of_the_Traffic_pane_restores_follow_mode() =>
        Assert.Contains(
            "following", _console.Press("/").Type("zzz").Press("Enter", "Escape").Screen());

    [Fact]
    public void Clearing_the_search_text_of_the_Traffic_pane_restores_the_selected_row()
    {
        _console.Press("g", "/").Type("zzz").Press("Enter", "Escape");
        Assert.DoesNotContain("following", _console.Screen());

        _console.Press("/").Type("code:400").Press("Enter", "Escape");

        Assert.DoesNotContain("following", _console.Screen());
        Assert.Matches("▸ .*✖ 400 ", _console.Screen());
    }

    [Fact]
    public void Messages_that_the_server_evicts_also_leave_the_Traffic_pane()
    {
        _traffic.Forget();
        _traffic.Add(new TrafficRecord { Size = 77 });
        Update();

        Assert.Contains(" 1 message, older ones are not kept · following", _console.Screen());
    }

    [Fact]
    public void The_Traffic_pane_reports_messages_that_it_missed_under_heavy_load()
    {
        _traffic.Missed = 9;

        Assert.Contains(" 2 messages, some were not recorded · following", _console.Screen());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_JSON_of_a_message_in_the_Traffic_pane_can_be_collapsed()
    {
        _console.Press("Enter");
        Assert.Contains("\"state\": \"TASK_FAILED\"", _console.Screen());

        var folded = _console.Press("Enter").Screen();

        Assert.DoesNotContain("TASK_FAILED", folded);
        Assert.Contains("▸ { 2 }", folded);
    }

    [Fact]
    public void The_message_view_of_the_Traffic_pane_shows_its_keyboard_shortcuts()
    {
        _console.Press("Enter");
        Assert.Contains("Tab other view · Enter fold · b breakpoint", _console.Screen());

        Assert.Contains("[headers]", _console.Press("Tab").Screen());
    }

    [Fact]
    public void The_Traffic_pane_shows_the_response_and_raw_bytes_of_an_unparsable_call()
    {
        _console.Press("g");
        Assert.Contains("it's broken", _console.Screen());

        Assert.Contains("000000  7b", _console.Press("Enter", "Tab", "Tab").Screen());
    }

    [Theory]
    [InlineData("{\"framework_id\": {\"value\": \"f\"}, \"type\": \"ACEPT\"}", "ACEPT")]
    [InlineData("{\"a\": {\"type\": \"NO\"}, \"type\": \"KILL\", \"kill\": {", "KILL")]
    [InlineData("[\"type\"]", "(unreadable)")]
    [InlineData("", "(no body)")]
    public void The_Traffic_pane_takes_the_type_of_a_refused_call_from_its_body(
        string body, string type)
    {
        _traffic.Add(new TrafficRecord
        {
            IsCall = true,
            Status = 400,
            Size = body.Length,
            Body = System.Text.Encoding.UTF8.GetBytes(body),
        });
        Update();

        Assert.Matches(
            $"→ in +{System.Text.RegularExpressions.Regex.Escape(type)} .* 400",
            _console.Screen());
    }

    [Fact]
    public void A_call_copied_as_curl_has_its_stream_id_but_no_hop_by_hop_headers()
    {
        var intents = ShowAcknowledgement().Press("y", "c").Intents();

        var copy = Assert.IsType<Intent.Copy>(Assert.Single(intents));
        Assert.Contains("http://127.0.0.1:5050/api/v1/scheduler", copy.Text);
        Assert.Contains("-H 'Mesos-Stream-Id: stream-1'", copy.Text);
        Assert.DoesNotContain("Host", copy.Text);
        Assert.Contains("\"ACKNOWLEDGE\"", copy.Text);
        Assert.Contains("ACKNOWLEDGE", _console.Screen());
    }

    /// <summary>An interactive zsh would run the event's text even in a comment.</summary>
    [Fact]
    public void An_event_copied_as_curl_is_only_a_command_that_subscribes()
    {
        var intents = _console.Press("y", "c").Intents();

        var lines = Assert.IsType<Intent.Copy>(Assert.Single(intents)).Text.Split('\n');
        Assert.DoesNotContain("UPDATE", string.Concat(lines));
        Assert.StartsWith("curl -sS -N http://127.0.0.1:5050/api/v1/scheduler", lines[0]);
        var cluster = new TestCluster();
        var framework = cluster.Subscribe(cluster.Read<Call>(lines[^1].Split('\'')[1]));
        Assert.Equal("curl", framework.Record.Info.Name);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_Traffic_pane_renders_a_long_message_body_only_on_request()
    {
        _traffic.Add(new TrafficRecord
        {
            Size = 4_000_000,
            Message = new TrafficMessage.ToScheduler(new Event { Type = EventType.Heartbeat }),
        });
        Update();

        Assert.Contains("Enter to see all", _console.Press("Enter").Screen());
        Assert.Contains("{", _console.Press("Enter").Screen());
    }

    [Fact]
    public void The_Traffic_pane_says_how_many_bytes_of_a_refused_call_were_not_kept()
    {
        _traffic.Add(new TrafficRecord
        {
            IsCall = true,
            Size = 4_000_000,
            Body = "{\"type\""u8.ToArray(),
        });
        Update();

        Assert.Contains("3,999,993 more bytes were not kept", _console.Press("Enter").Screen());
        var intents = _console.Press("y", "c").Intents();

        Assert.DoesNotContain("not kept", Assert.IsType<Intent.Copy>(Assert.Single(intents)).Text);
        var page = _console.Screen();
        Assert.Contains("text to copy", page);
        Assert.Contains("3,999,993 more bytes were not kept", page);
    }

    [Fact]
    public void A_paused_Traffic_pane_counts_newer_messages_including_evicted_ones()
    {
        _console.Press("p");
        _traffic.Add(new TrafficRecord { IsCall = true });
        _traffic.Forget();
        _traffic.Add(new TrafficRecord { IsCall = true });
        Update();

        Assert.Contains("paused, 2 newer", _console.Screen());
    }

    private HeadlessConsole ShowAcknowledgement() =>
        _console.Press("/").Type("type:ACK").Press("Enter");

    private void Update() => _console.App.Update(
        new ObservedCluster(new ClusterOptions(), Instant.Epoch).View);
}
