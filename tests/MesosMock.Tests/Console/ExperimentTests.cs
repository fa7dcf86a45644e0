using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>The console suggests the next experiment, and one key plays it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ExperimentTests
{
    private const string NotTried = "Not tried yet: ";

    [Theory]
    [InlineData(80, 24)]
    [InlineData(120, 35)]
    [Trait(Tier.Name, Tier.Fast)]
    public void After_a_verdict_one_line_names_what_was_not_tried_and_Space_plays_it(
        int width, int height)
    {
        var console = Open(new HandRun(), width, height);
        Assert.DoesNotContain(NotTried, console.Screen);
        Assert.DoesNotContain(NotTried, console.Press("f f").Wait(1).Screen);

        var screen = AwaitVerdict(console).Screen;
        console.Press("Space");

        Assert.Contains($"{NotTried}disconnect the framework. Press Space to try it.", screen);
        Assert.StartsWith("frameworks disconnect", console.Lines[^1]);
    }

    [Fact]
    public void Space_breaks_nothing_that_the_screen_has_not_named()
    {
        var console = Open(new HandRun()).Press("Space");
        Assert.Empty(console.Lines);
        Assert.Contains($"{NotTried}fail a task.", console.Screen);

        console.Press("Space Space");

        Assert.Equal(["tasks force task(work-0.1) FAILED"], console.Lines);
        Assert.Contains("wait for the verdict first", console.Screen);
    }

    [Fact]
    public void A_list_has_no_suggestion_since_Space_marks_its_rows()
    {
        var console = AwaitVerdict(Open(new HandRun(), 200, 50).Press("f f"));

        Assert.DoesNotContain(NotTried, console.Press("4 Space").Screen);
        Assert.Single(console.Lines);
    }

    [Fact]
    public void A_read_only_console_suggests_and_plays_nothing()
    {
        var console = AwaitVerdict(Open(new HandRun()).Press("f f"));
        console.Terminal.App.Context.IsReadOnly = true;

        Assert.DoesNotContain(NotTried, console.Press("Space").Screen);
        Assert.Single(console.Lines);
    }

    [Fact]
    public void What_was_done_by_hand_counts_as_tried()
    {
        var console = Open(new HandRun());

        for (var i = 0; i < Experiment.Repetitions; i++)
        {
            AwaitVerdict(console.Press("f d"));
        }

        console.Run.Act("tasks force task({task}) FAILED", 0);
        AwaitVerdict(console.Press("m f"));

        Assert.Equal(
            [
                "drop a task", "drop one work task 3 times",
                "fail a task, then fail the master over",
            ],
            SessionOf(console).ListTried().Select(one => one.Experiment.Title));
    }

    [Fact]
    public void The_list_of_checks_marks_what_was_tried_and_plays_it_again()
    {
        var console = Open(new(Bug.IgnoresDropped), 120, 35);
        console.Terminal.App.Context.Sources.CheckRunner = new ListingRunner();
        AwaitVerdict(console.Press("f f"));
        AwaitVerdict(console.Press("f d"));

        var screen = console.Press("X").Screen;

        Assert.Matches(@"rare-ends +not played .*\n.* experiment +✖ fail +drop a task ", screen);
        Assert.Matches(@"task-failed +not played .*\n.* experiment +✓ pass +fail a task", screen);
        Assert.Contains("An experiment, not the check. Press Enter to drop a task again.", screen);
        Assert.Contains("the framework has not recovered", console.Press("Enter").Screen);
    }

    [Theory]
    [InlineData("Space")]
    [InlineData("!")]
    [InlineData("m f")]
    public void The_repetitions_end_when_the_user_stops_them_or_acts(string keys)
    {
        var console = Open(new HandRun());
        console.Run.Act("offers withhold agent(S2)", 20);
        SessionOf(console.Wait(0)).Play(new(LiveChecks.Failures[0]) { IsRepeated = true });
        Assert.Contains("Trying 1 of 3: fail a task. Press Space to stop.", console.Wait(1).Screen);

        console.Press(keys);
        for (var second = 0; second < 60; second++)
        {
            console.Wait(1);
        }

        Assert.Single(console.Lines, line => line.StartsWith("tasks force"));
    }

    [Fact]
    public void What_was_tried_outlives_the_cluster()
    {
        var before = AwaitVerdict(Open(new HandRun()).Press("f f")).Terminal.App;

        var after = before.CreateSuccessor(PaneTable.Create);
        after.Update(new HandRun().Cluster.ViewForConsole(described: null));

        Assert.Equal("disconnect the framework", after.Context.Experiments.Next?.Title);
    }

    [Fact]
    public void A_framework_without_PARTITION_AWARE_is_not_offered_its_states()
    {
        var played = Follow(Open(new(new FrameworkTraits { IsPartitionAware = false })));

        Assert.Contains("lose a task", played);
        Assert.DoesNotContain("drop a task", played);
    }

    [Fact]
    public void A_correct_framework_passes_single_failures_then_repetitions_then_pairs()
    {
        var console = Open(MixedFramework.Start(Leak.None));

        var played = Follow(console);

        Assert.Contains("All suggestions were tried.", console.Screen);
        Assert.All(SessionOf(console).ListTried(), one => Assert.Equal(CheckState.Pass, one.State));
        string[] samples =
        [
            "end a task as KILLED", "fail one db task 3 times", "drop one job task 3 times",
            "partition a task's agent, then fail the master over",
            "disconnect the framework, then drop a task",
            "fail a task, then disconnect the framework",
        ];
        Assert.Equal(samples, played.Intersect(samples));
        Assert.Distinct(played);
    }

    [Fact]
    public void Following_the_suggestions_finds_a_bug_that_needs_a_repeated_failure()
    {
        var console = Open(MixedFramework.Start(Leak.AgentOfDroppedTask));

        var played = Follow(console);

        Assert.Equal("drop one db task 3 times", played[^1]);
        Assert.Contains("✖ fail: 1 task still missing: db", console.Screen);
    }

    [Fact]
    public void A_queue_that_has_stopped_gets_its_question_and_no_further_experiment()
    {
        var console = Open(MixedFramework.Start(Leak.PlaceOfUnreachableJob), 120, 35);

        Assert.StartsWith("partition one ", Follow(console)[^1]);

        Assert.Contains("unclear: no new job has begun", console.Screen);
        Assert.DoesNotContain(NotTried, console.Screen);
        Assert.Contains("answer the question first", console.Press("Space").Screen);
        Assert.Contains("✖ fail: no new job", console.Press("N").Wait(1).Screen);
        Assert.Contains("has not recovered; press Ctrl-R", console.Press("Space").Screen);
    }

    [Fact]
    public async Task The_export_of_what_the_repetitions_have_found_shows_the_bug()
    {
        var console = Open(MixedFramework.Start(Leak.AgentOfDroppedTask));
        Follow(console);

        await RepetitionExportTests.AssertTellsApartAsync(
            console.Run.ExportFailed(),
            MixedFramework.TraitsOf(Leak.AgentOfDroppedTask),
            MixedFramework.TraitsOf(Leak.None));
    }

    /// <summary>One partition has hit three jobs here, and a scenario cannot place as many on one
    /// agent.</summary>
    [Fact]
    public async Task The_export_of_a_stopped_queue_earns_no_plain_pass_with_the_bug()
    {
        var console = Open(MixedFramework.Start(Leak.PlaceOfUnreachableJob));
        Follow(console);
        console.Press("N").Wait(1);

        var result = await HandRun.PlayAsync(
            console.Run.ExportFailed(), MixedFramework.TraitsOf(Leak.PlaceOfUnreachableJob));

        Assert.True(
            result is { Verdict: Verdict.Fail } or { Unverified.Count: > 0 },
            TextReport.Summarize(result));
    }

    [Theory]
    [InlineData(Bug.IgnoresFailed, "fail a task")]
    [InlineData(Bug.RelaunchesWhenSubscribed, "disconnect the framework")]
    [InlineData(Bug.KeepsReplacedTasks, "partition a task's agent")]
    [InlineData(Bug.IgnoresDropped, "drop a task")]
    [InlineData(Bug.IgnoresKilled, "end a task as KILLED")]
    [InlineData(Bug.ReconcilesOnlyImplicitly, "disconnect the framework, then lose a task")]
    [InlineData(Bug.CancelsWaitingWorkAtDisconnect, "fail a task, then fail the master over")]
    public void Following_the_suggestions_finds_a_bug(Bug bug, string last)
    {
        var console = Open(new(bug));

        var played = Follow(console);

        Assert.EndsWith(last, played[^1]);
        Assert.Equal(CheckState.Fail, console.Terminal.App.Context.Verdicts.Current[^1].State);
    }

    private static PlayedConsole Open(HandRun run, int width = 80, int height = 24)
    {
        var console = new PlayedConsole(width, height, run: run);
        console.Terminal.App.Context.Facts = new() { ListFailures = () => LiveChecks.Failures };
        return console.Wait(0);
    }

    private static ExperimentSession SessionOf(PlayedConsole console) =>
        console.Terminal.App.Context.Experiments;

    private static PlayedConsole AwaitVerdict(PlayedConsole console)
    {
        var verdicts = console.Terminal.App.Context.Verdicts;
        var end = console.Run.Runner.Now + TimeSpan.FromMinutes(10);
        do
        {
            Assert.True(console.Run.Runner.Now < end, console.Run.Stories[^1].End);
            Pass(console);
        }
        while (verdicts.Current[^1].State == CheckState.Playing || SessionOf(console).IsPlaying);

        return console.Wait(0);
    }

    /// <summary>Lets a moment pass without a frame, which would take most of the time.</summary>
    private static void Pass(PlayedConsole console)
    {
        console.Run.Wait(0.5);
        ConsoleLink.Obey(console.Terminal.App, console.Run.Cluster.Apply, console.Run.Cluster);
    }

    /// <summary>Presses Space after each pass, until nothing is left.</summary>
    /// <returns>The experiments that the screen has suggested.</returns>
    private static List<string> Follow(PlayedConsole console)
    {
        List<string> played = [];
        var verdicts = console.Press("Space").Terminal.App.Context.Verdicts;
        while (verdicts.All.All(entry => entry.State == CheckState.Pass)
            && SessionOf(console).Next is { Title: var title })
        {
            Assert.Matches($"{title}. Press Space to try|Press Space to {title}", console.Screen);
            played.Add(title);
            AwaitVerdict(console.Press("Space"));
        }

        return played;
    }

    private sealed class ListingRunner : ICheckRunner
    {
        public CheckList? List { get; private set; }

        public IReadOnlyList<CheckRun> Runs => [];

        public void Survey(FrameworkId framework) => List = new(
            framework, [.. LiveChecks.All.Select(one => new CheckEntry(one.Id, one.Description))]);

        public void Play(CheckEntry check, FrameworkView framework) => Assert.Fail(check.Id);

        public void Cancel(long number) => Assert.Fail("no check plays");

        public string? TakeRefusal() => null;

        public void NoteUserAction(long sequence)
        {
        }
    }
}
