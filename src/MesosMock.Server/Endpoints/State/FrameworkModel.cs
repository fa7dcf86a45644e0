using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Server.Endpoints;

/// <summary>Writes a framework as JSON for a master's endpoints (src/master/readonly_handler.cpp,
/// json of Summary&lt;Framework&gt; and FullFrameworkWriter).</summary>
internal static class FrameworkModel
{
    /// <summary>The tasks of a framework, unreachable and completed ones included.</summary>
    public static IEnumerable<TaskView> TasksOf(FrameworkView framework) =>
        framework.Tasks.Concat(framework.UnreachableTasks).Concat(framework.CompletedTasks);

    /// <summary>Writes the JSON properties of a framework that all state endpoints share.</summary>
    public static void WriteSummary(FrameworkView framework, ref JsonOutput json)
    {
        var info = framework.Info;
        Json.Member("id"u8, framework.Id.Value, ref json);
        Json.Member("name"u8, info.Name, ref json);
        ResourceSums.Write("used_resources"u8, framework.Used.ToWire(), ref json);
        ResourceSums.Write("offered_resources"u8, framework.Offered.ToWire(), ref json);
        Json.List("capabilities"u8, info.Capabilities, WriteCapability, ref json);
        Json.Member("hostname"u8, info.Hostname, ref json);
        Json.Member("webui_url"u8, info.WebuiUrl, ref json);
        Json.Member("active"u8, framework.IsActive, ref json);
        Json.Member("connected"u8, framework.IsConnected, ref json);
        Json.Member("recovered"u8, framework.IsRecovered, ref json);
    }

    /// <summary>Streams a JSON property that lists frameworks in full detail.</summary>
    public static async Task WriteAllAsync(
        string name, IEnumerable<FrameworkView> frameworks, ViewRights rights, JsonStream stream)
    {
        stream.StartList(name);
        foreach (var framework in rights.Filter(frameworks))
        {
            await WriteAsync(framework, rights, stream);
        }

        stream.EndList();
    }

    private static async Task WriteAsync(
        FrameworkView framework, ViewRights rights, JsonStream stream)
    {
        Task WriteTasksAsync(string name, IEnumerable<TaskView> tasks) =>
            stream.WriteViewsAsync(name, rights.Filter(tasks, framework), TaskModel.Write);

        void WriteExecutor(ExecutorView executor, ref JsonOutput json)
        {
            if (rights.Sees(executor, framework))
            {
                ExecutorModel.Write(executor, ref json);
                return;
            }

            // Mesos opens the object before it checks the ACLs, so a hidden executor is {}.
            json.StartObject();
            json.EndObject();
        }

        stream.Write((ref json) =>
        {
            json.Item();
            json.StartObject();
            WriteSummary(framework, ref json);
            WriteDetails(framework, ref json);
        });
        await WriteTasksAsync("tasks", framework.Tasks);
        await WriteTasksAsync("unreachable_tasks", framework.UnreachableTasks);
        await WriteTasksAsync("completed_tasks", framework.CompletedTasks);
        await stream.WriteViewsAsync("offers", framework.Offers, WriteOffer);
        await stream.WriteListAsync("executors", framework.Executors, WriteExecutor);
        stream.Write((ref json) =>
        {
            Json.Labels(framework.Info.Labels, ref json);
            json.Name("offer_constraints"u8);
            Json.Message(framework.OfferConstraints ?? new OfferConstraints(), ref json);
            json.EndObject();
        });
    }

    private static void WriteDetails(FrameworkView framework, ref JsonOutput json)
    {
        var info = framework.Info;
        Json.Member("user"u8, info.User, ref json);
        Json.Member("failover_timeout"u8, info.FailoverTimeout, ref json);
        Json.Member("checkpoint"u8, info.Checkpoint, ref json);
        Json.Member("registered_time"u8, framework.RegisteredAt.UnixSeconds, ref json);
        Json.Member(
            "unregistered_time"u8, framework.UnregisteredAt?.UnixSeconds ?? 0, ref json);
        Json.Optional("principal"u8, info.Principal, ref json);

        var resources = new ResourceSums();
        resources.Add(framework.Used.ToWire());
        resources.Add(framework.Offered.ToWire());
        json.Name("resources"u8);
        resources.Write(ref json);
        if (framework.ReregisteredAt != framework.RegisteredAt)
        {
            Json.Member("reregistered_time"u8, framework.ReregisteredAt.UnixSeconds, ref json);
        }

        WriteRoles(info, ref json);
    }

    /// <summary>Writes a framework's roles, or its single role if it does not support multiple
    /// roles.</summary>
    public static void WriteRoles(FrameworkInfo info, ref JsonOutput json)
    {
        if (info.Capabilities.Any(
            capability => capability.Type == FrameworkInfoCapabilityType.MultiRole))
        {
            Json.Strings("roles"u8, info.Roles, ref json);
        }
        else
        {
            Json.Member("role"u8, info.Role ?? "*", ref json);
        }
    }

    private static void WriteCapability(FrameworkInfoCapability capability, ref JsonOutput json)
    {
        var type = capability.Type ?? FrameworkInfoCapabilityType.Unknown;
        json.Word(FrameworkInfoCapabilityTypeCodec.Table.NameOf(type));
    }

    private static void WriteOffer(OfferView offer, ref JsonOutput json)
    {
        json.StartObject();
        Json.Member("id"u8, offer.Id.Value, ref json);
        Json.Member("framework_id"u8, offer.FrameworkId.Value, ref json);
        json.StartObject("allocation_info"u8);
        Json.Member("role"u8, offer.Role, ref json);
        json.EndObject();
        Json.Member(WireNames.AgentId, offer.AgentId.Value, ref json);
        ResourceSums.Write("resources"u8, offer.Resources.ToWire(), ref json);
        json.EndObject();
    }
}
