using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// LAUNCH: each task is launched on its own; a refused one does not affect the others
/// (src/master/master.cpp, Master::_accept).
/// </summary>
internal static class LaunchOperation
{
    public static void Apply(
        OfferOperationLaunch launch, OfferedResources grant, Simulator simulator)
    {
        var context = new LaunchContext(grant, isGroup: false);
        foreach (var task in launch.TaskInfos)
        {
            Launch(WithDefaults(task, grant), context, grant, simulator);
        }
    }

    private static void Launch(
        TaskInfo task, LaunchContext context, OfferedResources grant, Simulator simulator)
    {
        var framework = grant.Framework;
        if (Caller.Of(framework, simulator).RefuseLaunch(task, framework) is { } unauthorized)
        {
            TaskErrors.Send(
                task, TaskStatusReason.TaskUnauthorized, unauthorized, framework, simulator);
            return;
        }

        var invalid = TaskValidation.FindRefusal(task, context);
        TaskErrors.NoteInvalid([task], invalid, simulator);
        var refusal = invalid?.Text
            ?? FaultInjector.Refuse(simulator.Faults.Launches, framework, task);
        if (refusal is null && EmulatedErrors.Draw(task, grant, simulator))
        {
            refusal = TaskStatusFactory.EmulatedError;
        }

        if (refusal is not null)
        {
            TaskErrors.Send(
                task, TaskStatusReason.TaskInvalid, refusal, grant.Framework, simulator);
            return;
        }

        if (TaskLauncher.IsDropped(task, grant, simulator))
        {
            return;
        }

        var executor = task.Executor is { } info
            ? TaskLauncher.GetOrAddExecutor(info, grant, simulator)
            : null;
        grant.Framework.Metrics.CountOperation(OfferOperationType.Launch);
        var launched = TaskLauncher.Launch(task, executor, grant, simulator);
        if (!FaultInjector.Intercepts(simulator.Faults.Launches, launched))
        {
            simulator.TaskLifecycle.Begin(launched);
        }
    }

    /// <summary>
    /// Fills in what a master fills in: the framework id of an executor, and the type of a health
    /// check if only one is possible (src/master/master.cpp, Master::accept).
    /// </summary>
    private static TaskInfo WithDefaults(TaskInfo task, OfferedResources grant)
    {
        if (task.Executor is { FrameworkId: null } executor)
        {
            task = task with { Executor = executor with { FrameworkId = grant.Framework.Id } };
        }

        return task.HealthCheck is { Type: null } check
            ? task with { HealthCheck = WithType(check) }
            : task;
    }

    private static HealthCheck WithType(HealthCheck check) => (check.Command, check.Http) switch
    {
        (not null, null) => check with { Type = HealthCheckType.Command },
        (null, not null) => check with { Type = HealthCheckType.Http },
        _ => check,
    };
}

/// <summary>Carries out a LAUNCH_GROUP, which launches all tasks of the group or none
/// (src/master/master.cpp, Master::_accept).</summary>
internal static class LaunchGroupOperation
{
    public static void Apply(
        OfferOperationLaunchGroup launch, OfferedResources grant, Simulator simulator)
    {
        var group = WithDefaults(launch);
        var caller = Caller.Of(grant.Framework, simulator);
        if (caller.RefuseLaunch(group.TaskGroup, grant.Framework) is { } unauthorized)
        {
            TaskErrors.SendAll(
                group.TaskGroup.Tasks, TaskStatusReason.TaskGroupUnauthorized, unauthorized, grant,
                simulator);
            return;
        }

        var context = new LaunchContext(grant, isGroup: true);
        var invalid = TaskGroupValidation.FindRefusal(group.TaskGroup, group.Executor, context);
        if (invalid is not null)
        {
            var copies = group.TaskGroup.Tasks.Count;
            invalid = invalid with { Text = invalid.Text.Map(why => CallLimits.Cut(why, copies)) };
        }

        TaskErrors.NoteInvalid(group.TaskGroup.Tasks.AsSpan(), invalid, simulator);
        var tasks = group.TaskGroup.Tasks;
        var refusal =
            invalid?.Text ?? RefuseAny(tasks, RefuseByFault) ?? RefuseAny(tasks, DrawError);
        if (refusal is null)
        {
            Launch(group, grant, simulator);
        }
        else
        {
            TaskErrors.SendAll(tasks, TaskStatusReason.TaskGroupInvalid, refusal, grant, simulator);
        }

        string? RefuseByFault(TaskInfo task) =>
            FaultInjector.Refuse(simulator.Faults.Launches, grant.Framework, task);

        string? DrawError(TaskInfo task) =>
            EmulatedErrors.Draw(task, grant, simulator) ? TaskStatusFactory.EmulatedError : null;
    }

