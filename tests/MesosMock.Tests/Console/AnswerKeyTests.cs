using System.Text.Json;
using System.Text.Json.Nodes;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>An unclear story asks, and one key gives each answer.</summary>
public sealed class AnswerKeyTests
{
    private const string Asks = "Does it restart these tasks whenever one fails?";
    private const string IfYes = "yes, a pass: apps.work.gang_size = 3";
    private const string IfNo = "no, a fail:  apps.work.gang_size = 1";

    private static readonly FrameworkTraits Gang = new(Bug.None) { Design = Design.Gang };

    [Theory]
    [InlineData("1", "board")]
    [InlineData("4", "list")]
    [InlineData("W Enter", "page")]
    public void A_small_screen_has_the_question_and_both_answers(string keys, string name)
    {
        var screen = Ask().Press(keys).Screen;

        Assert.Contains($"Press Y for {IfYes}", screen);
        Assert.Contains($"Press N for {IfNo}", screen);
        Golden.Verify($"Console/question-{name}-80x24.txt", screen);
    }

    [Theory]
    [InlineData("Y", "3", "pass")]
    [InlineData("N", "1", "fail")]
    [InlineData("4 N", "1", "fail")]
    [InlineData("W Y", "3", "pass")]
    [InlineData("W Enter N", "1", "fail")]
    public void A_key_makes_the_statement_and_the_verdict_follows_at_once(
        string keys, string size, string verdict)
    {
        var console = Ask().Press(keys);

        Assert.Equal($"expect set apps.work.gang_size={size}", console.Lines[^1]);
        Assert.Contains($"{verdict}: ", console.Screen);
        Assert.DoesNotContain(Asks, console.Screen);
    }

    [Theory]
    [InlineData("1", "Unclear")]
    [InlineData("Y", "Pass")]
    [InlineData("N", "Fail")]
    public async Task The_export_has_the_answer_and_the_verdict_of_the_story(
        string key, string expected)
    {
        var run = Ask().Press(key).Run;
        var story = Assert.Single(run.Stories);

        var result = await HandRun.PlayAsync(run.Export(story.Sequence), Gang);

        Assert.Equal((expected, expected), ($"{story.Verdict}", $"{result.Verdict}"));
    }

    [Theory]
    [InlineData("1", "Unclear")]
    [InlineData("Y", "Pass")]
    [InlineData("N", "Fail")]
    public async Task The_export_of_a_daemon_states_no_count_of_all_tasks(
        string key, string expected)
    {
        var daemon = new FrameworkTraits(Bug.None) { Design = Design.Daemon };
        var console = new PlayedConsole(traits: daemon);
        console.Run.Act("agents gone agent({agent})", 150);
        var story = Assert.Single(console.Wait(0).Press(key).Run.Stories);

        var text = console.Run.Export(story.Sequence);
        var result = await HandRun.PlayAsync(text, daemon);

        Assert.DoesNotContain("\nreplicas = ", text);
        Assert.Equal((expected, expected), ($"{story.Verdict}", $"{result.Verdict}"));
    }

    [Theory]
    [InlineData("1", "Unclear")]
    [InlineData("Y", "Pass")]
    [InlineData("N", "Fail")]
    public async Task An_answer_about_a_lost_job_decides_its_story_and_its_export(
        string key, string expected)
    {
        var queue = new FrameworkTraits(Bug.DropsFailedWork, Purpose.Queue);
        var console = JobsConsoleTests.Start(queue);
        console.Run.AwaitRunningTask();
        console.Run.Act("tasks force task({task}) FAILED", 130);
        var story = console.Wait(0).Press(key).Run.Stories.Single(one => one.IsListed);

        var result = await HandRun.PlayAsync(console.Run.Export(story.Sequence), queue);

        Assert.Equal((expected, expected), ($"{story.Verdict}", $"{result.Verdict}"));
    }

    [Fact]
    public void A_warning_of_the_linter_does_not_take_the_place_of_the_question()
    {
        var traits = new FrameworkTraits(Bug.RelaunchesWithoutPause)
        {
            AddsAtFailure = failure => $"work-{10 + failure}",
        };
        var run = new HandRun(traits, SimulatedGrade.Full().Server);

        run.Act("tasks crash-loop task({task}) --after 1s --for 60s", 160);

        var story = Assert.Single(run.Stories, one => one.IsListed);
        Assert.StartsWith("lint warning LAUNCH-NO-PAUSE", story.End);
        Assert.EndsWith(story.Judgement!.Question!.Text, story.Summary);
    }

    [Fact]
    public void A_story_that_asks_is_the_one_to_replay_and_to_export()
    {
        var view = Ask().Run.Cluster.View;

        Assert.Equal(view.Stories[0].Sequence, StoryChoice.FindToReplay(view)?.Sequence);
    }

    [Fact]
    public void The_story_asks_again_once_the_answer_is_taken_back()
    {
        var console = Ask().Press("Y");

        console.Run.Act("expect set apps.work.gang_size=auto", 0);

        Assert.Contains($"Press Y for {IfYes}", console.Wait(0).Screen);
    }

    [Fact]
    public void The_key_of_the_previous_match_gives_no_answer_in_a_filtered_list()
    {
        var console = Ask().Press("4 / w Enter N");

        Assert.DoesNotContain(console.Lines, line => line.StartsWith(SetExpectation.Name));
        Assert.Contains($"If {IfNo}", console.Screen);
    }

    [Fact]
    public void A_console_that_may_not_act_shows_the_answers_without_keys()
    {
        var console = Ask();

        console.Terminal.App.Context.IsReadOnly = true;

        Assert.Contains($"If {IfYes}", console.Press("Y").Screen);
        Assert.Empty(console.Run.Cluster.View.Options.Design.Apps);
    }

    [Fact]
    public void The_question_reaches_a_remote_console()
    {
        var view = Ask().Run.Cluster.View;

        var came = new Journey().Send(new() { View = view }).View;

        Assert.NotNull(view.Stories[0].Judgement?.Question);
        Assert.Equal(view.Stories[0].Judgement?.Question, came?.Stories[0].Judgement?.Question);
    }

    [Fact]
    public void The_keys_do_nothing_without_a_question() =>
        Assert.Empty(new PlayedConsole().Press("Y N").Lines);

    [Fact]
    public void The_json_of_a_story_and_the_results_of_a_run_have_both_lines()
    {
        var view = Ask().Run.Cluster.View;
        var results = new RunResults();
        var buffer = new MemoryStream();

        results.Update(new(view.StartedAt, view.Stories, Checks: [], view.Lint));
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            StoryHandlers.Write(view.Stories[0], isForOwner: () => false, json);
            json.WriteEndObject();
        }

        var story = JsonNode.Parse(buffer.ToArray());
        var report = string.Join('\n', results.Describe([]));
        Assert.Equal(Asks, $"{story?["question"]}");
        Assert.EndsWith($": {story?["if_yes"]}", IfYes);
        Assert.EndsWith($":  {story?["if_no"]}", IfNo);
        Assert.Matches(@"(?s)yes.*gang_size = 3.*no.*gang_size = 1", report);
    }

    private static PlayedConsole Ask() => new PlayedConsole(traits: Gang).Press("f f").Wait(40);
}
