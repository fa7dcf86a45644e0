using System.Reflection;
using System.Text;
using System.Text.Json;
using MesosMock.Client.Files;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Server.Recording;

/// <summary>Reads a record written by <see cref="CommandLog"/>, line by line.</summary>
internal sealed class RecordReader : IDisposable
{
    /// <summary>The maximum length of a line in a record file, in bytes. A large call is a few
    /// times larger as JSON.</summary>
    public const int LineMax = 256 * 1024 * 1024;

    private const int EndOfFile = -1;

    private const BindingFlags AnyAccess = BindingFlags.Public | BindingFlags.NonPublic;

    private readonly LineLimitStream _bytes;
    private readonly StreamReader _lines;
    private int _format;
    private int _lineNumber;
    private Instant _lastLineTime;

    public RecordReader(Stream file)
    {
        _bytes = new(file, LineMax);
        _lines = TextFile.Open(_bytes);
    }

    /// <summary>The version of the program that wrote the record; null if the record does not
    /// say.</summary>
    public string? Version { get; private set; }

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
            _format = header.GetProperty(RecordJson.Format).GetInt32();
            if (_format is < RecordMigration.FormatMin or > RecordJson.FormatVersion)
            {
                throw new FormatException(
                    $"format {_format} is not known; this program reads the formats "
                    + $"{RecordMigration.FormatMin} to {RecordJson.FormatVersion}");
            }

            Version = OptionalText(header, RecordJson.Version);
            _lastLineTime = new Instant(header.GetProperty(RecordJson.Start).GetInt64());
            var options = RecordMigration.ReadParts<ClusterOptions>(
                header.GetProperty(RecordJson.Cluster), typeof(ClusterOptions));
            return (options, _lastLineTime);
        });
    }

    /// <summary>Reads the next line; null at the end of the file.</summary>
    /// <exception cref="RecordException">The line is invalid.</exception>
    public RecordedLine? ReadLine()
    {
        var text = ReadText();
        while (text?.Trim() is "")
        {
            text = ReadText();
        }

        if (text is null)
        {
            return null;
        }

        try
        {
            using var document = JsonDocument.Parse(RecordMigration.Upgrade(text, _format));
            return TranslateErrors(() => Read(document.RootElement));
        }
        catch (Exception error) when (error is JsonException or ArgumentException
            or InvalidOperationException)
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
            return TextFile.Read(ReadJsonLine);
        }
        catch (FormatException error)
            when (error.InnerException is DecoderFallbackException && _bytes.HasEnded)
        {
            // The writing process was killed in the middle of a character.
            return null;
        }
        catch (Exception error) when (error is FormatException or InvalidDataException)
        {
            throw new RecordException(_lineNumber, error.Message);
        }
    }

    /// <summary>Refuses a file that is not JSON by its first character: it may have no line break,
    /// and would be read up to the line limit.</summary>
    private string? ReadJsonLine() =>
        _lineNumber == 1 && _lines.Peek() is not (EndOfFile or '{' or '[' or ' ')
            ? throw new RecordException(_lineNumber, "it is not JSON")
            : _lines.ReadLine();

    private RecordedLine Read(JsonElement line)
    {
        var at = new Instant(line.GetProperty(RecordJson.At).GetInt64());
        if (at < _lastLineTime)
        {
            throw new FormatException("the time goes back");
        }

        _lastLineTime = at;
        var effects = line.GetProperty(RecordJson.Effects).GetInt64();
        var digest = OptionalText(line, RecordJson.Digest);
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
                RecordMigration.ReadParts<Command>(line.GetProperty(RecordJson.Parts), type),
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

/// <summary>The file is not a record file, or not one of this format version.</summary>
/// <param name="line">The number of the bad line, from 1.</param>
/// <param name="message">What is wrong with the line.</param>
internal sealed class RecordException(int line, string message) : Exception(message)
{
    /// <summary>The number of the bad line, from 1.</summary>
    public int Line => line;
}
