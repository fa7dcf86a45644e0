namespace MesosMock.Tests.Judging;

/// <summary>When a second run of a job or a service is the framework's mistake.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SecondRunTests
{
    private const string Queue = "kind = 'queue'";
    private const string Four = "launch a.1=a b.1=b c.1=c d.1=d; wait 2";

    [Theory]
    [InlineData(1, "Fail JobRepeated")]
    [InlineData(20, "Unclear JobRepeated")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_queue_that_starts_over_fails_unless_it_was_idle(int pause, string expected)
    {
        var run = new ScriptedRun(Queue).Play(
            "launch a.1=a; finish a.1; launch b.1=b; finish b.1; launch c.1=c; wait 20",
            $"finish c.1; wait {pause}");

        run.Play("disconnect; wait 0.5; launch a.2=a; wait 20");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData(2, Verdict.Fail)]
    [InlineData(40, Verdict.Unclear)]
    internal void A_copy_that_nobody_kills_may_be_speculative_only_if_the_first_run_was_slow(
        int age, Verdict expected)
    {
        var run = new ScriptedRun(Queue).Play(Four, "wait 18; finish a.1");
        var rules = new JobFacts(run.Jobs, new(), run.Simulator.Now);

        run.Play($"launch e.1=e; wait {age}; launch e.2=e; wait 20; finish e.1 e.2");

        Assert.Equal(expected, rules.OfRepeat(Assert.Single(run.Jobs.Repeats)));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("agents partition task:a.1 --detect 1s --return-after 6s", false)]
    public void Only_a_job_that_was_never_lost_shows_the_usual_run_time(string failure, bool shows)
    {
        var run = new ScriptedRun(Queue).Play(Four, failure, "wait 30; finish a.1");

        Assert.Equal(1, run.Jobs.FinishedTasks);
        Assert.Equal(shows, run.Jobs.RunTime is not null);
    }

    [Theory]
    [InlineData("", Guess.KeepsHealthyTasks)]
    [InlineData("replaces_healthy_tasks = false", Guess.None)]
    internal void A_copy_of_a_job_that_cannot_end_fails_at_once_and_names_what_was_guessed(
        string statement, Guess guess)
    {
        // The forced end of b.1 says nothing about how long the other jobs run.
        var run = new ScriptedRun($"{Queue}\n{statement}").Play(Four, "finish b.1; wait 20");

        run.Play("disconnect; launch a.2=a; wait 2");

        Assert.Equal("Fail HealthyTaskCopied", run.Outcome);
        Assert.Equal(guess, run.Story.Judgement?.Problem?.Guess);
    }

    [Theory]
    [InlineData("web.1", "Pass")]
    [InlineData("web.1 api.1", "Fail WorkTwice")]
    public void Under_a_condition_an_equal_service_is_a_copy_only_if_other_services_differ(
        string tasks, string expected)
    {
        var run = Needing(running: 1).Play($"launch {tasks}; wait 20");

        run.Play("disconnect; launch web.2; wait 60");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData(1, "Pass")]
    [InlineData(2, "Fail HealthyTaskKilled")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_healthy_service_may_be_restarted_while_the_condition_stays_true(
        int running, string expected)
    {
        var run = Needing(running).Play("launch web.1 api.1; wait 20");

        run.Play("disconnect; kill web.1; wait 1; launch web.2; wait 60");

        Assert.Equal(expected, run.Outcome);
    }

    private static ScriptedRun Needing(int running) =>
        new($"timeout = '40s'\nhealthy = 'count(task(state=RUNNING)) >= {running}'");
}