    private static string? RefuseAny(Repeated<TaskInfo> tasks, Func<TaskInfo, string?> refuse) =>
        Errors.First(tasks, task =>
            refuse(task) is { } why ? $"Task '{task.TaskId.Value}' is invalid: {why}" : null);

    private static void Launch(
        OfferOperationLaunchGroup launch, OfferedResources grant, Simulator simulator)
    {
        // A group goes to the agent in one message, so if one task is lost, all are.
        if (launch.TaskGroup.Tasks.Any(task => TaskLauncher.IsDropped(task, grant, simulator)))
        {
            return;
        }

        var executor = TaskLauncher.GetOrAddExecutor(launch.Executor, grant, simulator);
        var members = new List<ClusterTask>(launch.TaskGroup.Tasks.Count);
        grant.Framework.Metrics.CountOperation(OfferOperationType.LaunchGroup);
        foreach (var task in launch.TaskGroup.Tasks)
        {
            members.Add(TaskLauncher.Launch(task, executor, grant, simulator));
        }

        foreach (var member in members)
        {
            member.Group = members;
            if (!FaultInjector.Intercepts(simulator.Faults.Launches, member))
            {
                simulator.TaskLifecycle.Begin(member);
            }
        }
    }

    /// <summary>A task without its own executor gets the group's.</summary>
    private static OfferOperationLaunchGroup WithDefaults(OfferOperationLaunchGroup launch)
    {
        var tasks = launch.TaskGroup.Tasks.Select(
            task => task.Executor is null ? task with { Executor = launch.Executor } : task);
        return launch with { TaskGroup = launch.TaskGroup with { Tasks = [.. tasks] } };
    }
}

/// <summary>What the validation of a launch may know of the cluster.</summary>
/// <param name="grant">The resources of the call.</param>
/// <param name="isGroup">Whether the launch is a task group. A group needs a copy of a shared
/// volume for each of its tasks: a shortcoming of Mesos (src/master/master.cpp,
/// Master::_accept).</param>
internal sealed class LaunchContext(OfferedResources grant, bool isGroup) : ITaskValidationContext
{
    public FrameworkId FrameworkId => grant.Framework.Id;

    public AgentId AgentId => grant.Agent.Id;

    public string Role => grant.Role;

    public ResourceSet Available => isGroup ? grant.Remaining : grant.RemainingForTask;

    public ResourceSet AgentTotal => grant.Agent.Total;

    public string PrintAvailable() => grant.PrintForRefusal(Available);

    public bool HasTask(TaskId taskId) => grant.Framework.Tasks.Contains(taskId);

    public bool HasUnreachableTask(TaskId taskId) =>
        grant.Framework.UnreachableTasks.Contains(taskId);

    public ExecutorInfo? FindExecutor(ExecutorId executorId) =>
        grant.Framework.Executors.Find((grant.Agent.Id, executorId))?.Info;

    public IEnumerable<ContainerInfo?> ContainersUnder(ExecutorId executorId) =>
        grant.Agent.Tasks
            .Where(task => task.Framework == grant.Framework && task.Executor?.Id == executorId)
            .Select(task => task.Info.Container);
}

/// <summary>The tasks of a LAUNCH or LAUNCH_GROUP; none if its body is missing.</summary>
internal static class LaunchedTasks
{
    public static Repeated<TaskInfo> Of(OfferOperation operation) => operation.Type switch
    {
        OfferOperationType.Launch => operation.Launch?.TaskInfos ?? [],
        OfferOperationType.LaunchGroup => operation.LaunchGroup?.TaskGroup.Tasks ?? [],
        _ => [],
    };

    /// <summary>The tasks of all operations. LINQ for a single operation makes a task's life in the
    /// simulator 12 % slower (benchmark TaskLife, one task for each ACCEPT).</summary>
    public static Repeated<TaskInfo> Of(Repeated<OfferOperation> operations) =>
        operations is [var only] ? Of(only) : operations.SelectMany(one => Of(one)).ToRepeated();
}

/// <summary>Adds valid tasks to the agent (src/master/master.cpp, Master::addTask).</summary>
internal static class TaskLauncher
{
    public static ClusterTask Launch(
        TaskInfo info, Executor? executor, OfferedResources grant, Simulator simulator)
    {
        var task = RecordOf(info, executor, grant, simulator);
        simulator.TaskIdentities.Add(task);
        task.IdUse = simulator.TaskIdUses.Next(task.Subject);
        grant.Use(task.Resources);
        grant.Result.Add(task.Label);
        executor?.LiveTasks.Add(task);
        simulator.TaskRules.Apply(task, simulator);
        ReplaceOnAgent(task, simulator);
        simulator.Tasks.Add(task);
        return task;
    }

