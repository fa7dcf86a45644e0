namespace MesosMock.Server.Common;

/// <summary>What a server takes over from the one that had its ports before.</summary>
/// <param name="Origin">What came before its cluster.</param>
internal sealed record Predecessor(ClusterOrigin Origin)
{
    /// <summary>The id that the client which has asked for the cluster was given.</summary>
    public string? ClusterId { get; init; }

    /// <inheritdoc cref="Endpoints.ListenerUrls.HasReferred"/>
    public bool HasReferred { get; init; }

    /// <summary>The actions that must not run again if their requests are repeated.</summary>
    public RepeatedRequests? Repeats { get; init; }

    /// <summary>The ports that have stayed open; null for none.</summary>
    public KeptSockets? Sockets { get; init; }

    /// <summary>The number in the first framework id that the cluster gives.</summary>
    public long NextFramework { get; init; }

    /// <summary>The expressions of the breakpoints. The server sets them before it listens, since
    /// a framework may be trying to subscribe already.</summary>
    public IReadOnlyList<string> Breakpoints { get; init; } = [];

    /// <summary>The open file of the journal, which the server owns from now on; null for none. It
    /// is not opened again, since the reader of a pipe would take the gap for its end.</summary>
    public LineFile? JournalFile { get; init; }
}
