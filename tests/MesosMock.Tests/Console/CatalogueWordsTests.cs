using System.Text;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Tests.Console;

/// <summary>Runs each action and fault of the catalogues as a key does, undoes it, and keeps all
/// that the screen says in a golden file, for a person to read.</summary>
public sealed class CatalogueWordsTests
{
    private static readonly Dictionary<string, string> Arguments = new()
    {
        ["agents reconfigure"] = "--resources cpus:8",
        ["agents oversubscribe"] = "cpus:2",
        ["tasks force"] = "FAILED",
        ["tasks message"] = "hello",
        ["frameworks error"] = "oops",
        ["ratio set"] = "task_failed=0.3 --every 10s",
        ["expect set"] = "timeout=10s",
        ["fault add"] = "update.lost",
        ["fault arm"] = "1",
        ["fault fire"] = "1",
        ["fault disarm"] = "1",
        ["fault heal"] = "1",
        ["messages send"] = "1",
        ["messages drop"] = "1",
        ["record start"] = "journal.jsonl",
        ["time step"] = "1s",
        ["time speed"] = "10",
        ["break"] = "event(UPDATE, state=FAILED)",
    };

    [Fact]
    public void Each_action_has_plain_words()
    {
        var lines = ActionCatalogue.Infos.Select(action => (action.Name, LineOf(action)));

        Golden.Verify("Console/words-of-actions.txt", Play(lines));
    }

    [Fact]
    public void Each_fault_has_plain_words()
    {
        var lines = FaultCatalogue.All.Select(fault => (fault.Id, $"fault add {fault.Id}"));

        Golden.Verify("Console/words-of-faults.txt", Play(lines));
    }

    [Fact]
    public void Each_setting_has_plain_words()
    {
        var lines = EmulationSettings.All.Select(
            setting => (ShortageAction.Name, $"ratio set {setting.Name}={ValueOf(setting)}"));

        Golden.Verify("Console/words-of-settings.txt", Play(lines));
    }

    [Fact]
    public void Each_action_has_a_whole_title_before_it_runs()
    {
        string[] lines = [.. ActionCatalogue.Infos.Select(LineOf)];

        var titles = new DrivenConsole().Cluster.Cluster.Simulator.Actions.FindTitles(lines);

        Assert.All(titles, title => Assert.Matches(@"^\S.*\S$", title));
    }

    [Theory]
    [InlineData("tasks force all --mode one FAILED", "fail 1 of all tasks")]
    [InlineData("agents kill all --mode 30%", "kill 30% of all agents")]
    public void The_question_of_a_typed_line_says_how_many_targets_it_takes(
        string line, string title) => Assert.Equal(title, ChaosRequest.FindTitle(line));

    private static string LineOf(ActionInfo action)
    {
        var target = action.Targets switch
        {
            null => "",
            TargetKind.Agent => "agent(S0)",
            TargetKind.Offer => "offer(agent=S1)",
            _ => "all",
        };
        string[] words = [action.Name, target, Arguments.GetValueOrDefault(action.Name, "")];
        return string.Join(' ', words.Where(word => word is not ""));
    }

    private static string ValueOf(EmulationSetting setting) => setting.Kind switch
    {
        EmulationSettingKind.Share => "0.25",
        EmulationSettingKind.Delay or EmulationSettingKind.Interval => "7s",
        EmulationSettingKind.Switch => "true",
        _ => "2",
    };

    /// <param name="lines">Each line, with the name by which its preconditions are found.</param>
    private static string Play(IEnumerable<(string Name, string Line)> lines)
    {
        var text = new StringBuilder();
        foreach (var (name, line) in lines)
        {
            using var console = DrivenConsole.ReadyFor(name);
            text.Append(line).Append('\n');
            foreach (var (what, words) in Read(line, console).Where(said => said.Words is not ""))
            {
                ScreenWords.AssertPlain(words);
                var label = $"  {what}:".PadRight(12);
                text.Append(label).Append(ThemeMarks.ToPlain(words)).Append('\n');
            }
        }

        return text.ToString();
    }

    private static IEnumerable<(string What, string Words)> Read(string line, DrivenConsole console)
    {
        var context = console.App.Context;
        context.Act(line);
        console.Obey();
        if (context.Dialog is Question question)
        {
            var asked = $"{question.Title}. {question.Detail} {question.Effect}";
            yield return ("question", asked.Trim());
            console.Press("y");
        }

        var result = (console.Answers[^1].Reply.Content as ReplyContent.Action)?.Result;
        yield return ("answer", context.Status.Current?.Text ?? "");
        yield return ("title", result?.Title ?? "");
        var active = context.View!.ActiveChanges.Select(change => change.Text);
        yield return ("top line", string.Join(", ", active));
        yield return ("key bar", context.View.NextUndo?.Label ?? "");
        context.Act(UndoAction.Name);
        console.Obey();
        yield return ("undo", context.Status.Current?.Text ?? "");
    }
}
