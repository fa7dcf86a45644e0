namespace MesosMock.Tests.Console;

/// <summary>Which journal entries get a row in the timeline.</summary>
public sealed class TimelineFeedTests
{
    private readonly TimelineFeed _feed = new(100);
    private long _sequence;

    [Fact]
    public void An_action_says_what_came_of_it_or_why_it_was_refused()
    {
        Add(new JournalEntry { Kind = JournalKind.Action, Detail = "undo" });
        Add(new JournalEntry { Kind = JournalKind.Note, Detail = "undo: 1 agent healed" });
        Add(new JournalEntry { Kind = JournalKind.Action, Detail = "undo" });
        Add(new JournalEntry { Kind = JournalKind.Note, Detail = "undo: refused: nothing left" });

        Assert.Equal(
            ["undo ✓ 1 agent healed", "undo ✖ nothing left"],
            _feed.Rows.Select(row => row.Text));
    }

    [Fact]
    public void Everyday_updates_are_counted_until_something_happens()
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
    public void A_failure_is_told_once_by_its_draw_or_by_its_update()
    {
        Add(Update("TASK_LOST"));
        Add(DrawOf("TASK_FAILED"));
        Add(Update("TASK_FAILED") with { Cause = 2 });
        Add(Update("TASK_FAILED") with { Reason = "REASON_RECONCILIATION" });

        Assert.Equal([1, 2], _feed.Rows.Select(row => row.Entry.Sequence));
    }

    [Fact]
    public void Updates_that_are_sent_again_are_told_once()
    {
        Add(Update("TASK_RUNNING"), Update("TASK_RUNNING"), Update("TASK_RUNNING"));
        Add(Update("TASK_LOST", "web-2"), Update("TASK_LOST", "web-2"));

        Assert.Equal(
            ["UPDATE web-1 TASK_RUNNING of demo", "UPDATE web-2 TASK_LOST of demo"],
            _feed.Rows.Select(row => row.Text));
    }

    [Fact]
    public void A_failure_whose_update_had_to_wait_is_told_by_its_draw_alone()
    {
        Add(Update("TASK_RUNNING"), DrawOf("TASK_DROPPED"));
        Add(Update("TASK_RUNNING"), Update("TASK_LOST"), Update("TASK_LOST"));

        Assert.Equal([1, 2], _feed.Rows.Select(row => row.Entry.Sequence));
    }

    [Fact]
    public void Each_error_of_tasks_with_one_id_is_counted()
    {
        Add(Update("TASK_ERROR"), Update("TASK_ERROR"));

        Assert.Equal("UPDATE ×2 TASK_ERROR of demo", Assert.Single(_feed.Rows).Text);
    }

    [Fact]
    public void Tasks_that_are_lost_for_one_reason_share_a_row()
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
    public void Notes_about_agents_and_frameworks_matter_and_calls_do_not()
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
    public void Old_rows_go()
    {
        for (var i = 0; i < 300; i++)
        {
            Add(new JournalEntry { Kind = JournalKind.Fault, Type = "x" });
        }

        Assert.Equal(100, _feed.Rows.Count);
        Assert.Equal(300, _feed.Rows[^1].Entry.Sequence);
    }

    [Fact]
    public void Of_old_rows_those_about_tasks_go_first()
    {
        Add(new JournalEntry { Kind = JournalKind.Action, Detail = "agents kill all" });
        Add([.. Enumerable.Repeat(DrawOf("TASK_FAILED"), 150)]);

        Assert.Equal(100, _feed.Rows.Count);
        Assert.Equal([1, 53], _feed.Rows.Take(2).Select(row => row.Entry.Sequence));
    }

    [Fact]
    public void What_became_of_tasks_can_be_left_out()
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
