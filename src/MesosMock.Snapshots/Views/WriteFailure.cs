namespace MesosMock.Snapshots.Views;

/// <summary>A file of the run that lacks something, because it could not be written. Only the
/// hosting process knows of it: the simulator never gets it, so no replay depends on it.</summary>
/// <param name="File">What the file is for.</param>
/// <param name="Path">The file, as the user has named it.</param>
/// <param name="Cause">The system's reason, such as <c>No space left on device</c>.</param>
internal sealed record WriteFailure(RunFile File, string Path, string Cause)
{
    /// <summary>One word for the file, where the room is short.</summary>
    public string Label => File switch
    {
        RunFile.Record => "record",
        RunFile.Journal => "journal",
        RunFile.Log => "log",
        _ => "report",
    };

    /// <summary>The sentence for the log, the screen and the run's last lines.</summary>
    public string Text => SafeText.Of(File switch
    {
        RunFile.Record => $"the record {Path} has ended early: {Cause}",
        RunFile.Journal => $"the journal file {Path} has ended early: {Cause}",
        RunFile.Log => $"the log file {Path} lacks lines: {Cause}",
        _ => $"the report {Path} cannot be written: {Cause}",
    });
}

/// <summary>The files that a run goes on writing.</summary>
internal enum RunFile
{
    /// <summary>The file of <c>--record</c>. It ends at its first failure.</summary>
    Record,

    /// <summary>The file of <c>[journal] file</c> or <c>record start</c>. It ends at its first
    /// failure.</summary>
    Journal,

    /// <summary>The files of <c>[log] file</c>. They may go on after a gap.</summary>
    Log,

    /// <summary>The page of <c>--html</c>. Each write replaces all of it.</summary>
    Report,
}
