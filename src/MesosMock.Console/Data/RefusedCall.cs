using System.Text.Json;
using MesosMock.Protocol.V1.Scheduler;
using MasterCall = MesosMock.Protocol.V1.Master.Call;

namespace MesosMock.Console.Data;

/// <summary>Reads what is known about a call that was refused before it was parsed.</summary>
internal static class RefusedCall
{
    private const string SchedulerPath = "/api/v1/scheduler";
    private const string StreamHeader = "Mesos-Stream-Id";

    /// <summary>The call type in the body, or a description of the error.</summary>
    public static string TypeOf(TrafficRecord record)
    {
        if (record.Body.Length == 0)
        {
            return "(no body)";
        }

        var type = ReadType(record);
        return type is { Length: > 0 } ? type : "(unreadable)";
    }

    /// <summary>The framework that sent a refused call, found by stream ID or framework ID; if none
    /// matches, the ID itself.</summary>
    public static string? SenderOf(TrafficRecord record, ClusterView view)
    {
        var id = ReadFrameworkId(record);
        var stream = record.StreamId ?? FindStreamHeader(record);
        foreach (var framework in view.Frameworks)
        {
            var ownsStream = stream is not null && framework.StreamId == stream;
            if (framework.Id.Value == id || ownsStream)
            {
                return framework.Info.Name;
            }
        }

        return id;
    }

    private static string? FindStreamHeader(TrafficRecord record) => record.Headers
        .FirstOrDefault(pair => pair.Key.Equals(StreamHeader, StringComparison.OrdinalIgnoreCase))
        .Value;

    private static string? ReadType(TrafficRecord record)
    {
        if (record.Format == WireFormat.Json)
        {
            return JsonText(record.Body.Span, "type"u8);
        }

        return record.Path == SchedulerPath
            ? BinaryType<Call>(record, call => NameOf(call.Type))
            : BinaryType<MasterCall>(record, call => NameOf(call.Type));
    }

    private static string? ReadFrameworkId(TrafficRecord record)
    {
        if (record.Format == WireFormat.Json)
        {
            return JsonText(record.Body.Span, "framework_id"u8, "value"u8);
        }

        return WireCodec.TryRead<Call>(record.Body.Span, record.Format, out var call, out _)
            ? call.FrameworkId?.Value
            : null;
    }

    /// <summary>A string property of the body, or of an object in it. The body may be cut
    /// off.</summary>
    private static string? JsonText(
        ReadOnlySpan<byte> body, ReadOnlySpan<byte> name, ReadOnlySpan<byte> inner = default)
    {
        var reader = new Utf8JsonReader(body, isFinalBlock: false, state: default);
        var wanted = name;
        var depth = 1;
        try
        {
            while (reader.Read())
            {
                var isWantedProperty = reader.CurrentDepth == depth
                    && reader.TokenType == JsonTokenType.PropertyName
                    && reader.ValueTextEquals(wanted);
                if (!isWantedProperty)
                {
                    continue;
                }

                if (!reader.Read())
                {
                    return null;
                }

                if (reader.TokenType != JsonTokenType.StartObject)
                {
                    return reader.TokenType == JsonTokenType.String ? reader.GetString() : null;
                }

                wanted = inner;
                depth++;
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // The refused call's body is not valid JSON, so its call type is unknown.
        }

        return null;
    }

    private static string? NameOf<T>(T? type)
        where T : struct, Enum => type is { } known ? EnumNames<T>.Name(known) : null;

    private static string? BinaryType<T>(TrafficRecord record, Func<T, string?> typeOf)
        where T : IWireMessage<T> =>
        WireCodec.TryRead<T>(record.Body.Span, record.Format, out var call, out _)
            ? typeOf(call)
            : null;
}
