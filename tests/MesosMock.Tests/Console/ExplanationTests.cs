namespace MesosMock.Tests.Console;

/// <summary>The e key explains what led to the current state, however often the framework
/// reconciles its tasks.</summary>
public sealed class ExplanationTests : IDisposable
{
    private readonly DrivenConsole _console = new();

    public ExplanationTests()
    {
        _console.Cluster.Act("agents kill agent(S0) --detect 1s");
        for (var i = 0; i < 20; i++)
        {
            _console.Cluster.Advance(2);
            _console.Framework.Call(
                """{"type":"RECONCILE","reconcile":{"tasks":[{"task_id":{"value":"web-1"}}]}}""");
        }

        _console.Refresh();
    }

    public void Dispose() => _console.Dispose();

    [Fact]
    public void The_explain_view_of_the_console_lists_the_actions_taken_on_an_agent()
    {
        var screen = _console.Press("3", "e").Screen();

        Assert.Contains("Attributes:", screen);
        Assert.Contains("agents kill agent:S0", screen);
        Assert.DoesNotContain("RECONCIL", screen);
    }

    [Fact]
    public void The_explain_view_of_a_task_omits_refused_actions_and_those_on_other_tasks()
    {
        using var console = new DrivenConsole();
        console.LaunchMany(12);
        console.Cluster.Act("tasks kill task:web-12");
        console.Cluster.Act("tasks kill task:web-1");
        var refused = console.Cluster.Apply(new Command.Act("tasks kill task:web-1"));
        Assert.Equal(409, refused.Status);

        var answer = JournalTrail.Explain("web-1", console.App.Context.Sources.Journal!);

        var events = string.Join('\n', answer.Events.Select(JournalTrail.LineOf));
        Assert.DoesNotContain("web-12", events);
        Assert.Single(events.Split('\n'), line => line.Contains("tasks kill task:web-1"));
    }

    [Fact]
    public void The_explain_view_of_the_console_shows_what_caused_a_task_to_end()
    {
        var screen = _console.Press("4", "a", "e").Screen();

        Assert.Matches("(?s)Id: +web-1.*State: +LOST", screen);
        Assert.Contains("agents kill agent:S0", screen);
        Assert.DoesNotContain("RECONCIL", screen);
    }
}
