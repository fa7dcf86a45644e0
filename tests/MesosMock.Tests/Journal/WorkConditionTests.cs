using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Journal;

/// <summary>Tests the wait conditions <c>copies</c> and <c>missing</c> with the various ways in
/// which frameworks name their tasks.</summary>
public sealed class WorkConditionTests
{
    private const string Partition = "agents partition agent(S0) --detect 1s --return-after 60s";

    private readonly WorkWorld _world = new();

    [Theory]
    [InlineData("a", "b", "task names")]
    [InlineData("web", "web", "task ids")]
    public void Waits_see_work_of_a_lost_agent_as_missing_then_replaced_then_duplicated(
        string first, string second, string naming)
    {
        _world.Launch("a.1", first);
        _world.Launch("b.1", second, agent: 1);
        Holds("missing(task(*)) == 0 and copies(task(*)) == 1");

        _world.Act(Partition);
        Assert.Contains(": a (", Unmet("missing(task(*)) == 0"));
        _world.Launch("a.2", first, agent: 1);
        Holds("missing(task(*)) == 0 and copies(task(*)) == 1");
        _world.Cluster.Advance(70);

        Assert.Equal(
            $"copies(task:*) is 2, not == 1: a.1, a.2 (work is compared by {naming})",
            Unmet("copies(task(*)) == 1"));
        _world.Framework.Kill("a.1");
        _world.Cluster.Advance(10);
        Holds("missing(task(*)) == 0 and copies(task(*)) == 1");
    }

    [Fact]
    public void Tasks_that_only_share_a_name_are_not_duplicates_and_are_compared_by_count()
    {
        _world.Launch("web.1", "web");
        _world.Launch("web.2", "web", agent: 1);
        Holds("copies(task(*)) == 1");

        _world.Act(Partition);
        Assert.EndsWith("web.1 (work is compared by numbers only)", Unmet("missing(task(*)) == 0"));
        _world.Launch("web.3", "web", agent: 1);
        _world.Cluster.Advance(70);

        Holds("missing(task(*)) == 0 and copies(task(*)) == 1 and count(task(*)) == 3");
    }

    [Theory]
    [InlineData("web.1", "web.2", "web.3", "web.4")]
    [InlineData("1", "2", "3", "4")]
    public void If_tasks_share_a_name_only_a_returned_one_and_its_replacement_are_copies(
        string lost, string other, string replacement, string newest)
    {
        _world.Launch(lost, "web");
        _world.Launch(other, "web", agent: 1);
        var known = new WorkCensus(_world.Cluster.Simulator, _ => true).ToKnownWork();
        _world.Act(Partition);
        _world.Launch(replacement, "web", agent: 1);
        _world.Framework.Kill(other);
        _world.Launch(newest, "web", agent: 1);
        _world.Cluster.Advance(70);

        var copies = new WorkCensus(_world.Cluster.Simulator, _ => true, known).FindCopies();

        Assert.Equal([lost, replacement], copies);
    }

    [Fact]
    public void Task_ids_with_a_random_prefix_still_tell_apart_replicas_with_the_same_name()
    {
        _world.Launch("5f3a9c0d12e1.0.web", "web");
        _world.Launch("0123456789ab.1.web", "web", agent: 1);
        _world.Act(Partition);
        _world.Launch("77c0ffee9b42.0.web", "web", agent: 1);

        _world.Cluster.Advance(70);

        Holds("copies(task(*)) == 2");
    }

    [Fact]
    public void A_failed_task_replaced_under_a_new_name_no_longer_counts_as_missing()
    {
        _world.Launch("task-1", "task-1");
        _world.Act("tasks force task(task-1) FAILED");
        Holds("missing(task(*)) == 1");

        _world.Launch("task-2", "task-2");

        Holds("missing(task(*)) == 0");
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void Other_work_stands_in_only_for_a_real_task(bool isReal, int missing)
    {
        var cluster = new TestCluster(TestCluster.Options().KeepingTasksRunning() with
        {
            RunsTasks = isReal,
            AgentPort = 5051,
            WorkDirectory = "/sandboxes",
        });
        var framework = cluster.Subscribe(TestCluster.InfoOf("f", null));
        framework.Acknowledges = true;
        Launch("web", "nginx", process: 1);

        cluster.Act("tasks force task:web FAILED");
        Launch("mail", "smtp", process: 2);

        var census = new WorkCensus(cluster.Cluster.Simulator, _ => true);
        Assert.Equal(missing, census.FindMissing().Count);

        void Launch(string name, string command, int process)
        {
            framework.Send(CallType.Revive);
            cluster.Advance(seconds: 1);
            var offer = framework.Offers.Last();
            var task = TestFramework.TaskOf(offer, name) with
            {
                Name = name,
                Command = new() { Value = command },
                Resources = TestFramework.ResourcesOf($"cpus:0.{process};mem:32"),
            };
            framework.Accept(offer, TestFramework.LaunchOf(task));
            cluster.Advance(seconds: 0);
            if (isReal)
            {
                cluster.Apply(new Command.ProcessStarted(process, 4700 + process));
            }

            cluster.Advance(seconds: 10);
        }
    }

    [Fact]
    public void A_task_that_finished_or_that_its_framework_killed_is_not_counted_missing()
    {
        _world.Launch("a.1", "a");
        _world.Launch("b.1", "b");
        _world.Launch("c.1", "c");

        _world.Act("tasks force task(a) FINISHED");
        _world.Framework.Kill("b.1");
        _world.Act("tasks force task(c) KILLED");
        _world.Cluster.Advance(10);

        Assert.StartsWith("missing(task:*) is 1, not == 0: c (", Unmet("missing(task(*)) == 0"));
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Tasks_of_a_removed_framework_count_as_missing_unless_it_sent_TEARDOWN(
        bool leaves, int missing)
    {
        _world.Launch("a.1", "a");

        if (leaves)
        {
            _world.Framework.Send(CallType.Teardown);
        }

        _world.Framework.Close();
        _world.Cluster.Advance(4000);

        Holds($"missing(task(*)) == {missing}");
    }

    [Fact]
    public void After_a_master_failover_no_task_is_missing_and_a_relaunch_is_a_duplicate()
    {
        _world.Launch("a.1", "a");
        _world.Act("master failover --gap 1s --agents-back 20s");
        _world.Subscribe();
        Holds("missing(task(*)) == 0");

        _world.Cluster.Advance(20);
        _world.Launch("a.2", "a", agent: 1);

        Holds("copies(task(a)) == 2");
    }

    [Theory]
    [InlineData("copies(task(*))", "needs an operator")]
    [InlineData("missing(agent(S0)) == 0", "takes tasks by name")]
    [InlineData("missing(task(state=RUNNING)) == 0", "takes tasks by name")]
    [InlineData("process(STARTED)", "process needs a scenario")]
    [InlineData("process(EXITED)", "process needs a scenario")]
    public void An_invalid_wait_for_missing_or_duplicate_tasks_is_refused_with_the_reason(
        string text, string expected)
    {
        Assert.False(WaitExpression.TryParse(text, out _, out var error));
        Assert.Contains(expected, error);
    }

    private void Holds(string text) => Assert.Equal("", Unmet(text));

    private string Unmet(string text)
    {
        Assert.True(WaitExpression.TryParse(text, out var expression, out var error), error);
        var isMet = expression!.IsMet(_world.Cluster.Cluster.Observers);
        Assert.Equal(isMet, expression.DescribeUnmet().Count == 0);
        return string.Join("; ", expression.DescribeUnmet());
    }
}
