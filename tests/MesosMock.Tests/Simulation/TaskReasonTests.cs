using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Why tasks end: each reason has its own source and message.</summary>
public sealed class TaskReasonTests
{
    // src/slave/containerizer/mesos/isolators/cgroups/subsystems/memory.cpp, oomWaited;
    // src/slave/slave.cpp, sendExecutorTerminatedStatusUpdate. The executor has 32 MB of its own.
    [Theory]
    [Trait("Fact", "P-115")]
    [InlineData("cpus:1;mem:64", "96MB", 96)]
    [InlineData("cpus:1;mem:992", "1GB", 1024)]
    public void The_agent_reports_an_exceeded_memory_limit_with_the_usage(
        string resources, string size, double megabytes)
    {
        var story = new TaskStory([])
            .Launch(task => task with { Resources = TestFramework.ResourcesOf(resources) })
            .Advance(TaskStory.UntilRunning);

        Force(story, "FAILED", "REASON_CONTAINER_LIMITATION_MEMORY");

        Assert.Equal(TaskState.Failed, story.Last.State);
        Assert.Equal(TaskStatusSource.Agent, story.Last.Source);
        Assert.Equal(TaskStatusReason.ContainerLimitationMemory, story.Last.Reason);
        Assert.NotNull(story.Last.Uuid);
        Assert.Null(story.Last.ContainerStatus);
        Assert.StartsWith(
            $"Memory limit exceeded: Requested: {size} Maximum Used: {size}\n\n"
                + "MEMORY STATISTICS: \ncache 0\nrss ",
            story.Last.Message);
        var used = Assert.Single(story.Last.Limitation!.Resources);
        Assert.Equal(("mem", megabytes), (used.Name, used.Scalar!.Value.Value));
    }

    // src/docker/executor.cpp, _reaped.
    [Fact]
    [Trait("Fact", "P-116")]
    public void A_Docker_task_over_its_memory_limit_reports_only_exit_status_137()
    {
        var story = new TaskStory([])
            .Launch(task => task with
            {
                Container = new()
                {
                    Type = ContainerInfoType.Docker,
                    Docker = new() { Image = "nginx" },
                },
            })
            .Advance(TaskStory.UntilRunning);

        Force(story, "FAILED", "REASON_CONTAINER_LIMITATION_MEMORY");

        Assert.Equal(
            (TaskStatusSource.Executor, "Container exited with status 137"),
            (story.Last.Source!.Value, story.Last.Message));
        Assert.Null(story.Last.Reason);
        Assert.Null(story.Last.Limitation);
    }

    // include/mesos/v1/mesos.proto, LinuxInfo; src/launcher/default_executor.cpp, waited.
    [Fact]
    [Trait("Fact", "P-117")]
    public void Exceeding_the_shared_memory_limit_of_a_task_group_ends_the_whole_executor()
    {
        var story = Group(shares: true);

        Force(story, "FAILED", "REASON_CONTAINER_LIMITATION_MEMORY", "a");

        var ends = story.Framework.Updates.ToArray();
        Assert.Equal(["a", "b"], ends.Select(status => status.TaskId.Value).Order());
        Assert.All(ends, status => Assert.Equal(
            (TaskStatusSource.Agent, TaskStatusReason.ContainerLimitationMemory, 160.0),
            (status.Source!.Value, status.Reason!.Value,
                status.Limitation!.Resources[0].Scalar!.Value.Value)));
        Assert.Single(story.Framework.Events, message => message.Type == EventType.Failure);
    }

    [Fact]
    [Trait("Fact", "P-117")]
    public void In_a_task_group_with_separate_cgroups_a_memory_limit_hits_only_one_task()
    {
        var story = Group(shares: false);

        Force(story, "FAILED", "REASON_CONTAINER_LIMITATION_MEMORY", "a");

        var end = story.Framework.Updates.First(status => status.TaskId.Value == "a");
        Assert.Equal(
            (TaskStatusSource.Executor, TaskStatusReason.ContainerLimitationMemory),
            (end.Source!.Value, end.Reason!.Value));
        Assert.StartsWith(
            "Command terminated with signal Killed: Memory limit exceeded: Requested: 64MB ",
            end.Message);
        Assert.Equal(64, end.Limitation!.Resources[0].Scalar!.Value.Value);
    }

    // src/slave/containerizer/mesos/isolators/posix/disk.cpp; …/isolators/network/ports.cpp.
    [Fact]
    [Trait("Fact", "P-118")]
    public void Disk_and_port_violations_are_reported_as_container_limitations()
    {
        var disk = Ended("FAILED", "REASON_CONTAINER_LIMITATION_DISK", "cpus:1;mem:64;disk:128");
        var ports = Ended("FAILED", "REASON_CONTAINER_LIMITATION", "cpus:1;mem:64");

        Assert.Equal("Disk usage (129MB) exceeds quota (128MB)", disk.Message);
        Assert.Equal(128, disk.Limitation!.Resources[0].Scalar!.Value.Value);
        Assert.EndsWith(" is listening on unallocated port(s): [8080-8080]", ports.Message);
        Assert.Equal("ports", ports.Limitation!.Resources[0].Name);
    }

