using MasterCall = MesosMock.Protocol.V1.Master.Call;

namespace MesosMock.Console.Data;

/// <summary>Reads what is known about a call that was refused before it was parsed.</summary>
internal static class RefusedCall
{
    private const string StreamHeader = "Mesos-Stream-Id";

    /// <summary>The call type in the body, or a description of the error.</summary>
    public static string TypeOf(TrafficRecord record)
    {
        if (record.Body.Length == 0)
        {
            var isChunked = FindHeader(record, "Transfer-Encoding") is not null;
            return record.Size > 0 || isChunked ? "(not read)" : "(no body)";
        }

        var type = ReadType(record);
        return type is { Length: > 0 } ? type : "(unreadable)";
    }

    /// <summary>The framework that sent a refused call, found by stream ID or framework ID; if none
    /// matches, the name or the ID in the body.</summary>
    public static string? SenderOf(TrafficRecord record, ObservedView view)
    {
        var sketch = CallSketch.Of(record.Body.Span);
        var id = sketch.FrameworkId;
        var stream = record.StreamId ?? FindHeader(record, StreamHeader);
        foreach (var framework in view.Frameworks)
        {
            var ownsStream = stream is not null && framework.StreamId == stream;
            if (framework.Id.Value == id || ownsStream)
            {
                return framework.Info.Name;
            }
        }

        return sketch.FrameworkName ?? id;
    }

    private static string? FindHeader(TrafficRecord record, string name) => record.Headers
        .FirstOrDefault(pair => pair.Key.Equals(name, StringComparison.OrdinalIgnoreCase))
        .Value;

    private static string? ReadType(TrafficRecord record)
    {
        var sketch = CallSketch.Of(record.Body.Span);
        var isOfScheduler = record.Path == ApiPaths.Scheduler || sketch.Subscribes;
        return record.Format == WireFormat.Json || isOfScheduler
            ? sketch.TypeName ?? NameOf(sketch.Type)
            : ReadOperatorType(record);
    }

    private static string? NameOf<T>(T? type)
        where T : struct, Enum => type is { } known ? EnumNames<T>.Name(known) : null;

    private static string? ReadOperatorType(TrafficRecord record) =>
        WireCodec.TryRead<MasterCall>(record.Body.Span, record.Format, out var call, out _)
            ? NameOf(call.Type)
            : null;
}
