using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>Plays the checks of <c>grade</c> on the running cluster, one at a time. No call
/// blocks; the answers appear in the properties.</summary>
internal interface ICheckRunner
{
    /// <summary>The answer to the last <see cref="Survey"/>; null before the first.</summary>
    CheckList? List { get; }

    /// <summary>The runs of all consoles, the oldest first. Only the last one may play.</summary>
    IReadOnlyList<CheckRun> Runs { get; }

    /// <summary>Why this mock plays no checks; null if it does.</summary>
    string? Unavailable => null;

    /// <summary>Finds out which checks apply to a framework now.</summary>
    void Survey(FrameworkId framework);

    /// <summary>Begins a check, unless one plays.</summary>
    void Play(CheckEntry check, FrameworkView framework);

    /// <summary>Cancels the run with this number, if it still plays.</summary>
    void Cancel(long number);

    /// <summary>Returns once why a check was not begun or cancelled; else null.</summary>
    string? TakeRefusal();

    /// <summary>Says that the user ran this action, so that it is no part of a check.</summary>
    void NoteUserAction(long sequence);
}

/// <summary>The checks for one framework, in the order in which they are suggested.</summary>
internal sealed record CheckList(FrameworkId Framework, IReadOnlyList<CheckEntry> Checks);
