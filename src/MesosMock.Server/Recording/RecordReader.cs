using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using MesosMock.Protocol.V1.Scheduler;
using JsonNode = System.Text.Json.Nodes.JsonNode;

namespace MesosMock.Server.Recording;

/// <summary>Reads a record written by <see cref="CommandLog"/>, line by line.</summary>
internal sealed class RecordReader(Stream file) : IDisposable
{
    /// <summary>The maximum length of a line in a record file, in bytes. A large call is a few
    /// times larger as JSON.</summary>
    public const int LineMax = 256 * 1024 * 1024;

    private const int EndOfFile = -1;

    private const BindingFlags AnyAccess = BindingFlags.Public | BindingFlags.NonPublic;

    private readonly StreamReader _lines = new(
        new LineLimitStream(file, LineMax),
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true));

    private int _lineNumber;
    private Instant _lastLineTime;

    /// <summary>Whether the record file comes from a version of this program that behaves
    /// differently.</summary>
    public bool IsOfOtherVersion { get; private set; }

    /// <summary>Reads the options and the start time from the header of a record file.</summary>
    /// <exception cref="RecordException">The file is not a record.</exception>
    public (ClusterOptions Options, Instant Start) ReadHeader()
    {
        if (ReadText() is not { } text)
        {
            throw new RecordException(1, "the file is empty");
        }

        return TranslateErrors<(ClusterOptions, Instant)>(() =>
        {
            using var document = JsonDocument.Parse(text);
            var header = document.RootElement;
            var version = header.GetProperty(RecordJson.Format).GetInt32();
            if (version != RecordJson.FormatVersion)
            {
                throw new FormatException(
                    $"format {version} is not known; this program reads format "
                    + $"{RecordJson.FormatVersion}");
            }

            // The first released version wrote no behaviour version.
            var hasBehaviour = header.TryGetProperty(RecordJson.Behaviour, out var written);
            var behaviour = hasBehaviour ? written.GetInt32() : 0;
            IsOfOtherVersion = behaviour != RecordJson.BehaviourVersion;
            _lastLineTime = new Instant(header.GetProperty(RecordJson.Start).GetInt64());
            var options = RecordedParts.Read<ClusterOptions>(
                header.GetProperty(RecordJson.Cluster), typeof(ClusterOptions));
            options = options with
            {
                IsOfOlderRecord = behaviour <= RecordJson.OlderBehaviourVersion,
                IsOfRecordUpTo6 = behaviour <= 6,
                IsOfRecordUpTo7 = behaviour <= 7,
                IsOfRecordUpTo8 = behaviour <= 8,
                IsOfRecordUpTo9 = behaviour <= 9,
                IsOfRecordUpTo10 = behaviour <= 10,
            };
            return (options, _lastLineTime);
        });
    }

    /// <summary>Reads the next line; null at the end of the file.</summary>
    /// <exception cref="RecordException">The line is invalid.</exception>
    public RecordedLine? ReadLine()
    {
        if (ReadText() is not { } text)
        {
            return null;
        }

        try
        {
            using var document = JsonDocument.Parse(text);
            return TranslateErrors(() => Read(document.RootElement));
        }
        catch (JsonException)
        {
            // If the writing process was killed, at most the last line is incomplete.
            var isLastLine = _lines.Peek() < 0;
            if (isLastLine)
            {
                return null;
            }

            throw new RecordException(_lineNumber, "it is not JSON");
        }
    }

    public void Dispose() => _lines.Dispose();

    private string? ReadText()
    {
        _lineNumber++;
        try
        {
            // Reject a non-JSON file by its first character: it may have no line break, and would
            // be read up to the line limit.
            if (_lineNumber == 1 && _lines.Peek() is not (EndOfFile or '{' or '[' or ' '))
            {
                throw new RecordException(_lineNumber, "it is not JSON");
            }

            return _lines.ReadLine();
        }
        catch (DecoderFallbackException error) when (FileEndsWith(error.BytesUnknown))
        {
            // The writing process was killed in the middle of a character.
            return null;
        }
        catch (DecoderFallbackException)
        {
            throw new RecordException(_lineNumber, "is not UTF-8");
        }
        catch (InvalidDataException error)
        {
            throw new RecordException(_lineNumber, error.Message);
        }
    }

    private bool FileEndsWith(byte[]? bytes)
    {
        if (bytes is null || !file.CanSeek || file.Position < file.Length)
        {
            return false;
        }

        var end = new byte[bytes.Length];
        file.Position = file.Length - end.Length;
        file.ReadExactly(end);
        return end.AsSpan().SequenceEqual(bytes);
    }

    private RecordedLine Read(JsonElement line)
    {
        var at = new Instant(line.GetProperty(RecordJson.At).GetInt64());
        if (at < _lastLineTime)
        {
            throw new FormatException("the time goes back");
        }

        _lastLineTime = at;
        var effects = line.GetProperty(RecordJson.Effects).GetInt64();
        var digest = Text(line, RecordJson.Digest);
        var isEnd = line.TryGetProperty(RecordJson.End, out _);
        var command = isEnd ? null : CommandOf(line);
        return new RecordedLine(_lineNumber, at, effects, digest, command)
        {
            FileFailure = OptionalText(line, RecordJson.FileFailure),
        };
    }

    private static Command CommandOf(JsonElement line)
    {
        var name = Text(line, RecordJson.Command);
        return name switch
        {
            nameof(Command.Subscribe) =>
                new Command.Subscribe(Text(line, RecordJson.StreamId), CallOf<Call>(line)),
            nameof(Command.Scheduler) => new Command.Scheduler(
                line.GetProperty(RecordJson.StreamId).GetString(), CallOf<Call>(line))
            {
                Principal = OptionalText(line, RecordJson.Principal),
            },
            nameof(Command.AtDeposed) => new Command.AtDeposed(
                line.GetProperty(RecordJson.Master).GetInt32(),
                line.GetProperty(RecordJson.StreamId).GetString(),
                CallOf<Call>(line)),
            nameof(Command.Knock) => new Command.Knock(CallOf<Call>(line)),
            nameof(Command.Operator) => new Command.Operator(CallOf<Protocol.V1.Master.Call>(line))
            {
                Principal = OptionalText(line, RecordJson.Principal),
            },
            nameof(Command.Inherit) => new Command.Inherit(
                CallOf<Protocol.V1.Master.GetStateResponse>(line)),
            nameof(Command.StreamClosed) =>
                new Command.StreamClosed(Text(line, RecordJson.StreamId)),
            nameof(Command.Executor) => new Command.Executor(
                new(Text(line, RecordJson.Agent)),
                line.GetProperty(RecordJson.StreamId).GetString(),
                CallOf<Protocol.V1.Executor.Call>(line)),
            _ when typeof(Command).GetNestedType(name, AnyAccess) is { } type =>
                RecordedParts.Read<Command>(line.GetProperty(RecordJson.Parts), type),
            _ => throw new FormatException($"\"{name}\" is no command"),
        };
    }

    private static string? OptionalText(JsonElement line, string name) =>
        line.Find(name)?.GetString();

    private static T CallOf<T>(JsonElement line)
        where T : class, IWireMessage<T>
    {
        var json = Encoding.UTF8.GetBytes(line.GetProperty(RecordJson.Call).GetRawText());
        if (!WireCodec.TryRead<T>(json, WireFormat.Json, out var call, out var error))
        {
            throw new FormatException($"the call cannot be read: {error.Detail}");
        }

        return call;
    }

    private static string Text(JsonElement line, string name) =>
        line.GetProperty(name).GetString() ?? throw new FormatException($"{name} is null");

    private T TranslateErrors<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (JsonException)
        {
            throw new RecordException(_lineNumber, "it is not JSON");
        }
        catch (FormatException error)
        {
            throw new RecordException(_lineNumber, error.Message.ReplaceLineEndings(" "));
        }
        catch (Exception error) when (error is KeyNotFoundException or InvalidOperationException
            or ArgumentException)
        {
            // Any other error means that the line is valid JSON, but not from a record file.
            throw new RecordException(_lineNumber, "it is JSON of another kind, such as a journal");
        }
    }
}

