using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>What an agent reports about a container that exceeded its resources.</summary>
internal static class ContainerLimits
{
    private const long Megabyte = 1 << 20;

    private const long PageSize = 4096;

    private static readonly string[] Units = ["B", "KB", "MB", "GB", "TB"];

    /// <summary>
    /// Whether a task of a group has limits of its own. Otherwise they are those of the executor
    /// with all of its tasks (include/mesos/v1/mesos.proto, LinuxInfo.share_cgroups).
    /// </summary>
    public static bool HasOwnLimits(ClusterTask task) =>
        task.Executor is { IsDefault: true }
        && task.Info.Container?.LinuxInfo?.ShareCgroups is false;

    /// <summary>The status message for an exceeded container limit, and the resources of
    /// `limitation`.</summary>
    /// <param name="task">A task in the container.</param>
    /// <param name="reason">One of the three reasons for a limit.</param>
    public static (string Message, Repeated<Resource> Resources) Of(
        ClusterTask task, TaskStatusReason reason) => reason switch
        {
            TaskStatusReason.ContainerLimitationMemory => Memory(task),
            TaskStatusReason.ContainerLimitationDisk => Disk(task),
            _ => Ports(task),
        };

    /// <summary>
    /// The message and resources for an exceeded memory limit
    /// (src/slave/containerizer/mesos/isolators/cgroups/subsystems/memory.cpp, oomWaited).
    /// </summary>
    private static (string Message, Repeated<Resource> Resources) Memory(ClusterTask task)
    {
        var limitBytes = MemoryOf(task) * Megabyte / FixedPoint.One;
        var wholePages = limitBytes / PageSize;
        var bytes = wholePages * PageSize;
        var size = Print(bytes);
        var message = $"Memory limit exceeded: Requested: {size} Maximum Used: {size}\n\n"
            + $"MEMORY STATISTICS: \n{Statistics(bytes)}\n";
        var memory = new Resource
        {
            Name = "mem",
            Type = ValueKind.Scalar,
            Scalar = new((double)bytes / Megabyte),
        };
        return (message, [memory]);
    }

    /// <summary>The message and resources for an exceeded disk quota
    /// (src/slave/containerizer/mesos/isolators/posix/disk.cpp, _collect).</summary>
    private static (string Message, Repeated<Resource> Resources) Disk(ClusterTask task)
    {
        var quota = ResourceSet.Sum(ResourcesOf(task).Select(
            resources => resources.Subtract(resources.PersistentVolumes).Named("disk")));

        var bytes = (quota.Scalar("disk") ?? 0) * Megabyte / FixedPoint.One;
        return (
            $"Disk usage ({Print(bytes + Megabyte)}) exceeds quota ({Print(bytes)})",
            quota.ToWire(new ResourceFormat(task.Role, HasRefinement: true)));
    }

    /// <summary>The message and resources for a task that listens on an unallocated port
    /// (src/slave/containerizer/mesos/isolators/network/ports.cpp, processListeners).</summary>
    private static (string Message, Repeated<Resource> Resources) Ports(ClusterTask task)
    {
        var port = 8080ul;
        while (HasPort(task, port))
        {
            port++;
        }

        var id = task.Container?.ContainerId;
        var name = id?.Parent is { } parent ? $"{parent.Value}.{id.Value}" : id?.Value;
        return (
            $"Container {name} is listening on unallocated port(s): [{port}-{port}]",
            [PortResource(port)]);
    }

    private static bool HasPort(ClusterTask task, ulong port)
    {
        var wanted = ResourceSet.FromWire([PortResource(port)]);
        return ResourcesOf(task).Any(resources => resources.Contains(wanted));
    }

    private static Resource PortResource(ulong port) => new()
    {
        Name = "ports",
        Type = ValueKind.Ranges,
        Ranges = new() { Range = [new() { Begin = port, End = port }] },
    };

    /// <summary>The container's resources: those of its executor and of all tasks in it.</summary>
    private static IEnumerable<ResourceSet> ResourcesOf(ClusterTask task)
    {
        var executor = task.Executor;
        if (executor is null || HasOwnLimits(task))
        {
            return [task.Resources];
        }

        var taskResources = TasksIn(executor, task).Select(member => member.Resources);
        return taskResources.Prepend(executor.Resources);
    }

    private static long MemoryOf(ClusterTask task)
    {
        if (task.Executor is not { } executor)
        {
            return LimitOf(task) + CommandExecutor.Mem;
        }

        if (HasOwnLimits(task))
        {
            return LimitOf(task);
        }

        var executorMemory = executor.Resources.Scalar("mem") ?? 0;
        return executorMemory + TasksIn(executor, task).Sum(LimitOf);
    }

    private static List<ClusterTask> TasksIn(Executor executor, ClusterTask task) =>
        executor.LiveTasks.Contains(task) ? executor.LiveTasks : [task, .. executor.LiveTasks];

    /// <summary>The task's memory limit if that is finite, or else its memory request.</summary>
    private static long LimitOf(ClusterTask task)
    {
        foreach (var limit in task.Info.Limits)
        {
            if (limit.Key == "mem" && limit.Value.Value is >= 0 and < double.PositiveInfinity)
            {
                return FixedPoint.FromDouble(limit.Value.Value);
            }
        }

        return task.Resources.Scalar("mem") ?? 0;
    }

    /// <summary>Simulated contents of the cgroup file `memory.stat` for a container with one
    /// process.</summary>
    private static string Statistics(long bytes)
    {
        var pages = bytes / PageSize;
        (string Name, long Value)[] figures =
        [
            ("cache", 0), ("rss", bytes), ("rss_huge", 0), ("shmem", 0), ("mapped_file", 0),
            ("dirty", 0), ("writeback", 0), ("pgpgin", pages), ("pgpgout", 0), ("pgfault", pages),
            ("pgmajfault", 0), ("inactive_anon", 0), ("active_anon", bytes), ("inactive_file", 0),
            ("active_file", 0), ("unevictable", 0),
        ];
        var own = string.Concat(figures.Select(one => $"{one.Name} {one.Value}\n"));
        var totals = string.Concat(figures.Select(one => $"total_{one.Name} {one.Value}\n"));
        return $"{own}hierarchical_memory_limit {bytes}\n{totals}";
    }

    /// <summary>Prints a size in the largest unit that loses no precision
    /// (stout/bytes.hpp).</summary>
    private static string Print(long bytes)
    {
        var unit = 0;
        while (bytes > 0 && bytes % 1024 == 0 && unit < Units.Length - 1)
        {
            bytes /= 1024;
            unit++;
        }

        return $"{bytes}{Units[unit]}";
    }
}