    /// <summary>Whether a fault loses the launch on its way to the agent.</summary>
    public static bool IsDropped(TaskInfo info, OfferedResources grant, Simulator simulator) =>
        simulator.Faults.Launches is { } faults
        && FaultInjector.DropsLaunch(faults, RecordOf(info, executor: null, grant, simulator));

    /// <summary>Creates the record of a task without adding it to any list.</summary>
    public static ClusterTask RecordOf(
        TaskInfo info, Executor? executor, OfferedResources grant, Simulator simulator)
    {
        var (sharedInfo, resources) = grant.Framework.LastLaunch.Deduplicate(info, grant.Agent);
        var task = new ClusterTask
        {
            Info = sharedInfo,
            Framework = grant.Framework,
            Agent = grant.Agent,
            Role = grant.Role,
            ResourcesView = resources,
            Executor = executor,
            LaunchedAt = simulator.Now,
            Subject = DeterministicRandom.Subject(grant.Framework.Info.Name, info.TaskId.Value),
            IdUse = 0,
            HasTwin = simulator.Journal.TaskNames.TakeLabel(info),
        };
        simulator.TaskIdentities.Prepare(task);
        return task;
    }

    /// <summary>Finds the executor of a task, or starts it on the agent.</summary>
    public static Executor GetOrAddExecutor(
        ExecutorInfo info, OfferedResources grant, Simulator simulator)
    {
        if (grant.Framework.Executors.TryGet((grant.Agent.Id, info.ExecutorId), out var running))
        {
            return running;
        }

        var executor = new Executor
        {
            Framework = grant.Framework,
            Agent = grant.Agent,
            Info = info,
            Role = grant.Role,
            Resources = ResourceSet.FromWire(info.Resources),
        };
        grant.Use(executor.Resources);
        Executors.Add(executor);
        simulator.Metrics.Use(executor.Role, executor.Resources, sign: 1);
        return executor;
    }

    /// <summary>Replaces an old task with the same id that the agent may still have, although the
    /// master lost and forgot it.</summary>
    private static void ReplaceOnAgent(ClusterTask task, Simulator simulator)
    {
        var key = (task.Framework.Id, task.Id);
        if (task.Agent.Tasks.TryGet(key, out var forgotten))
        {
            simulator.TaskLifecycle.Stop(forgotten);
            simulator.StatusUpdateManager.Drop(forgotten);
        }

        task.Agent.Tasks.Add(key, task);
    }
}

/// <summary>Sends TASK_ERROR for tasks that a master refuses to launch, and so never
/// tracks.</summary>
internal static class TaskErrors
{
    /// <summary>Reports a failed validation to the linter; does nothing if it passed.</summary>
    public static void NoteInvalid(
        ReadOnlySpan<TaskInfo> tasks, MasterRefusal? refusal, Simulator simulator)
    {
        if (refusal is null)
        {
            return;
        }

        foreach (var task in tasks)
        {
            simulator.Observers.OnTaskInvalid(task, refusal);
        }
    }

    public static void SendAll(
        Repeated<TaskInfo> tasks,
        TaskStatusReason reason,
        ErrorText message,
        OfferedResources grant,
        Simulator simulator)
    {
        foreach (var task in tasks)
        {
            Send(task, reason, message, grant.Framework, simulator);
        }
    }

    public static void Send(
        TaskInfo task, TaskStatusReason reason, ErrorText message, Framework framework,
        Simulator simulator)
    {
        simulator.Tasks.Ends.Refused++;
        SendWithState(task, TaskState.Error, reason, message, framework, simulator);
    }

    public static void SendWithState(
        TaskInfo task, TaskState state, TaskStatusReason reason, ErrorText message,
        Framework framework, Simulator simulator)
    {
        framework.RefusedLaunch = new(task.TaskId, message.Kept, framework.Id, simulator.Now)
        {
            TaskName = task.Name,
            Reason = reason,
            LaunchesBefore = framework.Launches,
        };
        if (simulator.AgentTable.TryFind(task.AgentId, out var agent))
        {
            agent.RefusedLaunch = framework.RefusedLaunch;
        }

        var status = simulator.Statuses.FromMaster(
            task.TaskId, task.AgentId, state, reason, message.Sent);
        if (message.Kept != message.Sent)
        {
            status = status with { KeptMessage = message.Kept };
        }

        simulator.Metrics.CountEnd(status);
        simulator.SendUpdate(framework, status);
    }
}

