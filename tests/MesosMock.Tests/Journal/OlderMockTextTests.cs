namespace MesosMock.Tests.Journal;

/// <summary>An older mock's journal texts, which lack typed values, are parsed into those
/// values.</summary>
public sealed class OlderMockTextTests
{
    private readonly WorkWorld _world = new();

    [Theory]
    [InlineData("agents kill agent(S1)")]
    [InlineData("agents kill agent(S99)")]
    [InlineData("fault add update.lost")]
    [InlineData("tasks duplicate all")]
    [InlineData("time step 90s")]
    [InlineData("undo")]
    public void Action_details_for_a_scenario_export_are_parsed_from_old_journal_text(
        string line)
    {
        _world.Act("agents partition agent(S0)");
        _world.Cluster.Apply(new Command.Act(line));
        var note = _world.Journal.Entries.Last(entry => entry.Content is ActionSummary);
        var typed = Assert.IsType<ActionSummary>(note.Content);

        var read = OlderMockText.ReadActionSummary(typed.Line, note.Text);

        var exported =
            typed.Facts with { TasksHit = null, WaitsForLaunch = false, Tasks = [], Agents = [] };
        Assert.Equal(typed with { Facts = exported, ScreenText = null }, read);
    }

    [Fact]
    public void An_agent_change_is_parsed_from_the_journal_text_of_an_older_mock()
    {
        _world.Act("agents partition agent(S0) --detect 1s");
        _world.Act("undo");

        var notes = _world.Journal.Entries.FindAll(entry => entry.Content is AgentChange);

        Assert.NotEmpty(notes);
        Assert.Equal(
            notes.Select(note => AgentChange.TextOf(note)),
            notes.Select(note => OlderMockText.ReadAgentChange(note.Detail)));
    }

    [Theory]
    [InlineData("count(task(web-*,agent=S1)) > 3")]
    [InlineData("count(task:web-*,agent=S1) > 3")]
    [InlineData("call(KILL, task=web-1)")]
    [InlineData("not call(KILL)")]
    public void An_unmet_wait_condition_is_parsed_from_the_text_of_an_older_mock(string expression)
    {
        Assert.True(WaitExpression.TryParse(expression, out var wait, out _));
        wait!.Observe(new JournalEntry { Kind = JournalKind.Call, Type = "KILL", Task = "web-2" });
        Assert.False(wait.IsMet(_ => 3));
        var typed = Assert.Single(wait.FindUnmet());

        var read = OlderMockText.ReadUnmet(expression, typed.Text);

        Assert.Equal(typed with { EntryCount = null }, read);
    }
}
