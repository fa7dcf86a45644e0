using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>A prepared talk in the console, and the export of a rehearsal.</summary>
public sealed class TalkTests
{
    private const string Partition = "agents partition agent(S0) --return-after never";

    private static readonly TalkNames Names = new(["board", "tasks", "timeline"], ["crashes"]);

    [Fact]
    public void One_line_names_the_next_step_and_Space_plays_it_without_a_question()
    {
        var console = Open("{ say = 'Hello' }, { do = 'agents kill agent(S1)', say = 'It dies' }");

        var first = console.Screen;
        var second = console.Press("Space").Screen;
        var last = console.Press("Space Space").Screen;

        Assert.Matches("(?s)My talk.*Press Space for step 1 of 2: say \"Hello\"", first);
        Assert.Matches("(?s) Hello\n.*Press Space for step 2 of 2: kill agent S1", second);
        Assert.Matches("(?s)It dies.*That was the last step. Press Ctrl-R to start over", last);
        Assert.Equal(["agents kill agent(S1)"], console.Lines);
    }

    [Fact]
    public void A_frame_spends_no_memory_on_the_part_of_a_text_that_is_never_drawn()
    {
        var huge = string.Concat(Enumerable.Repeat("word ", 200_000));
        var console = Open($"{{ say = 'A {huge}' }}, {{ say = 'B {huge}' }}").Press("Space");
        _ = console.Screen;

        var before = GC.GetAllocatedBytesForCurrentThread();
        var screen = console.Screen;
        var spent = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Matches("(?s)A word word.*say \"B word word", screen);
        Assert.InRange(spent, 0, 10 * huge.Length);
    }

    [Fact]
    public void Space_plays_the_next_step_in_a_list_too_and_a_pane_loses_an_old_filter()
    {
        var console = Open("{ pane = 'tasks /work-1' }, { pane = 'timeline' }, { pane = 'tasks' }");
        var app = console.Terminal.App;

        console.Press("Space");
        Assert.Equal(("Tasks", "work-1"), (app.Pane.Title, app.Pane.Filter));
        console.Press("Space Space");

        Assert.Equal(("Tasks", ""), (app.Pane.Title, app.Pane.Filter));
    }

    [Theory]
    [InlineData("undo")]
    [InlineData("undo {cut}")]
    public void An_undo_step_takes_back_the_step_of_the_talk_and_not_what_the_speaker_did(
        string undo)
    {
        var console = Open($"{{ do = '{Partition}', id = 'cut' }}, {{ do = '{undo}' }}");
        console.Press("Space").Run.Act("agents kill agent(S1)", 1);

        Assert.Contains("step 2 of 2: undo \"partition agent S0\"\n", console.Screen);
        console.Press("Space");

        var active = Assert.Single(console.Run.Cluster.View.ActiveChanges);
        Assert.Equal(AgentCondition.Killed, active.Condition);
    }

    [Fact]
    public void An_undo_step_skips_a_restart_that_has_ended()
    {
        var console = Open(
            $"{{ do = '{Partition}' }}, {{ do = 'restart', down = '5s' }}, {{ do = 'undo' }}");

        var undone = console.Terminal.App.Talk.Script!.Steps[^1];

        Assert.Contains("partition agent S0", undone.Actions[0].Title);
    }

    [Fact]
    public void The_talk_goes_on_after_a_step_that_the_speaker_has_done_by_hand()
    {
        var console = Open($"{{ do = '{Partition}' }}, {{ do = 'undo' }}, {{ do = 'heal' }}");

        console.Press("Space u Space");
        Assert.Contains("over", console.Terminal.App.Context.Status.Current!.Text);
        console.Press("Space");

        Assert.Equal("heal", console.Lines[^1]);
    }

