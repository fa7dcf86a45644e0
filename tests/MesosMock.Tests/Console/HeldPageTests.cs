using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>Tests the console keys that show, edit, forward and drop held calls and
/// events.</summary>
public sealed class HeldPageTests : IDisposable
{
    private readonly DrivenConsole _console = new(100, 40);

    public HeldPageTests()
    {
        _console.Framework.Acknowledges = false;
        _console.Cluster.Act("messages hold framework:demo --type UPDATE,KILL");
        _console.Cluster.Act("tasks force task(web-1) RUNNING");
        _console.Framework.Kill("web-1");
        _console.Refresh();
    }

    public void Dispose() => _console.Dispose();

    [Fact]
    public void Running_a_shortcut_from_the_console_help_does_not_drop_a_held_message()
    {
        _console.Press("7", "b", "?").Type("enlarges").Press("Enter");

        Assert.Empty(_console.Answers);
        Assert.Null(_console.App.Context.Dialog);
        Assert.True(_console.App.Deck.List.IsDetailed);
    }

    [Fact]
    public void The_held_messages_dialog_shows_the_messages_one_by_one_and_then_closes()
    {
        _console.App.Context.Sources.Traffic = new FakeTraffic();
        Assert.Contains("2 held; press b to open", _console.Press("7").Screen());

        Assert.Matches(@"held: UPDATE web-1 \w+ to demo · 1 more", _console.Press("b").Screen());
        Assert.Contains("held: KILL web-1 of demo", _console.Press(";").Screen());
        _console.Press("x", "d");

        Assert.Null(_console.App.Context.Dialog);
    }

    [SampledTheory(1)]
    [InlineData(";", "messages send 1")]
    [InlineData(",", "fault heal 1")]
    [InlineData("x d", "messages drop 1")]
    [InlineData("x r", "messages drop 1 --for-good")]
    public void A_key_press_in_the_held_messages_dialog_acts_on_the_message_shown(
        string keys, string line)
    {
        _console.Press("7", "b").Press(keys.Split(' '));

        var (sent, reply) = Assert.Single(_console.Answers);
        Assert.Equal((line, 200), (sent, reply.Status));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void The_JSON_of_a_held_message_can_be_changed_in_a_multiline_console_editor()
    {
        var before = _console.Framework.Updates.Count();
        _console.Press("7", "b", "x", "e");
        Assert.Contains("\"type\": \"UPDATE\",", _console.Screen());

        // In the held message's JSON, the first line is { and the second begins with the type.
        _console.Press("Down", "Home").Type("\"").Press("Ctrl-S");
        Assert.Equal(400, _console.Answers[^1].Reply.Status);
        Assert.Matches("line 2, column [0-9]+: ", _console.Screen());
        Assert.Contains("Esc to cancel · line 2, column 2", _console.Screen());

        _console.Press("Backspace", "End", "Enter", "Ctrl-S");
        Assert.Equal(200, _console.Answers[^1].Reply.Status);
        Assert.Empty(_console.App.Context.Dialogs.OfType<Draft>());
        Assert.Equal(before + 1, _console.Framework.Updates.Count());
        Assert.Equal(TaskState.Running, _console.Framework.Updates.Last().State);
    }
}