    // docs/task-state-reasons.md; src/slave/slave.cpp and src/master/master.cpp, at each reason.
    [Theory]
    [Trait("Fact", "P-119")]
    [InlineData("FAILED", "CONTAINER_LAUNCH_FAILED", TaskStatusSource.Agent,
        "Failed to launch container: Failed to fetch all URIs for container 'ID': exited with "
        + "status 1")]
    [InlineData("FAILED", "EXECUTOR_TERMINATED", TaskStatusSource.Agent, "Executor terminated")]
    [InlineData("GONE", "CONTAINER_PREEMPTED", TaskStatusSource.Agent,
        "Container preempted by QoS correction")]
    [InlineData("FAILED", "MAX_COMPLETION_TIME_REACHED", TaskStatusSource.Executor,
        "Command terminated with signal Terminated")]
    [InlineData("DROPPED", "AGENT_DISCONNECTED", TaskStatusSource.Master, "Agent disconnected")]
    [InlineData("GONE_BY_OPERATOR", "AGENT_REMOVED_BY_OPERATOR", TaskStatusSource.Master,
        "Agent has been marked gone")]
    [InlineData("GONE_BY_OPERATOR", "AGENT_DRAINING", TaskStatusSource.Executor,
        "Command terminated with signal Terminated")]
    [InlineData("FINISHED", "RECONCILIATION", TaskStatusSource.Master,
        "Reconciliation: Latest task state")]
    internal void Each_forced_task_status_reason_comes_with_its_source_and_message(
        string state, string reason, TaskStatusSource source, string message)
    {
        var end = Ended(state, $"REASON_{reason}");

        Assert.Equal(
            (source, message),
            (end.Source!.Value, Regex.Replace(end.Message!, "'[0-9a-f-]{36}'", "'ID'")));
        Assert.Equal(source == TaskStatusSource.Master, end.Uuid is null);
        Assert.True(EnumNames<TaskStatusReason>.TryParse(reason, out var expected));
        Assert.Equal(expected, end.Reason);
    }

    /// <summary>A state and a reason may be combined in ways that Mesos never uses; nothing may
    /// break.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_task_can_be_forced_to_any_state_with_any_status_reason()
    {
        foreach (var state in Enum.GetValues<TaskState>())
        {
            foreach (var reason in Enum.GetValues<TaskStatusReason>())
            {
                var story = new TaskStory([TaskStory.Aware])
                    .Launch().Advance(TaskStory.UntilRunning);
                story.Clear();

                Force(
                    story,
                    EnumNames<TaskState>.Name(state),
                    EnumNames<TaskStatusReason>.Name(reason));
                story.Advance(1000);

                Assert.Equal(state, story.Framework.Updates.First().State);
                Assert.Equal(
                    story.Framework.Updates.First().Source == TaskStatusSource.Master,
                    story.Framework.Updates.First().Uuid is null);
                Assert.Empty(story.Framework.Record.Tasks);
            }
        }
    }

    [Fact]
    public void A_custom_message_of_a_forced_task_state_replaces_that_of_its_reason()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);

        story.Cluster.Act("tasks force task(t) FAILED --reason REASON_CONTAINER_LIMITATION_MEMORY "
            + "--message mine");

        Assert.Equal("mine", story.Last.Message);
        Assert.NotNull(story.Last.Limitation);
    }

    private static TaskStatusInfo Ended(
        string state, string reason, string resources = "cpus:1;mem:64")
    {
        var story = new TaskStory([TaskStory.Aware])
            .Launch(task => task with { Resources = TestFramework.ResourcesOf(resources) })
            .Advance(TaskStory.UntilRunning);
        Force(story, state, reason);
        return story.Last;
    }

    private static void Force(TaskStory story, string state, string reason, string task = "t") =>
        story.Cluster.Act(
            $"tasks force task({task}) {state} --reason {reason} --follow-capabilities=false");

    private static TaskStory Group(bool shares)
    {
        var story = new TaskStory([]);
        var offer = story.Framework.Offers.First(offer => offer.AgentId == story.AgentId);
        story.Framework.Accept(offer, new OfferOperation
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = new()
                {
                    Type = ExecutorInfoType.Default,
                    ExecutorId = new("e"),
                    FrameworkId = story.Framework.Id,
                    Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
                },
                TaskGroup = new()
                {
                    Tasks =
                    [
                        .. new[] { "a", "b" }.Select(id => TestFramework.TaskOf(offer, id) with
                        {
                            Container = new()
                            {
                                Type = ContainerInfoType.Mesos,
                                LinuxInfo = new() { ShareCgroups = shares },
                            },
                        }),
                    ],
                },
            },
        });
        story.Advance(TaskStory.UntilRunning);
        story.Clear();
        return story;
    }
}
