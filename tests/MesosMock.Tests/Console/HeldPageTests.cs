using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>Held messages: listed, read, changed, sent on and dropped by keys.</summary>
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
    public void Without_a_message_the_key_says_how_to_hold_some()
    {
        using var console = new DrivenConsole().Press("7", "h");

        Assert.Contains("no messages are held; x m on a framework", console.Screen());
    }

    [Fact]
    public void Help_over_them_presses_the_keys_of_the_pane_and_drops_none()
    {
        _console.Press("7", "h", "?").Type("enlarges").Press("Enter");

        Assert.Empty(_console.Answers);
        Assert.Null(_console.App.Context.Dialog);
        Assert.True(_console.App.Deck.List.IsDetailed);
    }

    [Fact]
    public void A_key_of_the_traffic_lists_them_and_Enter_reads_one()
    {
        _console.App.Context.Sources.Traffic = new FakeTraffic();
        Assert.Contains("2 held (h)", _console.Press("7").Screen());

        var list = _console.Press("h").Screen();
        Assert.Matches(@"1 +← UPDATE web-1 TASK_\w+ to demo", list);
        Assert.Matches(@"2 +→ KILL web-1 of demo", list);

        Assert.Contains("\"task_id\": {", _console.Press("Down", "Enter").Screen());
        _console.Press("s");

        Assert.Equal("messages send 2", Assert.Single(_console.Answers).Line);
        Assert.DoesNotContain("KILL web-1 of demo  ", _console.Screen());
    }

    [Theory]
    [InlineData("s", "messages send 1")]
    [InlineData("d", "messages drop 1")]
    [InlineData("D", "messages drop 1 --for-good")]
    public void In_the_list_a_letter_is_about_the_selected_one(string key, string line)
    {
        _console.Press("7", "h", key);

        var (sent, reply) = Assert.Single(_console.Answers);
        Assert.Equal((line, 200), (sent, reply.Status));
        Assert.Contains("held messages · ", _console.Screen());
    }

    [Fact]
    public void A_changed_message_is_typed_over_several_lines()
    {
        var before = _console.Framework.Updates.Count();
        _console.Press("7", "h", "Enter", "c");
        Assert.Contains("\"type\": \"UPDATE\",", _console.Screen());

        // The first line is {, the second one begins with the type.
        _console.Press("Down", "Home").Type("\"").Press("Ctrl-S");
        Assert.Equal(400, _console.Answers[^1].Reply.Status);
        Assert.Matches("line 2, column [0-9]+: ", _console.Screen());
        Assert.Contains("Ctrl-S sends · Esc cancels · line 2, column 2", _console.Screen());

        _console.Press("Backspace", "End", "Enter", "Ctrl-S");
        Assert.Equal(200, _console.Answers[^1].Reply.Status);
        Assert.Empty(_console.App.Context.Dialogs.OfType<Draft>());
        Assert.Equal(before + 1, _console.Framework.Updates.Count());
        Assert.Equal(TaskState.Running, _console.Framework.Updates.Last().State);
    }
}
