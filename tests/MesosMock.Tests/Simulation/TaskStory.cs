using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>A test fixture with one framework and its task <c>t</c> on the first of two agents. The
/// task stages at once, starts after 1 s, runs after 101 s and finishes after 201 s.</summary>
internal sealed class TaskStory
{
    public const FrameworkInfoCapabilityType Aware = FrameworkInfoCapabilityType.PartitionAware;
    public const FrameworkInfoCapabilityType Killing = FrameworkInfoCapabilityType.TaskKillingState;
    public const double UntilStarting = 2;
    public const double UntilRunning = 102;

    public TaskStory(
        FrameworkInfoCapabilityType[] capabilities,
        bool acknowledges = true,
        bool checkpoint = true,
        ClusterOptions? options = null)
    {
        Cluster = new(options ?? Options());
        Framework = Cluster.Subscribe(TestCluster.InfoOf("demo", null, capabilities) with
        {
            Checkpoint = checkpoint,
            FailoverTimeout = 1e6,
        });
        Framework.Acknowledges = acknowledges;
    }

    /// <summary>The custom executor <c>e</c>.</summary>
    public static ExecutorInfo CustomExecutor => new()
    {
        ExecutorId = new("e"),
        Command = new() { Value = "./executor" },
        Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
    };

    /// <summary>Changes a task so that it runs under the fixture's custom executor.</summary>
    public static TaskInfo WithExecutor(TaskInfo task) =>
        task with { Command = null, Executor = CustomExecutor };

    public TestCluster Cluster { get; }

    public TestFramework Framework { get; }

    public AgentId AgentId => Cluster.AgentId(0);

    public Agent Agent => Cluster.Simulator.AgentTable[0];

    public TaskStatusInfo Last => Framework.Updates.Last();

    public IEnumerable<TaskState> States => Framework.Updates.Select(status => status.State);

    public ClusterTask Task => Framework.Record.Tasks.Find(new("t"))
        ?? throw new InvalidOperationException("t is not tracked");

    public static ClusterOptions Options(CapacityMode capacity = CapacityMode.Infinite) =>
        TestCluster.Options(agents: 2, capacity: capacity) with
        {
            TaskState = new()
            {
                SendTaskStaging = false,
                DelayTaskNextState = DurationDistribution.Constant(TimeSpan.FromSeconds(100)),
            },
        };

    /// <summary>The usual options with <c>--http_command_executor</c> on all agents.</summary>
    public static ClusterOptions OverHttp() => Options() with
    {
        Agents = [.. Options().Agents.Select(one => one with { HasHttpCommandExecutor = true })],
    };

    /// <summary>Launches the fixture's task, after an optional change to its TaskInfo.</summary>
    public TaskStory Launch(Func<TaskInfo, TaskInfo>? change = null)
    {
        var offer = Framework.Offers.Last(offer => offer.AgentId == AgentId);
        var task = TestFramework.TaskOf(offer, "t");
        Framework.Accept(offer, TestFramework.LaunchOf(change is null ? task : change(task)));
        return this;
    }

    public TaskStory Advance(double seconds)
    {
        Cluster.Advance(seconds);
        return this;
    }

    public void Apply(Command command) => Cluster.Apply(command);

    public void Lose() => Apply(new Command.LoseAgent(AgentId, "health check timed out"));

    public void Return() => Apply(new Command.ReturnAgent(AgentId));

    public void Break() => Apply(new Command.BreakAgent(AgentId));

    public void Drain(bool markGone = false, TimeSpan? grace = null) =>
        Apply(new Command.DrainAgent(AgentId, grace, markGone));

    /// <summary>Discards the output so far, so that later output can be checked on its
    /// own.</summary>
    public void Clear()
    {
        Framework.Events.Clear();
        Cluster.Effects.Clear();
    }

    public void Reconcile(bool withAgent = true, string taskId = "t") => Framework.Call(new Call
    {
        Type = CallType.Reconcile,
        Reconcile = new()
        {
            Tasks = [new() { TaskId = new(taskId), AgentId = withAgent ? AgentId : null }],
        },
    });

    /// <summary>Resubscribes the framework on a new event stream.</summary>
    public TestFramework Resubscribe() => Cluster.Subscribe(
        Framework.Record.Info with { Id = Framework.Id });

    /// <summary>Asserts that none of the first agent's resources are allocated without a
    /// holder.</summary>
    public void AssertAllFree()
    {
        while (Agent.Offers.First is { } offer)
        {
            Cluster.Simulator.Offers.Rescind(offer);
        }

        Assert.Equal(Agent.Total, Agent.Unallocated);
    }

    public Instant Now => Cluster.Now;
}
