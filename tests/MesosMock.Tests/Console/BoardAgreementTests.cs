using System.Text.Json;
using System.Text.Json.Nodes;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;

namespace MesosMock.Tests.Console;

/// <summary>The board shows the pace of jobs, and never contradicts a story that asks.</summary>
public sealed class BoardAgreementTests
{
    private const string Stopped = @"no new job for 5 min; before, one every \d+(\.\d)? s";

    private static readonly FrameworkTraits Stopping =
        new(Bug.StopsLaunchingAfterReconnect, Purpose.Queue);

    [Fact]
    public void The_line_of_a_queue_shows_its_pace()
    {
        var console = StartQueue(new(Purpose: Purpose.Queue));

        Assert.Matches(@"jobs: \d+ finished; a new one every \d+(\.\d)? s", console.Screen);
        Assert.Empty(WarningsOf(console, width: 78));
    }

    [Fact]
    public void A_queue_that_has_stopped_after_a_failure_is_unclear_on_the_board()
    {
        var console = StopQueue();

        Assert.Equal(ProblemKind.JobsStopped, console.Run.Stories[^1].Judgement?.Difference?.Kind);
        Assert.Matches("◐ .*unclear: its jobs have stopped", console.Screen);
        Assert.Matches($@"jobs: \d+ finished; {Stopped}", console.Screen);
    }

    [Theory]
    [InlineData(78, Stopped)]
    [InlineData(55, "no new job for 5 min")]
    [InlineData(36, "no new job for 5 min")]
    public void A_narrow_line_keeps_the_warning_that_the_jobs_have_stopped(int width, string text)
    {
        var console = StopQueue();

        Assert.Matches($"^{text}$", Assert.Single(WarningsOf(console, width)));
    }

    [Fact]
    public void Jobs_beside_a_long_text_keep_their_warning()
    {
        var view = StopQueue().Run.Cluster.ViewForConsole();
        var line = FrameworkLine.ListAll(view, cursor: default, hasCountdown: false)[0];
        var picture = new BoardPicture(new(50, 2), cursor: default, selectedTask: null);

        line.Draw(picture, y: 0, line.NameWidth, hasJobsRow: false, limitsKey: null);

        Assert.Contains(picture.Texts, one => one.Text.Text.Contains("jobs: no new job for 5 min"));
    }

    [Theory]
    [InlineData("apps.work.constant_flow=false")]
    [InlineData("kind=batch")]
    public void A_stop_that_a_statement_allows_is_no_warning(string statement)
    {
        var console = StartQueue(Stopping);
        console.Run.Act($"expect set {statement}", 1);
        console.Run.Act("frameworks disconnect all", 310);

        Assert.Matches(Stopped, console.Wait(0).Screen);
        Assert.Empty(WarningsOf(console, width: 78));
    }

    [Fact]
    public void A_framework_that_has_left_has_no_pace()
    {
        var console = JobsConsoleTests.Start(new JobDesign { Stages = [18] }.ToTraits()).Wait(300);

        Assert.Contains("jobs: 18 finished", console.Screen);
        Assert.Null(LineOf(console).Pace);
    }

    [Fact]
    public void The_json_and_a_remote_console_get_the_stop()
    {
        var view = StopQueue().Run.Cluster.ViewForConsole();
        var buffer = new MemoryStream();

        var came = new Journey().Send(new() { View = view }).View;
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            HealthJson.Write(came.Health[0], came, json);
            json.WriteEndObject();
        }

        var line = JsonNode.Parse(buffer.ToArray());
        Assert.Matches(Stopped, $"{line?["pace"]}");
        Assert.Equal("true true", $"{line?["jobs_stopped"]} {line?["unclear"]}");
    }

    [Theory]
    [InlineData("1", "◐", "2/3 services  unclear: work runs 2 of 3 tasks")]
    [InlineData("Y", "✓", "2/2 services")]
    [InlineData("N", "✖", "2/3 services")]
    public void The_line_follows_the_answer_about_a_missing_task(
        string key, string sign, string text)
    {
        var console = LoseAgentOfDaemon().Press(key).Wait(1);

        Assert.True(console.Screen.Contains($"{sign} flawed  {text}"), console.Screen);
        Assert.Null(LineOf(console).RecoveredIn);
    }

    [Fact]
    public void A_statement_that_is_no_answer_leaves_the_line_unclear()
    {
        var console = LoseAgentOfDaemon();

        console.Run.Act("expect set timeout=3m", 5);

        Assert.True(LineOf(console).IsUnclear);
    }

    [Fact]
    public void The_line_is_never_green_between_a_loss_and_its_question()
    {
        var console = new PlayedConsole(traits: new(Bug.None) { Design = Design.Daemon });
        console.Run.Act("agents gone agent({agent})", 0);

        for (var second = 0; second < 150; second++)
        {
            Assert.Equal(HealthState.Recovering, LineOf(console.Wait(1)).State);
        }

        Assert.True(console.Run.Stories[^1].IsRemarkable);
    }

    [Fact]
    public void The_line_turns_green_once_the_missing_task_runs()
    {
        var run = new ScriptedRun().Play("launch web.1 web.2 web.3; wait 20");
        run.Play("fail web.1; launch web.4; kill web.2; wait 150");
        Assert.True(run.Line.IsUnclear, run.Outcome);

        run.Play("launch web.5; wait 2");

        Assert.Equal((HealthState.Steady, 3), (run.Line.State, run.Line.Expected));
    }

    [Fact]
    public void The_line_claims_no_recovery_for_a_restart_that_the_story_asks_about()
    {
        var console = new PlayedConsole(traits: new(Bug.None) { Design = Design.Gang });

        console.Press("f f").Wait(40);

        Assert.True(console.Run.Stories[^1].Judgement?.IsAsked);
        Assert.Null(LineOf(console).RecoveredIn);
    }

    private static PlayedConsole LoseAgentOfDaemon()
    {
        var console = new PlayedConsole(traits: new(Bug.None) { Design = Design.Daemon });
        console.Run.Act("agents gone agent({agent})", 150);
        return console.Wait(0);
    }

    private static PlayedConsole StartQueue(FrameworkTraits traits) =>
        new PlayedConsole(run: new(traits, JobAccountTests.OptionsOf("5s"), seconds: 60));

    private static PlayedConsole StopQueue()
    {
        var console = StartQueue(Stopping);
        console.Run.Act("frameworks disconnect all", 310);
        return console.Wait(0);
    }

    private static FrameworkHealth LineOf(PlayedConsole console) =>
        console.Run.Cluster.ViewForConsole().Health[0];

    /// <summary>The parts of the line of jobs that have the tone of a warning.</summary>
    private static string[] WarningsOf(PlayedConsole console, int width)
    {
        var board = console.Terminal.App.Deck.Panes.OfType<BoardPane>().Single();
        var line = board.Draw(new(width, 11)).Texts.Single(text => text.Y == 1).Text;

        return
        [
            .. line.Runs.Where(run => run.Tone == Tone.Lost).Select(run => line.Text[run.Start..]),
        ];
    }
}
