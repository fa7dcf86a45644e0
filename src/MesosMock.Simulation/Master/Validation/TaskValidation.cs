using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// A task of LAUNCH and its executor
/// (src/master/validation.cpp, namespace <c>task</c>). The first error wins; the order is Mesos's.
/// </summary>
internal static class TaskValidation
{
    /// <summary>Checks the task, its executor and both against what is available.</summary>
    public static MasterRefusal? FindRefusal(TaskInfo task, ITaskValidationContext context) =>
        ValidateTask(task, context)
        ?? ValidateExecutor(task, context)
        ?? ValidateAvailable(task, context)
        ?? ValidateShareCgroups(task);

    /// <summary>Validates everything in a task except its executor; also used for tasks in
    /// groups.</summary>
    public static MasterRefusal? ValidateTask(TaskInfo task, ITaskValidationContext context)
    {
        if (ValidateIds(task, context) is { } refusal)
        {
            return refusal;
        }

        if (ValidateTimesAndChecks(task) is { } checkError)
        {
            return MasterRefusal.FromError(checkError);
        }

        if (task.Resources.IsEmpty)
        {
            return new MasterRefusal(RefusalKind.NoResources, "Task uses no resources");
        }

        var error = ResourceRules.ValidateUse(task.Resources, context.Role, "Task")
            ?? CommandValidation.Validate(task.Command, "Task's")
            ?? ContainerValidation.Validate(task.Container, "Task's")
            ?? TaskLimitsValidation.Validate(task);
        return MasterRefusal.FromError(error);
    }

    private static MasterRefusal? ValidateIds(TaskInfo task, ITaskValidationContext context)
    {
        if (IdValidation.Validate(task.TaskId.Value) is { } error)
        {
            return MasterRefusal.FromError(error);
        }

        if (context.HasTask(task.TaskId))
        {
            return MasterRefusal.DuplicateTaskId(task.TaskId);
        }

        if (context.HasUnreachableTask(task.TaskId))
        {
            return MasterRefusal.UnreachableTaskId(task.TaskId);
        }

        if (task.AgentId == context.AgentId)
        {
            return null;
        }

        return new MasterRefusal(
            RefusalKind.WrongAgent,
            $"Task uses invalid agent {task.AgentId.Value} while agent"
                + $" {context.AgentId.Value} is expected");
    }

    private static ErrorText? ValidateTimesAndChecks(TaskInfo task) => task switch
    {
        { KillPolicy.GracePeriod.Nanoseconds: < 0 } =>
            "Task's 'kill_policy.grace_period' must be non-negative",
        { MaxCompletionTime.Nanoseconds: < 0 } =>
            "Task's `max_completion_time` must be non-negative",
        { Check: { } check } when CheckValidation.Validate(check) is { } error =>
            error.Map(why => $"Task uses invalid check: {why}"),
        { HealthCheck: { } check } when CheckValidation.Validate(check) is { } error =>
            error.Map(why => $"Task uses invalid health check: {why}"),
        _ => null,
    };

    private static MasterRefusal? ValidateExecutor(TaskInfo task, ITaskValidationContext context)
    {
        var hasBoth = task.Executor is not null && task.Command is not null;
        var hasNeither = task.Executor is null && task.Command is null;
        if (hasBoth || hasNeither)
        {
            return new MasterRefusal(
                RefusalKind.NeedsEitherCommandOrExecutor,
                "Task should have at least one (but not both) of CommandInfo or ExecutorInfo"
                    + " present");
        }

        if (task.Executor is not { } executor)
        {
            return null;
        }

        if (ExecutorValidation.Validate(executor, context) is { } refusal)
        {
            return refusal;
        }

        var error = ValidateCustomExecutor(executor, context.Role)
            ?? ValidateTogether(task, executor, context);
        return MasterRefusal.FromError(error);
    }

    private static string? ValidateCustomExecutor(ExecutorInfo executor, string role)
    {
        if (executor.Type is not (null or ExecutorInfoType.Custom))
        {
            return "'ExecutorInfo.type' must be 'CUSTOM'";
        }

        if (executor.Command is null)
        {
            return "'ExecutorInfo.command' must be set";
        }

        var resources = ResourceSet.FromWire(executor.Resources);
        return resources.Shared.IsEmpty
            ? ExecutorValidation.ValidateShareCgroups(executor)
            : $"Executor resources {resources.Print(role)} should not contain any shared resources";
    }

