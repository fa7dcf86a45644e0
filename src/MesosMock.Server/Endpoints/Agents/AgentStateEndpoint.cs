using MesosMock.Protocol.V1;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary><c>/state</c> of an agent (src/slave/http.cpp, Http::state).</summary>
internal sealed class AgentStateEndpoint(EndpointServices services)
{
    public async Task HandleAsync(HttpContext context)
    {
        var agent = await AgentReader.ReadAsync(services, context);
        await JsonStream.SendObjectAsync(context, async (_, stream) =>
        {
            stream.Write((ref json) =>
            {
                WriteAgent(agent, ref json);
                WriteResources(agent, ref json);
                WriteFlags(agent, ref json);
            });
            await stream.WriteListAsync(
                "frameworks",
                agent.Frameworks.Where(framework => !framework.IsCompleted),
                AgentSideModel.Write);
            await stream.WriteListAsync(
                "completed_frameworks",
                agent.Frameworks.Where(framework => framework.IsCompleted),
                AgentSideModel.Write);
        });
    }

    private static void WriteAgent(AgentProcessView process, ref JsonOutput json)
    {
        var agent = process.Agent;
        Json.Member("version"u8, process.Options.Version, ref json);
        Json.Member("build_date"u8, MasterBuild.Date, ref json);
        Json.Member("build_time"u8, MasterBuild.Time, ref json);
        Json.Member("build_user"u8, MasterBuild.User, ref json);
        Json.Member("start_time"u8, process.StartedAt.UnixSeconds, ref json);
        Json.Member("id"u8, agent.Id.Value, ref json);
        Json.Member("pid"u8, agent.ProcessId, ref json);
        Json.Member("hostname"u8, agent.Hostname, ref json);
        AgentModel.WriteCapabilities(process.Options, ref json);
        Json.Message("domain"u8, agent.Info.Domain, ref json);
        if (process.Drain is { } drain)
        {
            AgentModel.WriteDrainConfig("drain_config"u8, drain, ref json);
            Json.Integer(
                "estimated_drain_start_time_seconds"u8,
                (long)drain.StartedAt.UnixSeconds,
                ref json);
        }
    }

    private static void WriteResources(AgentProcessView process, ref JsonOutput json)
    {
        // An agent's total leaves out revocable resources; only the master includes them
        // (src/slave/slave.hpp, totalResources).
        var total = process.Agent.Total.NonRevocable;
        ResourceSums.Write("resources"u8, total.ToWire(), ref json);
        AgentModel.WriteReservations(total, ref json);
        AgentModel.WriteFullResources(total, ref json);
        Resource[] allocated =
        [
            .. process.Frameworks.SelectMany(framework => framework.Executors)
                .Where(executor => !executor.IsCompleted)
                .SelectMany(AgentSideModel.AllocatedTo),
        ];
        json.StartObject("reserved_resources_allocated"u8);
        var reservedByRole = allocated.GroupBy(EndpointResources.RoleOf)
            .Where(role => role.Key is not null)
            .OrderBy(role => role.Key, StringComparer.Ordinal);
        foreach (var role in reservedByRole)
        {
            json.Key(role.Key!); // the others are left out above
            ResourceSums.Write([.. role], ref json);
        }

        json.EndObject();
        ResourceSums.Write(
            "unreserved_resources_allocated"u8,
            [.. allocated.Where(resource => EndpointResources.RoleOf(resource) is null)],
            ref json);
        Json.Strings("resource_providers"u8, [], ref json);
        AgentModel.WriteAttributes(process.Agent.Info.Attributes, ref json);
    }

    private void WriteFlags(AgentProcessView process, ref JsonOutput json)
    {
        if (process.IsConnected)
        {
            Json.Member("master_hostname"u8, process.Options.Hostname, ref json);
        }

        Json.Optional("external_log_file"u8, services.Options.LogFile, ref json);
        json.Name("flags"u8);
        Json.Texts(AgentFlags.Collect(process, services.Options), ref json);
    }
}

