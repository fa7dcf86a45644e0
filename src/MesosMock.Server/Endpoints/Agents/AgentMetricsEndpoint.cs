using MesosMock.Protocol.V1;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary><c>/metrics/snapshot</c> of an agent (src/slave/metrics.cpp).</summary>
internal sealed class AgentMetricsEndpoint(EndpointServices services)
{
    public async Task HandleAsync(HttpContext context)
    {
        if (MetricsSnapshotEndpoint.FindProblem(context) is { } problem)
        {
            await PlainResponse.SendText(context, StatusCodes.Status400BadRequest, problem);
            return;
        }

        var agent = await AgentReader.ReadAsync(services, context);
        await JsonResponse.SendObjectAsync(context, (ref json) =>
        {
            foreach (var (prefix, name, value) in MetricGroup.Sort(AgentMetrics.Collect(agent)))
            {
                json.Key(prefix, name);
                json.Number(value);
            }
        });
    }
}

/// <summary>An agent's metrics, and those of the computer that the mock runs on.</summary>
internal static class AgentMetrics
{
    // src/slave/constants.hpp: DEFAULT_FETCHER_CACHE_SIZE.
    private const double FetcherCacheBytes = 2L * 1024 * 1024 * 1024;

    private static readonly (string Name, TaskState State)[] LivingStates =
    [
        ("tasks_staging", TaskState.Staging), ("tasks_starting", TaskState.Starting),
        ("tasks_running", TaskState.Running), ("tasks_killing", TaskState.Killing),
    ];

    private static readonly (string Name, TaskState State)[] EndStates =
    [
        ("tasks_finished", TaskState.Finished), ("tasks_failed", TaskState.Failed),
        ("tasks_killed", TaskState.Killed), ("tasks_lost", TaskState.Lost),
        ("tasks_gone", TaskState.Gone),
    ];

    // These metrics count things that never happen in the mock.
    private static readonly string[] Zeros =
    [
        "container_launch_errors", "executors_terminating",
        "invalid_framework_messages", "invalid_status_updates", "recovery_errors",
        "valid_framework_messages",
    ];

    public static IEnumerable<MetricGroup> Collect(AgentProcessView agent)
    {
        var executors = agent.Frameworks.SelectMany(framework => framework.Executors)
            .Where(executor => !executor.IsCompleted).ToArray();
        var liveTasks = executors.SelectMany(executor => executor.Tasks)
            .Where(task => task.IsLive).ToLookup(task => task.State);
        var livingCounts = LivingStates.Select(
            metric => (metric.Name, (double)liveTasks[metric.State].Count()));
        var endCounts = EndStates.Select(
            metric => (metric.Name, (double)agent.Ends.GetValueOrDefault(metric.State)));
        var total = agent.Agent.Total;
        var used = agent.Used;
        (string Name, double Value)[] values =
        [
            ("uptime_secs", (agent.Now - agent.StartedAt).TotalSeconds),
            ("registered", agent.IsConnected ? 1 : 0),
            ("frameworks_active", agent.Frameworks.Count(framework => !framework.IsCompleted)),
            ("valid_status_updates", agent.Updates),
            ("executors_registering", executors.Count(IsRegistering)),
            ("executors_running",
                executors.Count(executor => executor.IsRunning && !IsRegistering(executor))),
            ("executors_terminated", agent.ExecutorsEnded),
            ("executors_preempted", agent.ExecutorsPreempted),
            ("executor_directory_max_allowed_age_secs", TimeSpan.FromDays(7).TotalSeconds),
            .. livingCounts,
            .. endCounts,
            .. Zeros.Select(name => (name, 0.0)),
            .. ResourceMetrics("", total.NonRevocable, used.NonRevocable),
            .. ResourceMetrics("_revocable", total.Revocable, used.Revocable),
        ];
        var own = values.Select(
            metric => MetricGroup.Of(WireNames.AgentMetrics + metric.Name, metric.Value));
        var components = ComponentMetrics(agent)
            .Select(metric => MetricGroup.Of(metric.Name, metric.Value));
        return own.Concat(components).Concat(HostMetrics.Read());
    }

    /// <summary>The metrics of an agent's containerizer, garbage collector and so on.</summary>
    private static (string Name, double Value)[] ComponentMetrics(AgentProcessView agent) =>
    [
        ("containerizer/fetcher/cache_size_total_bytes", FetcherCacheBytes),
        ("containerizer/fetcher/cache_size_used_bytes", 0),
        ("containerizer/fetcher/task_fetches_failed", agent.FetchesFailed),
        ("containerizer/fetcher/task_fetches_succeeded", agent.Fetches),
        ("containerizer/mesos/container_destroy_errors", 0),
        ("containerizer/mesos/provisioner/remove_container_errors", 0),
        ("gc/path_removals_failed", 0),
        ("gc/path_removals_pending", agent.Frameworks.Sum(PathsToRemove)),
        ("gc/path_removals_succeeded", 0),
        ("resource_provider_manager/subscribed", 0),
    ];

    /// <summary>
    /// Counts the folders to garbage-collect: those of each ended executor run, its executor and
    /// its framework, doubled with checkpointing (src/slave/slave.cpp, Slave::removeExecutor and
    /// Slave::removeFramework).
    /// </summary>
    private static int PathsToRemove(AgentFrameworkView framework)
    {
        var paths = framework.Executors.Sum(CountEndedFolders);
        if (framework.IsCompleted)
        {
            paths++;
        }

        return framework.Info.Checkpoint ? 2 * paths : paths;
    }

    private static int CountEndedFolders(AgentExecutorView executor)
    {
        if (!executor.IsCommand)
        {
            const int ExecutorAndItsOnlyRun = 2;
            return executor.IsCompleted ? ExecutorAndItsOnlyRun : 0;
        }

        // A command executor has one run for each task.
        var runFolders = executor.Tasks.Count(task => !task.IsKept);
        var executorFolders = executor.IsCompleted ? 1 : 0;
        return executorFolders + runFolders;
    }

    private static bool IsRegistering(AgentExecutorView executor) =>
        executor.IsRunning && executor.Tasks.Count > 0
        && executor.Tasks.All(task => task.IsQueued || task.HasEnded);

    private static IEnumerable<(string Name, double Value)> ResourceMetrics(
        string kind, ResourcesView all, ResourcesView inUse)
    {
        foreach (var name in new[] { "cpus", "gpus", "mem", "disk" })
        {
            var total = all.Scalar(name);
            var used = inUse.Scalar(name);
            yield return ($"{name}{kind}_total", total);
            yield return ($"{name}{kind}_used", used);
            yield return ($"{name}{kind}_percent", total > 0 ? used / total : 0);
        }
    }
}
