using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>A job finishes only while its host and its executor are there.</summary>
public sealed class LostHostTests
{
    private const string Reboot = "agents reconfigure all --reboot";
    private const string Restart = "agents restart all --down 1h";
    private const double RunSeconds = 20;

    // The outages take 5 s. A job's run time ends this long after their start: before, during,
    // within the second for which a command executor keeps its result, and just after.
    private static readonly double[] Ends = [-0.2, 2, 4.7, 5.2];

    // An F for each of those ends that is told as TASK_FINISHED: first for a command task, then
    // for a task of a custom or default executor, which keeps its result for the agent.
    public static TheoryData<string, string, string> Table => new()
    {
        { Reboot, "F---", "F---" },
        { $"{Reboot} --new-id", "F---", "F---" },
        { $"{Reboot} --resources cpus:64", "F---", "F---" },
        { $"{Reboot} --down 1h; 5s; heal", "F---", "F---" },
        { $"agents partition all; {Reboot}", "F---", "F---" },
        { $"{Restart}; 5s; {Reboot} --down 0s", "F---", "F---" },
        { $"{Restart}; 14m; heal", "F---", "FFFF" },
        { $"{Restart}; 16m; heal", "F---", "F---" },
        { "agents reconfigure all", "F-FF", "FFFF" },
        { "agents restart all", "F-FF", "FFFF" },
        { "agents kill all; 5s; heal", "F-FF", "FFFF" },
        { "agents partition all --return-after 5s", "FFFF", "FFFF" },
        { "agents new-id all", "F---", "F---" },
        { "agents kill all; agents new-id all", "F---", "F---" },
        { "agents gone all", "F---", "F---" },
        { "agents remove all", "F---", "F---" },
        { "agents drain all", "F---", "F---" },
        { "agents maintenance all --in 0s --for 5s", "F---", "F---" },
        { "tasks crash all", "F---", "F---" },
        { "fault add agent.restart mode=all down=5s", "F-FF", "FFFF" },
        { "fault add agent.return-new-id mode=all return_after=5s", "F---", "F---" },
        { "fault add agent.gone-by-operator mode=all", "F---", "F---" },
        { "fault add agent.partition-return mode=all return_after=5s", "FFFF", "FFFF" },
        { "fault add agents.mass-loss percent=100%", "FFFF", "FFFF" },
        { "fault add task.result-lost", "F---", "FFFF" },
    };

    [Fact]
    public void The_table_has_each_action_and_fault_that_takes_an_agent_or_an_executor_away()
    {
        var actions = ActionCatalogue.Infos
            .Where(info => info.FailsAgents
                || ActionCatalogue.Find(info.Name) is TaskAction { EndsExecutor: true })
            .Select(info => info.Name);
        var faults = FaultCatalogue.All
            .Where(fault => fault.Create!() is AgentFault)
            .Select(fault => $"fault add {fault.Id}");

        Assert.All(actions.Concat(faults), name => Assert.Contains(
            Table, (object[] row) => $"{row[0]}".StartsWith(name, StringComparison.Ordinal)));
    }

    [SampledTheory(6)]
    [MemberData(nameof(Table))]
    public void A_job_finishes_only_if_its_host_and_its_executor_outlast_it(
        string lines, string ofCommand, string ofExecutor)
    {
        ExecutorInfoType?[] executors = [null, ExecutorInfoType.Custom, ExecutorInfoType.Default];

        var results = executors.Select(
            executor => string.Concat(Ends.Select(end => Play(lines, executor, end))));

        Assert.Equal($"{ofCommand} {ofExecutor} {ofExecutor}", string.Join(' ', results));
    }

    [Fact]
    public void A_rebooted_agent_reports_the_end_of_its_tasks_only_when_it_is_back()
    {
        var story = Start(executor: null);
        var back = story.Now + TimeSpan.FromSeconds(5);

        story.Cluster.Act(Reboot);
        story.Advance(4).Reconcile();
        var during = story.Last;
        var end = story.Advance(2).Last;

        Assert.Equal(TaskState.Running, during.State);
        Assert.Equal(
            (TaskState.Failed, TaskStatusReason.ExecutorTerminated, back.UnixSeconds),
            (end.State, end.Reason, end.Timestamp));
    }

    [Fact]
    public void A_result_that_the_agent_has_stored_outlasts_a_reboot()
    {
        var story = Start(executor: null);
        story.Cluster.Act("agents partition all");

        story.Advance(RunSeconds + 1).Cluster.Act(Reboot);

        Assert.Equal(TaskState.Finished, story.Advance(6).Last.State);
    }

    [Theory]
    [InlineData(0, TaskState.Finished)]
    [InlineData(WaitStatus.Killed, TaskState.Failed)]
    internal void A_result_is_lost_if_its_executor_crashes_before_the_agent_is_back(
        int status, TaskState expected)
    {
        var story = Start(ExecutorInfoType.Custom);
        story.Cluster.Act(Restart);
        story.Advance(RunSeconds);

        story.Apply(new Command.EndExecutor(story.Framework.Id, story.AgentId, new("e"), status));
        story.Cluster.Act("heal");

        Assert.Equal(expected, story.Advance(1).Last.State);
    }

    /// <returns>F for a job that is told as finished; ! for one that runs on unseen.</returns>
    private static char Play(string lines, ExecutorInfoType? executor, double end)
    {
        var story = Start(executor);
        var task = story.Agent.Tasks.First();
        story.Advance(RunSeconds - end);
        foreach (var line in lines.Split("; "))
        {
            if (DurationText.TryParse(line, out TimeSpan pause, out _))
            {
                story.Advance(pause.TotalSeconds);
                continue;
            }

            var reply = story.Cluster.Apply(new Command.Act(line));
            Assert.True(reply.IsSuccess || end < 0, reply.Body);
        }

        if (story.Advance(120).States.Contains(TaskState.Finished))
        {
            return 'F';
        }

        return end == Ends[^1] && task.AgentState == TaskState.Finished ? '!' : '-';
    }

    private static TaskStory Start(ExecutorInfoType? executor)
    {
        var runTime = TimeSpan.FromSeconds(RunSeconds);
        var options = TaskStory.Options() with
        {
            TaskState = new()
            {
                DelayTaskStarting = DurationDistribution.Constant(TimeSpan.Zero),
                DelayTaskNextState = DurationDistribution.Constant(runTime),
            },
        };
        var story = new TaskStory([TaskStory.Aware], options: options);
        var launched = executor switch
        {
            ExecutorInfoType.Default => SecondTroubleTests.LaunchPod(story),
            ExecutorInfoType.Custom => story.Launch(TaskStory.WithExecutor),
            _ => story.Launch(),
        };
        return launched.Advance(RunSeconds);
    }
}
