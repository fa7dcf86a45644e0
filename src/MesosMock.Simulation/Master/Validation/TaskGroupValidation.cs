using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Validates the tasks of a LAUNCH_GROUP and their executor; one error rejects the whole
/// group (src/master/validation.cpp, namespace <c>task::group</c>).</summary>
internal static class TaskGroupValidation
{
    // src/master/constants.hpp: MIN_CPUS in thousandths, MIN_MEM in megabytes.
    private const long CpusMin = 10;
    private const long MemMin = 32;

    /// <summary>Validates each task of a task group, then the executor, then all
    /// together.</summary>
    /// <returns>
    /// The cause of every task's TASK_ERROR, or null if the group can be launched.
    /// </returns>
    /// <param name="group">The tasks; those without an executor already have the group's.</param>
    /// <param name="executor">The group's executor.</param>
    /// <param name="context">The simulator's state that validation needs.</param>
    public static MasterRefusal? FindRefusal(
        TaskGroupInfo group, ExecutorInfo executor, ITaskValidationContext context)
    {
        var ids = new HashSet<TaskId>();
        foreach (var task in group.Tasks)
        {
            var refusal = TaskValidation.ValidateTask(task, context)
                ?? MasterRefusal.FromError(ValidateGroupMember(task));
            if (refusal is null && !ids.Add(task.TaskId))
            {
                // Differs from Mesos, whose master aborts on a group that uses one id twice.
                refusal = MasterRefusal.DuplicateTaskId(task.TaskId);
            }

            if (refusal is not null)
            {
                var text = refusal.Text.Map(why => $"Task '{task.TaskId.Value}' is invalid: {why}");
                return refusal with { Text = text };
            }
        }

        if (ExecutorValidation.Validate(executor, context) is { } executorRefusal)
        {
            return executorRefusal;
        }

        var executorError = ValidateExecutor(group, executor)
            ?? ValidateExecutorResources(executor)
            ?? ValidateTogether(group, executor, context.Role);
        if (executorError is not null)
        {
            return MasterRefusal.FromError(executorError);
        }

        if (ValidateAvailable(group, executor, context) is { } resourceRefusal)
        {
            return resourceRefusal;
        }

        var cgroupsError = ExecutorValidation.ValidateShareCgroups(executor)
            ?? ValidateShareCgroups(group, executor, context);
        return MasterRefusal.FromError(cgroupsError);
    }

    private static string? ValidateGroupMember(TaskInfo task) => task switch
    {
        { Executor: null } => "'TaskInfo.executor' must be set",
        {
            Container.NetworkInfos.IsEmpty: false,
            HealthCheck.Type: HealthCheckType.Http or HealthCheckType.Tcp,
        } => "HTTP and TCP health checks are not supported for nested containers not"
            + " joining parent's network",
        { Container.Type: ContainerInfoType.Docker } =>
            "Docker ContainerInfo is not supported on the task",
        { Limits.IsEmpty: false } when SharesCgroups(task.Container) =>
            "Resource limits may only be set for tasks within a task group when the"
                + " 'share_cgroups' field is set to 'false'.",
        _ => null,
    };

    private static string? ValidateExecutor(TaskGroupInfo group, ExecutorInfo executor) =>
        executor switch
        {
            { Type: null } => "'ExecutorInfo.type' must be set",
            { Type: ExecutorInfoType.Unknown } => "Unknown executor type",
            { Container.Type: ContainerInfoType.Docker } =>
                "Docker ContainerInfo is not supported on the executor",
            _ => Errors.First(group.Tasks, task => ValidateSameExecutor(task, executor)),
        };

    private static string? ValidateSameExecutor(TaskInfo task, ExecutorInfo executor)
    {
        if (task.Executor is null
            || ReferenceEquals(task.Executor, executor)
            || ExecutorEquality.AreSame(task.Executor, executor))
        {
            return null;
        }

        return $"The `ExecutorInfo` of task '{task.TaskId.Value}' is different from"
            + $" executor '{executor.ExecutorId.Value}'";
    }

