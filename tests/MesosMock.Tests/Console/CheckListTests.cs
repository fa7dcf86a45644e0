using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>The console's list of <c>grade</c> checks, with a fake runner whose verdicts the test
/// gives.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class CheckListTests
{
    private const string Recovered = "recovered 2.0 s after the failure";

    private readonly FakeRunner _runner = new();

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_first_console_screen_has_one_hint_and_proposes_no_check() =>
        Assert.Matches(@"│ Select a task [^│]*│\n(│ +│\n)+╰", Open().Screen);

    [Fact]
    public void The_console_lists_what_each_grading_check_does_or_why_it_does_not_apply()
    {
        var screen = Open().Press("X").Screen;

        Assert.Matches(@"stream-closed +not played +The master ends the event stream\.", screen);
        Assert.Matches("scheduler-restart +◌ n/a +it needs a process", screen);
    }

    [Fact]
    public void The_console_shows_a_grading_check_observing_the_framework_then_running()
    {
        var console = Open().Press("X Enter");
        Assert.Contains("◐ check task-failed, learning: it waits until", console.Screen);

        _runner.Run = _runner.Run! with { State = CheckState.Playing };

        Assert.Contains("◐ task-failed: playing", console.Wait(0).Screen.Split('\n')[0]);
    }

    [Fact]
    public void The_console_shows_the_steps_before_and_after_a_failed_scenario_step()
    {
        var console = new PlayedConsole(width: 80, height: 24);
        console.Terminal.App.Context.Sources.CheckRunner = _runner;
        var steps = Enumerable.Range(1, 12)
            .Select(number => new StepView($"{number}", "do heal", StepState.Pass, "")).ToArray();
        steps[6] = new("7", "expect steady", StepState.Fail, "web is missing");
        _runner.Run = new(new(CheckEntry.ScenarioId, "rack"), "flawed")
        {
            IsOfCommand = true,
            State = CheckState.Fail,
            Steps = steps,
        };
        console.Run.Act("agents add 1", 20);

        Assert.Matches(
            @"(?s)✓ 6\. do.*✖ 7\. expect steady: web is missing.*✓ 8\. do.*to replay the test",
            console.Wait(0).Screen);
        Assert.Equal(["scheduler replay"], console.Press(".").Lines);
        Assert.Contains("W for all steps", console.Screen);
        Assert.Matches(@"(?s)✓ 1\. do.*✓ 12\. do", console.Press("W").Screen);
        Assert.DoesNotContain("for all steps", console.Press("Esc").Screen);
    }

    [Fact]
    public void The_panel_of_a_test_has_the_short_verdict_and_the_stories_have_the_sentence()
    {
        _runner.Run = new(new(CheckEntry.ScenarioId, "rack"), "flawed")
        {
            IsOfCommand = true,
            State = CheckState.Fail,
            Steps = [new("1", "expect steady", StepState.Fail, "")],
            Sentence = "web did not run again: 2 tasks running, not 3",
            OwnSummary = "1 task still missing: web",
        };

        var console = Open();

        Assert.Contains("scenario, fail: 1 task still missing: web", console.Screen);
        Assert.Contains(_runner.Run.Sentence, console.Press("W").Screen);
    }

    [Fact]
    public void The_console_shows_what_a_running_grading_check_still_finds_wrong()
    {
        var console = new PlayedConsole(width: 120, bug: Grading.Bug.IgnoresFailed);
        console.Terminal.App.Context.Sources.CheckRunner = _runner;
        console.Wait(0).Press("X Enter");
        _runner.Run = _runner.Run! with { State = CheckState.Playing };

        console.Run.Act("tasks force task({task}) FAILED", 10);

        Assert.Matches("playing: .*work-0", console.Wait(0).Screen);
    }

    [Fact]
    public void The_console_shows_the_verdict_of_a_grading_check_and_suggests_the_next()
    {
        var console = Finish(Open().Press("X Enter"), CheckState.Pass);

        const string Next = @"\W+Press X Enter to play the next check, stream-closed";
        const string Pass = "(?s)FAILED.*✓ check task-failed, pass: ";
        Assert.Matches($@"{Pass}.* survived it{Next}", console.Screen);
        Assert.Contains("✓ task-failed: pass", console.Screen.Split('\n')[0]);
        Assert.Matches(Pass + Recovered + Next, console.Press("W Enter").Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_list_of_grading_checks_shows_the_verdict_and_selects_the_next_check()
    {
        var console = Finish(Open().Press("X Enter"), CheckState.Fail);

        Assert.Matches(@"task-failed +✖ fail +A task fails\.", console.Press("X").Screen);
        console.Press("Enter");
        Assert.Equal(["task-failed", "stream-closed"], _runner.Played);
    }

    [Fact]
    public void The_hint_at_the_export_goes_once_the_replay_is_exported()
    {
        var console = Open();
        var context = console.Terminal.App.Context;
        _runner.Play(new(CheckEntry.ReplayId, "fail task"), context.View!.Frameworks[0]);
        Assert.Contains("Press E to export", Finish(console, CheckState.Pass).Screen);

        context.Verdicts.MarkExported(
            new ScenarioSource("a", context.View, new HashSet<long>()));

        Assert.DoesNotContain("Press ", console.Wait(0).Screen);
    }

    [Fact]
    public void Typing_narrows_the_list_of_grading_checks_in_the_console()
    {
        var console = Open().Press("X");

        console.Terminal.Type("event stream").Press("Enter");

        Assert.Equal(["stream-closed"], _runner.Played);
    }

    [Fact]
    public void The_console_runs_only_one_grading_check_at_a_time()
    {
        var console = Open().Press("X Enter X Down Enter");

        Assert.Equal(["task-failed"], _runner.Played);
        Assert.Contains(
            "check task-failed still plays; press X Enter to cancel it", console.Screen);
    }

    [Fact]
    public void The_console_suggests_a_cancelled_grading_check_again()
    {
        var screen = Open().Press("X Enter X Enter").Screen;

        Assert.Contains("check task-failed, cancelled", screen);
        Assert.Contains("to play the next check, task-failed", screen);
    }

    [Theory]
    [InlineData(CheckEntry.ReplayId)]
    [InlineData(CheckEntry.ScenarioId)]
    public void The_list_of_checks_also_cancels_a_replay_or_a_scenario(string id)
    {
        var console = Open();
        _runner.Play(new(id, "kill agent S1"), console.Run.Cluster.View.Frameworks[0]);

        console.Wait(0).Press("X Enter");

        Assert.Equal(CheckState.Cancelled, _runner.Run?.State);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_grading_check_that_may_end_the_framework_asks_for_confirmation()
    {
        var console = Open().Press("X Down Down Enter Enter");
        Assert.Empty(_runner.Played);

        console.Press("y");

        Assert.Equal(["takeover"], _runner.Played);
    }

    [Theory]
    [InlineData("X End Enter", false, "scheduler-restart does not apply: it needs a process")]
    [InlineData(", X Enter", false, "time is paused; press , to resume it")]
    [InlineData("X Enter", true, "the console is read-only")]
    public void The_console_says_why_a_grading_check_cannot_run(
        string keys, bool isReadOnly, string sentence)
    {
        var console = Open();
        console.Terminal.App.Context.IsReadOnly = isReadOnly;

        console.Press(keys);

        Assert.Contains(sentence, console.Screen);
        Assert.Empty(_runner.Played);
    }

    [Fact]
    public void Without_a_framework_the_key_for_grading_checks_says_how_to_start_one()
    {
        var console = new HeadlessConsole();
        console.App.Context.Sources.CheckRunner = _runner;
        console.App.Update(new TestCluster(TestCluster.Options(agents: 1)).Cluster.View);

        Assert.Contains("start yours, or press D for the demo", console.Press("X").Screen());
    }

    [Fact]
    public void Tab_selects_which_framework_a_grading_check_runs_against()
    {
        using var console = new DrivenConsole();
        console.App.Context.Sources.CheckRunner = _runner;
        console.Cluster.Subscribe("second");
        console.Refresh();

        Assert.Contains("built-in checks of second", console.Press("X", "Tab").Screen());
        console.Press("Enter");

        Assert.Equal("second", _runner.Run?.Framework);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_console_shows_all_actions_of_a_grading_check_under_a_single_verdict(
        bool isOver)
    {
        var console = Open().Press("X Enter");
        console.Run.Act("agents add", 1);

        Finish(console, isOver ? CheckState.Fail : CheckState.Playing);

        Assert.DoesNotMatch("recovered after|no harm", console.Screen);
        var page = ReadStories(console);
        Assert.Contains("fail task", Assert.Single(page, IsHeading));
        Assert.Contains(page, line => line.Contains(console.Run.Stories[0].Title));
        var end = Assert.Single(page, line => line.AsSpan().ContainsAny("✓✖◐"));
        Assert.Contains("check task-failed", end);
    }

    [Fact]
    public void The_console_reports_a_user_action_during_a_grading_check_separately()
    {
        var console = Open().Press("X Enter f f").Wait(12);
        _runner.Run = _runner.Run! with { OtherActions = [Assert.Single(_runner.UserActions)] };

        Finish(console, CheckState.Unclear);

        Assert.Equal(2, ReadStories(console).Count(IsHeading));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_earlier_grading_check_takes_one_line_in_the_story_panel_of_the_console()
    {
        var console = Open().Press("X Enter");
        console.Run.Act("agents add", 1);
        Finish(console, CheckState.Pass).Run.Act("agents add", 1);

        var panels = new StoryPanel(console.Wait(0).Terminal.App, (text, _) => [text]);
        var lines = panels.Write(new(200, 40)).Select(line => line.Text).ToArray();

        Assert.Equal(2, lines.Count(line => IsHeading(line) || line.StartsWith("earlier")));
        Assert.Single(lines, line => line.Contains("check task-failed, pass"));
    }

    [Fact]
    public void The_console_says_why_a_mock_offers_no_grading_checks()
    {
        _runner.Unavailable = "no checks: it is too old";

        Assert.Contains(_runner.Unavailable, Open().Press("X").Screen);
    }

    [Fact]
    public void The_console_shows_why_a_remote_mock_refused_a_grading_check()
    {
        _runner.Refusal = "this mock is read-only";

        Assert.Contains(_runner.Refusal, Open().Screen);
    }

    [Fact]
    public void A_read_only_console_sees_a_running_grading_check_but_cannot_cancel_it()
    {
        var console = Open();
        console.Terminal.App.Context.IsReadOnly = true;
        _runner.Play(new("task-failed", ""), console.Run.Cluster.View.Frameworks[0]);

        var screen = console.Wait(0).Press("X Enter").Screen;

        Assert.Contains("check task-failed, learning", screen);
        Assert.Contains("the console is read-only", screen);
    }

    private static bool IsHeading(string line) => line.EndsWith(" ago");

    private static string[] ReadStories(PlayedConsole console)
    {
        var context = console.Terminal.App.Context;
        return [.. context.Verdicts.All.Reverse().SelectMany(Read)];

        IEnumerable<string> Read(StoryEntry entry)
        {
            var page = new StoryPage(entry, context);
            page.Fit(200, (text, _) => [text]);
            for (var place = 0; place < page.Count; place++)
            {
                var line = new TextLine();
                page.Write(place, line);
                yield return ThemeMarks.ToPlain(line.Finish().Text);
            }
        }
    }

    private PlayedConsole Open()
    {
        var console = new PlayedConsole(100, 30);
        console.Terminal.App.Context.Sources.CheckRunner = _runner;
        return console.Wait(0);
    }

    /// <summary>Acts as the running <c>grade</c> check: fails a task, and ends the check with the
    /// given verdict.</summary>
    private PlayedConsole Finish(PlayedConsole console, CheckState state)
    {
        var context = console.Terminal.App.Context;
        context.Send(new Intent.Act("tasks force task(state=RUNNING) FAILED --mode one"));
        console.Wait(0).Wait(12);
        var story = context.View!.Stories[^1].Sequence;
        _runner.Run = _runner.Run! with
        {
            State = state,
            Sentence = Recovered,
            Story = story,
            LastEntry = story,
        };
        return console.Wait(0);
    }

    private sealed class FakeRunner : ICheckRunner
    {
        private static readonly CheckEntry[] Checks =
        [
            new("task-failed", "A task fails."),
            new("scheduler-restart", "It is restarted.") { Obstacle = "it needs a process" },
            new("stream-closed", "The master ends the event stream."),
            new("takeover", "Another scheduler takes its id.") { MayEndFramework = true },
        ];

        public CheckList? List { get; private set; }

        public CheckRun? Run { get; set; }

        public IReadOnlyList<CheckRun> Runs => Run is null ? [] : [Run];

        public string? Unavailable { get; set; }

        public string? Refusal { get; set; }

        public List<long> UserActions { get; } = [];

        public List<string> Played { get; } = [];

        public void Survey(FrameworkId framework) => List = new(framework, Checks);

        public void Play(CheckEntry check, FrameworkView framework)
        {
            Played.Add(check.Id);
            Run = new(check, framework.Info.Name) { FrameworkId = framework.Id };
        }

        public string? TakeRefusal() => Refusal;

        public void NoteUserAction(long sequence) => UserActions.Add(sequence);

        public void Cancel(long number) => Run = Run! with { State = CheckState.Cancelled };
    }
}
