using MesosMock.Testing;

namespace MesosMock.Tests.Testing;

/// <summary>Tests the report that the test library prints when an expectation fails.</summary>
public sealed class FailureTextTests
{
    private const string Master = "51921b8c-b8a8-4d3c-a093-391785fcb200";

    private static readonly DateTimeOffset Noon = new(2026, 1, 2, 12, 0, 0, TimeSpan.Zero);

    private static readonly MockState AtOne = new() { Clock = new() { Now = Noon.AddHours(1) } };

    [Fact]
    public void A_failed_expectation_shows_what_was_expected_and_what_came_instead()
    {
        const string Seen = "call(ACKNOWLEDGE, task=web-1) came 0 times, not >= 1";
        var failed = new FailedExpectation(
            "within 2 s",
            "call(ACKNOWLEDGE, task=web-1) >= 1",
            [new Unmet(Seen) { Nearest = "ACKNOWLEDGE web-2" }],
            17)
        {
            Repeat = ["dotnet test -e MESOSMOCK_SEED=7"],
        };
        var state = new MockState
        {
            Seed = 7,
            Clock = new() { Now = Noon.AddSeconds(3), Speed = 20, Paused = true },
            Frameworks = [new() { Name = "web", State = "connected" }],
            Agents =
            [
                new() { State = "registered" },
                new() { State = "unreachable", Partitioned = true },
            ],
            Tasks =
            [
                new() { Id = "web-1", State = TaskState.Running, AgentId = $"{Master}-S0" },
                new() { Id = "web-2", State = TaskState.Running, AgentId = $"{Master}-S1" },
            ],
            Faults = [new() { Number = 1, Fault = "kill.lost", State = "armed", Fired = 3 }],
        };

        var text = FailureReport.Of(
            failed, new("http://127.0.0.1:5050"), state, [Entry(1, "call", "SUBSCRIBE by web"),
                Entry(2, "timer", "timer allocation"), Entry(3, "event", $"RESCIND {Master}-O2"),
                Entry(4, "call", "later than the state")],
            "/tmp/journal.jsonl");

        Assert.Equal(
            """
            Expectation not met within 2 s (cluster 127.0.0.1:5050, seed 7)
              expected:      call(ACKNOWLEDGE, task=web-1) >= 1 (calls and events after 17)
              seen:          call(ACKNOWLEDGE, task=web-1) came 0 times, not >= 1
              nearest:       ACKNOWLEDGE web-2
              repeat:        dotnet test -e MESOSMOCK_SEED=7
              frameworks:    web connected
              agents:        1 registered, 1 unreachable (partitioned)
              tasks:         2 TASK_RUNNING
                             web-1 TASK_RUNNING on S0, web-2 TASK_RUNNING on S1
              faults:        1 kill.lost armed, fired 3
              clock:         12:00:03.000 in simulated time, 20x, paused
              last messages: 2 of 2
                     1  12:00:01.000  -> call     SUBSCRIBE by web
                     3  12:00:03.000  <- event    RESCIND O2
              journal:       /tmp/journal.jsonl
            """,
            text);
    }

    [Fact]
    public void A_failed_expectation_lists_what_the_framework_has_yet_to_answer()
    {
        var state = new MockState
        {
            Waits = [.. Enumerable.Range(1, 5)
                .Select(i => new MockWait { Text = $"web-{i} waits" })],
        };

        var text = FailureReport.Of(
            new("within 1 s", "event(ERROR)", [], 0), new("http://mock"), state, [], "none");

        Assert.Contains(
            """
              waits:         web-1 waits
                             web-2 waits
                             web-3 waits
              clock:
            """,
            text);
    }

    [Theory]
    [InlineData("a3fc38ee-bb37-4d99-be97-8395585fa5db", " (db)")]
    [InlineData("db.a3fc38ee-bb37-4d99-be97-8395585fa5ba", "")]
    public void A_failure_report_adds_names_to_random_task_ids_except_in_process_output(
        string id, string addition)
    {
        var failed = new FailedExpectation("so far", "steady", [new($"{id[..8]} is lost")], 0)
        {
            Started = [("scheduler", [$"{id} ended"])],
        };
        var state = AtOne with { Tasks = [new() { Id = id, Name = "db" }] };

        var text = FailureReport.Of(
            failed, new("http://mock"), state, [Entry(1, "call", $"KILL {id} by web")], "none");

        Assert.Contains($"{id[..8]}{addition} is lost", text);
        Assert.Contains($"KILL {id}{addition} by web", text);
        Assert.Contains($"| {id} ended", text);
    }

    [Fact]
    public void A_failed_expectation_shows_only_the_newest_calls_and_events()
    {
        var journal = Enumerable.Range(1, 50).Select(i => Entry(i, "event", $"E{i}")).ToArray();

        var text = FailureReport.Of(
            new("within 1 s", "event(ERROR)", [], 0), new("http://mock"), AtOne, journal, "none");

        Assert.Contains("last messages: 20 of 50", text);
        Assert.DoesNotContain("E30\n", text);
        Assert.Contains("E31\n", text);
        Assert.Contains("E50\n", text);
    }

    [Fact]
    public void A_failed_expectation_shows_the_last_actions_however_old_they_are()
    {
        var journal = Enumerable.Range(1, 50)
            .Select(i => Entry(i, i <= 6 ? "action" : "call", $"E{i}")).ToArray();

        var text = FailureReport.Of(
            new("within 1 s", "event(ERROR)", [], 0), new("http://mock"), AtOne, journal, "none");

        Assert.Contains("  actions:       12:00:02.000  E2\n", text);
        Assert.Contains("12:00:06.000  E6\n  frameworks:", text);
    }

    [Theory]
    [InlineData("count(task(web-*,agent=S1))")]
    [InlineData("count(task:web-*,agent=S1)")]
    public void A_failed_expectation_spells_the_seen_count_expression_as_the_test_wrote_it(
        string count)
    {
        Assert.True(WaitExpression.TryParse($"{count} >= 4", out var wait, out _));
        Assert.False(wait!.IsMet(_ => 3));
        var failed = new FailedExpectation("within 1 s", $"{count} >= 4", wait.FindUnmet(), 0);

        var text = FailureReport.Of(failed, new("http://mock"), AtOne, [], "none");

        Assert.Contains($"seen:          {count} is 3, not >= 4", text);
    }

    [Fact]
    public void The_text_of_a_failed_expectation_contains_no_control_characters()
    {
        const string Name = "\e[31mred\e[0m\t\e[2J\a\u009b\r";
        var state = AtOne with { Frameworks = [new() { Name = Name }] };

        var text = FailureReport.Of(
            new("within 1 s", "event(ERROR)", [], 0),
            new("http://mock"),
            state,
            [Entry(1, "call", Name)],
            "none");

        Assert.Contains("frameworks:    red ·", text);
        Assert.Contains("call     red ·", text);
    }

    [Theory]
    [InlineData("-1")]
    [InlineData("seven")]
    public void A_MESOSMOCK_SEED_variable_that_is_not_a_number_is_refused(string text) =>
        Assert.Equal(
            $"MESOSMOCK_SEED must be a number from 0, not \"{text}\"",
            Assert.Throws<ArgumentException>(() => TestRun.ReadSeed(text)).Message);

    private static MockJournalEntry Entry(int number, string kind, string text) => new()
    {
        Sequence = number,
        Time = Noon.AddSeconds(number),
        Kind = kind,
        Text = text,
    };
}
