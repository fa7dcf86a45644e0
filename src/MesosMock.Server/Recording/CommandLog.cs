using System.Buffers;
using System.Text.Json;

namespace MesosMock.Server.Recording;

/// <summary>
/// Writes every command to a file: a header line with the program's version and the run's options,
/// then one JSON object per line with the moment (<c>at</c>, ticks of <see cref="Instant"/>), the
/// command's name and parts, and what the simulator did until then (<c>effects</c>,
/// <c>digest</c>). The last line (<c>end</c>) has the same figures for the whole run. Calls are
/// written in the JSON of the v1 API, whatever their encoding on the wire.
/// </summary>
internal sealed class CommandLog : IDisposable
{
    private static readonly JsonWriterOptions LineOptions = new() { SkipValidation = true };

    // A lock, since a loop turn that outlasts the server's stop timeout may still write while the
    // record file is being closed.
    private readonly Lock _gate = new();
    private readonly ArrayBufferWriter<byte> _line = new();
    private readonly ArrayBufferWriter<byte> _call = new();
    private readonly RunDigest _digest = new();
    private readonly Utf8JsonWriter _json;
    private readonly LineFile _file;
    private Instant _now;
    private bool _isClosed;

    /// <summary>Creates a log of simulator commands that writes to a file, and takes ownership of
    /// the file.</summary>
    public CommandLog(LineFile file)
    {
        _file = file;
        _json = new Utf8JsonWriter(_line, LineOptions);
    }

