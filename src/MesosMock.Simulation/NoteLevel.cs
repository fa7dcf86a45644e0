namespace MesosMock.Simulation;

/// <summary>The severity of a line in the master's log.</summary>
internal enum NoteLevel
{
    /// <summary>The log level of normal but noteworthy events.</summary>
    Information,

    /// <summary>The log level for a call that was dropped without an answer, or a client that
    /// behaved oddly.</summary>
    Warning,
}