    private static string? ValidateTogether(
        TaskInfo task, ExecutorInfo executor, ITaskValidationContext context)
    {
        var taskResources = ResourceSet.FromWire(task.Resources);
        var executorResources = ResourceSet.FromWire(executor.Resources);
        if (ResourceRules.HaveOverlap([taskResources, executorResources]))
        {
            // Differs from Mesos, which prints the task's and the executor's resources as JSON
            // here.
            return "There are overlapping resources in the task resources"
                + $" {taskResources.Print(context.Role)} and executor resources"
                + $" {executorResources.Print(context.Role)}";
        }

        return ResourceRules.ValidateTotal(
            taskResources.Add(executorResources), "Task and its executor");
    }

    private static MasterRefusal? ValidateShareCgroups(TaskInfo task)
    {
        if (task.Container?.LinuxInfo is { ShareCgroups: false })
        {
            return MasterRefusal.FromError(
                "Only tasks in a task group may have 'share_cgroups' set to 'false'");
        }

        return null;
    }

    private static MasterRefusal? ValidateAvailable(TaskInfo task, ITaskValidationContext context)
    {
        var needed = new NeededResources(context).Add(task.Resources);
        if (task.Executor is { } executor && context.FindExecutor(executor.ExecutorId) is null)
        {
            needed.Add(executor.Resources);
        }

        if (needed.IsAvailable)
        {
            return null;
        }

        return needed.Refuse(
            $"Total resources {needed} required by task and its executor is more than available"
                + $" {context.PrintAvailable()}");
    }
}

/// <summary>Validates a task's resource limits (src/master/validation.cpp,
/// <c>validateResourceLimits</c>).</summary>
internal static class TaskLimitsValidation
{
    public static string? Validate(TaskInfo task)
    {
        if (task.Limits.IsEmpty)
        {
            return null;
        }

        var limits = task.Limits;
        if (limits.Any(limit => limit.Key is not (ResourceKey.CpusName or ResourceKey.MemName)))
        {
            return "Only cpus and mem may be included in a task's resource limits";
        }

        var resources = ResourceSet.FromWire(task.Resources);
        return ValidateCpus(Limit(task, ResourceKey.CpusName), resources)
            ?? ValidateMem(Limit(task, ResourceKey.MemName), resources);
    }

    private static double? Limit(TaskInfo task, string name) => task.Limits
        .Where(entry => entry.Key == name)
        .Select(entry => (double?)entry.Value.Value)
        .LastOrDefault();

    private static string? ValidateCpus(double? limit, ResourceSet resources)
    {
        if (limit is not { } cpus)
        {
            return null;
        }

        if (resources.Scalar(ResourceKey.CpusName) is not { } requested)
        {
            return "When a CPU limit is specified, a CPU request must also be specified";
        }

        return cpus < FixedPoint.ToDouble(requested)
            ? "The cpu limit must be greater than or equal to the cpu request"
            : null;
    }

    private static string? ValidateMem(double? limit, ResourceSet resources)
    {
        if (limit is not { } mem)
        {
            return null;
        }

        if (resources.Scalar(ResourceKey.MemName) is not { } requested)
        {
            return "When a memory limit is specified, a memory request must also be specified";
        }

        // Mesos compares whole megabytes without a sign, so a limit of -1 or less is a huge one.
        if (mem <= -1)
        {
            return null;
        }

        var requestedMegabytes = requested / FixedPoint.One;
        return Math.Truncate(mem) < requestedMegabytes
            ? "The memory limit must be greater than or equal to the memory request"
            : null;
    }
}

/// <summary>What the simulator knows when a task is launched on accepted offers.</summary>
internal interface ITaskValidationContext
{
    FrameworkId FrameworkId { get; }

    AgentId AgentId { get; }

    string Role { get; }

    /// <summary>The unused rest of the accepted offers.</summary>
    ResourceSet Available { get; }

    /// <summary>All resources of the agent, offered or not.</summary>
    ResourceSet AgentTotal { get; }

    string PrintAvailable() => Available.Print(Role);

    /// <summary>
    /// True if the framework has a task with this id on a registered agent, including terminal ones
    /// that are not acknowledged.
    /// </summary>
    bool HasTask(TaskId taskId);

    /// <summary>True if the framework has an unreachable task with this id.</summary>
    bool HasUnreachableTask(TaskId taskId);

    /// <summary>The framework's executor with this id on this agent, or null.</summary>
    ExecutorInfo? FindExecutor(ExecutorId executorId);

    /// <summary>
    /// The containers of the framework's tasks under the executor on this agent, including
    /// unreachable ones; null stands for a task without container.
    /// </summary>
    IEnumerable<ContainerInfo?> ContainersUnder(ExecutorId executorId);
}
