using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>
/// The frameworks and tasks that the first master inherits from an earlier master, as agents report
/// them when they re-register (src/master/master.cpp, Master::__reregisterSlave and
/// recoverFramework).
/// </summary>
internal sealed class Inheritance(Simulator simulator)
{
    private readonly Dictionary<(FrameworkId, AgentId, ExecutorId), ExecutorInfo> _executors = [];

    // Tasks from a saved state whose agents have not registered yet.
    private readonly Dictionary<AgentId, List<TaskRecord>> _waitingTasks = [];

    // The agents' dynamic reservations and volumes.
    private readonly Dictionary<AgentId, ResourceSet> _checkpointed = [];

    private readonly List<ClusterTask> _onVolumes = [];

    /// <summary>The inherited tasks that have a persistent volume, in the order of their arrival.
    /// </summary>
    public IReadOnlyList<ClusterTask> OnVolumes => _onVolumes;

    /// <summary>Loads a part of a saved state. Agents and frameworks come no later than their
    /// tasks. The resources of an agent are only its dynamic reservations and volumes.</summary>
    public void Take(GetStateResponse state)
    {
        foreach (var saved in state.GetAgents?.Agents ?? [])
        {
            var id = saved.AgentInfo.Id ?? default;
            _checkpointed[id] = ResourceSet.FromWire(saved.TotalResources);
            if (simulator.AgentTable.TryFindRegistered(id, out var agent))
            {
                OnRegistered(agent);
            }
        }

        foreach (var framework in state.GetFrameworks?.Frameworks ?? [])
        {
            AddFramework(framework.FrameworkInfo);
        }

        foreach (var executor in state.GetExecutors?.Executors ?? [])
        {
            var info = executor.ExecutorInfo;
            _executors[(info.FrameworkId ?? default, executor.AgentId, info.ExecutorId)] = info;
        }

        foreach (var task in state.GetTasks?.Tasks ?? [])
        {
            if (simulator.AgentTable.TryFindRegistered(task.AgentId, out var agent))
            {
                AddTask(task, agent);
            }
            else
            {
                _waitingTasks.TryAdd(task.AgentId, []);
                _waitingTasks[task.AgentId].Add(task);
            }
        }
    }

    /// <summary>Adds the saved state's tasks for an agent that has just registered.</summary>
    public void OnRegistered(Agent agent)
    {
        if (_checkpointed.Count > 0 && _checkpointed.Remove(agent.Id, out var kept))
        {
            Restore(kept, agent);
        }

        if (_waitingTasks.Count > 0 && _waitingTasks.Remove(agent.Id, out var tasks))
        {
            foreach (var task in tasks)
            {
                AddTask(task, agent);
            }
        }
    }

    private void Restore(ResourceSet kept, Agent agent)
    {
        var source = CheckpointedResources.SourceOf(kept);
        if (simulator.Allocator.IsFree(agent, source))
        {
            simulator.Allocator.ConvertFree(agent, source, kept);
        }
        else
        {
            simulator.Warn($"The reservations of agent {agent.Id.Value} are left out: it has no "
                + "room for them");
        }
    }

    private void AddFramework(FrameworkInfo info)
    {
        if (info.Id is not { } id || simulator.FrameworkTable.Known.Contains(id))
        {
            return;
        }

        var framework = new Framework(id, info, registeredAt: default)
        {
            IsRecovered = true,
            IsCopied = true,
        };
        simulator.FrameworkTable.Add(framework);
        RoleSubscriptions.Apply(simulator, framework, suppressed: [], constraints: null);
        simulator.Note(framework, $"Recovered framework {id.Value} ({info.Name})");
        simulator.OperatorStreams?.Publish(OperatorEvents.FrameworkAdded(framework));
    }

    private void AddTask(TaskRecord record, Agent agent)
    {
        if (!simulator.FrameworkTable.TryFind(record.FrameworkId, out var framework)
            || framework.Tasks.Contains(record.TaskId))
        {
            return;
        }

        var role = RoleOf(record, framework);
        if (FindFree(record.Resources, role, agent, ResourceSet.Empty) is not { } resources)
        {
            simulator.Warn($"Task {record.TaskId.Value} is left out: agent {agent.Id.Value} has no "
                + "room for it");
            return;
        }

        var executor = record.ExecutorId is { Value.Length: > 0 } executorId
            ? GetOrAddExecutor(framework, agent, executorId, role, resources)
            : null;
        var task = new ClusterTask
        {
            Info = InfoOf(record, agent, executor, ToRefinedWire(resources, role)),
            Framework = framework,
            Agent = agent,
            Role = role,
            ResourcesView = new(resources),
            Executor = executor,
            LaunchedAt = simulator.Now,
            IsInherited = true,
            Subject = DeterministicRandom.Subject(framework.Info.Name, record.TaskId.Value),
            IdUse = 0,
        };
        task.HasTwin = simulator.Journal.TaskNames.TakeLabel(task.Info);
        var lastStatus = record.Statuses.IsEmpty ? null : record.Statuses[^1];
        simulator.TaskLifecycle.Inherit(task, lastStatus);
        if (!resources.PersistentVolumes.IsEmpty
            || executor is { Resources.PersistentVolumes.IsEmpty: false })
        {
            _onVolumes.Add(task);
        }

        if (executor is { IsDefault: true })
        {
            // A saved state does not record task groups. Most default executors run only one, so
            // all tasks of the executor are treated as one group.
            ClusterTask[] group = [.. executor.LiveTasks];
            foreach (var member in group)
            {
                member.Group = group;
            }
        }
    }

