namespace MesosMock.Tests.Console;

/// <summary>Tests that every failure that the cluster can have is reachable from the console's
/// menus and palette.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class FailureSearchTests
{
    // These actions need an existing fault rule, held message or story, or break nothing.
    private static readonly string[] NoFailures =
        ["time", "record", "fault", "messages send", "messages drop", "scheduler replay"];

    private static IEnumerable<ActionInfo> Breaking => ActionCatalogue.Infos.Where(info =>
        info.Danger != Danger.None && !NoFailures.Intersect([info.Noun, info.Name]).Any());

    [SampledTheory(1)]
    [InlineData("shortage", "resources shortage")]
    [InlineData("out of memory", "CONTAINER_LIMITATION_MEMORY")]
    [InlineData("OOM", "CONTAINER_LIMITATION_MEMORY")]
    [InlineData("disk full", "CONTAINER_LIMITATION_DISK")]
    [InlineData("network partition", "agents partition")]
    [InlineData("netsplit", "agents partition")]
    [InlineData("split brain", "fault add framework.duel")]
    [InlineData("node down", "agents kill")]
    [InlineData("agents down", "agents kill")]
    [InlineData("reboot", "--reboot")]
    [InlineData("leader election", "master failover")]
    [InlineData("packet loss", "tasks drop")]
    [InlineData("latency", "frameworks throttle")]
    [InlineData("spot", "agents gone")]
    [InlineData("preemption", "agents gone")]
    [InlineData("fault add skew", "fault add time.skew")]
    [InlineData("reset", "cluster reset")]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_top_command_palette_result_for_a_common_failure_term_runs_successfully(
        string term, string part)
    {
        using var console = DrivenConsole.ReadyFor("resources shortage");

        Confirm(console.Press(":").Type(term));

        var (line, reply) = Assert.Single(console.Answers);
        Assert.Contains(part, line);
        Assert.True(reply.IsSuccess, $"{line}: {reply.Body}");
    }

    [Fact]
    public void The_console_finds_each_failure_by_all_its_keywords_and_as_a_valid_action()
    {
        using var console = new DrivenConsole();
        var faults = FaultCatalogue.All.Select(one => ($"fault add {one.Id}", one.Keywords));
        var actions = Breaking.Select(info => (info.Name, info.Keywords));
        foreach (var (name, keywords) in faults.Concat(actions))
        {
            Assert.True(keywords.Length > 0, $"{name} has no keywords");
            foreach (var term in keywords.Split(", "))
            {
                var line = Choose(console, term, name);
                Assert.True(line.StartsWith(name, StringComparison.Ordinal), $"{term}: {line}");
                Assert.True(ActionCatalogue.Read(line, out _) is not null, $"{term}: {line}");
            }
        }
    }

    [Theory]
    [InlineData(":")]
    [InlineData("?")]
    public void A_console_search_without_results_says_that_nothing_matches(string key)
    {
        using var console = new DrivenConsole(80, 24).Press(key);

        Assert.Contains("nothing matches \"zqzq\"", console.Type("zqzq").Screen());
        console.Press("Backspace", "Backspace", "Backspace", "Backspace");
        Assert.DoesNotContain("nothing matches", console.Screen());
    }

    [Theory]
    [InlineData("tasks kill", false)]
    [InlineData("tasks pause", true)]
    public void The_console_lists_actions_on_task_processes_only_if_real_tasks_are_enabled(
        string readyFor, bool isListed)
    {
        using var console = DrivenConsole.ReadyFor(readyFor).Press("4", "x");

        // No task's process is paused, so resuming one is impossible in both test cases.
        Assert.Equal(isListed, console.Screen().Contains("resume task's process"));
        console.Press("Escape", "?").Type("resume task");
        Assert.Equal(isListed, console.DialogRows().Length > 0);
    }

    [SampledTheory(1)]
    [InlineData("master failover", false)]
    [InlineData("master.split-brain", true)]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_failover_form_asks_for_the_next_leader_only_with_several_masters(
        string readyFor, bool asks)
    {
        using var console = DrivenConsole.ReadyFor(readyFor).Press("m", "F");

        Assert.Contains("time without a master", console.Screen());
        Assert.Equal(asks, console.Screen().Contains("next leader"));
    }

    [Fact]
    public void Each_action_title_names_what_it_acts_on_and_form_labels_are_descriptive()
    {
        using var console = new DrivenConsole();
        const string Objects = "agent|task|offer|framework|connection|master|update|message"
            + "|executor|resource|time|event|story|cluster|breakpoint";

        foreach (var info in ActionCatalogue.Infos.Where(one => one.Key is not null))
        {
            if (info.Name != info.Noun)
            {
                Assert.Matches(Objects, info.Title);
            }

            var fields = ChaosMenus.FormOf(info.Name, console.App.Context).Fields;
            Assert.All(fields, field => Assert.True(field.Name.Length > 3, field.Name));
        }

        Assert.Matches(
            "(?s)tasks that get TASK_FAILED.*in percent.*duration.*repeat on services every",
            console.Press("R").Screen());
    }

    /// <summary>Chooses a search result, and returns the action line that the console then
    /// sends.</summary>
    private static string Choose(DrivenConsole console, string term, string name)
    {
        var context = console.App.Context;
        console.App.Commands.OpenPalette();
        var palette = Assert.IsType<Palette>(context.Dialog);
        palette.Type(term);
        var place = Array.FindIndex(
            console.DialogRows(), row => row.StartsWith($"{name}  ", StringComparison.Ordinal));
        Assert.True(place >= 0, $"{term} does not find {name}");
        palette.Select(place);
        for (var i = 0; i < 3 && context.Dialog is { } dialog; i++)
        {
            dialog.Press(dialog is Question ? "y" : "Enter", context);
        }

        return context.TakeIntents().OfType<Intent.Act>().SingleOrDefault()?.Line ?? "";
    }

    private static void Confirm(DrivenConsole console)
    {
        for (var i = 0; i < 3 && console.App.Context.Dialog is { } dialog; i++)
        {
            console.Press(dialog is Question ? "y" : "Enter");
        }
    }
}
