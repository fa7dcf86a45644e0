using System.Globalization;
using MesosMock.Protocol.V1;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// An endpoint that shows the cluster. It takes a snapshot in one turn of the loop and writes its
/// answer from that, outside the loop. None of these endpoints checks the method.
/// </summary>
internal sealed class ViewEndpoint(EndpointServices services, ViewWriter write)
{
    private readonly AccessGuard _access = new(services);

    public async Task HandleAsync(HttpContext context)
    {
        var view = _access.ViewFor(context, await services.Loop.TakeViewAsync());
        await JsonStream.SendObjectAsync(context, (query, stream) => write(view, query, stream));
    }
}

/// <summary>Writes the JSON properties of a state endpoint's response from a cluster
/// snapshot.</summary>
internal delegate Task ViewWriter(ClusterView view, RequestQuery query, JsonStream stream);

/// <summary>
/// <c>/state</c> (src/master/readonly_handler.cpp, Master::ReadOnlyHandler::state).
/// </summary>
internal sealed class StateEndpoint(MasterServerOptions options)
{
    private readonly SortedDictionary<string, string> _flags = FlagsEndpoint.Read(options);

    public async Task WriteAsync(ClusterView view, RequestQuery query, JsonStream stream)
    {
        stream.Write((ref json) => WriteMaster(view, ref json));
        await stream.WriteViewsAsync(
            WireNames.Agents,
            view.Agents,
            (AgentView agent, ref JsonOutput json) => AgentModel.Write(agent, view, ref json));
        await AgentModel.WriteAwaitedAsync(view, stream);
        await FrameworkModel.WriteAllAsync("frameworks", view.Frameworks, view.Rights, stream);
        await FrameworkModel.WriteAllAsync(
            "completed_frameworks", view.CompletedFrameworks, view.Rights, stream);
        stream.Write(static (ref json) =>
        {
            Json.Strings("orphan_tasks"u8, [], ref json);
            Json.Strings("unregistered_frameworks"u8, [], ref json);
        });
    }

    private void WriteMaster(ClusterView view, ref JsonOutput json)
    {
        var info = view.Master.Info;
        Json.Member("version"u8, info.Version, ref json);
        Json.Member("build_date"u8, MasterBuild.Date, ref json);
        Json.Member("build_time"u8, MasterBuild.Time, ref json);
        Json.Member("build_user"u8, MasterBuild.User, ref json);
        Json.Member("start_time"u8, view.Master.StartedAt.UnixSeconds, ref json);
        Json.Member("elected_time"u8, view.Master.ElectedAt.UnixSeconds, ref json);
        Json.Member("id"u8, info.Id, ref json);
        Json.Member("pid"u8, info.Pid, ref json);
        Json.Member("hostname"u8, info.Hostname, ref json);
        Json.List("capabilities"u8, info.Capabilities, WriteCapability, ref json);
        var active = view.Agents.Count(agent => agent.IsActive);
        var inactive = view.Agents.Count - active;
        Json.Member(WireNames.ActivatedAgents, (double)active, ref json);
        Json.Member(WireNames.DeactivatedAgents, (double)inactive, ref json);
        Json.Member(
            WireNames.UnreachableAgents, (double)view.CountUnreachableAgents(), ref json);
        Json.Message("domain"u8, info.Domain, ref json);
        Json.Member("leader"u8, info.Pid, ref json);
        WriteLeader(info, ref json);
        if (!view.Rights.SeesFlags)
        {
            return;
        }

        Json.Optional("cluster"u8, view.Options.Name, ref json);
        Json.Optional("external_log_file"u8, options.LogFile, ref json);
        json.Name("flags"u8);
        Json.Texts(_flags, ref json);
    }

    private static void WriteCapability(MasterInfoCapability capability, ref JsonOutput json)
    {
        var type = capability.Type ?? MasterInfoCapabilityType.Unknown;
        json.Word(MasterInfoCapabilityTypeCodec.Table.NameOf(type));
    }

    private static void WriteLeader(MasterInfo info, ref JsonOutput json)
    {
        json.StartObject("leader_info"u8);
        Json.Member("id"u8, info.Id, ref json);
        Json.Member("pid"u8, info.Pid, ref json);
        Json.Integer("port"u8, info.Port, ref json);
        Json.Member("hostname"u8, info.Hostname, ref json);
        Json.Message("domain"u8, info.Domain, ref json);
        json.EndObject();
    }
}

