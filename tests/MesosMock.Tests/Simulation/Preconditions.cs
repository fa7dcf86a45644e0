using MesosMock.Protocol.V1;
using ExecutorApi = MesosMock.Protocol.V1.Executor;

namespace MesosMock.Tests.Simulation;

/// <summary>
/// What an action needs to succeed, or a fault to fire, beyond a healthy cluster with a task. Each
/// method takes the action's name or the fault's id.
/// </summary>
internal static class Preconditions
{
    public static ClusterOptions OptionsFor(string name, ClusterOptions usual) => name switch
    {
        _ when NeedsProcess(name) => usual with { RunsTasks = true, AgentPort = 5051 },
        _ when NeedsRunningTask(name) => usual.KeepingTasksRunning() with
        {
            TaskState = usual.TaskState with
            {
                DelayTaskStarting = DurationDistribution.Constant(TimeSpan.Zero),
                DelayTaskNextState = DurationDistribution.Constant(TimeSpan.Zero),
            },
        },
        "ratio save" or "expect save" => usual with { HasFile = true },
        "auth.expire" => usual with { HostFlags = [new("authenticate_http_frameworks", "true")] },
        "offer.hoard-pressure" or "resources shortage" =>
            usual with { Capacity = CapacityMode.Finite },
        "tls.expire" => usual with { HasTls = true },
        "zookeeper.away" => usual with { ZooKeeperRelayPort = 2182 },
        "master.follower-lost" or "master.split-brain" =>
            usual with { FollowerPorts = [5060, 5070] },
        _ => usual,
    };

    public static KeyValuePair<string, string>[] ParametersFor(string name) => name switch
    {
        "offer.hoard-pressure" => [new("offer_timeout", "2s")],

        // Limits this fault to ACCEPT: it ends the subscription, so firing on any other call would
        // change the rest of the test.
        "call.stale" => [new("call", "accept")],
        _ => [],
    };

    public static TaskInfo TaskFor(string name, TaskInfo usual) => name switch
    {
        _ when NeedsProcess(name) => TaskStory.WithExecutor(usual),
        "tasks unready" or "tasks ready" => usual with
        {
            Check = new() { Type = CheckInfoType.Tcp, Tcp = new() { Port = 80 } },
        },
        "tasks message" => TaskStory.WithExecutor(usual),

        // These actions target the task's replacement, which they recognize by its name.
        "tasks stick" or "tasks drop" => usual with { Name = "web" },
        _ => usual,
    };

    /// <summary>The actions that must run before the tested action or fault.</summary>
    public static string[] LinesBefore(string name) => name switch
    {
        "agents heal" => ["agents partition all"],
        "agents reactivate" => ["agents deactivate all"],
        "offers release" => ["offers withhold all"],
        "frameworks heal" => ["frameworks no-offers all"],
        "tasks ready" => ["tasks unready all"],
        "tasks healthy" => ["tasks unhealthy all"],
        "tasks resume" => ["tasks pause all"],
        "time resume" or "undo" => ["time pause"],
        "record stop" => ["record start journal.jsonl"],
        "ratio reset" => ["ratio set task_failed=0.5"],
        "fault arm" => ["fault add update.duplicate --armed=false"],
        "fault fire" or "fault disarm" or "fault heal" or "fault list" or "heal" =>
            ["fault add update.duplicate"],
        "messages list" or "messages send" or "messages drop" =>
            ["messages hold all", "offers rescind all"],
        "break step" or "break clear" => ["break event(RESCIND)", "offers rescind all"],
        _ => [],
    };

    /// <summary>Acts as the host of real tasks: each new executor starts and subscribes.</summary>
    public static void StartExecutors(TestCluster cluster)
    {
        foreach (var task in cluster.Simulator.Targets.Tasks(Selector.All))
        {
            if (task.Process is not { Program: not null, Id: null } process)
            {
                continue;
            }

            cluster.Apply(new Command.ProcessStarted(process.Number, 4711));
            cluster.Apply(new Command.Executor(task.Agent.Id, $"executor-{process.Number}", new()
            {
                FrameworkId = task.Framework.Id,
                ExecutorId = TaskStory.CustomExecutor.ExecutorId,
                Type = ExecutorApi.CallType.Subscribe,
                Subscribe = new(),
            }));
        }
    }

    private static bool NeedsRunningTask(string name) =>
        name is "tasks unready" or "tasks ready" or "tasks unhealthy" or "tasks healthy";

    private static bool NeedsProcess(string name) =>
        name is "tasks pause" or "tasks resume" or "tasks disconnect";
}