    [Fact]
    public void The_undo_of_a_refused_step_undoes_nothing_else()
    {
        var console = Open("{ do = 'agents kill agent(S9)' }, { do = 'undo' }");
        console.Press("Space").Run.Act(Partition, 1);

        Assert.Contains("nothing to undo: \"kill agent S9\"", console.Press("Space").Screen);
        Assert.Single(console.Run.Cluster.View.ActiveChanges);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_step_after_steady_waits_for_the_verdict_or_for_a_second_press(bool isPatient)
    {
        var console = Open(
            "{ do = 'tasks force task(work-0*) FAILED' }, { wait = 'steady' }, { do = 'heal' }");

        console.Press("Space Space").Wait(1);
        Assert.Contains("Step 2 of 2 waits for the verdict, or for Space", console.Screen);
        Assert.Single(console.Lines);
        if (isPatient)
        {
            console.Wait(30).Wait(0);
        }
        else
        {
            console.Press("Space");
        }

        Assert.Equal("heal", console.Lines[^1]);
    }

    [Fact]
    public void An_action_after_a_planted_bug_waits_until_the_demo_has_subscribed_again()
    {
        var console = Open("{ bug = 'crashes' }, { do = 'master failover' }");
        var demo = OfferDemo(console);

        console.Press("Space Space").Wait(1);
        Assert.Equal("crashes", demo.Bug?.Name);
        Assert.Contains("waits for the demo's restart", console.Screen);
        Assert.Empty(console.Lines);
        console.Run.Act("frameworks disconnect all", 30);

        Assert.Equal(["master failover"], console.Wait(0).Wait(0).Lines);
    }

    [Fact]
    public void An_earlier_fail_does_not_end_the_wait_for_the_verdict_of_a_failover()
    {
        var talk = Read("{ do = 'master failover' }, { wait = 'steady' }, { say = 'Done' }");
        var console = Play(talk, Bug.KeepsReplacedTasks);
        console.Run.Act("agents partition agent({agent}) --detect 1s --return-after 20s", 200);
        Assert.Equal(Verdict.Fail, console.Run.Stories[^1].Verdict);

        console.Wait(0).Press("Space Space");
        for (var second = 0; second < 200 && console.Terminal.App.Talk.Played < 2; second++)
        {
            console.Wait(1);
        }

        Assert.Equal(2, console.Terminal.App.Talk.Played);
        Assert.NotEqual(Verdict.Open, console.Run.Stories[^1].ShownVerdict);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 1)]
    public void A_reset_starts_the_talk_over_and_a_replay_keeps_its_place(int resets, int played)
    {
        var console = Open("{ say = 'a' }, { say = 'b' }").Press("Space");
        var fresh = new TestCluster().Cluster;
        fresh.Observers.Scheduler.Origin = ClusterOrigin.None with { Resets = resets };

        var successor = console.Terminal.App.CreateSuccessor(PaneTable.Create);
        successor.Update(fresh.ViewForConsole());

        Assert.Equal(played, successor.Talk.Played);
    }

    [Fact]
    public void No_hint_names_another_next_step_than_the_talk()
    {
        var console = Open("{ bug = 'crashes' }, { say = 'a' }");
        OfferDemo(console);

        var first = console.Screen;
        console.Press("Space").Run.Act("frameworks disconnect all", 30);

        Assert.DoesNotMatch("Next step|Press P", first);
        Assert.DoesNotContain("to trigger the bug", console.Wait(0).Screen);
    }

    [Theory]
    [InlineData(120, 30)]
    [InlineData(120, 35)]
    [InlineData(200, 50)]
    public void The_board_Offers_and_Ratios_keep_their_sizes_in_a_talk(int width, int height)
    {
        var console = new PlayedConsole(width, height);
        var app = console.Terminal.App;
        Assert.DoesNotContain("Press Space", console.Screen);
        var usual = app.Deck.Layout;

        var script = new TalkScript("My talk", [new() { Say = "a" }]);
        app.Context.Facts = app.Context.Facts with { Script = script };

        Assert.Contains("Press Space", console.Screen);
        Assert.True(app.Deck.Layout.HasPair);
        Assert.Equal(usual.Board.Size, app.Deck.Layout.Board.Size);
        Assert.Equal(usual.Ratios.Size, app.Deck.Layout.Ratios.Size);
    }

