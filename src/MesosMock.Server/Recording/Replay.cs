using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace MesosMock.Server.Recording;

/// <summary>Replays a record file and compares the simulator's output with the recorded
/// digests.</summary>
internal static class Replay
{
    private const int HeaderLine = 1;

    /// <summary>Replays a record until its end or the first difference. A record from another
    /// version is always replayed to its end, because differences are expected there.</summary>
    /// <param name="record">The record, as <c>--record</c> wrote it.</param>
    /// <exception cref="RecordException">The record cannot be parsed.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static ReplayResult Run(Stream record)
    {
        using var reader = new RecordReader(record);
        using var digest = new RunDigest();
        var (options, start) = reader.ReadHeader();
        var journal = new RecentEntries();
        var cluster = Create(options, start, journal);
        var commands = 0L;
        RecordedLine? lastApplied = null;

        // A replay writes no files. Each write succeeds or fails as it did in the record.
        cluster.Simulator.CarryOutNow = _ => lastApplied?.FileFailure;
        ReplayDifference? difference = null;
        while (reader.ReadLine() is { } line)
        {
            cluster.AdvanceTo(line.At);
            DigestEffects(cluster, digest);
            if (difference is null && Differs(digest, line))
            {
                difference = DescribeDifference(lastApplied, line, digest, journal);
                if (!reader.IsOfOtherVersion)
                {
                    return new(commands, digest.Effects, digest.Current)
                    {
                        Difference = difference,
                    };
                }
            }

            lastApplied = line;
            if (line.Command is { } command)
            {
                journal.Entries.Clear();
                var reply = cluster.Apply(command);
                digest.Add(reply);
                commands++;
            }
        }

        var hasEndLine = lastApplied is { Command: null };
        return new(commands, digest.Effects, digest.Current)
        {
            IsCutShort = !hasEndLine,
            IsOfOtherVersion = reader.IsOfOtherVersion,
            Difference = difference,
        };
    }

    private static bool Differs(RunDigest digest, RecordedLine line) =>
        digest.Effects != line.Effects || digest.Current != line.Digest;

    /// <summary>Describes where a replay diverged. Each line of a record file has the totals from
    /// before its command, so the previous line is the cause.</summary>
    private static ReplayDifference DescribeDifference(
        RecordedLine? lineAbove, RecordedLine line, RunDigest digest, RecentEntries journal)
    {
        var effectsBefore = lineAbove?.Effects ?? 0;
        var cause = lineAbove?.Command is { } command ? Describe(command) : "the start";
        return new ReplayDifference(
            Line: lineAbove?.Number ?? HeaderLine,
            Command: cause,
            EffectsRecorded: line.Effects - effectsBefore,
            EffectsReplayed: digest.Effects - effectsBefore)
        {
            Now = [.. journal.Entries.Select(entry => entry.Text)],
        };
    }

    private static Cluster Create(ClusterOptions options, Instant start, IJournal journal)
    {
        try
        {
            return new(options, start, journal);
        }
        catch (ArgumentException error)
        {
            // The ACLs or the roles in the record file's header were changed by hand.
            throw new RecordException(HeaderLine, error.Message.ReplaceLineEndings(" "));
        }
    }

    private static void DigestEffects(Cluster cluster, RunDigest digest)
    {
        List<Effect> effects = [];
        cluster.TakeEffects(effects);
        foreach (var effect in effects)
        {
            digest.Add(effect);
        }
    }

    private static string Describe(Command command) => command switch
    {
        Command.Act { Line: var line } => $"action \"{line}\"",
        Command.Scheduler { Call.Type: { } type } => $"Scheduler {type}",
        Command.Operator { Call.Type: { } type } => $"Operator {type}",
        _ => command.GetType().Name,
    };

    /// <summary>A journal for replays that keeps the first entries after the latest command. A
    /// replay needs a journal anyway, since replies to actions contain entry numbers.</summary>
    private sealed class RecentEntries : IJournal
    {
        private const int CountMax = 8;

        public List<JournalEntry> Entries { get; } = [];

        public void Add(in JournalEntry entry)
        {
            if (Entries.Count < CountMax)
            {
                Entries.Add(entry);
            }
        }
    }
}

/// <summary>The first difference between a replay and the record file that it replays.</summary>
/// <param name="Line">The line whose command had another result, from 1; 1 is the start.</param>
/// <param name="Command">A short description of the command whose result differed.</param>
/// <param name="EffectsRecorded">The number of the command's effects in the record.</param>
/// <param name="EffectsReplayed">The number of the command's effects in the replay.</param>
internal sealed record ReplayDifference(
    int Line, string Command, long EffectsRecorded, long EffectsReplayed)
{
    /// <summary>The first journal entries that the replay produced where it diverged from the
    /// record file.</summary>
    public IReadOnlyList<string> Now { get; init; } = [];
}

/// <summary>The result of replaying a record file.</summary>
/// <param name="Commands">The number of replayed commands.</param>
/// <param name="Effects">The number of the simulator's effects.</param>
/// <param name="Digest">The digest of what the simulator did.</param>
internal sealed record ReplayResult(long Commands, long Effects, string Digest)
{
    /// <summary>Whether the record file lacks its closing line, as after <c>kill -9</c>. Then there
    /// is no proof of what its last command did.</summary>
    public bool IsCutShort { get; init; }

    /// <summary>
    /// Whether another version of this program wrote the record. Newer versions correct mistakes of
    /// older ones, so differences are expected.
    /// </summary>
    public bool IsOfOtherVersion { get; init; }

    /// <summary>The first difference; null if there is none.</summary>
    public ReplayDifference? Difference { get; init; }
}

/// <summary>A digest of what a simulator did so far: its effects and replies in order.</summary>
internal sealed class RunDigest : IDisposable
{
    // 64 bits of the hash are enough to tell two runs apart; forgery is no concern.
    private const int ShownBytes = 8;

    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly ArrayBufferWriter<byte> _bytes = new();
    private readonly byte[] _current = new byte[SHA256.HashSizeInBytes];

    /// <summary>The number of simulator effects that the digest covers.</summary>
    public long Effects { get; private set; }

    /// <summary>The digest of all simulator effects and replies so far.</summary>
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
        WriteText(effect.GetType().Name);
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
            default:
                WriteJson(effect);
                break;
        }

        AppendToHash();
    }

    public void Add(in CallReply reply)
    {
        WriteNumber(reply.Status);
        WriteText(reply.Body);
        switch (reply.Content)
        {
            case ReplyContent.Action { Result: var result }:
                WriteNumber(result.Sequence);
                WriteText(result.Effect);
                break;
            case ReplyContent.Operator { Response: var response }:
                WriteMessage(response);
                break;
            case ReplyContent.Refusal or ReplyContent.Spoilt or ReplyContent.CutShort:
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
