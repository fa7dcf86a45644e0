using MesosMock.Protocol.V1;

namespace MesosMock.Server.Endpoints;

/// <summary>Writes an agent as JSON for a master's endpoints (src/master/readonly_handler.cpp,
/// SlaveWriter and SlavesWriter).</summary>
internal static class AgentModel
{
    /// <summary>Writes an agent as <c>/state</c> shows it.</summary>
    public static void Write(AgentView agent, ClusterView view, ref JsonOutput json)
    {
        json.StartObject();
        WriteMembers(agent, view, ref json);
        json.EndObject();
    }

    /// <summary>Writes a JSON property with the recovered agents that have not
    /// re-registered.</summary>
    public static Task WriteAwaitedAsync(ClusterView view, JsonStream stream) =>
        stream.WriteListAsync(
            WireNames.RecoveredAgents,
            view.AwaitedAgents,
            static (AgentView agent, ref JsonOutput json) =>
            {
                json.StartObject();
                WriteInfo(agent, ref json);
                json.EndObject();
            });

    /// <summary>Writes an agent with all its resources one by one.</summary>
    public static void WriteFull(AgentView agent, ClusterView view, ref JsonOutput json)
    {
        json.StartObject();
        WriteMembers(agent, view, ref json);
        WriteFullResources(agent.Total, ref json, view.Rights);
        var used = view.Rights.Filter(EndpointResources.Convert(agent.UsedByRole));
        var offered = view.Rights.Filter(EndpointResources.Convert(agent.OfferedByRole));
        Json.Messages("used_resources_full"u8, used, ref json);
        Json.Messages("offered_resources_full"u8, offered, ref json);
        json.EndObject();
    }

    public static void WriteFullResources(
        ResourcesView total, ref JsonOutput json, ViewRights? rights = null)
    {
        json.StartObject("reserved_resources_full"u8);
        foreach (var (role, resources) in EndpointResources.ReservedOf(total, rights))
        {
            Repeated<Resource> all = [.. resources];
            json.Key(role);
            json.StartArray();
            foreach (var resource in rights?.Filter(all) ?? all)
            {
                json.Item();
                Json.Message(EndpointResources.Convert(resource), ref json);
            }

            json.EndArray();
        }

        json.EndObject();
        Json.Messages(
            "unreserved_resources_full"u8,
            [.. total.Unreserved.ToWire().Select(EndpointResources.Convert)],
            ref json);
    }

    /// <summary>Writes the registry's information about an agent.</summary>
    private static void WriteInfo(AgentView agent, ref JsonOutput json)
    {
        Json.Member("id"u8, agent.Id.Value, ref json);
        Json.Member("hostname"u8, agent.Hostname, ref json);
        Json.Integer("port"u8, agent.Port, ref json);
        WriteAttributes(agent.Info.Attributes, ref json);
        Json.Message("domain"u8, agent.Info.Domain, ref json);
    }

    /// <summary>Writes the JSON properties of an agent that all state endpoints share.</summary>
    public static void WriteMembers(AgentView agent, ClusterView view, ref JsonOutput json)
    {
        WriteInfo(agent, ref json);
        Json.Member("pid"u8, agent.ProcessId, ref json);
        Json.Member("registered_time"u8, agent.RegisteredAt.UnixSeconds, ref json);
        if (agent.ReregisteredAt is { } at)
        {
            Json.Member("reregistered_time"u8, at.UnixSeconds, ref json);
        }

        ResourceSums.Write("resources"u8, agent.Total.ToWire(), ref json);
        ResourceSums.Write("used_resources"u8, agent.Used.ToWire(), ref json);
        ResourceSums.Write("offered_resources"u8, agent.Offered.ToWire(), ref json);
        WriteReservations(agent.Total, ref json, view.Rights);
        Json.Member("active"u8, agent.IsActive, ref json);
        Json.Member("deactivated"u8, agent.IsDeactivated, ref json);
        Json.Member("version"u8, view.Options.Version, ref json);
        WriteCapabilities(view.Options, ref json);
        if (agent.Drain is { } drain)
        {
            WriteDrain(drain, ref json);
        }

        if (agent.DrainSentAt is { } start)
        {
            Json.Member("estimated_drain_start_time_seconds"u8, start.UnixSeconds, ref json);
        }
    }

    public static void WriteCapabilities(ClusterOptions options, ref JsonOutput json)
    {
        var capabilities = MesosVersions.AgentCapabilitiesOf(options);
        Json.List("capabilities"u8, capabilities, WriteCapability, ref json);
    }

    public static void WriteAttributes(
        Repeated<AgentAttribute> attributes, ref JsonOutput json)
    {
        json.StartObject("attributes"u8);
        foreach (var attribute in attributes)
        {
            json.Key(attribute.Name);
            switch (attribute.Type)
            {
                case ValueKind.Scalar:
                    json.Number(attribute.Scalar?.Value ?? 0);
                    break;
                case ValueKind.Ranges:
                    json.String(Json.TextOf(attribute.Ranges?.Range ?? default));
                    break;
                case ValueKind.Set:
                    json.String(Json.TextOf(attribute.Set?.Item ?? default));
                    break;
                default:
                    json.String(attribute.Text?.Value);
                    break;
            }
        }

        json.EndObject();
    }

    /// <summary>Writes the sums of the reserved resources by role, and of the unreserved
    /// resources.</summary>
    public static void WriteReservations(
        ResourcesView total, ref JsonOutput json, ViewRights? rights = null)
    {
        json.StartObject("reserved_resources"u8);
        foreach (var (role, resources) in EndpointResources.ReservedOf(total, rights))
        {
            json.Key(role);
            ResourceSums.Write([.. resources], ref json);
        }

        json.EndObject();
        ResourceSums.Write("unreserved_resources"u8, total.Unreserved.ToWire(), ref json);
    }

    private static void WriteDrain(Simulation.Master.Drain drain, ref JsonOutput json)
    {
        json.StartObject("drain_info"u8);
        Json.Member("state"u8, drain.IsComplete ? "DRAINED" : "DRAINING", ref json);
        WriteDrainConfig("config"u8, drain, ref json);
        json.EndObject();
    }

    public static void WriteDrainConfig(
        ReadOnlySpan<byte> name, Simulation.Master.Drain drain, ref JsonOutput json)
    {
        json.StartObject(name);
        if (drain.MaxGracePeriod is { } period)
        {
            json.StartObject("max_grace_period"u8);
            var nanoseconds = period.Ticks * TimeSpan.NanosecondsPerTick;
            Json.Integer("nanoseconds"u8, nanoseconds, ref json);
            json.EndObject();
        }

        Json.Member("mark_gone"u8, drain.MarkGone, ref json);
        json.EndObject();
    }

    private static void WriteCapability(AgentInfoCapability capability, ref JsonOutput json)
    {
        var type = capability.Type ?? AgentInfoCapabilityType.Unknown;
        json.Word(AgentInfoCapabilityTypeCodec.Table.NameOf(type));
    }
}
