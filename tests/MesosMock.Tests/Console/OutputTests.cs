namespace MesosMock.Tests.Console;

/// <summary>The framework's output beside the cluster's events.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class OutputTests
{
    private readonly PlayedConsole _console = new(width: 100, height: 40);
    private readonly List<OutputLine> _lines = [];

    private string FirstTask => _console.Run.Cluster.View.Frameworks[0].Tasks[0].Id.Value;

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_timeline_puts_the_lines_between_the_calls_and_events_that_they_came_with()
    {
        Print("before it");
        _console.Run.Act($"tasks force task({FirstTask}) FAILED", 0);
        Print("it has failed");
        _console.Run.Wait(10);
        Print("it is back");

        var screen = _console.Wait(0).Press("8 z o").Screen;

        Assert.Matches(
            "(?s)output +│ before it.*action +✓ task \\S+ forced.*TASK_FAILED.*│ it has failed"
                + ".*call +ACCEPT.*TASK_RUNNING.*│ it is back",
            screen);
        Assert.DoesNotContain("it has failed", _console.Press("o").Screen);
    }

    [Fact]
    public void A_line_of_output_in_the_timeline_also_uses_the_empty_column_beside_it()
    {
        const string Line = "[2026-12-30 22:53:27,820] {mesos_executor.py:284} INFO - task failed";
        Print(Line, new string('x', 200));

        var screen = _console.Wait(0).Press("8 z o").Screen;

        Assert.Contains($"│ {Line} ", screen);
        Assert.Matches("│ x{68,}…", screen);
    }

    [Fact]
    public void A_marked_line_of_output_is_not_taken_for_the_action_before_it()
    {
        _console.Run.Act("agents add 1", 0);
        Print("hello");

        _console.Wait(0).Press("8 o End Space");

        Assert.Contains("1 marked", _console.Screen);
        Assert.Empty(_console.Terminal.App.Pane.MarkedEntries);
    }

    [Fact]
    public void A_task_is_described_with_the_lines_that_name_it_and_no_other_task()
    {
        var id = FirstTask;
        Print($"launched {id}.", $"launched {id}0", $"launched my-{id}", $"{{\"task\":\"{id}\"}}");

        var screen = _console.Wait(0).Press("4 /").Terminal.Type($"id:={id}")
            .Press("Enter", "d", "End").Screen();

        Assert.Matches($@"'s output:.*\n.* launched {id}\. .*\n.*""task"":""{id}""", screen);
        Assert.DoesNotMatch($"{id}0|my-", screen);
    }

    [Fact]
    public void The_output_opens_at_the_start_of_the_selected_story()
    {
        Print([.. Enumerable.Range(0, 100).Select(number => $"early {number}")]);
        _console.Run.Act($"tasks force task({FirstTask}) FAILED", 1);
        Print([.. Enumerable.Range(0, 100).Select(number => $"late {number}")]);

        var screen = _console.Wait(0).Press("W o").Screen;

        Assert.Matches("TEXT.*\n.▸ [0-9:.]+ late 0 ", screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_story_keeps_its_first_and_last_lines_however_many_follow()
    {
        Print([.. Enumerable.Range(0, 100).Select(number => $"early {number}")]);
        _console.Run.Act($"tasks force task({FirstTask}) FAILED", 0);
        Print([.. Enumerable.Range(0, 1_100).Select(number => $"first {number}")]);
        _console.Run.Wait(1);
        Print([.. Enumerable.Range(0, OutputLog.LinesMax).Select(number => $"own {number}")]);
        _console.Run.Wait(60);
        Print([.. Enumerable.Range(0, 2 * OutputLog.LinesMax).Select(number => "routine")]);

        var start = _console.Wait(0).Press("W o").Screen;
        var pages = string.Concat(
            Enumerable.Range(0, 100).Select(_ => _console.Press("PageDown").Screen));

        Assert.Matches("▸ [0-9:.]+ first 0 ", start);
        Assert.DoesNotContain("may be gone", start);
        Assert.Matches("first 999 .*\n.* 1,100 lines are not kept .*\n.* own 1000 ", pages);
        Assert.Matches("own 1999 .*\n.* 2,000 lines are not kept .*\n.* routine ", pages);
    }

    [Fact]
    public void The_timeline_shows_the_lines_that_the_opened_story_keeps()
    {
        var story = _console.Run.Act($"tasks force task({FirstTask}) FAILED", 0);
        Print("it has failed");
        _console.Run.Wait(60);
        Print([.. Enumerable.Repeat("routine", OutputLog.LinesMax)]);
        _console.Wait(0).Terminal.App.Context.GotoStory("timeline", story);

        Assert.Contains("│ it has failed", _console.Press("o").Screen);
    }

    [Fact]
    public void A_story_that_loses_its_picture_keeps_fewer_lines()
    {
        _console.Run.Act($"tasks force task({FirstTask}) FAILED", 0);
        Print([.. Enumerable.Repeat("own", 300)]);
        _console.Run.Wait(60);
        Assert.Equal(300, _console.Run.Stories[0].Excerpt?.Output.Count);

        for (var i = 0; i < ExcerptDraft.PicturesMax; i++)
        {
            _console.Run.Act("tasks force task(work-1) FAILED", 150);
        }

        Assert.Equal(101, _console.Run.Stories[0].Excerpt?.Output.Count);
    }

    [Fact]
    public void The_lines_that_a_story_keeps_reach_only_the_console_of_the_owner()
    {
        _console.Run.Act($"tasks force task({FirstTask}) FAILED", 0);
        Print("hunter2");
        _console.Run.Wait(60);
        Print([.. Enumerable.Repeat("routine", OutputLog.LinesMax)]);

        Assert.True(IsSentBy(new SnapshotWriter()));
        Assert.False(IsSentBy(new SnapshotWriter(OwnerGuard.TaskSecrets)));

        bool IsSentBy(SnapshotWriter writer) => writer
            .Write(new ClusterSnapshot { View = _console.Run.Cluster.View })
            .Any(piece => piece.Span.IndexOf("hunter2"u8) >= 0);
    }

    [Fact]
    public void The_console_of_another_user_follows_a_story_that_keeps_lines()
    {
        var writer = new SnapshotWriter(OwnerGuard.TaskSecrets);
        var counts = new List<int>();
        _console.Run.Act($"tasks force task({FirstTask}) FAILED", 0);
        Print("a line");
        _console.Run.Wait(60);

        foreach (var view in new[] { _console.Run.Cluster.View, new TestCluster().Cluster.View })
        {
            Assert.NotEmpty(writer.Write(new ClusterSnapshot { View = view }).ToList());
            counts.Add(writer.ObjectCount);
        }

        Assert.True(counts[1] < counts[0], "the writer has released the story");
    }

    [Theory]
    [InlineData("word ")]
    [InlineData("x")]
    [InlineData("語")]
    public void A_long_line_is_wrapped_and_a_filter_or_a_file_takes_it_as_one(string piece)
    {
        var text = $"start {string.Concat(Enumerable.Repeat(piece, 150))} end";
        Print("other", text);

        var screen = _console.Wait(0).Press("0 /").Terminal.Type("start")
            .Press("Enter").Screen();
        _console.Terminal.Press("w").App.Press("Enter");

        Assert.Matches("(?s)start.* end", screen);
        Assert.DoesNotMatch("other|[^g]…", screen);
        var write = Assert.Single(_console.Terminal.Intents().OfType<Intent.Write>());
        Assert.Equal("1 row", write.What);
        Assert.Contains(text, write.Text);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_short_name_finds_the_lines_with_its_id_and_they_stay_as_they_were_written()
    {
        Print("other", "shop_web.instance-3f2a9c1e-7b4d-11ee-b962-0242ac120002._app.1 up");

        var screen = _console.Wait(0).Press("0 /").Terminal.Type("web.3f2a9c1e.1")
            .Press("Enter").Screen();

        Assert.Contains("shop_web.instance-3f2a9c1e-7b4d", screen);
        Assert.DoesNotContain("other", screen);
    }

    private void Print(params string[] texts)
    {
        var cluster = _console.Run.Cluster;
        var now = new ClusterMoment(cluster.Now, _console.Run.Journal.Last);
        foreach (var text in texts)
        {
            _lines.Add(new(_lines.Count + 1, OutputSource.Stdout, text) { At = now });
        }

        OutputLine[] kept = [.. _lines.TakeLast(OutputLog.LinesMax)];
        cluster.Observers.Scheduler.Update(
            SchedulerConsoleTests.Running with { Output = kept });
    }
}