    /// <summary>Creates the command log if the options name a record file. The file's old content
    /// stays until <see cref="Begin"/>.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public static CommandLog? Create(
        MasterServerOptions options, Instant start, WriteFailures failures)
    {
        if (options.RecordFile is not { } path)
        {
            return null;
        }

        try
        {
            var file = new LineFile(path, FileMode.Create, failures.Add);
            var log = new CommandLog(file) { _now = start };
            log.WriteHeader(options, start);
            return log;
        }
        catch (Exception error) when (error is UnauthorizedAccessException or IOException)
        {
            // Rethrow any file error as an IOException, which the caller reports in one line.
            throw new IOException($"--record {path}: {ReasonOf(path, error)}", error);
        }
    }

    /// <summary>Replaces the old content of the record file, since the mock has started.</summary>
    public void Begin()
    {
        lock (_gate)
        {
            _file.Replace();
        }
    }

    public void WriteHeader(MasterServerOptions options, Instant start)
    {
        _json.WriteStartObject();
        _json.WriteNumber(RecordJson.Format, RecordJson.FormatVersion);
        _json.WriteNumber("seed"u8, options.Cluster.Seed);
        _json.WriteNumber(RecordJson.Start, start.Ticks);
        _json.WriteString(RecordJson.Version, ProgramVersion.Text);
        _json.WritePropertyName(RecordJson.Cluster);
        JsonSerializer.Serialize(
            _json, options.Cluster, RecordContext.Default.ClusterOptions);
        EndLine();
        _file.Flush();
    }

    public void Digest(Effect effect)
    {
        lock (_gate)
        {
            if (!_isClosed)
            {
                _digest.Add(effect);
            }
        }
    }

    public void Digest(Command command, in CallReply reply)
    {
        lock (_gate)
        {
            if (!command.OnlyReads() && !_isClosed)
            {
                _digest.Add(command, reply);
            }
        }
    }

    /// <summary>Writes a simulator command to the record file before clients can see its effects
    /// and its reply.</summary>
    /// <param name="now">The time of the command.</param>
    /// <param name="command">The command.</param>
    /// <param name="fileFailure">Why the command could not write a file; null if nothing
    /// failed.</param>
    public void Write(Instant now, Command command, string? fileFailure = null)
    {
        lock (_gate)
        {
            if (!command.OnlyReads() && !_isClosed)
            {
                BeginLine(now);
                _json.WriteString(RecordJson.Command, command.GetType().Name);
                WriteParts(command);
                if (fileFailure is not null)
                {
                    _json.WriteString(RecordJson.FileFailure, fileFailure);
                }

                EndLine();
            }
        }
    }

    public void EndTurn(Instant now)
    {
        lock (_gate)
        {
            _now = now;
        }
    }

    /// <summary>Flushes the record file, so that its lines survive the end of this
    /// process.</summary>
    public void Flush()
    {
        lock (_gate)
        {
            _file.Flush();
        }
    }

    /// <summary>Writes the last line and closes the file.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (!_isClosed)
            {
                BeginLine(_now);
                _json.WriteBoolean(RecordJson.End, true);
                EndLine();
                _isClosed = true;
            }

            _json.Dispose();
            _digest.Dispose();
            _file.Dispose();
        }
    }

    private static string ReasonOf(string path, Exception error) => error switch
    {
        DirectoryNotFoundException => "the folder does not exist",
        _ when Directory.Exists(path) => "this is a folder, not a file",
        UnauthorizedAccessException => "there is no right to write here",
        _ => $"the file cannot be written: {error.Message}",
    };

    private void BeginLine(Instant now)
    {
        _json.WriteStartObject();
        _json.WriteNumber(RecordJson.At, now.Ticks);
        _json.WriteNumber(RecordJson.Effects, _digest.Effects);
        _json.WriteString(RecordJson.Digest, _digest.Current);
    }

    private void WriteParts(Command command)
    {
        switch (command)
        {
            case Command.Subscribe subscribe:
                _json.WriteString(RecordJson.StreamId, subscribe.StreamId);
                WriteCall(subscribe.Call);
                break;
            case Command.Scheduler scheduler:
                _json.WriteString(RecordJson.StreamId, scheduler.StreamId);
                WritePrincipal(scheduler.Principal);
                WriteCall(scheduler.Call);
                break;
            case Command.AtDeposed deposed:
                _json.WriteNumber(RecordJson.Master, deposed.Master);
                _json.WriteString(RecordJson.StreamId, deposed.StreamId);
                WriteCall(deposed.Call);
                break;
            case Command.Knock { Call: var call }:
                WriteCall(call);
                break;
            case Command.Operator { Call: var call, Principal: var principal }:
                WritePrincipal(principal);
                WriteCall(call);
                break;
            case Command.Inherit { State: var state }:
                WriteCall(state);
                break;
            case Command.Executor executor:
                _json.WriteString(RecordJson.Agent, executor.AgentId.Value);
                _json.WriteString(RecordJson.StreamId, executor.StreamId);
                WriteCall(executor.Call);
                break;
            case Command.StreamClosed closed:
                _json.WriteString(RecordJson.StreamId, closed.StreamId);
                break;
            default:
                // The remaining simulator commands contain no Mesos API calls, so they are
                // serialized generically.
                _json.WritePropertyName(RecordJson.Parts);
                JsonSerializer.Serialize(
                    _json, command, command.GetType(), RecordContext.Default);
                break;
        }
    }

    private void WritePrincipal(string? principal)
    {
        if (principal is not null)
        {
            _json.WriteString(RecordJson.Principal, principal);
        }
    }

    private void WriteCall<T>(T call)
        where T : IWireMessage<T>
    {
        _call.ResetWrittenCount();
        WireCodec.WriteAsGiven(call, _call);
        _json.WritePropertyName(RecordJson.Call);
        _json.WriteRawValue(_call.WrittenSpan, skipInputValidation: true);
    }

    private void EndLine()
    {
        _json.WriteEndObject();
        _json.Flush();
        _file.WriteLine(_line.WrittenSpan);
        _line.ResetWrittenCount();
        _json.Reset(_line);
    }
}

internal static class RecordJson
{
    /// <summary>The version of the record file format; it changes when the meaning of a line
    /// does.</summary>
    public const int FormatVersion = 3;

    public const string Format = "format";
    public const string Version = "version";
    public const string Start = "start";
    public const string Cluster = "cluster";
    public const string At = "at";
    public const string Effects = "effects";
    public const string Digest = "digest";
    public const string Command = "command";
    public const string StreamId = "stream_id";
    public const string Master = "master";
    public const string Agent = "agent";
    public const string Principal = "principal";
    public const string Call = "call";
    public const string Parts = "parts";
    public const string FileFailure = "file_failure";
    public const string End = "end";
}

/// <summary>One line of a record file after its header.</summary>
/// <param name="Number">The line's number, from 1.</param>
/// <param name="At">The moment of the command, or of the end.</param>
/// <param name="Effects">The number of the simulator's effects until then.</param>
/// <param name="Digest">The digest of what peers have received until then; null if the record
/// has none that this program can compare.</param>
/// <param name="Command">The command; null at the end of the run.</param>
internal sealed record RecordedLine(
    int Number, Instant At, long Effects, string? Digest, Command? Command)
{
    /// <summary>Why the command could not write a file; null if nothing failed.</summary>
    public string? FileFailure { get; init; }
}
