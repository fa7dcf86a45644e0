using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// What status updates say about containers: ids, processes and addresses
/// (src/slave/slave.cpp, Slave::statusUpdate and Slave::_statusUpdate).
/// </summary>
internal sealed class Containers(Simulator simulator)
{
    /// <summary>The number of container addresses in named networks: 172.18.0.0 to 172.31.255.255,
    /// without the first two.</summary>
    private const int NamedAddressesMax = (14 * 256 * 256) - 3;

    /// <summary>The number of container addresses on the Docker bridge: 172.17.0.0/16, without the
    /// first two and the last.</summary>
    private const int BridgedAddressesMax = (256 * 256) - 3;

    /// <summary>The first host number; the two lower addresses are those of the network and its
    /// gateway.</summary>
    private const int FirstHost = 2;

    // The names of the random draws for container ids.
    private const string ExecutorIdRule = "executor_container";
    private const string TaskIdRule = "container";

    private int _namedAddresses;

    /// <summary>The id that the container of a new executor gets with its first task.</summary>
    public string NextExecutorId(ClusterTask first)
    {
        var rule = first.Executor is null ? TaskIdRule : ExecutorIdRule;
        return simulator.Random.UuidText(rule, first.Subject, first.IdUse);
    }

    /// <summary>The ContainerStatus for a task's status update with the given state.</summary>
    public ContainerStatus GetOrCreate(ClusterTask task, TaskState state)
    {
        task.Container ??= CreateFor(task);
        var container = task.Container;
        if (task.Executor is { IsDefault: true })
        {
            // The default executor reports TASK_STARTING before it launches the container, and the
            // terminal state when the container is gone. The container status then has only the
            // container id (src/launcher/default_executor.cpp, _launchGroup and waited).
            return state == TaskState.Starting || state.IsTerminal()
                ? new() { ContainerId = container.ContainerId }
                : container;
        }

        // The executor reports the container's address only while the task runs
        // (src/docker/executor.cpp, launchTask and taskHealthUpdated).
        return IsDockerTask(task) && state != TaskState.Running
            ? container with { NetworkInfos = task.Agent.HostNetwork }
            : container;
    }

    /// <summary>Makes up the id and the addresses that the container of a saved task lacks. Both
    /// are optional (include/mesos/mesos.proto, ContainerStatus).</summary>
    public ContainerStatus Complete(ContainerStatus saved, ClusterTask task)
    {
        var networks = saved.NetworkInfos;
        if (saved.ContainerId is not null && !networks.IsEmpty && networks.All(HasAddress))
        {
            return saved;
        }

        var madeUp = CreateFor(task);
        return saved with
        {
            ContainerId = saved.ContainerId ?? madeUp.ContainerId,
            NetworkInfos = networks.IsEmpty ? madeUp.NetworkInfos : [.. networks.Select(Fill)],
        };

        NetworkInfo Fill(NetworkInfo network)
        {
            if (HasAddress(network))
            {
                return network;
            }

            var namesake = madeUp.NetworkInfos.FirstOrDefault(other => other.Name == network.Name);
            return network with { IpAddresses = (namesake ?? madeUp.NetworkInfos[0]).IpAddresses };
        }
    }

    /// <summary>Whether the Docker executor runs a task. A custom executor runs the tasks in its
    /// container itself, and a task group has no Docker containers.</summary>
    public static bool IsDockerTask(ClusterTask task) =>
        task.Info.Container is { Type: ContainerInfoType.Docker } && task.Executor is null;

    /// <summary>
    /// Ends all tasks of an executor if a report about one of them means that the agent destroyed
    /// their container. Returns whether it does.
    /// </summary>
    public bool TryDestroy(ClusterTask task, TaskStatusInfo report)
    {
        if (task.Executor is not { } executor
            || !TaskReasons.IsOfContainer(report)
            || !executor.LiveTasks.Contains(task))
        {
            return false;
        }

        // An executor that has started a task can no longer fail to launch.
        if (TaskReasons.IsOfLaunch(report) && executor.LiveTasks.Exists(HasStarted))
        {
            return false;
        }

        executor.Termination = report;
        simulator.Executors.Destroy(executor);
        return true;
    }

    private static bool HasStarted(ClusterTask task) => task.Stage >= TaskStage.Starting;

    /// <summary>Whether Docker made the container of a task's executor.</summary>
    public static bool IsInDocker(ClusterTask task)
    {
        var container = task.Executor is null ? task.Info.Container : task.Executor.Info.Container;
        return container is { Type: ContainerInfoType.Docker };
    }

    private ContainerStatus CreateFor(ClusterTask task)
    {
        task.Agent.Counters?.CountContainers(task);
        if (task.Executor is not { } executor)
        {
            var container = MakeTaskContainer(task);
            if (IsDockerTask(task))
            {
                return container with { NetworkInfos = DockerNetwork(task) };
            }

            var networks = NamedNetworks(task.Info.Container) ?? task.Agent.HostNetwork;
            return container with { NetworkInfos = networks };
        }

        if (executor.Container is null)
        {
            var info = executor.Info.Container;
            executor.Container = Make(task, info, ExecutorIdRule, "executor_process") with
            {
                NetworkInfos = NamedNetworks(info) ?? task.Agent.HostNetwork,
            };
        }

        if (!executor.IsDefault)
        {
            return executor.Container;
        }

        // src/launcher/default_executor.cpp, _launchGroup: a container nested in the executor's.
        var nested = MakeTaskContainer(task);
        return nested with
        {
            ContainerId = nested.ContainerId! with { Parent = executor.Container.ContainerId },
            NetworkInfos = NamedNetworks(task.Info.Container) ?? executor.Container.NetworkInfos,
        };
    }

