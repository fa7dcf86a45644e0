using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Rules of the judge that matter only in uncommon situations.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class JudgeRuleTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    private static readonly SteadyQuestion Steady = new() { Timeout = TimeSpan.FromMinutes(1) };

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_new_task_count_becomes_the_expected_one_only_after_it_has_been_stable()
    {
        var run = new HandRun(new FrameworkTraits(Purpose: Purpose.Autoscaler), seconds: 0);
        Assert.True(run.Ask(Steady).HasRecovered);

        // The autoscaling framework grows from three tasks to four after 30 s.
        var judge = run.Cluster.Observers.Awaited.Judge;
        run.Wait(38 - run.Runner.Now.TotalSeconds);
        var early = judge?.Steady?.Replicas;
        run.Wait(12);

        Assert.Equal(3, early);
        Assert.Equal(4, judge?.Steady?.Replicas);
    }

    [Fact]
    public void A_duplicate_task_verdict_is_only_a_guess_unless_a_lost_task_returned()
    {
        var updating = new HandRun(new FrameworkTraits { UpdateEvery = 30, Overlap = 1000 });
        var keeping = new HandRun(Bug.KeepsReplacedTasks);
        const string Return = "agents partition agent({agent}) --detect 1s --return-after 20s";

        var overlap = updating.Act(Fail, 200).Judgement?.Problem;
        var returned = keeping.ExpectRecovery(seconds: 30, Return).Problem;

        Assert.Equal((ProblemKind.WorkTwice, Guess.SameTasks), (overlap?.Kind, overlap?.Guess));
        Assert.Equal((ProblemKind.WorkTwice, Guess.None), (returned?.Kind, returned?.Guess));
    }

    [Fact]
    public void A_job_queue_framework_is_not_judged_recovered_while_a_retry_is_staging()
    {
        var design = new FrameworkDesign { Kind = FrameworkKind.Queue, RetriesJobs = true };
        var options = SimulatedGrade.Quick().Stating(design).Server;
        var run = new HandRun(new(Purpose: Purpose.Queue), options);
        run.Act("fault add task.stuck-staging", 0);

        var story = run.Act(Fail, 20);

        Assert.Equal(ProblemKind.TaskChanging, story.Judgement?.Problem?.Kind);
    }

    [Fact]
    public void A_framework_that_kills_healthy_tasks_fails_even_after_an_agent_restart()
    {
        var run = new HandRun(Bug.KillsTasksWhenSubscribed);
        run.Act("agents restart agent({agent})", 0);

        var judgement = run.Act("frameworks disconnect all", 60).Judgement;

        Assert.Equal(Verdict.Fail, judgement?.Verdict);
        Assert.Equal(ProblemKind.HealthyTaskKilled, judgement?.Problem?.Kind);
    }

    [Fact]
    public void A_database_framework_fails_if_it_does_not_relaunch_where_its_volume_is()
    {
        var run = new HandRun(new FrameworkTraits(Bug.IgnoresFailed) { Design = Design.Database });

        var judgement = run.Act(Fail, 200).Judgement;

        Assert.Equal(Verdict.Fail, judgement?.Verdict);
        Assert.Equal(ProblemKind.WorkMissing, judgement?.Problem?.Kind);
    }

    [Fact]
    public void The_verdict_reports_tasks_as_missing_even_if_the_framework_killed_them()
    {
        var run = new HandRun(new FrameworkTraits { TimeLimit = 27 });

        var problem = run.Act("frameworks no-offers all --for 1h", 20).Judgement?.Problem;

        Assert.Equal(ProblemKind.WorkMissing, problem?.Kind);
        Assert.Equal(["work-0", "work-1", "work-2"], problem?.Tasks);
    }

    [Fact]
    public void An_agent_outage_is_not_fast_forwarded_while_the_health_probe_fails()
    {
        Assert.True(SkipsPartition(new() { Probe = _ => ProbeState.Healthy }));
        Assert.False(SkipsPartition(new() { Probe = NeedsAllAgents }));

        static ProbeState? NeedsAllAgents(SimulatedRunner runner) =>
            runner.Cluster.Simulator.AgentTable.All.All(agent => agent.IsReachable)
                ? ProbeState.Healthy
                : ProbeState.Unhealthy;
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_agent_outage_is_not_fast_forwarded_while_another_fault_is_armed()
    {
        Assert.True(SkipsPartition(new()));
        Assert.False(SkipsPartition(new(), "fault add kill.lost"));
    }

    /// <summary>Whether idle time is found in the first 30 s of a partition.</summary>
    private static bool SkipsPartition(FrameworkTraits traits, params string[] linesBefore)
    {
        var run = new HandRun(traits, SimulatedGrade.Quick().Server);
        Assert.True(run.Ask(Steady).HasRecovered);
        Array.ForEach(linesBefore, line => run.Act(line, 0));
        run.Act("agents partition agent({agent})", 0);

        var idle = new IdleTime(run.Cluster.Observers);
        for (var i = 0; i < 120; i++)
        {
            run.Wait(0.25);
            if (idle.Track() is not null)
            {
                return true;
            }
        }

        return false;
    }
}
