namespace MesosMock.Simulation;

/// <summary>What the server has found at the other end of a framework's stream.</summary>
/// <param name="Id">The process id.</param>
/// <param name="Start">When it started, since a later process may get the same id.</param>
/// <param name="Name">The name of its program.</param>
internal sealed record ClientProcess(int Id, long Start, string Name)
{
    /// <summary>The server has looked, and has found no process.</summary>
    public static readonly ClientProcess Hidden = new(0, 0, "");

    /// <summary>Whether it seems to connect for others, so that it may outlive the framework.
    /// </summary>
    public bool IsRelay { get; init; }

    /// <summary>Whether it has a listening socket. A relay without one may serve a single
    /// connection, and end with it.</summary>
    public bool IsListening { get; init; }

    public bool IsWatchable => !IsRelay && this != Hidden;

    public string Title => $"{Name} (pid {Id})";

    public bool IsSameAs(ClientProcess? other) => Id == other?.Id && Start == other.Start;
}
