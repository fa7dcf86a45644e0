using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>Tests the console of a mock that runs the framework.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SchedulerConsoleTests
{
    private const string Frame = "at com.example.scheduler.tasks.TaskTracker.onStatusUpdate()";

    private const string Fail = "tasks force task({task}) FAILED";

    internal static readonly SchedulerView Running = new("./fw '{url}'")
    {
        State = SchedulerState.Running,
        Output = [new(1, OutputSource.Mock, "started"), new(2, OutputSource.Stdout, "hello")],
    };

    private static readonly SchedulerView Crashed = Running with
    {
        State = SchedulerState.Exited,
        ExitCode = 1,
        LastLines = [Frame, "KeyError: 'TASK_FAILED'"],
    };

    private readonly PlayedConsole _console = new(bug: Bug.GivesUpAtFailure);

    public SchedulerConsoleTests() => Show(Running);

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_shows_the_last_output_and_exit_code_of_a_crashed_scheduler()
    {
        Crash();

        var story = Assert.Single(_console.Run.Stories);
        Assert.Equal(StoryOutcome.Failed, story.Outcome);
        Assert.Equal("KeyError: 'TASK_FAILED'", story.Steps[^1].Text);
        Assert.Equal(Frame, story.Steps[^2].Text);
        Assert.Contains("│ KeyError: 'TASK_FAILED'", _console.Screen);
        Assert.Contains("the process has exited with code 1", _console.Screen);
        Assert.Contains(". to replay the failure", _console.Screen);
    }

    [Theory]
    [InlineData("o")]
    [InlineData("0")]
    public void The_hint_at_the_output_goes_once_it_is_followed(string key)
    {
        Crash();
        Assert.Contains("o for its output", _console.Screen);

        Assert.DoesNotContain("for its output", _console.Press(key).Screen);
        Assert.Contains("Press . to replay the failure", _console.Press("1").Screen);
    }

    [Fact]
    public void The_hint_at_the_output_returns_with_a_crash()
    {
        _console.Run.Act(Fail, 1);
        _console.Wait(0).Press("o 1");

        Show(Crashed);

        Assert.Contains("o for its output", _console.Screen);
    }

    [Fact]
    public void A_small_screen_tells_a_crash_as_the_update_the_last_words_and_the_verdict()
    {
        _console.Run.Act("tasks force task({task}) FAILED", 1);

        Show(Crashed with { LastLines = ["KeyError: 'TASK_FAILED'", $"  {Frame}", $"  {Frame}"] });

        Assert.Matches(
            "told flawed: 1 task FAILED.*\n.*output │ KeyError.*\n.*fail: the process has exited",
            _console.Screen);
        Assert.Contains("│ framework disconnected", _console.Screen);
        Assert.DoesNotMatch("(?<!│ framework )disconnected", _console.Screen);
    }

    [Fact]
    public void The_story_of_a_crash_leaves_out_what_the_framework_wrote_before_the_action()
    {
        var story = _console.Run.Act(Fail, 1);
        OutputLine last = new(3, OutputSource.Stderr, "boom") { At = new(default, story.Sequence) };

        Show(Crashed with { Output = [.. Running.Output, last], LastLines = ["hello", "boom"] });

        var steps = _console.Run.Stories[0].Steps.Where(step => step.Kind == StoryStepKind.Output);
        Assert.Equal("boom", Assert.Single(steps).Text);
    }

    [Theory]
    [InlineData(false, "│ hello", "has not subscribed yet")]
    [InlineData(true, "│ KeyError", "has exited with code 1")]
    public void The_console_shows_the_last_output_and_the_likely_cause_of_a_failed_start(
        bool hasCrashed, string output, string symptom)
    {
        Show((hasCrashed ? Crashed : Running) with { LikelyCause = "its port is in use" });

        Assert.Contains(output, _console.Screen);
        Assert.Contains(symptom, _console.Screen);
        Assert.Contains("likely cause: its port is in use", _console.Screen);
    }

    [Fact]
    public void The_console_shows_a_scheduler_crash_even_if_no_action_preceded_it()
    {
        Show(Crashed);

        Assert.Contains("│ KeyError: 'TASK_FAILED'", _console.Screen);
    }

    [Fact]
    public void An_exported_scenario_waits_long_enough_to_see_a_late_scheduler_crash()
    {
        _console.Run.Act("agents add 1", 100);
        var simulator = _console.Run.Cluster.Simulator;

        // Fail the tasks without starting a story, by running the line as if it were part of
        // another action.
        ActionLineParser.Parse("heal", out var other);
        simulator.Actions.Run("tasks force all FAILED", new(simulator, other!, sequence: 0, []));
        _console.Wait(1);
        Show(Crashed);

        Assert.Null(StoryChoice.FindToReplay(_console.Run.Cluster.View));
        Assert.Matches("after = \"12[0-9]s\", expect", _console.Run.Export());
    }

    [Fact]
    public void The_recovery_verdict_is_unclear_if_the_user_killed_the_scheduler_process()
    {
        _console.Run.Act(Fail, 0);
        Show(Running with { State = SchedulerState.Killed });

        Assert.Equal(Verdict.Unclear, _console.Run.Wait(200).Judgement?.Verdict);
        Assert.Contains("framework killed", _console.Screen);
    }

    [Fact]
    public void An_exported_scenario_has_the_scheduler_command_but_none_of_its_output()
    {
        Crash();

        var text = _console.Run.ExportFailed();

        Assert.Contains("scenario run a.toml -- ./fw '{url}'", text);
        Assert.DoesNotContain("KeyError", text);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("all", false)]
    public void The_scenario_export_form_exports_the_failed_recovery_or_all_actions(
        string typed, bool isOneStory)
    {
        Crash();

        var wishes = _console.Terminal.Press("E", "Tab").Type(typed).Press("Enter").Wishes();

        var source = Assert.IsType<Intent.Export>(Assert.Single(wishes)).Source;
        Assert.Equal(isOneStory ? _console.Run.Stories[0].Sequence : null, source.Story);
    }

    [Theory]
    [InlineData(".", "scheduler replay")]
    [InlineData("P r", "scheduler restart")]
    [InlineData("P k", "scheduler kill")]
    [InlineData("P p", "scheduler pause")]
    public void Console_shortcuts_send_actions_that_control_the_scheduler_process(
        string keys, string line) =>
        Assert.Equal([line], _console.Press(keys).Lines);

    [Fact]
    public void The_console_can_replay_a_selected_earlier_failure_against_the_scheduler()
    {
        var older = _console.Run.Act("frameworks disconnect all", 20);
        Crash();

        _console.Press("W End .");

        Assert.Equal([$"scheduler replay {older.Sequence}"], _console.Lines);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_scheduler_replay_asks_before_it_discards_a_cluster_where_nothing_failed()
    {
        _console.Run.Act("agents add 1", 20);

        Assert.Empty(_console.Wait(0).Press(".").Lines);
        Assert.Equal(["scheduler replay"], _console.Press("Enter").Lines);
    }

    [Fact]
    public void Healing_everything_from_the_console_resumes_a_paused_scheduler_process()
    {
        Show(Running with { State = SchedulerState.Paused });

        Assert.Equal(["scheduler resume", "heal"], _console.Press("!").Lines);
    }

    [Theory]
    [InlineData("scheduler pause", "Paused")]
    [InlineData("scheduler kill", "Killed")]
    public void Bringing_the_process_back_gets_no_verdict_of_its_own(string line, string state)
    {
        var stop = _console.Run.Act(line, 0);
        Show(Running with { State = Enum.Parse<SchedulerState>(state) });

        _console.Press("F a");

        Assert.Single(_console.Lines);
        var listed = _console.Run.Cluster.View.StoriesByLastAction;
        Assert.Equal(stop.Sequence, Assert.Single(listed).Sequence);
    }

    [SampledTheory(1)]
    [InlineData("hello", true)]
    [InlineData("2027-01-02 14:03:07,120 INFO hello", false)]
    [InlineData("I0102 14:03:07.120000 17 sched.cpp:1] hello", false)]
    [InlineData("the operator has planned the next window for 14:03:07", true)]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_output_has_the_time_of_the_cluster_unless_it_has_its_own(
        string text, bool hasColumn)
    {
        OutputLine[] output = [.. Running.Output, new(3, OutputSource.Stderr, text)];

        Show(Running with { Output = output });

        Assert.Equal(hasColumn, _console.Press("0").Screen.Contains("CLUSTER TIME"));
    }

    [Fact]
    public void The_console_replays_a_new_unresolved_failure_instead_of_the_previous_one()
    {
        _console.Run.Cluster.Observers.Scheduler.Played =
            new("old", "") { LastEntry = 1 };
        Show(Running);
        Assert.Equal("old", StoryChoice.FindToReplay(_console.Run.Cluster.View)?.Title);

        var open = _console.Run.Act(Fail, 1);

        Assert.Equal(open.Sequence, StoryChoice.FindToReplay(_console.Run.Cluster.View)?.Sequence);
    }

    [Fact]
    public void The_scheduler_output_has_its_own_pane() =>
        Assert.Contains("hello", _console.Press("o").Screen);

    [Theory]
    [InlineData(false, "p slot")]
    [InlineData(true, null)]
    public void A_console_that_is_not_read_only_can_send_input_to_a_debugger(
        bool isReadOnly, string? expected)
    {
        string? typed = null;
        var context = _console.Terminal.App.Context;
        context.IsReadOnly = isReadOnly;
        context.Sources.TypeToDebugger = line => typed = line;
        Show(Running with { Prompt = "(Pdb)" });
        Assert.Contains("waits in a debugger at (Pdb)", _console.Screen);

        _console.Terminal.Press("o").Type("p slot").Press("Enter");

        Assert.Equal(expected, typed);
    }

    [Theory]
    [InlineData("-> x = 1\n(Pdb) ", "(Pdb)")]
    [InlineData("\e[32mipdb> \e[0m", "ipdb>")]
    [InlineData("(Pdb) \n", null)]
    [InlineData("loading (gdb) ", null)]
    public void Only_an_unterminated_line_of_scheduler_output_counts_as_a_debugger_prompt(
        string output, string? expected)
    {
        var log = new MesosMock.Scenarios.Supervision.OutputLog();

        log.Append(output, isError: false);

        Assert.Equal(expected, log.FindPrompt());
    }

    private void Crash()
    {
        _console.Run.Act(Fail, 1);
        Show(Crashed);
    }

    private void Show(SchedulerView view)
    {
        _console.Run.Cluster.Observers.Scheduler.Update(view);
        _console.Wait(1);
    }
}
