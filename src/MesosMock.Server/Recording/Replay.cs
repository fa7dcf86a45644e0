using System.Text.Json;

namespace MesosMock.Server.Recording;

/// <summary>Replays a record file and compares the simulator's output with the recorded
/// counts and digests.</summary>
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
        var hasDigests = true;
        RecordedLine? lastApplied = null;

        // A replay writes no files. Each write succeeds or fails as it did in the record.
        cluster.Simulator.CarryOutNow = _ => lastApplied?.FileFailure;
        ReplayDifference? difference = null;
        while (reader.ReadLine() is { } line)
        {
            cluster.AdvanceTo(line.At);
            DigestEffects(cluster, digest);
            hasDigests &= line.Digest is not null;
            if (difference is null && Differs(digest, line))
            {
                difference = DescribeDifference(lastApplied, line, digest, journal);
                if (reader.Version == ProgramVersion.Text)
                {
                    break;
                }
            }

            lastApplied = line;
            if (line.Command is { } command)
            {
                journal.Entries.Clear();
                var reply = cluster.Apply(command);
                digest.Add(command, reply);
                commands++;
            }
        }

        var hasStopped = difference is not null && reader.Version == ProgramVersion.Text;
        var hasEndLine = lastApplied is { Command: null };
        return new(commands, digest.Effects, digest.Current)
        {
            IsCutShort = !hasEndLine && !hasStopped,
            Version = reader.Version,
            HasDigests = hasDigests,
            Difference = difference,
        };
    }

    private static bool Differs(RunDigest digest, RecordedLine line) =>
        digest.Effects != line.Effects || (line.Digest is { } known && digest.Current != known);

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

    private static ObservedCluster Create(ClusterOptions options, Instant start, IJournal journal)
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

    private static void DigestEffects(ObservedCluster cluster, RunDigest digest)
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
        Command.Act { Line: var line } => $"the action \"{line}\"",
        Command.Subscribe => "a framework's SUBSCRIBE",
        Command.Scheduler { Call.Type: { } type } => $"a framework's {WireNameOf(type)}",
        Command.Operator { Call.Type: { } type } => $"an operator's {WireNameOf(type)}",
        _ => $"the input {command.GetType().Name}",
    };

    private static string WireNameOf<T>(T type)
        where T : struct, Enum => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{type}");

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

        // Only the linter asks, and a replay runs none.
        public JournalEntry? Find(long sequence) => null;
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
/// <param name="Digest">The digest of what peers have received.</param>
internal sealed record ReplayResult(long Commands, long Effects, string Digest)
{
    /// <summary>Whether the record file lacks its closing line, as after <c>kill -9</c>. Then there
    /// is no proof of what its last command did.</summary>
    public bool IsCutShort { get; init; }

    /// <inheritdoc cref="RecordReader.Version"/>
    public string? Version { get; init; }

    /// <summary>Whether another version wrote the record, so that a difference may be a
    /// correction.</summary>
    public bool IsOfOtherVersion => Version != ProgramVersion.Text;

    /// <summary>False if only the number of each line's effects could be compared.</summary>
    public bool HasDigests { get; init; }

    /// <summary>The first difference; null if there is none.</summary>
    public ReplayDifference? Difference { get; init; }
}