/// <summary>
/// <c>/state-summary</c> (src/master/readonly_handler.cpp,
/// Master::ReadOnlyHandler::stateSummary): counts instead of tasks, of known frameworks only.
/// </summary>
internal static class StateSummaryEndpoint
{
    public static async Task WriteAsync(
        ClusterView view, RequestQuery query, JsonStream stream)
    {
        var (byAgent, byFramework) = Count(view);
        stream.Write((ref json) =>
        {
            Json.Member("hostname"u8, view.Master.Info.Hostname, ref json);
            Json.Optional("cluster"u8, view.Options.Name, ref json);
        });
        await stream.WriteViewsAsync(
            WireNames.Agents,
            view.Agents,
            (AgentView agent, ref JsonOutput json) =>
            {
                var tally = byAgent.GetValueOrDefault(agent.Id.Value, TaskTally.Empty);
                json.StartObject();
                AgentModel.WriteMembers(agent, view, ref json);
                tally.Write(ref json);
                Json.Strings("framework_ids"u8, tally.Ids, ref json);
                json.EndObject();
            });
        await stream.WriteListAsync(
            "frameworks",
            view.Rights.Filter(view.Frameworks),
            (FrameworkView framework, ref JsonOutput json) =>
            {
                var tally = byFramework.GetValueOrDefault(framework.Id.Value, TaskTally.Empty);
                json.StartObject();
                FrameworkModel.WriteSummary(framework, ref json);
                tally.Write(ref json);
                Json.Strings(WireNames.AgentIds, tally.Ids, ref json);
                json.EndObject();
            });
    }

    private static (Dictionary<string, TaskTally>, Dictionary<string, TaskTally>) Count(
        ClusterView view)
    {
        var byAgent = new Dictionary<string, TaskTally>();
        var byFramework = new Dictionary<string, TaskTally>();
        foreach (var framework in view.Frameworks)
        {
            foreach (var task in FrameworkModel.TasksOf(framework))
            {
                var agent = task.AgentId.Value;
                var owner = framework.Id.Value;
                Json.GetOrAdd(byAgent, agent).Count(task.State, owner);
                Json.GetOrAdd(byFramework, owner).Count(task.State, agent);
            }
        }

        return (byAgent, byFramework);
    }
}

/// <summary>
/// The list of agents (src/master/readonly_handler.cpp, Master::ReadOnlyHandler::slaves). An id in
/// the path is ignored; only the parameter counts.
/// </summary>
internal static class AgentsEndpoint
{
    public static async Task WriteAsync(
        ClusterView view, RequestQuery query, JsonStream stream)
    {
        var wanted = query[WireNames.AgentParameter];
        await stream.WriteViewsAsync(
            WireNames.Agents,
            view.Agents.Where(agent => wanted is null || agent.Id.Value == wanted),
            (AgentView agent, ref JsonOutput json) =>
                AgentModel.WriteFull(agent, view, ref json));
        await AgentModel.WriteAwaitedAsync(view, stream);
    }
}

/// <summary>
/// <c>/frameworks</c> (src/master/readonly_handler.cpp, Master::ReadOnlyHandler::frameworks).
/// </summary>
internal static class FrameworksEndpoint
{
    public static async Task WriteAsync(
        ClusterView view, RequestQuery query, JsonStream stream)
    {
        var wanted = query["framework_id"];
        bool IsWanted(FrameworkView framework) => wanted is null || framework.Id.Value == wanted;

        await FrameworkModel.WriteAllAsync(
            "frameworks", view.Frameworks.Where(IsWanted), view.Rights, stream);
        await FrameworkModel.WriteAllAsync(
            "completed_frameworks", view.CompletedFrameworks.Where(IsWanted), view.Rights, stream);
        stream.Write(static (ref json) =>
        {
            Json.Strings("unregistered_frameworks"u8, [], ref json);
        });
    }
}

/// <summary>
/// <c>/tasks</c> (src/master/readonly_handler.cpp, Master::ReadOnlyHandler::tasks): the tasks of
/// all frameworks, completed ones included, sorted by the time of their first status.
/// </summary>
internal static class TasksEndpoint
{
    // src/master/constants.hpp: TASK_LIMIT.
    private const int LimitDefault = 100;

