using MesosMock.Protocol.V1;

namespace MesosMock.Server.Endpoints;

/// <summary>Writes an executor as JSON for a master's endpoints (src/common/http.cpp, json of
/// ExecutorInfo).</summary>
internal static class ExecutorModel
{
    public static void Write(ExecutorView executor, ref JsonOutput json)
    {
        json.StartObject();
        Json.Member("executor_id"u8, executor.Id.Value, ref json);
        Json.Member("name"u8, executor.Info.Name, ref json);
        Json.Member("framework_id"u8, executor.FrameworkId.Value, ref json);
        json.Name("command"u8);
        Write(executor.Info.Command, ref json);
        ResourceSums.Write("resources"u8, executor.Resources.ToWire(), ref json);
        if (!executor.Resources.IsEmpty)
        {
            Json.Member("role"u8, executor.Role, ref json);
        }

        WriteLabelsAndType(executor.Info, ref json);
        Json.Member(WireNames.AgentId, executor.AgentId.Value, ref json);
        json.EndObject();
    }

    public static void WriteLabelsAndType(ExecutorInfo info, ref JsonOutput json)
    {
        Json.Labels(info.Labels, ref json);
        if (info.Type is { } type)
        {
            json.Name("type"u8);
            json.Word(ExecutorInfoTypeCodec.Table.NameOf(type));
        }
    }

    /// <summary>Writes an executor's command as JSON. A default executor has none, so an empty
    /// command is written.</summary>
    public static void Write(CommandInfo? command, ref JsonOutput json)
    {
        json.StartObject();
        if (command?.GivenShell is { } shell)
        {
            Json.Member("shell"u8, shell, ref json);
        }

        Json.Optional("value"u8, command?.Value, ref json);
        Json.Strings("argv"u8, command?.Arguments ?? default, ref json);
        Json.Message("environment"u8, command?.Environment, ref json);
        json.StartArray("uris"u8);
        foreach (var uri in command?.Uris ?? default)
        {
            json.Item();
            json.StartObject();
            Json.Member("value"u8, uri.Value, ref json);
            Json.Member("executable"u8, uri.Executable ?? false, ref json);
            json.EndObject();
        }

        json.EndArray();
        json.EndObject();
    }
}