/// <summary>Deserializes the options and command fields that have no custom format in a record
/// file.</summary>
internal static class RecordedParts
{
    /// <summary>
    /// The defaults of all options. The serializer would use zero or null for missing ones.
    /// </summary>
    private static readonly object[] Defaults =
    [
        new ClusterOptions(), new AgentGroupOptions(), new TaskStateOptions(),
        new AgentEmulationOptions(), new ResourceEmulationOptions(), new RealTaskOptions(),
        new FaultOptions { Fault = "" }, new TaskRuleOptions { Match = "" },
        new ExecutorRuleOptions { Match = "" }, LiveOptions.Of(new()),
    ];

    private static readonly Dictionary<Type, object> DefaultsByType =
        Defaults.ToDictionary(options => options.GetType());

    /// <summary>Deserializes an object of a record file. Missing options were introduced after the
    /// file was written, and get their defaults.</summary>
    /// <exception cref="FormatException">The object has unknown or missing parts, or parts of a
    /// wrong type.</exception>
    public static T Read<T>(JsonElement json, Type type)
        where T : class
    {
        if (json.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException($"{type.Name} is not an object");
        }

        var parts = JsonObject.Create(json)!; // an object, as checked above
        AddDefaults(parts, TypeOf(type), type.Name);
        try
        {
            return (T)parts.Deserialize(TypeOf(type))!; // an object is never read as null
        }
        catch (JsonException error)
        {
            const string JsonPathRoot = "$";
            var path = error.Path?[JsonPathRoot.Length..];
            throw new FormatException($"{type.Name}{path} has a value of a wrong type");
        }
    }

