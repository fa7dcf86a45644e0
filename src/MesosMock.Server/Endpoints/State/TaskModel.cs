using MesosMock.Protocol.V1;

namespace MesosMock.Server.Endpoints;

/// <summary>Writes a task as JSON for a master's endpoints (src/common/http.cpp, json of
/// Task).</summary>
internal static class TaskModel
{
    public static void Write(TaskView task, ref JsonOutput json) =>
        Write(task, task.State, task.Statuses, ref json);

    /// <summary>Writes a task as JSON with the given state and statuses, such as those that its
    /// agent knows.</summary>
    public static void Write(
        TaskView task,
        TaskState state,
        Protocol.Repeated<TaskStatusInfo> statuses,
        ref JsonOutput json)
    {
        json.StartObject();
        Json.Member("id"u8, task.Id.Value, ref json);
        Json.Member("name"u8, task.Info.Name, ref json);
        Json.Member("framework_id"u8, task.FrameworkId.Value, ref json);
        Json.Member("executor_id"u8, task.ExecutorId?.Value, ref json);
        Json.Member(WireNames.AgentId, task.AgentId.Value, ref json);
        json.Name("state"u8);
        json.Word(TaskStateCodec.Table.NameOf(state));
        ResourceSums.Write("resources"u8, task.Resources.ToWire(), ref json);
        WriteLimits(task.Info, ref json);
        Json.Member("role"u8, task.Role, ref json);
        Json.List("statuses"u8, statuses, WriteStatus, ref json);
        Json.Optional("user"u8, task.User, ref json);
        Json.Labels(task.Info.Labels, ref json);
        Json.Message("discovery"u8, task.Info.Discovery, ref json);
        Json.Message("container"u8, task.Info.Container, ref json);
        Json.Message("health_check"u8, task.Info.HealthCheck, ref json);
        json.EndObject();
    }

    private static void WriteLimits(TaskInfo info, ref JsonOutput json)
    {
        if (info.Limits.IsEmpty)
        {
            return;
        }

        json.StartObject("limits"u8);
        foreach (var limit in info.Limits)
        {
            json.Key(limit.Key);
            json.Number(limit.Value.Value);
        }

        json.EndObject();
    }

    private static void WriteStatus(TaskStatusInfo status, ref JsonOutput json)
    {
        json.StartObject();
        json.Name("state"u8);
        json.Word(TaskStateCodec.Table.NameOf(status.State));
        Json.Member("timestamp"u8, status.Timestamp ?? 0, ref json);
        Json.Labels(status.Labels, ref json);
        if (status.ContainerStatus is { } container)
        {
            json.Name("container_status"u8);
            WriteContainer(container, ref json);
        }

        if (status.Healthy is { } isHealthy)
        {
            Json.Member("healthy"u8, isHealthy, ref json);
        }

        json.EndObject();
    }

    private static void WriteContainer(ContainerStatus status, ref JsonOutput json)
    {
        json.StartObject();
        Json.Message("container_id"u8, status.ContainerId, ref json);
        if (!status.NetworkInfos.IsEmpty)
        {
            Json.List("network_infos"u8, status.NetworkInfos, WriteNetwork, ref json);
        }

        Json.Message("cgroup_info"u8, status.CgroupInfo, ref json);
        json.EndObject();
    }

    private static void WriteNetwork(NetworkInfo network, ref JsonOutput json)
    {
        json.StartObject();
        if (!network.Groups.IsEmpty)
        {
            Json.Strings("groups"u8, network.Groups, ref json);
        }

        Json.Labels(network.Labels, ref json);
        if (!network.IpAddresses.IsEmpty)
        {
            Json.Messages("ip_addresses"u8, network.IpAddresses, ref json);
        }

        Json.Optional("name"u8, network.Name, ref json);

        if (!network.PortMappings.IsEmpty)
        {
            Json.Messages("port_mappings"u8, network.PortMappings, ref json);
        }

        json.EndObject();
    }
}
