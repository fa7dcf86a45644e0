using MesosMock.Protocol.V1;

namespace MesosMock.Server.Control;

/// <summary>Runs the checks of <c>grade</c> for the control API, one at a time. The executable
/// supplies the implementation, since the server knows no scenarios. Thread-safe.</summary>
internal interface ICheckHost
{
    /// <summary>The check runs, oldest first. Only the last one can still be running.</summary>
    IReadOnlyList<CheckRun> Runs { get; }

    /// <summary>All checks, in the order in which they are suggested.</summary>
    Task<IReadOnlyList<CheckEntry>> ListAsync(FrameworkId framework);

    /// <summary>Whether a listed check stops the framework's process.</summary>
    bool StopsProcess(CheckEntry check);

    /// <returns>The new run; null if another check is running, or the mock is stopping.</returns>
    CheckRun? Begin(CheckEntry check, FrameworkView framework);

    /// <summary>Cancels the check run with this number, if it is still running.</summary>
    void Cancel(long number);

    /// <summary>Records that a user ran this action, so that it does not count as part of a
    /// check.</summary>
    void NoteUserAction(long sequence);
}
