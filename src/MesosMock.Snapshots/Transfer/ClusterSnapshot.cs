using System.Reflection;

namespace MesosMock.Snapshots.Transfer;

/// <summary>What a console in another process receives: a snapshot of the cluster, and the new
/// journal entries, calls and events.</summary>
internal sealed record ClusterSnapshot
{
    /// <summary>The snapshot of the cluster's state.</summary>
    public required ObservedView View { get; init; }

    /// <summary>New entries of the journal, oldest first; some may be left out.</summary>
    public IReadOnlyList<JournalEntry> Journal { get; init; } = [];

    /// <summary>How many calls and events there have been.</summary>
    public TrafficTotals Totals { get; init; }

    /// <summary>How many calls and events were counted but not kept.</summary>
    public long TrafficMissed { get; init; }

    /// <summary>New calls and events, oldest first; some may be left out.</summary>
    public IReadOnlyList<TrafficRecord> Traffic { get; init; } = [];

    internal static ClusterSnapshot Copy(ViewCodec codec, ClusterSnapshot? source) => new()
    {
        View = codec.Shared(Shapes.Observed, source?.View),
        Journal = codec.List(source?.Journal, RecordCopies.Of),
        Totals = codec.Part(source?.Totals ?? default, TrafficCopies.Of),
        TrafficMissed = codec.Number(source?.TrafficMissed),
        Traffic = codec.List(source?.Traffic, TrafficCopies.Of),
    };
}

/// <summary>The HTTP headers of a response with snapshots for a remote console.</summary>
internal static class SnapshotHeaders
{
    /// <summary>The media type of the answer's body.</summary>
    public const string MediaType = "application/vnd.mesosmock.snapshots";

    /// <summary>The header with the commit of the mock's sources, since any commit may change the
    /// format; <see cref="NoCommit"/> for sources without a history.</summary>
    public const string Format = "MesosMock-Format";

    public const string NoCommit = "unknown";

    /// <summary>The header that identifies the mock's run, within which journal entries, calls and
    /// events are numbered.</summary>
    public const string Run = "MesosMock-Run";

    /// <summary>
    /// The HTTP header with the remote console's number, a dot, and the number of the response. The
    /// next request repeats it in <c>after</c>; at response 1 the console starts afresh.
    /// </summary>
    public const string Part = "MesosMock-Part";
}

/// <summary>The version of this program, which consoles compare with the mock's.</summary>
internal static class ProgramVersion
{
    /// <summary>The program's version number, without the commit it was built from.</summary>
    public static string Text { get; } = Read();

    private static string Read()
    {
        var attribute = typeof(ProgramVersion).Assembly
            .GetCustomAttribute<AssemblyInformationalVersionAttribute>();

        // The commit follows a plus sign, as in 1.2.0+1aa55d8.
        return attribute is null ? "unknown" : attribute.InformationalVersion.Split('+')[0];
    }
}