    private static JsonTypeInfo TypeOf(Type type) => RecordContext.Default.GetTypeInfo(type)
        ?? throw new InvalidOperationException($"{type} is missing in {nameof(RecordContext)}");

    private static void AddDefaults(JsonNode? json, JsonTypeInfo type, string place)
    {
        if (json is JsonArray list && type.ElementType is { } element)
        {
            foreach (var (index, item) in list.Index())
            {
                AddDefaults(item, TypeOf(element), $"{place}[{index}]");
            }
        }
        else if (json is JsonObject parts && type.Kind == JsonTypeInfoKind.Object)
        {
            AddDefaultsToObject(parts, type, place);
        }
    }

    private static void AddDefaultsToObject(JsonObject parts, JsonTypeInfo type, string place)
    {
        var known = type.Properties.Select(property => property.Name);
        var unknown = parts.Select(part => part.Key).Except(known).FirstOrDefault();
        if (unknown is not null)
        {
            throw new FormatException($"this program does not know {place}.{unknown}");
        }

        foreach (var property in type.Properties)
        {
            if (parts.TryGetPropertyValue(property.Name, out var value))
            {
                AddDefaults(value, TypeOf(property.PropertyType), $"{place}.{property.Name}");
            }
            else if (!property.IsRequired && DefaultsByType.TryGetValue(type.Type, out var options))
            {
                var defaultValue = property.Get!.Invoke(options); // every option has a getter
                parts[property.Name] =
                    JsonSerializer.SerializeToNode(defaultValue, TypeOf(property.PropertyType));
            }
            else if (property.AssociatedParameter is { HasDefaultValue: false })
            {
                throw new FormatException($"{place}.{property.Name} is missing");
            }
        }
    }
}

/// <summary>The file is not a record file, or not one of this format version.</summary>
/// <param name="line">The number of the bad line, from 1.</param>
/// <param name="message">What is wrong with the line.</param>
internal sealed class RecordException(int line, string message) : Exception(message)
{
    /// <summary>The number of the bad line, from 1.</summary>
    public int Line => line;
}
