using MesosMock.Protocol.V1;

namespace MesosMock.Server.Control;

/// <summary>Plays the checks of <c>grade</c> for the control API, one at a time. The executable
/// supplies it, since the server knows no scenarios. Thread-safe.</summary>
internal interface ICheckHost
{
    /// <summary>The runs, the oldest first. Only the last one may play.</summary>
    IReadOnlyList<CheckRun> Runs { get; }

    /// <summary>All checks, in the order in which they are suggested.</summary>
    Task<IReadOnlyList<CheckEntry>> ListAsync(FrameworkId framework);

    /// <returns>The new run; null if another one plays, or the mock stops.</returns>
    CheckRun? Begin(CheckEntry check, FrameworkView framework);

    /// <summary>Cancels the run with this number, if it still plays.</summary>
    void Cancel(long number);

    /// <summary>Says that a user ran this action, so that it is no part of a check.</summary>
    void NoteUserAction(long sequence);
}
