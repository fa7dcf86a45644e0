namespace MesosMock.Tests.Console;

/// <summary>Which journal entries get a row in the timeline.</summary>
public sealed class TimelineFeedTests
{
    private readonly TimelineFeed _feed = new(100);
    private long _sequence;

    [Fact]
    public void The_timeline_row_of_an_action_shows_its_effect_or_why_it_was_refused()
    {
        Add(new JournalEntry { Kind = JournalKind.Action, Detail = "undo" });
        Add(NoteOf("1 agent healed", isRefusal: false));
        Add(new JournalEntry { Kind = JournalKind.Action, Detail = "undo" });
        Add(NoteOf("nothing left", isRefusal: true));

        Assert.Equal(
            ["undo ✓ 1 agent healed", $"undo {ThemeMarks.Failed} nothing left"],
            _feed.Rows.Select(row => row.Text));

        static JournalEntry NoteOf(string text, bool isRefusal) => new()
        {
            Kind = JournalKind.Note,
            Content = new ActionSummary("undo", text, isRefusal, ActionFacts.None),
        };
    }

    [Fact]
    public void A_timeline_row_keeps_only_the_beginning_of_a_long_text()
    {
        var text = new string('x', 100_000);

        Add(new JournalEntry { Kind = JournalKind.Refusal, Detail = text });
        Add(Update("TASK_FAILED") with { Detail = text });

        Assert.Equal(2, _feed.Rows.Count);
        Assert.All(_feed.Rows, row => Assert.InRange(row.Entry.Detail!.Length, 1, 5_000));
    }

    [Fact]
    public void Routine_status_updates_share_one_timeline_row_until_the_next_action()
    {
        Add(Update("TASK_RUNNING"), Update("TASK_FINISHED"), Update("TASK_RUNNING", "web-2"));
        Add(new JournalEntry { Kind = JournalKind.Action, Detail = "agents kill all" });
        Add(Update("TASK_RUNNING", "web-3"));

        Assert.Equal(
            ["UPDATE ×2 TASK_RUNNING of demo", "UPDATE web-1 TASK_FINISHED of demo",
                "agents kill all", "UPDATE web-3 TASK_RUNNING of demo"],
            _feed.Rows.Select(row => row.Text));
    }

    [Fact]
    public void The_timeline_lists_a_task_failure_once_as_a_random_draw_or_as_its_update()
    {
        Add(Update("TASK_LOST"));
        Add(DrawOf("TASK_FAILED"));
        Add(Update("TASK_FAILED") with { Cause = 2 });
        Add(Update("TASK_FAILED") with { Reason = "REASON_RECONCILIATION" });

        Assert.Equal([1, 2], _feed.Rows.Select(row => row.Entry.Sequence));
    }

    [Fact]
    public void The_console_timeline_lists_a_resent_status_update_only_once()
    {
        Add(Update("TASK_RUNNING"), Update("TASK_RUNNING"), Update("TASK_RUNNING"));
        Add(Update("TASK_LOST", "web-2"), Update("TASK_LOST", "web-2"));

        Assert.Equal(
            ["UPDATE web-1 TASK_RUNNING of demo", "UPDATE web-2 TASK_LOST of demo"],
            _feed.Rows.Select(row => row.Text));
    }

    [Fact]
    public void The_timeline_lists_a_random_task_failure_once_even_if_its_update_is_late()
    {
        Add(Update("TASK_RUNNING"), DrawOf("TASK_DROPPED"));
        Add(Update("TASK_RUNNING"), Update("TASK_LOST"), Update("TASK_LOST"));

        Assert.Equal([1, 2], _feed.Rows.Select(row => row.Entry.Sequence));
    }

    [Fact]
    public void Two_TASK_ERROR_updates_of_one_task_share_a_row_of_the_console_timeline()
    {
        Add(Update("TASK_ERROR"), Update("TASK_ERROR"));

        Assert.Equal("UPDATE ×2 TASK_ERROR of demo", Assert.Single(_feed.Rows).Text);
    }

    [Fact]
    public void Tasks_lost_for_the_same_reason_share_a_row_of_the_console_timeline()
    {
        Add(new JournalEntry { Kind = JournalKind.Action, Detail = "agents kill agent(S0)" });
        Add([.. Enumerable.Range(1, 1_000).Select(i => Lost($"web-{i}", "REASON_AGENT_REMOVED"))]);
        Add(Lost("api-1", "REASON_AGENT_DISCONNECTED"));

        Assert.Equal(
            ["agents kill agent(S0)", "UPDATE ×1,000 TASK_LOST of demo",
                "UPDATE api-1 TASK_LOST REASON_AGENT_DISCONNECTED of demo"],
            _feed.Rows.Select(row => row.Text));
        Assert.Equal("web-2", _feed.Rows[1].Entries[1].Task);
    }

    [Fact]
    public void By_default_the_timeline_shows_agent_changes_but_no_scheduler_calls()
    {
        Add(new JournalEntry { Kind = JournalKind.Call, Type = "ACCEPT", Framework = "demo" });
        Add(new JournalEntry { Kind = JournalKind.Note, Detail = "Ignoring decline" });
        Add(new JournalEntry
        {
            Kind = JournalKind.Note,
            Detail = "Agent S0 is back",
            Agent = "S0",
        });

        Assert.Equal("Agent S0 is back", Assert.Single(_feed.Rows).Text);
        _feed.Begin(isAll: true);
        Add(new JournalEntry { Kind = JournalKind.Call, Type = "ACCEPT", Framework = "demo" });
        Assert.Single(_feed.Rows);
    }

    [Fact]
    public void The_oldest_timeline_rows_are_dropped_at_the_limit()
    {
        for (var i = 0; i < 300; i++)
        {
            Add(new JournalEntry { Kind = JournalKind.Fault, Type = "x" });
        }

        Assert.Equal(100, _feed.Rows.Count);
        Assert.Equal(300, _feed.Rows[^1].Entry.Sequence);
    }

    [Fact]
    public void A_full_timeline_drops_old_task_rows_before_old_action_rows()
    {
        Add(new JournalEntry { Kind = JournalKind.Action, Detail = "agents kill all" });
        Add([.. Enumerable.Repeat(DrawOf("TASK_FAILED"), 150)]);

        Assert.Equal(100, _feed.Rows.Count);
        Assert.Equal([1, 53], _feed.Rows.Take(2).Select(row => row.Entry.Sequence));
    }

    [Fact]
    public void Task_outcomes_can_be_left_out_of_the_timeline()
    {
        _feed.Add(
            [
                DrawOf("TASK_FAILED"),
                Update("TASK_LOST"),
                new JournalEntry { Kind = JournalKind.Action, Detail = "undo" },
            ],
            withoutFrequent: true);

        Assert.Equal("undo", Assert.Single(_feed.Rows).Text);
    }

    private static JournalEntry DrawOf(string state) => new()
    {
        Kind = JournalKind.Draw,
        Type = "task_end",
        Task = "web-1",
        Framework = "demo",
        State = state,
    };

    private static JournalEntry Update(string state, string task = "web-1") => new()
    {
        Kind = JournalKind.Event,
        Type = "UPDATE",
        Task = task,
        Framework = "demo",
        State = state,
    };

    private static JournalEntry Lost(string task, string reason) =>
        Update("TASK_LOST", task) with { Reason = reason };

    private void Add(params JournalEntry[] entries) =>
        _feed.Add([.. entries.Select(entry => entry with { Sequence = ++_sequence })]);
}
