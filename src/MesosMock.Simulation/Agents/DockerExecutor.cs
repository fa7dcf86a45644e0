using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>Tasks that pass the master's validation but that the Docker executor cannot run
/// (src/docker/executor.cpp, launchTask).</summary>
internal static class DockerExecutor
{
    /// <summary>Fails a task at its start if the Docker executor cannot run it. Returns whether it
    /// did.</summary>
    public static bool TryRefuse(ClusterTask task, Simulator simulator)
    {
        if (task.Info.Container is not { } container || !Containers.IsDockerTask(task))
        {
            return false;
        }

        if (Refuse(task, container) is { } refusal)
        {
            simulator.TaskLifecycle.End(task, simulator.Statuses.FromExecutor(
                task, TaskState.Failed, $"Failed to create docker run options: {refusal}"));
            return true;
        }

        if (task.Info.Check is null)
        {
            return false;
        }

        // The Docker executor starts the container, then aborts: it does not support a task's check
        // (launchCheck).
        simulator.StatusUpdateManager.Report(
            task, simulator.Statuses.FromExecutor(task, TaskState.Running));
        simulator.TaskLifecycle.End(task, simulator.Statuses.ExecutorTerminated(task));
        return true;
    }

    /// <summary>Why Docker cannot run a task's container, checked in the order of
    /// src/docker/docker.cpp, Docker::RunOptions::create.</summary>
    private static string? Refuse(ClusterTask task, ContainerInfo container)
    {
        var docker = container.Docker;
        var isUser = docker?.Network == ContainerInfoDockerInfoNetwork.User;
        var isHost = docker?.Network is null or ContainerInfoDockerInfoNetwork.Host;
        if (isUser && RefuseUserNetwork(container.NetworkInfos) is { } refusal)
        {
            return refusal;
        }

        if (isHost && container.Hostname is not null)
        {
            return "Unable to set hostname with host network mode";
        }

        if (docker is null || docker.PortMappings.IsEmpty)
        {
            return null;
        }

        return RefusePorts(task, docker, isHost);
    }

    private static string? RefuseUserNetwork(Repeated<NetworkInfo> networks)
    {
        if (networks.IsEmpty)
        {
            return "No network info found in container info";
        }

        if (networks.Count > 1)
        {
            return "Only a single network can be defined in Docker run";
        }

        return networks[0].Name is null ? "No network name found in network info" : null;
    }

    private static string? RefusePorts(
        ClusterTask task, ContainerInfoDockerInfo docker, bool isHost)
    {
        if (isHost || docker.Network == ContainerInfoDockerInfoNetwork.None)
        {
            return "Port mappings are only supported for bridge and user-defined networks";
        }

        var ranges = task.Info.Resources.Where(resource => resource.Name == "ports")
            .SelectMany(resource => resource.Ranges?.Range ?? []).ToArray();
        if (ranges.Length == 0)
        {
            return "Port mappings require port resources";
        }

        return docker.PortMappings.Select(mapping => mapping.HostPort)
            .Where(port => !ranges.Any(range => range.Begin <= port && port <= range.End))
            .Select(port => $"Port [{port}] not included in resources")
            .FirstOrDefault();
    }
}
