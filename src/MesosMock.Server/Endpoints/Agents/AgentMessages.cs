using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Agent;

namespace MesosMock.Server.Endpoints;

/// <summary>An agent's workload, as messages of its v1 API (src/slave/http.cpp).</summary>
internal static class AgentMessages
{
    public static GetTasksResponse Tasks(AgentProcessView agent)
    {
        var tasks = AllExecutors(agent).SelectMany(executor => executor.Tasks).ToArray();
        return new()
        {
            QueuedTasks = Records(tasks, task => task is { IsQueued: true, IsLive: true }),
            LaunchedTasks = Records(tasks, task => task is { IsQueued: false, IsLive: true }),
            TerminatedTasks = Records(tasks, task => task.IsTerminated),
            CompletedTasks = Records(tasks, task => task is { IsKept: false, IsTerminated: false }),
        };
    }

    public static GetExecutorsResponse Executors(AgentProcessView agent)
    {
        var active = AllExecutors(agent).Where(executor => !executor.IsCompleted);
        var completed = AllExecutors(agent).Where(executor => executor.IsCompleted);
        return new()
        {
            Executors = [.. active.Select(Describe)],
            CompletedExecutors = [.. completed.Select(Describe)],
        };
    }

    public static GetFrameworksResponse Frameworks(AgentProcessView agent) => new()
    {
        Frameworks =
            [.. agent.Frameworks.Where(framework => !framework.IsCompleted).Select(Describe)],
        CompletedFrameworks =
            [.. agent.Frameworks.Where(framework => framework.IsCompleted).Select(Describe)],
    };

    public static GetAgentResponse Agent(AgentProcessView agent)
    {
        // Unlike a master, an agent answers with a v1 message, which has no `checkpoint`.
        var response = new GetAgentResponse { AgentInfo = agent.Agent.Info };
        if (agent.Drain is not { } drain)
        {
            return response;
        }

        const long NanosecondsPerSecond = 1_000_000_000;
        var startSeconds = (long)drain.StartedAt.UnixSeconds;
        return response with
        {
            DrainConfig = new()
            {
                MaxGracePeriod = drain.MaxGracePeriod?.ToDurationInfo(),
                MarkGone = drain.MarkGone,
            },
            EstimatedDrainStartTime = new TimeInfo(startSeconds * NanosecondsPerSecond),
        };
    }

    /// <summary>The containers of executors, and their nested containers if requested.</summary>
    public static GetContainersResponse Containers(AgentProcessView agent, bool showNested)
    {
        var containers = ExecutorUsage.Running(agent)
            .Select(executor => new GetContainersResponseContainer
            {
                FrameworkId = executor.FrameworkId,
                ExecutorId = executor.Id,
                ExecutorName = executor.Info.Name ?? "",
                ContainerId = new() { Value = executor.ContainerId },
                ContainerStatus = ExecutorUsage.StatusOf(executor),
                ResourceStatistics = ExecutorUsage.Of(executor, agent.Now),
            });
        if (showNested)
        {
            containers = containers.Concat(Nested(agent));
        }

        return new() { Containers = [.. containers] };
    }

    /// <summary>Lists nested containers. Their parent ID appears only in their status
    /// (src/internal/evolve.cpp).</summary>
    private static IEnumerable<GetContainersResponseContainer> Nested(AgentProcessView agent) =>
        from executor in ExecutorUsage.Running(agent)
        from task in executor.Tasks
        where task.IsLive
        let status = task.Container
        where status?.ContainerId?.Parent is not null
        select new GetContainersResponseContainer
        {
            ContainerId = new() { Value = status.ContainerId!.Value }, // it has a parent
            ContainerStatus = ExecutorUsage.WithNamedNetworks(status),
        };

    private static IEnumerable<AgentExecutorView> AllExecutors(AgentProcessView agent) =>
        agent.Frameworks.SelectMany(framework => framework.Executors);

    private static Protocol.Repeated<TaskRecord> Records(
        AgentTaskView[] tasks, Func<AgentTaskView, bool> isWanted) =>
        [.. tasks.Where(isWanted).Select(task => task.Record)];

    private static GetExecutorsResponseExecutor Describe(AgentExecutorView executor) =>
        new() { ExecutorInfo = executor.Record };

    private static GetFrameworksResponseFramework Describe(AgentFrameworkView framework) =>
        new() { FrameworkInfo = framework.Info with { Id = framework.Id } };
}
