using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>Plays the checks of <c>grade</c> on the running cluster, one at a time. No call
/// blocks; the answers appear in the properties.</summary>
internal interface ICheckRunner
{
    /// <summary>The answer to the last <see cref="Survey"/>; null before the first.</summary>
    CheckList? List { get; }

    /// <summary>The check that plays, or else the last one; null before the first.</summary>
    CheckRun? Run { get; }

    /// <summary>Finds out which checks apply to a framework now.</summary>
    void Survey(FrameworkId framework);

    /// <summary>Begins a check, unless one plays. <see cref="Run"/> has it at once.</summary>
    void Play(CheckEntry check, FrameworkView framework);

    void Cancel();
}

/// <summary>The checks for one framework, in the order in which they are suggested.</summary>
internal sealed record CheckList(FrameworkId Framework, IReadOnlyList<CheckEntry> Checks);

/// <param name="Id">The name of the check.</param>
/// <param name="Description">What happens, in one sentence.</param>
internal sealed record CheckEntry(string Id, string Description)
{
    /// <summary>Why it does not apply; null if it does.</summary>
    public string? Obstacle { get; init; }

    /// <summary>Whether a correct framework may be gone afterwards.</summary>
    public bool MayEndFramework { get; init; }
}

/// <summary>One play of a check.</summary>
/// <param name="Entry">The check.</param>
/// <param name="Framework">The name of the framework that is judged.</param>
internal sealed record CheckRun(CheckEntry Entry, string Framework)
{
    public CheckState State { get; init; }

    /// <summary>The explanation of the verdict; empty while it plays.</summary>
    public string Sentence { get; init; } = "";

    /// <summary>The story of the action that injects the failure; null without one.</summary>
    public long? Story { get; init; }

    /// <summary>The journal's newest entry when the check ended.</summary>
    public long LastEntry { get; init; } = long.MaxValue;

    public bool IsOver => State is not (CheckState.Learning or CheckState.Playing);
}

internal enum CheckState
{
    /// <summary>It waits until the framework is steady.</summary>
    Learning,
    Playing,
    Cancelled,
    Pass,
    Weak,
    Fail,
    Unclear,
    NotApplicable,
}
