using MesosMock.Protocol.V1;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary><c>/containers</c> (src/slave/http.cpp, Http::__containers).</summary>
internal sealed class ContainersEndpoint(EndpointServices services)
{
    private const string WrongFilter = "Supported query parameters are container_id only,"
        + " framework_id only, or executor_id and framework_id only";

    public async Task HandleAsync(HttpContext context)
    {
        var query = RequestQuery.Of(context);
        var container = query["container_id"];
        var framework = query["framework_id"];
        var executor = query["executor_id"];
        var hasFrameworkOrExecutor = framework is not null || executor is not null;
        var mixesFilters = container is not null && hasFrameworkOrExecutor;
        var lacksFramework = executor is not null && framework is null;
        if (mixesFilters || lacksFramework)
        {
            await PlainResponse.SendText(context, StatusCodes.Status400BadRequest, WrongFilter);
            return;
        }

        var agent = await AgentReader.ReadAsync(services, context);
        var wanted = ExecutorUsage.Running(agent)
            .Where(running => container is null || running.ContainerId == container)
            .Where(running => framework is null || running.FrameworkId.Value == framework)
            .Where(running => executor is null || running.Id.Value == executor);
        await JsonResponse.SendObjectsAsync(context, wanted, (running, ref json) =>
        {
            Json.Member("container_id"u8, running.ContainerId, ref json);
            ExecutorUsage.WriteMembers(running, agent.Now, ref json);
            json.Name("status"u8);
            SortedJson.Write(ExecutorUsage.StatusOf(running), ref json);
        });
    }
}

/// <summary>
/// <c>/monitor/statistics</c> (src/slave/http.cpp, Http::_statistics). Differs from Mesos, which
/// answers two requests a second and lets more wait.
/// </summary>
internal sealed class StatisticsEndpoint(EndpointServices services)
{
    public async Task HandleAsync(HttpContext context)
    {
        var agent = await AgentReader.ReadAsync(services, context);
        await JsonResponse.SendObjectsAsync(
            context,
            ExecutorUsage.Running(agent).Where(ExecutorUsage.HasStatistics),
            (executor, ref json) => ExecutorUsage.WriteMembers(executor, agent.Now, ref json));
    }
}

/// <summary>
/// The resource usage of executors: drawn from the seed, and growing with simulated time. An agent
/// with the default isolators reports the same fields of <c>ResourceStatistics</c>.
/// </summary>
internal static class ExecutorUsage
{
    private const long Megabyte = 1 << 20;
    private const uint ExecutorProcesses = 1;

    // The share of CPU time that is system time.
    private const double SystemShare = 0.2;

    public static IEnumerable<AgentExecutorView> Running(AgentProcessView agent) =>
        agent.Frameworks.SelectMany(framework => framework.Executors)
            .Where(executor => executor.IsRunning);

    /// <summary>
    /// Docker cannot report the usage of a container that it has not started, for example while it
    /// pulls the image (src/slave/containerizer/docker.cpp, DockerContainerizerProcess::usage).
    /// </summary>
    public static bool HasStatistics(AgentExecutorView executor) =>
        executor.Container is not null || !IsDocker(executor);

    /// <summary>Writes a container's owner and resource usage, with keys in alphabetical
    /// order.</summary>
    public static void WriteMembers(AgentExecutorView executor, Instant now, ref JsonOutput json)
    {
        Json.Member("executor_id"u8, executor.Id.Value, ref json);
        Json.Member("executor_name"u8, executor.Info.Name ?? "", ref json);
        Json.Member("framework_id"u8, executor.FrameworkId.Value, ref json);
        Json.Member("source"u8, executor.Info.Source ?? "", ref json);
        if (HasStatistics(executor))
        {
            json.Name("statistics"u8);
            SortedJson.Write(Of(executor, now), ref json);
        }
    }

    /// <summary>
    /// The status of the executor's own container, regardless of nested containers. Docker reports
    /// only the container's ID (src/slave/containerizer/docker.cpp,
    /// DockerContainerizerProcess::status).
    /// </summary>
    public static ContainerStatus StatusOf(AgentExecutorView executor)
    {
        if (executor.Container is null || IsDocker(executor))
        {
            return new() { ContainerId = new() { Value = executor.ContainerId } };
        }

        return WithNamedNetworks(executor.Container);
    }

    /// <summary>
    /// A container as its containerizer knows it. The agent adds the host's address to updates only
    /// (src/slave/containerizer/mesos/isolators/network/cni/cni.cpp, status).
    /// </summary>
    public static ContainerStatus WithNamedNetworks(ContainerStatus status) => status with
    {
        NetworkInfos = [.. status.NetworkInfos.Where(network => network.Name is not null)],
    };

    public static ResourceStatistics Of(AgentExecutorView executor, Instant now)
    {
        var limits = AgentSideModel.AllocatedTo(executor).ToLookup(
            resource => resource.Name, resource => resource.Scalar?.Value ?? 0);
        var cpus = limits["cpus"].Sum();
        var mem = limits["mem"].Sum();
        var seconds = executor.Tasks.Sum(task => BusySeconds(task, now));
        var usedMem = executor.Tasks.Where(task => task is { IsQueued: false, IsLive: true })
            .Sum(task => task.MemoryShare * task.Task.Resources.Mem);
        return new()
        {
            Timestamp = now.UnixSeconds,
            Processes = ExecutorProcesses + (uint)executor.Tasks.Count(task => task.IsLive),
            CpusUserTimeSecs = Math.Round(seconds * (1 - SystemShare), 2),
            CpusSystemTimeSecs = Math.Round(seconds * SystemShare, 2),
            CpusLimit = cpus,
            CpusSoftLimit = cpus,
            MemLimitBytes = (ulong)(mem * Megabyte),
            MemSoftLimitBytes = (ulong)(mem * Megabyte),
            MemTotalBytes = (ulong)(usedMem * Megabyte),
            MemRssBytes = (ulong)(usedMem * Megabyte),
        };
    }

    private static bool IsDocker(AgentExecutorView executor) =>
        executor.Info.Container?.Type == ContainerInfoType.Docker;

    /// <summary>The CPU time that a task has used since it started running; the value only
    /// grows.</summary>
    private static double BusySeconds(AgentTaskView task, Instant now)
    {
        if (task.ReachedAt(TaskState.Running) is not { } start)
        {
            return 0;
        }

        var end = now;
        if (task.HasEnded)
        {
            end = task.ReachedAt(task.State) ?? start;
        }

        var runningSeconds = Math.Max(0, (end - start).TotalSeconds);
        return runningSeconds * task.CpuShare * task.Task.Resources.Cpus;
    }
}
