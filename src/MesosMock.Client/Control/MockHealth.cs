namespace MesosMock.Testing;

/// <summary>How a framework does at present. Its line on the board shows the same.</summary>
public sealed record MockHealth
{
    /// <summary>The framework's newest ID.</summary>
    public string FrameworkId { get; init; } = "";

    /// <summary>The framework's name.</summary>
    public string Name { get; init; } = "";

    /// <summary>One of steady, recovering, failing and gone.</summary>
    public string State { get; init; } = "";

    /// <summary>The line in words.</summary>
    public string Text { get; init; } = "";

    /// <summary>How many of its services run.</summary>
    public int Running { get; init; }

    /// <summary>How many services the mock expects.</summary>
    public int Expected { get; init; }

    /// <summary>When its problem began, in simulated time; null without one.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Real seconds until the problem decides a story; null while no limit runs.</summary>
    public double? TimeLeft { get; init; }

    /// <summary>The seconds that its last recovery took; null unless that was recent.</summary>
    public double? RecoveredIn { get; init; }

    /// <summary>The IDs of the tasks that do the same work as another.</summary>
    public IReadOnlyList<string> Copies { get; init; } = [];

    /// <summary>The account of its jobs in words; null if it has had none.</summary>
    public string? Jobs { get; init; }

    /// <summary>How often a new job begins, or for how long none has; null without a flow of jobs.
    /// </summary>
    public string? Pace { get; init; }

    /// <summary>Whether no new job has begun for unusually long.</summary>
    public bool JobsStopped { get; init; }

    /// <summary>Whether it still has a difference that makes its newest story unclear.</summary>
    public bool Unclear { get; init; }

    /// <summary>Says that it is silent or its process is stopped; null if neither is so.</summary>
    public string? Silence { get; init; }
}