    [Fact]
    public void A_read_only_console_plays_no_action()
    {
        var console = Open("{ do = 'master failover' }");
        console.Terminal.App.Context.IsReadOnly = true;

        Assert.Matches("(?s)read-only.*step 1 of 1", console.Press("Space").Screen);
        Assert.Empty(console.Lines);
    }

    [Fact]
    public void A_long_line_wraps_moves_no_pane_and_sends_no_escape_sequence()
    {
        var text = string.Join(' ', Enumerable.Repeat("word", 20));
        var console = Open($"{{ say = \"{text}\\u001b[2J end\" }}");
        var before = console.Screen.Split('\n');

        var after = console.Press("Space").Screen.Split('\n');

        Assert.Contains("[2J end", after[3]);
        Assert.DoesNotContain('\e', string.Concat(after));
        Assert.Equal(before[4], after[4]);
    }

    [Fact]
    public void An_exported_rehearsal_plays_its_actions_panes_bugs_and_lines_again()
    {
        var rehearsal = Open("{ do = 'agents kill agent(S2)', say = 'A {{brace}}' }");
        var demo = OfferDemo(rehearsal);
        rehearsal.Press("Space").Wait(1).Press("4 8");
        rehearsal.Terminal.Time.Advance(TimeSpan.FromSeconds(5));
        rehearsal.Press("1").Run.Act(Partition, 1);
        rehearsal.Press("u u").Wait(60).Press("f d").Wait(60);
        demo.Plant(demo.Bugs[0]);

        rehearsal.Wait(0).Terminal.Press("E", "Tab").Type("talk").Press("Enter");
        var export = Assert.IsType<Intent.Export>(Assert.Single(rehearsal.Terminal.Wishes()));
        var file = ScenarioWriter.Write(export.Source).Scenario!;
        var talk = Play(TalkReader.Read("a.toml", file.Text, Names));
        var planted = OfferDemo(talk);
        var shown = talk.Terminal.App.Talk.Script!.Steps.Select(_ => Step()).ToList();

        Assert.EndsWith(" demo --script scenario.toml", file.RunLine);
        Assert.Equal(
            ["Board", "Timeline", .. Enumerable.Repeat("Board", 6)], shown);
        Assert.Equal(TitlesOf(rehearsal), TitlesOf(talk));
        Assert.Empty(talk.Run.Cluster.View.ActiveChanges);
        Assert.Equal("crashes", planted.Bug?.Name);
        Assert.Contains("A {brace}", talk.Screen);

        string Step() => talk.Press("Space").Wait(5).Wait(20).Wait(0).Terminal.App.Pane.Title;

        static IEnumerable<string> TitlesOf(PlayedConsole console) => console.Run.Stories
            .Where(story => story.IsListed)
            .Select(story => story.Title.Split('.')[0]);
    }

    private static PlayedConsole Open(string steps) => Play(Read(steps));

    private static LoadedTalk Read(string steps) =>
        TalkReader.Read("a.toml", $"name = 'My talk'\nstep = [{steps}]", Names);

    private static PlayedConsole Play(LoadedTalk talk, Bug bug = Bug.None)
    {
        Assert.Empty(talk.Problems);
        var console = new PlayedConsole(bug: bug);
        var context = console.Terminal.App.Context;
        context.Facts = context.Facts with { Script = talk.Script };
        return console;
    }

    private static NotedDemo OfferDemo(PlayedConsole console)
    {
        var demo = new NotedDemo(console.Run.Cluster);
        console.Terminal.App.Context.Sources.Demo = demo;
        return demo;
    }

    /// <summary>Only notes the bug, since the simulated framework has no process.</summary>
    private sealed class NotedDemo(ObservedCluster cluster) : IDemoControl
    {
        public IReadOnlyList<BugChoice> Bugs => DemoBugs.All;

        public bool IsFramework => true;

        public bool IsLarge => false;

        public BugChoice? Bug { get; private set; }

        public Instant PlantedAt { get; private set; }

        public bool TryStart(bool isAlone) => false;

        public void Plant(BugChoice? bug)
        {
            Bug = bug;
            PlantedAt = cluster.Now;
        }
    }
}
