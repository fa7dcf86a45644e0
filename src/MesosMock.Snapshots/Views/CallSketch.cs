using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Snapshots.Views;

/// <summary>What the sender of a scheduler's call has meant, even if the master cannot read the
/// body. JSON may be cut off, and may have its names in camel case.</summary>
internal sealed record CallSketch
{
    private const int TypeLengthMax = 80;

    private static readonly Dictionary<string, CallType?> TypesByFoldedName =
        Enum.GetValues<CallType>()
            .Where(type => type != CallType.Unknown)
            .ToDictionary(type => Fold($"{type}"), type => (CallType?)type);

    /// <summary>The type as it was written, clipped; null if the body has none in words.</summary>
    public string? TypeName { get; private init; }

    /// <summary>Null if the body has none.</summary>
    public string? FrameworkId { get; private init; }

    /// <summary>The name in the FrameworkInfo of a SUBSCRIBE; null without one.</summary>
    public string? FrameworkName { get; private init; }

    /// <summary>Whether the body has a FrameworkInfo to subscribe with, as no operator's has.
    /// </summary>
    public bool Subscribes { get; private init; }

    /// <summary>Null if the body resembles no call of a scheduler.</summary>
    public CallType? Type
    {
        get => Subscribes ? CallType.Subscribe : field;
        private init;
    }

    /// <summary>Whether the body is surely a scheduler's call. A type alone is not enough, since
    /// other APIs have types such as "message", too.</summary>
    public bool IsSchedulerCall => Subscribes || (Type is not null && FrameworkId is not null);

    public static CallSketch Of(ReadOnlySpan<byte> body)
    {
        if (FormatOf(body) == WireFormat.Json)
        {
            return OfJson(body[body.IndexOf((byte)'{')..]);
        }

        if (!WireCodec.TryRead<Call>(body, WireFormat.Protobuf, out var call, out _))
        {
            return new();
        }

        return new()
        {
            TypeName = call.Type is { } type ? EnumNames<CallType>.Name(type) : null,
            Type = call.Type == CallType.Unknown ? null : call.Type,
            FrameworkId = call.FrameworkId?.Value,
            FrameworkName = call.Subscribe?.FrameworkInfo.Name,
            Subscribes = call is { Type: CallType.Subscribe, Subscribe: not null },
        };
    }

    /// <summary>The format that a body seems to have, whatever its Content-Type says.</summary>
    public static WireFormat FormatOf(ReadOnlySpan<byte> body)
    {
        // In protobuf, a line feed and a brace begin a framework id of 123 bytes, which is rare.
        var text = body.TrimStart("\uFEFF \t\r\n"u8);
        return text.StartsWith("{"u8) ? WireFormat.Json : WireFormat.Protobuf;
    }

    private static CallSketch OfJson(ReadOnlySpan<byte> body)
    {
        const int DepthMax = 3;
        var sketch = new CallSketch();
        var path = new string[DepthMax];
        var reader = new Utf8JsonReader(body, isFinalBlock: false, state: default);
        try
        {
            while (reader.Read())
            {
                var depth = reader.CurrentDepth;
                if (reader.TokenType != JsonTokenType.PropertyName || depth > DepthMax)
                {
                    continue;
                }

                path[depth - 1] = Fold(reader.GetString() ?? "");
                var hasText = reader.Read() && reader.TokenType == JsonTokenType.String;
                sketch = sketch.With(path.AsSpan(0, depth), hasText ? reader.GetString() : null);
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // The rest is not valid JSON or Unicode. What came before it still says something.
        }

        return sketch;
    }

    private CallSketch With(ReadOnlySpan<string> path, string? text) => path switch
    {
        ["type"] => WithType(text is null ? null : TextLengths.Clip(text, TypeLengthMax)),
        ["frameworkid", "value"] => this with { FrameworkId = text },
        ["subscribe", "frameworkinfo"] => this with { Subscribes = true },
        ["subscribe", "frameworkinfo", "name"] => this with { FrameworkName = text },
        _ => this,
    };

    private CallSketch WithType(string? name) =>
        this with { TypeName = name, Type = TypesByFoldedName.GetValueOrDefault(Fold(name ?? "")) };

    private static string Fold(string name) =>
        name.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant();
}