/// <summary>Valid launches that are refused by a random draw.</summary>
internal static class EmulatedErrors
{
    /// <summary>Counts a launch attempt, and decides at random whether it is refused.</summary>
    public static bool Draw(TaskInfo task, OfferedResources grant, Simulator simulator)
    {
        var ratio = simulator.Ratios.RatioTaskError;
        if (ratio <= 0)
        {
            return false;
        }

        // Tasks are numbered only when they are launched. Refused launches are counted separately,
        // or every retry would get the same random draw.
        var subject = simulator.TaskIdentities.SubjectOfLaunch(grant.Framework, task);
        var attempt = simulator.LaunchErrorCounts.Next(subject);
        var isRefused = simulator.Random.Uniform("error", subject, attempt) < ratio;
        if (isRefused)
        {
            simulator.FailureSources.BeforeRefusal(task, grant);
        }

        return isRefused;
    }
}

/// <summary>Carries out RESERVE, UNRESERVE, CREATE, DESTROY, GROW_VOLUME, SHRINK_VOLUME,
/// CREATE_DISK and DESTROY_DISK (src/master/master.cpp, Master::_accept).</summary>
internal static class ResourceOperation
{
    public static void Apply(OfferOperation operation, OfferedResources grant, Simulator simulator)
    {
        if (OperationValidation.Validate(operation, ContextOf(grant)) is { } invalid)
        {
            simulator.Operations.RefuseInvalid(
                grant.Framework, operation, $"{invalid}; on agent {grant.Agent.Description}");
            return;
        }

        var caller = Caller.Of(grant.Framework, simulator);
        if (caller.RefuseOperation(operation, grant.Role) is { } unauthorized)
        {
            simulator.Operations.RefuseInvalid(grant.Framework, operation, unauthorized);
            return;
        }

        if (operation is { Type: OfferOperationType.Destroy, Destroy: { } destroy })
        {
            RescindVolumes(ResourceSet.FromWire(destroy.Volumes), grant.Agent, simulator);
        }

        if (Refuse(operation, grant) is { } refusal)
        {
            var wanted = operation.Reserve?.Resources ?? operation.Create?.Volumes ?? [];
            var shortfall =
                NeededResources.DescribeShortfall(ResourceSet.FromWire(wanted), grant.Remaining);
            simulator.Operations.RefuseInvalid(grant.Framework, operation, refusal, shortfall);
            return;
        }

        Convert(operation, grant, simulator);
        grant.AddApplied(WireResources.Upgrade(operation, grant.Role));
    }

    private static OperationValidationContext ContextOf(OfferedResources grant) => new()
    {
        Framework = grant.Framework.Info,
        Principal = grant.Framework.Info.Principal,
        OfferRole = grant.Role,
        Checkpointed = grant.Agent.Total.Reserved,
        Used = [.. grant.Agent.Used],
    };

    private static string? Refuse(OfferOperation operation, OfferedResources grant)
    {
        var (_, error) = ResourceConversions.Apply(grant.Remaining, operation, grant.Role);
        return (error, operation.Type) switch
        {
            (null, _) => null,
            (_, OfferOperationType.GrowVolume) => $"Invalid GROW_VOLUME operation: {error}",
            (_, OfferOperationType.ShrinkVolume) => $"Invalid SHRINK_VOLUME operation: {error}",
            _ => error,
        };
    }

    private static void Convert(
        OfferOperation operation, OfferedResources grant, Simulator simulator)
    {
        var isForLater = operation.Type
            is OfferOperationType.GrowVolume or OfferOperationType.ShrinkVolume;
        foreach (var conversion in ResourceConversions.Of(operation))
        {
            simulator.Allocator.Convert(grant.Agent, conversion.Consumed, conversion.Converted);
            if (isForLater)
            {
                grant.ConvertForLater(conversion.Consumed, conversion.Converted);
            }
            else
            {
                grant.Convert(conversion.Consumed, conversion.Converted);
            }
        }
    }

    /// <summary>Rescinds the offers that contain a destroyed volume.</summary>
    private static void RescindVolumes(ResourceSet volumes, Agent agent, Simulator simulator)
    {
        foreach (var offer in agent.Offers.ToArray())
        {
            if (HoldsAny(offer.Resources, volumes))
            {
                simulator.Offers.Rescind(offer);
            }
        }
    }

    private static bool HoldsAny(ResourceSet resources, ResourceSet volumes) =>
        volumes.Items.ToArray().Any(volume => resources.Contains(ResourceSet.Of(volume)));
}