/// <summary>
/// Frameworks, executors and tasks in an agent's endpoints (src/slave/http.cpp, FrameworkWriter and
/// ExecutorWriter).
/// </summary>
internal static class AgentSideModel
{
    public static void Write(AgentFrameworkView framework, ref JsonOutput json)
    {
        var info = framework.Info;
        json.StartObject();
        Json.Member("id"u8, framework.Id.Value, ref json);
        Json.Member("name"u8, info.Name, ref json);
        Json.Member("user"u8, info.User, ref json);
        Json.Member("failover_timeout"u8, info.FailoverTimeout, ref json);
        Json.Member("checkpoint"u8, info.Checkpoint, ref json);
        Json.Member("hostname"u8, info.Hostname, ref json);
        Json.Optional("principal"u8, info.Principal, ref json);
        FrameworkModel.WriteRoles(info, ref json);
        Json.List(
            "executors"u8,
            [.. framework.Executors.Where(executor => !executor.IsCompleted)],
            Write,
            ref json);
        Json.List(
            "completed_executors"u8,
            [.. framework.Executors.Where(executor => executor.IsCompleted)],
            Write,
            ref json);
        json.EndObject();
    }

    /// <summary>The resources that an executor and its tasks hold, excluding ended tasks.</summary>
    public static IEnumerable<Resource> AllocatedTo(AgentExecutorView executor)
    {
        var taskResources = executor.Tasks
            .Where(task => task.IsLive)
            .SelectMany(task => task.Task.Resources.ToWire());
        return executor.Info.Resources.Concat(taskResources);
    }

    private static void Write(AgentExecutorView executor, ref JsonOutput json)
    {
        json.StartObject();
        Json.Member("id"u8, executor.Id.Value, ref json);
        Json.Member("name"u8, executor.Info.Name ?? "", ref json);
        Json.Member("source"u8, executor.Info.Source ?? "", ref json);
        Json.Member("container"u8, executor.ContainerId, ref json);
        Json.Member("directory"u8, Sandbox.DirectoryOf(executor), ref json);
        ResourceSums.Write("resources"u8, [.. AllocatedTo(executor)], ref json);
        if (!executor.Info.Resources.IsEmpty)
        {
            Json.Member("role"u8, executor.Role, ref json);
        }

        ExecutorModel.WriteLabelsAndType(executor.Info, ref json);
        var tasks = executor.Tasks;
        var launched = tasks.Where(task => task.IsLive && !task.IsQueued);
        var queued = tasks.Where(task => task.IsLive && task.IsQueued);
        var completed = tasks.Where(task => !task.IsLive);
        Json.List("tasks"u8, [.. launched], WriteTask, ref json);
        Json.List("queued_tasks"u8, [.. queued], WriteQueued, ref json);
        Json.List("completed_tasks"u8, [.. completed], WriteTask, ref json);
        json.EndObject();
    }

    private static void WriteTask(AgentTaskView task, ref JsonOutput json) =>
        TaskModel.Write(task.Task, task.State, task.Statuses, ref json);

    /// <summary>Writes a queued task, which has not been delivered to its executor yet (json of
    /// TaskInfo).</summary>
    private static void WriteQueued(AgentTaskView queued, ref JsonOutput json)
    {
        var task = queued.Task;
        json.StartObject();
        Json.Member("id"u8, task.Id.Value, ref json);
        Json.Member("name"u8, task.Info.Name, ref json);
        Json.Member(WireNames.AgentId, task.AgentId.Value, ref json);
        ResourceSums.Write("resources"u8, task.Resources.ToWire(), ref json);
        Json.Member("role"u8, task.Role, ref json);
        if (task.Info.Command is { } command)
        {
            json.Name("command"u8);
            ExecutorModel.Write(command, ref json);
        }

        Json.Optional("executor_id"u8, task.ExecutorId?.Value, ref json);
        Json.Message("discovery"u8, task.Info.Discovery, ref json);
        json.EndObject();
    }
}
