using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A failure is found again in the next run, however a framework names its tasks. The
/// framework has a bug in its second replica alone. A replay plays the same file as an export.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class AnyNamingTests
{
    private const string Buggy = "work-1";
    private const int Forms = 40;

    public enum Failure
    {
        Key,
        RatioByKey,
        RatioInFile,
        Agent,
        AgentRatioInFile,
    }

    public static IEnumerable<object[]> Cases =>
        from failure in Enum.GetValues<Failure>()
        from seed in Enumerable.Range(1, Forms)
        select new object[] { failure, seed };

    [SampledTheory(1, VerdictCases = 10)]
    [MemberData(nameof(Cases))]
    [Trait(Tier.Name, Tier.Fast)]
    public Task An_export_fails_with_the_bug_and_passes_without_it_for_any_names_and_ids(
        Failure failure, int seed) => AssertFoundAgainAsync(failure, seed);

    [Fact]
    public void A_seed_fails_the_same_launches_in_each_run_if_ids_are_random()
    {
        var forms = Enumerable.Range(1, Forms).Select(seed => new NamingForm(seed));
        var drops = 0;
        foreach (var form in forms.Where(form => form.HasRandomIds).Take(12))
        {
            var first = DropsOf(form.NextRun(forgotten: null));
            var second = DropsOf(form.NextRun(forgotten: null));

            Assert.True(first.SequenceEqual(second), $"{form}");
            drops += first.Count(isDropped => isDropped);
        }

        Assert.InRange(drops, 20, 200);

        static bool[] DropsOf(FrameworkTraits traits)
        {
            var run = new HandRun(traits, Options(seed: 5, dropped: 0.6), seconds: 60);
            var framework = run.Cluster.View.Frameworks[0];
            var tasks = framework.Tasks.Concat(framework.CompletedTasks)
                .OrderBy(task => task.LaunchedAt)
                .ThenBy(task => task.AgentId.Value, StringComparer.Ordinal);
            return [.. tasks.Select(task => task.State == TaskState.Dropped)];
        }
    }

    [Theory]
    [InlineData("web.3f2a9c01-7b1e-4c55-9d10-5e5f8285a0d6", true)]
    [InlineData("3f2a9c017b1e4c559d105e5f8285a0d6", true)]
    [InlineData("web-1700000000123-1", true)]
    [InlineData("web-20231114T221320", true)]
    [InlineData("web-2023-11-14", true)]
    [InlineData("web.3f2a9c01-7b1e-5c55-9d10-5e5f8285a0d6", false)]
    [InlineData("web.00000000-0000-0000-0000-000000000007", false)]
    [InlineData("web-1500000000123-1", false)]
    [InlineData("web-20190101", false)]
    [InlineData("web.17", false)]
    public void Only_a_random_UUID_or_the_current_time_changes_the_draws_of_an_id(
        string id, bool isRandom)
    {
        var run = new HandRun(new FrameworkTraits { IdOf = (work, _) => $"{id}.{work}" });

        var tasks = run.Cluster.Simulator.Targets.Tasks(Selector.All);

        Assert.Equal([isRandom, isRandom, isRandom], tasks.Select(task => task.HasRandomId));
    }

    [Theory]
    [InlineData(null, "task(work-0)")]
    [InlineData("web", "task(work-0.*,else_replica=1)")]
    public async Task A_name_that_lasts_is_shown_and_found_in_another_order(
        string? name, string selector)
    {
        var traits = new FrameworkTraits { TaskName = name, ForgottenWork = "work-0" };
        var run = new HandRun(traits);
        run.Act("tasks force task:work-0.1 FAILED", 20);

        var text = run.ExportFailed();
        var result = await HandRun.PlayAsync(text, traits with { StartsBackwards = true });

        Assert.Contains($"do = \"tasks force {selector} FAILED\"", text);
        Assert.Equal(Verdict.Fail, result.Verdict);
        Assert.Empty(result.Unverified);
    }

    [Fact]
    public async Task An_agent_is_found_by_its_task_when_the_framework_places_it_elsewhere()
    {
        var traits = new FrameworkTraits { ForgottenWork = "work-0" };
        var run = new HandRun(traits, agents: 4);
        run.Act("agents kill agent:{agent} --detect 1s", 20);

        var text = run.ExportFailed();
        var result = await HandRun.PlayAsync(text, traits with { StartsBackwards = true });

        Assert.Contains("agents kill task(work-0) --detect 1s", text);
        Assert.Equal(Verdict.Fail, result.Verdict);
    }

    [Fact]
    public void An_agent_with_several_unreplaced_tasks_is_found_by_them()
    {
        var run = new HandRun(new FrameworkTraits(Bug.IgnoresGoneByOperator), agents: 1);
        run.Act("agents add 1", 1);
        run.Act("agents gone agent:S0", 20);

        Assert.Matches("""agents gone( task\(work-\S+){3}", together = 3""", run.ExportFailed());
    }

    [Fact]
    public async Task A_pass_says_that_it_took_a_task_by_its_order_alone()
    {
        var run = new HandRun(new FrameworkTraits { NameOf = work => $"{work}-4711" });
        var story = run.Act("tasks force task:work-1.2 FAILED", 20);

        var result = await HandRun.PlayAsync(
            run.Export(story.Sequence), new FrameworkTraits { NameOf = work => $"{work}-815" });

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.Equal(
            ["that it hit the same task (none is named work-1-4711, so it took work-1.2)"],
            result.Unverified);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task An_export_is_unclear_if_its_replica_is_not_there()
    {
        var run = new HandRun(new FrameworkTraits { TaskName = "web", IdOf = (_, n) => $"{n}" });
        var story = run.Act("tasks force task:3 FAILED", 20);
        var text = run.Export(story.Sequence);

        var result = await HandRun.PlayAsync(text.Replace("replica=3", "replica=4"), Bug.None);

        Assert.Contains("task(web,replica=3,else_replica=3)", text);
        Assert.Equal(Verdict.Unclear, result.Verdict);
    }

    [Fact]
    public void An_export_names_the_task_that_a_mode_has_drawn()
    {
        var run = new HandRun();
        var story = run.Act("tasks force task:* FAILED --mode one", 20);

        Assert.Matches(
            """do = "tasks force task\(work-\d\) FAILED" """,
            run.Export(story.Sequence));
    }

    [Fact]
    public void An_export_has_a_fault_that_was_added_with_a_mode()
    {
        var run = new HandRun();
        run.Act("fault add agent.restart --target agent:{agent} --mode all", 20);

        var text = run.Export();

        Assert.Contains("agent.restart --target task:work-0 --mode all\"", text);
    }

    [Fact]
    public async Task A_repair_of_an_agent_follows_the_failure_to_the_agent_of_its_task()
    {
        var run = new HandRun();
        var agent = ShortId.Shorten(run.Cluster.View.Frameworks[0].Tasks[0].AgentId.Value);
        run.Act($"agents kill agent:{agent} --detect 1s", 20);
        run.Act($"agents heal agent:{agent}", 20);

        var text = run.Export();
        var result = await HandRun.PlayAsync(text, new FrameworkTraits { StartsBackwards = true });

        Assert.Contains("do = \"undo {kill}\"", text);
        Assert.Equal(Verdict.Pass, result.Verdict);
    }

    private static async Task AssertFoundAgainAsync(Failure failure, int seed)
    {
        var form = new NamingForm(seed);
        var text = Break(failure, form).ExportFailed();

        var withBug = await HandRun.PlayAsync(text, form.NextRun(Buggy));
        var mended = await HandRun.PlayAsync(text, form.NextRun(forgotten: null));

        Assert.True(
            (withBug.Verdict, mended.Verdict) == (Verdict.Fail, Verdict.Pass),
            $"{seed}, {form}: {withBug.Verdict} with the bug, {mended.Verdict} without\n{text}");
    }

    /// <summary>A run in which the buggy replica is lost. A ratio may need several seeds.</summary>
    private static HandRun Break(Failure failure, NamingForm form)
    {
        for (var seed = 1UL; seed < 50; seed++)
        {
            var run = Play(failure, form.NextRun(Buggy), seed);
            var story = run.Stories[^1];
            var hasRoom = story.Judgement?.Doubt?.Kind is not DoubtKind.NoRoom;
            if (run.Cluster.View.Frameworks[0].Tasks.Count == 2 && hasRoom)
            {
                return run;
            }
        }

        throw new InvalidOperationException($"no run has lost the replica: {form}");
    }

    private static HandRun Play(Failure failure, FrameworkTraits traits, ulong seed)
    {
        if (failure is Failure.RatioInFile or Failure.AgentRatioInFile)
        {
            var options = failure == Failure.RatioInFile
                ? Options(seed, dropped: 0.4)
                : Options(seed, killed: 0.25);
            return new HandRun(traits, options, seconds: 100);
        }

        var run = new HandRun(traits, Options(seed));
        var second = run.Cluster.View.Frameworks[0].Tasks[1];
        var line = failure switch
        {
            Failure.Key => $"tasks force task:{second.Id.Value} FAILED",
            Failure.Agent => $"agents kill agent:{second.AgentId.Value} --detect 1s",
            _ => "ratio set task_failed=0.3 --every 25s",
        };
        run.Act(line, seconds: failure == Failure.RatioByKey ? 74 : 20);
        return run;
    }

    private static MasterServerOptions Options(ulong seed, double dropped = 0, double killed = 0)
    {
        var cluster = TestCluster.Options(agents: 5).KeepingTasksRunning();
        var tasks =
            cluster.TaskState with { FollowCapabilities = true, RatioTaskDropped = dropped };
        var agents = cluster.Agent with
        {
            RatioAgentKilled = killed,
            DelayAgentDetected = DurationDistribution.Constant(TimeSpan.FromSeconds(1)),
        };
        return new() { Cluster = cluster with { Seed = seed, TaskState = tasks, Agent = agents } };
    }
}
