using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The volumes of real tasks. They are symbolic links in sandboxes, as at an agent without mount
/// namespaces (src/slave/containerizer/mesos/isolators/filesystem/posix.cpp, and
/// volume/sandbox_path.cpp).
/// </summary>
internal sealed class SandboxVolumes(Simulator simulator)
{
    private readonly List<PersistentVolume> _persistent = [];

    /// <summary>Whether a container's volume can be emulated with a symbolic link.</summary>
    public static bool IsLinkable(Volume volume)
    {
        var hasSourcePath = volume.Source?.SandboxPath is not null
            || volume.Source?.HostPath is not null
            || volume.HostPath is not null;
        return hasSourcePath && !volume.ContainerPath.StartsWith('/');
    }

    /// <summary>Links the volumes that a task and its executor ask for, before the task is
    /// started.</summary>
    /// <returns>The targets of the volumes' links.</returns>
    public List<VolumeTarget> Link(ClusterTask task)
    {
        var targets = new List<VolumeTarget>();
        var parent = ProcessLaunch.ExecutorSandboxOf(task, simulator);
        var sandbox = ProcessLaunch.SandboxOf(task, simulator);
        if (task.Executor is { } executor)
        {
            targets.AddRange(LinkPersistentVolumes(task.Agent, executor.Info.Resources, parent));
            targets.AddRange(LinkContainerVolumes(executor.Info.Container, parent, parent));
        }

        targets.AddRange(LinkPersistentVolumes(task.Agent, task.Info.Resources, sandbox));
        if (task.Executor is null or { IsDefault: true })
        {
            targets.AddRange(LinkContainerVolumes(task.Info.Container, sandbox, parent));
        }

        var isNested = sandbox != parent;
        if (isNested)
        {
            // src/launcher/default_executor.cpp, __launchGroup.
            simulator.Emit(new Effect.LinkDirectory($"{parent}/tasks/{task.Id.Value}", sandbox));
        }

        return targets;
    }

    /// <summary>Deletes the data of persistent volumes that were destroyed.</summary>
    public void DeleteDestroyed() => _persistent.RemoveAll(DeleteIfDestroyed);

    private bool DeleteIfDestroyed(PersistentVolume volume)
    {
        // Move the volume to the agent's successor, since a host keeps its disk when its agent gets
        // a new id.
        if (volume.Agent.IsReplaced)
        {
            var listener = volume.Agent.Listener;
            volume.Agent = simulator.AgentTable.All.Last(agent => agent.Listener == listener);
        }

        var areResourcesUnchanged = ReferenceEquals(volume.SeenIn, volume.Agent.Total);
        if (areResourcesUnchanged)
        {
            return false;
        }

        volume.SeenIn = volume.Agent.Total;
        var resources = volume.Agent.Total.ToWire(ResourceFormat.Unallocated);
        if (resources.Any(resource => DirectoryOf(volume.Agent, resource) == volume.Directory))
        {
            return false;
        }

        simulator.Emit(new Effect.DeleteDirectory(volume.Directory));
        return true;
    }

    private List<VolumeTarget> LinkPersistentVolumes(
        Agent agent, Repeated<Resource> resources, string sandbox)
    {
        var targets = new List<VolumeTarget>();
        foreach (var resource in WireResources.Upgrade(resources, RoleNames.Star))
        {
            if (resource.Disk?.Volume is { } volume && DirectoryOf(agent, resource) is { } data)
            {
                if (!_persistent.Exists(known => known.Directory == data))
                {
                    _persistent.Add(new PersistentVolume(data) { Agent = agent });
                }

                simulator.Emit(new Effect.LinkDirectory($"{sandbox}/{volume.ContainerPath}", data));
                targets.Add(new VolumeTarget(data, IsOfHost: false));
            }
        }

        return targets;
    }

    private List<VolumeTarget> LinkContainerVolumes(
        ContainerInfo? container, string sandbox, string parent)
    {
        var targets = new List<VolumeTarget>();
        foreach (var volume in container?.Volumes.Where(IsLinkable) ?? [])
        {
            var source = volume.Source;
            var path = source?.SandboxPath?.Path ?? source?.HostPath?.Path ?? volume.HostPath ?? "";
            var root = source?.SandboxPath?.Type == VolumeSourceSandboxPathType.Parent
                ? parent
                : sandbox;
            var target = path.StartsWith('/') ? path : $"{root}/{path}";
            simulator.Emit(new Effect.LinkDirectory($"{sandbox}/{volume.ContainerPath}", target));
            var isOfHost = source?.HostPath is not null || path.StartsWith('/');
            targets.Add(new VolumeTarget(isOfHost ? path : target, isOfHost));
        }

        return targets;
    }

    /// <summary>Where the data of a persistent volume is; null for another resource.</summary>
    private string? DirectoryOf(Agent agent, Resource resource)
    {
        if (resource.Disk?.Persistence?.Id is not { } id || resource.Reservations.IsEmpty)
        {
            return null;
        }

        var host = $"{agent.Listener?.Ip}-{agent.Listener?.Port}";
        var role = resource.Reservations[^1].Role?.Replace('/', ' ');
        return $"{simulator.Options.WorkDirectory}/volumes/{host}/roles/{role}/{id}";
    }

    private sealed record PersistentVolume(string Directory)
    {
        public required Agent Agent { get; set; }

        /// <summary>The agent's resources when it last had this volume.</summary>
        public ResourceSet? SeenIn { get; set; }
    }
}