    private static string RoleOf(TaskRecord record, Framework framework)
    {
        if (!record.Resources.IsEmpty && record.Resources[0].AllocationInfo?.Role is { } role)
        {
            return role;
        }

        return framework.Roles.Count > 0 ? framework.Roles[0].Role : RoleNames.Star;
    }

    private static Repeated<Resource> ToRefinedWire(ResourceSet resources, string role) =>
        resources.ToWire(new ResourceFormat(role, HasRefinement: true));

    private Executor GetOrAddExecutor(
        Framework framework, Agent agent, ExecutorId id, string role, ResourceSet ofTask)
    {
        if (framework.Executors.TryGet((agent.Id, id), out var running))
        {
            return running;
        }

        var info = _executors.GetValueOrDefault((framework.Id, agent.Id, id))
            ?? new() { ExecutorId = id, FrameworkId = framework.Id };
        var resources = FindFree(info.Resources, role, agent, ofTask.NonShared);
        if (resources is null)
        {
            simulator.Warn($"The resources of executor {id.Value} are left out: agent "
                + $"{agent.Id.Value} has no room for them");
            resources = ResourceSet.Empty;
        }

        var executor = new Executor
        {
            Framework = framework,
            Agent = agent,
            Info = info with { Resources = ToRefinedWire(resources, role) },
            Role = role,
            Resources = resources,
        };
        Executors.Add(executor);
        simulator.Metrics.Use(role, resources, sign: 1);
        simulator.Allocator.Take(framework, role, agent, resources);
        return executor;
    }

    /// <summary>
    /// Finds free resources on the agent for a task from a saved state. Saved totals do not show
    /// which part is reserved, so any amount not free as unreserved is taken from the role's
    /// reservations. The promised resources are not taken yet, but do not count as free.
    /// </summary>
    private ResourceSet? FindFree(
        Repeated<Resource> wanted, string role, Agent agent, ResourceSet promised)
    {
        var found = ResourceSet.Empty;
        foreach (var resource in wanted)
        {
            if (FindNextFree(resource, promised.Add(found), role, agent) is not { } next)
            {
                return null;
            }

            found = found.Add(next);
        }

        return found;
    }

    /// <summary>Finds one more free resource besides those found; null if there is none.</summary>
    private ResourceSet? FindNextFree(Resource wanted, ResourceSet found, string role, Agent agent)
    {
        var given = ResourceSet.FromWire([wanted]);
        if (simulator.Allocator.IsFree(agent, found.Add(given)))
        {
            return given;
        }

        var reserved = ResourceSet.FromWire([wanted with { Role = role, Reservations = [] }]);
        if (simulator.Allocator.IsFree(agent, found.Add(reserved)))
        {
            return reserved;
        }

        if (given.Items is [var sum] && sum.Key.IsUnreserved)
        {
            var freeForRole = agent.Unallocated.Subtract(found).AllocatableTo(role);
            return Gather(sum, freeForRole);
        }

        return null;
    }

    /// <summary>Collects a resource amount from several reservations; null if they do not have
    /// enough.</summary>
    private static ResourceSet? Gather(ResourceItem sum, ResourceSet free)
    {
        List<ResourceItem> parts = [];
        var missing = sum;
        var reservedFirst = free.Reserved.Add(free.Unreserved);
        foreach (var item in reservedFirst.Named(sum.Key.Name).Items)
        {
            if (missing.IsEmpty)
            {
                break;
            }

            var wouldSplitExclusive = item.Key.IsExclusive && item.Amount > missing.Amount;
            if (item.Key.Kind != sum.Key.Kind || wouldSplitExclusive)
            {
                continue;
            }

            var stillMissing = missing.Subtract(item);

            // ResourceItem has no intersection method, so the covered part is computed by
            // subtraction.
            var coveredByItem = stillMissing.IsEmpty ? missing : missing.Subtract(stillMissing);
            parts.Add(coveredByItem with { Key = item.Key });
            missing = stillMissing;
        }

        return missing.IsEmpty ? ResourceSet.Of(parts) : null;
    }

    private static TaskInfo InfoOf(
        TaskRecord record, Agent agent, Executor? executor, Repeated<Resource> resources) => new()
        {
            Name = record.Name,
            TaskId = record.TaskId,
            AgentId = agent.Id,
            Resources = resources,
            Executor = executor?.Info,
            Command = executor is null ? new() { User = record.User } : null,
            Labels = record.Labels,
            Discovery = record.Discovery,
            Container = record.Container,
            HealthCheck = record.HealthCheck,
            KillPolicy = record.KillPolicy,
            Limits = [.. record.Limits.AsSpan().ToArray().Select(
                limit => new TaskInfoLimitsEntry(limit.Key, limit.Value))],
        };
}