    private static string? ValidateExecutorResources(ExecutorInfo executor)
    {
        var id = executor.ExecutorId.Value;
        var resources = ResourceSet.FromWire(executor.Resources);
        var cpus = resources.Scalar(ResourceKey.CpusName);
        if (cpus is null or < CpusMin)
        {
            return $"Executor '{id}' uses less CPUs ({PrintCpus(cpus)})"
                + $" than the minimum required ({PrintCpus(CpusMin)})";
        }

        var mem = resources.Scalar(ResourceKey.MemName) / FixedPoint.One;
        if (mem is null or < MemMin)
        {
            return $"Executor '{id}' uses less memory ({PrintMem(mem)})"
                + $" than the minimum required ({PrintMem(MemMin)})";
        }

        return resources.Scalar(ResourceKey.DiskName) is null
            ? $"Executor '{id}' uses no disk"
            : null;
    }

    private static string PrintCpus(long? thousandths) => thousandths is { } cpus
        ? StreamNumber.Format(FixedPoint.ToDouble(cpus))
        : "None";

    // stout bytes.hpp prints the largest unit that fits exactly.
    private static string PrintMem(long? megabytes) =>
        megabytes switch { null => "None", 0 => "0B", _ => $"{megabytes}MB" };

    private static string? ValidateTogether(
        TaskGroupInfo group, ExecutorInfo executor, string role)
    {
        var tasks = group.Tasks.Select(task => ResourceSet.FromWire(task.Resources)).ToList();
        var executorResources = ResourceSet.FromWire(executor.Resources);
        var total = ResourceSet.Sum(tasks.Prepend(executorResources));
        if (ResourceRules.ValidateTotal(total, "Task group and executor") is { } problem)
        {
            return problem;
        }

        if (!ResourceRules.HaveOverlap([.. tasks, executorResources]))
        {
            return null;
        }

        // Differs from Mesos: it prints the executor's resources as JSON here.
        var taskResources = string.Join(", ", tasks.Select(set => set.Print(role)));
        return "There are overlapping resources in the task group's task resources"
            + $" [ {taskResources} ]"
            + $" and/or executor resources {executorResources.Print(role)}";
    }

    private static MasterRefusal? ValidateAvailable(
        TaskGroupInfo group, ExecutorInfo executor, ITaskValidationContext context)
    {
        var needed = new NeededResources(context);

        // Each addition copies the resource sum so far, so the resources of a role's tasks are
        // added in one batch.
        var tasksByRole = group.Tasks.Where(task => !task.Resources.IsEmpty)
            .GroupBy(task => task.Resources[0].AllocationInfo?.Role ?? context.Role);
        foreach (var tasks in tasksByRole)
        {
            needed.Add([.. tasks.SelectMany(task => task.Resources)]);
        }

        if (context.FindExecutor(executor.ExecutorId) is null)
        {
            needed.Add(executor.Resources);
        }

        if (needed.IsAvailable)
        {
            return null;
        }

        return needed.Refuse(
            $"Total resources {needed} required by task group and its executor are more than"
                + $" available {context.PrintAvailable()}");
    }

    private static string? ValidateShareCgroups(
        TaskGroupInfo group, ExecutorInfo executor, ITaskValidationContext context)
    {
        var containers = group.Tasks.Select(task => task.Container);
        var existing = group.Tasks.IsEmpty ? [] : context.ContainersUnder(executor.ExecutorId);
        var distinctValues = containers.Concat(existing).Select(SharesCgroups).Distinct();
        return distinctValues.Count() > 1
            ? "If set, the value of 'share_cgroups' must be the same for all tasks in each task"
                + " group and under a single executor"
            : null;
    }

    private static bool SharesCgroups(ContainerInfo? container) =>
        container?.LinuxInfo?.ShareCgroups ?? true;
}
