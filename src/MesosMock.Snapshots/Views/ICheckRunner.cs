using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Views;

/// <summary>Plays the checks of <c>grade</c> on the running cluster, one at a time. No call
/// blocks; the answers appear in the properties.</summary>
internal interface ICheckRunner
{
    /// <summary>The <c>grade</c> checks for a framework, as the last <see cref="Survey"/> found
    /// them; null before the first.</summary>
    CheckList? List { get; }

    /// <summary>The runs of <c>grade</c> checks started from any console, the oldest first. Only
    /// the last one can be in progress.</summary>
    IReadOnlyList<CheckRun> Runs { get; }

    /// <summary>Why this mock cannot play the checks of <c>grade</c>; null if it can.</summary>
    string? Unavailable => null;

    /// <summary>Finds out which checks of <c>grade</c> apply to a framework now.</summary>
    void Survey(FrameworkId framework);

    /// <summary>Starts a check of <c>grade</c>, unless one is already running.</summary>
    void Play(CheckEntry check, FrameworkView framework);

    /// <summary>Cancels the run of a <c>grade</c> check by its number, if it is still in
    /// progress.</summary>
    void Cancel(long number);

    /// <summary>Returns, only once, why a check could not be started or cancelled; otherwise
    /// null.</summary>
    string? TakeRefusal();

    /// <summary>Records that the user ran this action, so that it does not count as part of a
    /// check.</summary>
    void NoteUserAction(long sequence);
}

/// <summary>The checks of <c>grade</c> for one framework, in the order in which they are
/// suggested.</summary>
internal sealed record CheckList(FrameworkId Framework, IReadOnlyList<CheckEntry> Checks);
