using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Judging;

/// <summary>Pairs of runs with jobs that differ in the one fact that a rule is about.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class JobGuessTests
{
    private const string Queue = "kind = 'queue'";
    private const string Four = "launch a.1=a b.1=b c.1=c d.1=d; wait 2";
    private const string Partition = "agents partition task:a.1 --detect 1s --return-after 6s";

    [Theory]
    [InlineData("a.2=a", "", "Open")]
    [InlineData("a.2=a", "kill a.1", "Pass")]
    [InlineData("a.2=a", "finish a.1", "Pass")]
    [InlineData("a.2=a", "finish a.1 a.2", "Fail")]
    [InlineData("a.2=other", "finish a.1 a.2", "Unclear")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_returned_job_fails_only_if_it_and_a_certain_retry_both_finish(
        string retry, string end, string expected) =>
        Assert.Equal(expected, JudgeRepeat($"{Partition}; wait 2; launch {retry}; wait 25; {end}"));

    [Theory]
    [InlineData("", "Open")]
    [InlineData("finish a.1 a.2", "Fail")]
    [InlineData("finish a.2; kill a.1", "Unclear")]
    [InlineData("kill a.2", "Fail")]
    [InlineData("kill a.2 a.1", "Fail")]
    public void A_copy_on_a_new_stream_may_be_speculative_only_if_one_run_wins(
        string end, string expected) =>
        Assert.Equal(expected, JudgeRepeat($"disconnect; launch a.2=a; {end}"));

    [Theory]
    [InlineData("b.1=b; wait 20; finish a.1; wait 40", "Unclear")]
    [InlineData("e.1=e; wait 20; launch b.1=b; finish a.1", "Fail")]
    public void A_copy_beside_a_retry_may_be_speculative_if_its_job_was_slow_then(
        string before, string expected)
    {
        var run = new ScriptedRun("kind = 'queue'").Play(
            $"launch a.1=a c.1=c d.1=d {before}",
            "fail c.1; launch c.2=c b.2=b; wait 20; finish b.2 b.1; wait 150");

        Assert.Equal(expected, $"{run.Story.Verdict}");
    }

    [Theory]
    [InlineData("2", Verdict.Pass)]
    [InlineData("3", Verdict.Fail)]
    [InlineData("'any'", Verdict.Fail)]
    internal void A_job_may_be_given_up_only_after_its_stated_attempts(
        string attempts, Verdict expected)
    {
        var run = new ScriptedRun($"{Queue}\napps.a.max_attempts = {attempts}").Play(
            Four, "fail a.1; launch a.2=a; wait 20; fail a.2; wait 150");

        Assert.Equal(expected, run.Story.Verdict);
    }

    [Fact]
    public void A_copy_on_the_same_stream_may_be_speculative_without_a_winner() =>
        Assert.Equal("Unclear", JudgeRepeat("launch a.2=a; kill a.2"));

    [Theory]
    [InlineData("kill a.1", "Pass")]
    [InlineData("", "Fail")]
    public void A_job_that_has_finished_in_spite_of_its_kill_may_run_again(
        string kill, string expected) => Assert.Equal(
        expected, JudgeRepeat($"tasks ignore-kill all; {kill}; finish a.1; launch a.2=a"));

    [Theory]
    [InlineData("launch 1", false)]
    [InlineData("launch 1 2", true)]
    [InlineData("launch part.1; disconnect; launch part.2 part.3 part.4; launch sum.1=sum", true)]
    [InlineData("launch part.1 sum.1=sum; disconnect; launch part.2 part.3 part.4", false)]
    public void A_single_job_does_not_show_whether_jobs_can_be_told_apart(
        string script, bool areAlike) =>
        Assert.Equal(areAlike, new ScriptedRun(Queue).Play(script).Jobs.AreAlike);

    [Fact]
    public void A_first_job_with_only_a_number_is_not_yet_one_of_many_alike()
    {
        var jobs = new ScriptedRun(Queue).Jobs;
        var task = new TaskInfo { Name = "task 1", TaskId = new("1"), AgentId = new("") };

        jobs.OnRefusal(task, TaskState.Dropped, Instant.Epoch);

        Assert.Equal("task 1", Assert.Single(jobs.View?.Listed ?? []).Name);
    }

    [Theory]
    [InlineData(Partition, 4)]
    [InlineData("", 5)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_late_retry_with_another_command_belongs_to_the_job_that_has_come_back(
        string failure, int jobs)
    {
        var run = new ScriptedRun(Queue).Play(Four, failure, "wait 15; launch a.2=other");

        Assert.Equal(jobs, run.Jobs.Count);
    }

    [Theory]
    [InlineData("", 4)]
    [InlineData("finish a.1", 5)]
    public void An_old_job_is_forgotten_only_once_it_is_over(string end, int jobs)
    {
        var run = new ScriptedRun(Queue).Play(Four);

        run.Jobs.OnOld(Assert.IsType<JobLaunch>(run.Jobs.FindLaunch(new("a.1"))).Job);
        run.Play(end, "launch a.2=a");

        Assert.Equal(jobs, run.Jobs.Count);
    }

    [Fact]
    public void The_lost_launches_that_the_master_never_saw_are_bounded()
    {
        var jobs = new ScriptedRun(Queue).Jobs;
        jobs.Finished = [];

        for (var i = 0; i < 5_001; i++)
        {
            jobs.OnToldFailure(new($"job-{i}"), TaskState.Lost, Instant.Epoch);
        }

        Assert.Equal(5_000, jobs.UnseenLosses);
    }

    [Theory]
    [InlineData("{loss}", "", true)]
    [InlineData("{loss}", "launch log-1-0.1", true)]
    [InlineData("{loss}", "launch sum-1-0.3; finish sum-1-0.3", false)]
    [InlineData("", "{loss}", false)]
    public void The_next_try_of_a_stage_retries_only_a_job_that_keeps_failing_after_an_agent_loss(
        string before, string after, bool isRetry)
    {
        var run = new ScriptedRun(Queue).Play("launch map-1-0.1");
        var agent = SelectorMatcher.ShortIdOf(run.Framework.Tasks.Single().Agent);
        var script = $"finish map-1-0.1; {before}; launch sum-1-0.1 sum-1-1.1; fail sum-1-0.1; "
            + $"launch sum-1-0.2; fail sum-1-0.2; {after}; launch map-2-0.1";
        var jobs = run.Play(script.Replace("{loss}", $"agents gone agent:{agent}")).Jobs.Count;

        run.Play("launch sum-2-0.1");

        Assert.Equal(isRetry, run.Jobs.Count == jobs);
    }

    [Theory]
    [InlineData("batch", "Pass")]
    [InlineData("queue", "Fail NewId")]
    public void A_queue_must_keep_its_id_even_while_it_has_no_job(string kind, string expected)
    {
        var run = new ScriptedRun($"kind = '{kind}'").Play("launch a.1; finish a.1; wait 30");

        run.Play("frameworks disconnect all; forget-id; wait 30");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData("retries_jobs = true", true)]
    [InlineData("", false)]
    public void An_outage_is_shortened_for_jobs_only_if_their_retries_are_stated(
        string statement, bool isShortened)
    {
        var run = new ScriptedRun($"{Queue}\n{statement}").Play("launch a.1; finish a.1");
        Assert.True(run.Hand.Ask(new()).HasRecovered);
        run.Play("agents partition agent:S0");
        var idle = new IdleTime(run.Observers);

        var spans = Enumerable.Range(0, 30).Select(_ =>
        {
            run.Play("wait 1");
            return idle.Track();
        });

        Assert.Equal(isShortened, spans.Any(span => span is not null));
    }

    private static string JudgeRepeat(string script)
    {
        var run = new ScriptedRun(Queue).Play(Four);
        var rules = new JobFacts(run.Jobs, new() { RepeatsJobs = false }, run.Simulator.Now);

        run.Play(script, "wait 2");

        return $"{rules.OfRepeat(Assert.Single(run.Jobs.Repeats))}";
    }
}
