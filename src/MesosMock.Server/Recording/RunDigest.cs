using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace MesosMock.Server.Recording;

/// <summary>
/// A digest of what frameworks, executors and operators have received so far, and of the orders to
/// processes. It covers no sentence that only people read, so a new wording changes no record.
/// </summary>
internal sealed class RunDigest : IDisposable
{
    // 64 bits of the hash are enough to tell two runs apart; forgery is no concern.
    private const int ShownBytes = 8;

    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly ArrayBufferWriter<byte> _bytes = new();
    private readonly byte[] _current = new byte[SHA256.HashSizeInBytes];

    /// <summary>The number of all effects so far, also of those that no peer receives.</summary>
    public long Effects { get; private set; }

    public string Current
    {
        get
        {
            _hash.GetCurrentHash(_current);
            return Convert.ToHexStringLower(_current.AsSpan(0, ShownBytes));
        }
    }

    public void Add(Effect effect)
    {
        Effects++;
        switch (effect)
        {
            case Effect.Send send:
                WriteText(send.StreamId);
                WriteMessage(send.Event);
                break;
            case Effect.SendDamaged sent:
                WriteText(sent.StreamId);
                WriteMessage(sent.Event);
                WriteJson(sent.Damage);
                break;
            case Effect.SendToExecutor send:
                WriteText(send.StreamId);
                WriteMessage(send.Event);
                break;
            case Effect.Publish publish:
                WriteMessage(publish.Event);
                break;
            case Effect.Snapshot snapshot:
                WriteText(snapshot.StreamId);
                WriteNumber(snapshot.Cluster.CountAgentsEver());
                WriteNumber(snapshot.Cluster.Frameworks.Count);
                WriteNumber(snapshot.Cluster.CompletedFrameworks.Count);
                break;
            case Effect.Fault fault:
                // Some faults, such as conn.refused, reach peers through no other effect.
                WriteNumber(fault.Rule);
                WriteText(fault.FaultId);
                WriteNumber((long)fault.Moment);
                break;
            case Effect.Shape or Effect.Cut or Effect.EndStream or Effect.EndExecutorStream
                or Effect.Listen or Effect.OfProcesses:
                WriteJson(effect);
                break;
            default:
                return;
        }

        WriteText(effect.GetType().Name);
        AppendToHash();
    }

    public void Add(Command command, in CallReply reply)
    {
        WriteNumber(reply.Status);

        // The mock answers these in its own words.
        if (command is not (Command.Act or Command.Reconfigure or Command.StartAgent
            or Command.SignalAgent))
        {
            WriteText(reply.Body);
        }

        switch (reply.Content)
        {
            case ReplyContent.Action { Result: var result }:
                WriteNumber(result.Sequence);
                foreach (var target in result.Touched)
                {
                    WriteText(target.Id);
                }

                break;
            case ReplyContent.Operator { Response: var response }:
                WriteMessage(response);
                break;
            case ReplyContent.Spoilt or ReplyContent.CutShort:
                WriteJson(reply.Content);
                break;
            case ReplyContent.Older { Cluster: var cluster }:
                WriteNumber(cluster.CountAgentsEver());
                WriteNumber(cluster.Frameworks.Count);
                break;
        }

        AppendToHash();
    }

    public void Dispose() => _hash.Dispose();

    private void WriteMessage<T>(T message)
        where T : IWireMessage<T> => WireCodec.WriteAsGiven(message, _bytes);

    private void WriteJson(object value)
    {
        using var writer = new Utf8JsonWriter(_bytes);
        JsonSerializer.Serialize(writer, value, value.GetType(), RecordContext.Default);
    }

    private void WriteText(string text)
    {
        var length = Encoding.UTF8.GetByteCount(text);
        WriteNumber(length);
        Encoding.UTF8.GetBytes(text, _bytes);
    }

    private void WriteNumber(long number)
    {
        BinaryPrimitives.WriteInt64LittleEndian(_bytes.GetSpan(sizeof(long)), number);
        _bytes.Advance(sizeof(long));
    }

    private void AppendToHash()
    {
        _hash.AppendData(_bytes.WrittenSpan);
        _bytes.ResetWrittenCount();
    }
}