    public static async Task WriteAsync(
        ClusterView view, RequestQuery query, JsonStream stream)
    {
        var frameworkId = query["framework_id"];
        var taskId = query["task_id"];
        var frameworks = view.Rights.Filter(view.Frameworks.Concat(view.CompletedFrameworks))
            .Where(framework => frameworkId is null || framework.Id.Value == frameworkId);
        var tasks = frameworks
            .SelectMany(
                framework => view.Rights.Filter(FrameworkModel.TasksOf(framework), framework))
            .Where(task => taskId is null || task.Id.Value == taskId)
            .ToList();
        var sorted = query["order"] == "asc"
            ? tasks.OrderBy(FirstStatusTime)
            : tasks.OrderByDescending(FirstStatusTime);
        var (start, end) = RangeOf(query, tasks.Count);
        await stream.WriteViewsAsync("tasks", sorted.Take(start..end), TaskModel.Write);
    }

    /// <summary>The time of a task's first status, for sorting. A task without a status sorts
    /// first.</summary>
    private static double FirstStatusTime(TaskView task)
    {
        if (task.Statuses.IsEmpty)
        {
            return double.MinValue;
        }

        return task.Statuses[0].Timestamp ?? 0;
    }

    /// <summary>The limit and offset of <c>/tasks</c> are parsed as signed and used as unsigned. So
    /// a limit of -1 means all, and overflows if there is an offset.</summary>
    private static (int Start, int End) RangeOf(RequestQuery query, int count)
    {
        unchecked
        {
            var limit = (ulong)Number(query["limit"], LimitDefault);
            var offset = (ulong)Number(query["offset"], 0);
            var end = (int)Math.Min(offset + limit, (ulong)count);
            var start = (int)Math.Min(offset, (ulong)end);
            return (start, end);
        }
    }

    private static long Number(string? text, int otherwise)
    {
        var isNumber = int.TryParse(
            text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number);
        return isNumber ? number : otherwise;
    }
}

/// <summary>
/// <c>/roles</c> (src/master/readonly_handler.cpp, Master::ReadOnlyHandler::roles).
/// </summary>
internal static class RolesEndpoint
{
    public static Task WriteAsync(ClusterView view, RequestQuery query, JsonStream stream) =>
        stream.WriteListAsync("roles", view.Rights.Filter(view.Roles), Write);

    private static void Write(RoleView role, ref JsonOutput json)
    {
        json.StartObject();
        Json.Member("name"u8, role.Name, ref json);
        Json.Member("weight"u8, role.Weight, ref json);
        json.StartObject("quota"u8);
        Json.Member("role"u8, role.Name, ref json);
        json.Name("guarantee"u8);
        var guarantees = role.Quota.Guarantees.Select(entry => (entry.Key, entry.Value.Value));
        WriteAmounts(guarantees, ref json);
        json.Name("limit"u8);
        var limits = role.Quota.Limits.Select(entry => (entry.Key, entry.Value.Value));
        WriteAmounts(limits, ref json);
        // src/master/master.cpp, RoleResourceBreakdown::consumedQuota.
        ResourceSums.WriteQuantities(
            "consumed"u8, [.. role.Used.ToWire(), .. role.ReservedIdle.ToWire()], ref json);
        json.EndObject();
        ResourceSums.WriteQuantities(
            "resources"u8, [.. role.Used.ToWire(), .. role.Offered.ToWire()], ref json);
        ResourceSums.WriteQuantities("allocated"u8, role.Used.ToWire(), ref json);
        ResourceSums.WriteQuantities("offered"u8, role.Offered.ToWire(), ref json);
        ResourceSums.WriteQuantities("reserved"u8, role.Reserved.ToWire(), ref json);
        Json.Strings("frameworks"u8, role.FrameworkIds.Select(id => id.Value), ref json);
        json.EndObject();
    }

    private static void WriteAmounts(
        IEnumerable<(string Name, double Amount)> amounts, ref JsonOutput json)
    {
        json.StartObject();
        foreach (var (name, amount) in amounts)
        {
            json.Key(name);
            json.Number(amount);
        }

        json.EndObject();
    }
}