    /// <summary>A new container; only the Mesos containerizer reports a process id.</summary>
    private ContainerStatus MakeTaskContainer(ClusterTask task) =>
        Make(task, task.Info.Container, TaskIdRule, "executor_pid");

    private ContainerStatus Make(
        ClusterTask task, ContainerInfo? info, string idRule, string processRule) => new()
        {
            ContainerId = new()
            {
                Value = simulator.Random.UuidText(idRule, task.Subject, task.IdUse),
            },
            ExecutorPid = info is { Type: ContainerInfoType.Docker }
                ? null
                : ProcessOf(simulator.Random.Bits(processRule, task.Subject, task.IdUse)),
        };

    /// <summary>Turns random bits into a process id from 1000 to 31999.</summary>
    public static uint ProcessOf(ulong bits) => 1000 + (uint)(bits % 31_000);

    /// <summary>
    /// The named networks that a container of the Mesos containerizer joins, each with an address;
    /// null if there are none. One without a name means the host's network
    /// (src/slave/containerizer/mesos/isolators/network/cni/cni.cpp, status).
    /// </summary>
    private Repeated<NetworkInfo>? NamedNetworks(ContainerInfo? info)
    {
        if (info is not { Type: ContainerInfoType.Mesos } || !info.NetworkInfos.Any(HasName))
        {
            return null;
        }

        return [.. info.NetworkInfos.Where(HasName).Select(WithNextAddress)];
    }

    private NetworkInfo WithNextAddress(NetworkInfo network) => network with
    {
        IpAddresses =
        [
            new() { Protocol = NetworkInfoProtocol.IPv4, IpAddress = NextNamedAddress() },
        ],
    };

    private static bool HasAddress(NetworkInfo network) =>
        network.IpAddresses.Any(address => address.IpAddress is not null);

    private static bool HasName(NetworkInfo network) => network.Name is not null;

    /// <summary>
    /// The network of a Docker task: the first network in its ContainerInfo, with the address that
    /// Docker assigned (src/docker/executor.cpp, launchTask), or the host's network.
    /// </summary>
    private Repeated<NetworkInfo> DockerNetwork(ClusterTask task)
    {
        var info = task.Info.Container!; // a Docker task has one
        var mode = DockerNetworks.ModeOf(info);
        if (!DockerNetworks.HasAddress(mode))
        {
            return task.Agent.HostNetwork;
        }

        var address = mode == DockerNetworks.Bridge
            ? NextBridgedAddress(task.Agent)
            : NextNamedAddress();
        var network = info.NetworkInfos.IsEmpty ? new NetworkInfo() : info.NetworkInfos[0];
        return [network with { IpAddresses = [new() { IpAddress = address }] }];
    }

    /// <summary>The next container address in a named network. These networks span agents, so it is
    /// unique in the cluster.</summary>
    private string NextNamedAddress()
    {
        var host = FirstHost + (_namedAddresses % NamedAddressesMax);
        _namedAddresses++;
        return $"172.{18 + (host >> 16)}.{(host >> 8) & 255}.{host & 255}";
    }

    /// <summary>The next container address on an agent's Docker bridge. Each agent has its own
    /// bridge, so addresses repeat across agents.</summary>
    private static string NextBridgedAddress(Agent agent)
    {
        var host = FirstHost + (agent.BridgedContainers % BridgedAddressesMax);
        agent.BridgedContainers++;
        return $"172.17.{host >> 8}.{host & 255}";
    }
}

internal static class DockerNetworks
{
    public const string Host = "host";

    public const string Bridge = "bridge";

    private const string None = "none";

    /// <summary>Whether containers get an address; containers in another container's network do
    /// not.</summary>
    public static bool HasAddress(string mode) => mode is not (Host or None)
        && !mode.StartsWith("container:", StringComparison.Ordinal);

    /// <summary>
    /// The network of a container as <c>docker run --net</c> gets it; a parameter <c>net</c> wins
    /// (src/docker/docker.cpp, Docker::RunOptions::create).
    /// </summary>
    public static string ModeOf(ContainerInfo container)
    {
        foreach (var parameter in container.Docker?.Parameters ?? [])
        {
            if (parameter.Key is "net" or "network")
            {
                return parameter.Value;
            }
        }

        return container.Docker?.Network switch
        {
            ContainerInfoDockerInfoNetwork.Bridge => Bridge,
            ContainerInfoDockerInfoNetwork.None => None,
            ContainerInfoDockerInfoNetwork.User when !container.NetworkInfos.IsEmpty =>
                container.NetworkInfos[0].Name ?? Host,
            _ => Host,
        };
    }
}
