namespace MesosMock.Console.Data;

/// <summary>A bug that the user can plant in the demo framework.</summary>
/// <param name="Name">The value of <c>--bug</c>.</param>
/// <param name="Text">What the framework then does.</param>
/// <param name="Trigger">The failure that brings the bug out.</param>
/// <param name="Keys">The keys of that failure.</param>
internal sealed record BugChoice(string Name, string Text, string Trigger, string Keys);

/// <summary>The demo framework of the mock in this process.</summary>
internal interface IDemoControl
{
    IReadOnlyList<BugChoice> Bugs { get; }

    /// <summary>Whether the demo is the framework whose process the mock runs.</summary>
    bool IsFramework { get; }

    /// <summary>Whether the demo has racks and many services: <c>demo --large</c>.</summary>
    bool IsLarge { get; }

    /// <summary>The planted bug; null for none.</summary>
    BugChoice? Bug { get; }

    /// <summary>When the bug was planted or removed.</summary>
    Instant PlantedAt { get; }

    /// <param name="isAlone">Whether the cluster has no other framework.</param>
    /// <returns>False if it was started before.</returns>
    bool TryStart(bool isAlone);

    /// <summary>Restarts the demo with a bug, or without one. It keeps its tasks.</summary>
    void Plant(BugChoice? bug);
}
