namespace MesosMock.Tests.Console;

/// <summary>The console marks real tasks, and shows what they write.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class RealTaskConsoleTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_board_marks_a_real_task_and_says_that_it_is_paused()
    {
        using var console = new HeadlessConsole(100, 30);
        var cluster = Start(console);
        var running = console.Screen();

        cluster.Act("tasks pause all");
        console.Obey(cluster);

        Assert.Contains("● $ web-1", running);
        Assert.Matches(@"◐ \$ web-1 +paused", console.Screen());
    }

    [Fact]
    public void A_paused_real_task_is_listed_as_an_active_change_until_it_is_resumed()
    {
        using var console = new HeadlessConsole(100, 30);
        var cluster = Start(console);

        cluster.Act("tasks pause all");
        var pause = Assert.Single(cluster.Cluster.View.ActiveChanges);
        cluster.Act(pause.EndLine);

        Assert.Equal("1 task paused: web-1", pause.Text);
        Assert.Empty(cluster.Cluster.View.ActiveChanges);
    }

    [Fact]
    public void The_console_shows_stdout_and_stderr_of_a_task_as_text_and_refreshes_them()
    {
        using var console = new HeadlessConsole(100, 30);
        var cluster = Start(console);

        Answer(console.Press("4", "o"), new("/runs/1", "one\n\u001b[2Jtwo\n", ""));
        console.Obey(cluster);
        var first = console.Screen();
        console.Time.Advance(TimeSpan.FromSeconds(1));
        Answer(console.Press("End"), new("/runs/1", "one\n", "broken\n"));
        console.Obey(cluster);

        Assert.Matches(@"(?s)output of web-1.*/runs/1.*one.* two.*stderr is empty", first);
        Assert.DoesNotContain('\u001b', first);
        Assert.Contains("broken", console.Screen());
    }

    [Fact]
    public void The_task_output_view_shows_the_end_of_stdout_even_if_stderr_is_long()
    {
        using var console = new HeadlessConsole(100, 30);
        var cluster = Start(console);
        static string Lines(string word) =>
            string.Concat(Enumerable.Range(1, 99).Select(number => $"{word} {number}\n"));

        Answer(console.Press("4", "o"), new("/runs/1", Lines("out"), Lines("err")));
        console.Obey(cluster);

        Assert.Matches("(?s)out 99.*earlier lines.*err 99", console.Screen());
        Assert.Matches("(?s)err 80.*err 98", console.Press("Up").Screen());
    }

    [Theory]
    [InlineData(1, null, null, "0 for its output, or . to replay")]
    [InlineData(null, "its port is in use", null, "0 for its output")]
    [InlineData(null, null, "(Pdb)", "0 o to type a command")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_hint_leads_to_the_output_of_the_framework_and_not_of_the_selected_task(
        int? exitCode, string? cause, string? prompt, string hint)
    {
        using var console = new HeadlessConsole(100, 30);
        console.App.Context.Sources.TypeToDebugger = _ => { };
        var cluster = Start(console);

        cluster.Cluster.Observers.Scheduler.Update(SchedulerConsoleTests.Running with
        {
            State = exitCode is null ? SchedulerState.Running : SchedulerState.Exited,
            ExitCode = exitCode,
            LikelyCause = cause,
            Prompt = prompt,
        });
        cluster.Advance(1);
        console.Obey(cluster);

        Assert.Contains(hint, console.Screen());
    }

    private static void Answer(HeadlessConsole console, TaskOutput output) =>
        Assert.Single(console.Intents().OfType<Intent.ReadOutput>()).Take(output);

    private static TestCluster Start(HeadlessConsole console)
    {
        var cluster = new TestCluster(
            TestCluster.Options() with { RunsTasks = true, AgentPort = 5051 });
        var framework = cluster.Subscribe();
        framework.Acknowledges = true;
        cluster.Advance(1);
        framework.Launch(framework.Offers.First(), "web-1");
        cluster.Advance(1);
        cluster.Apply(new Command.ProcessStarted(1, 4711));
        cluster.Advance(1);
        console.Obey(cluster);
        return cluster;
    }
}
