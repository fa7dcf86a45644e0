namespace MesosMock.Simulation.Master;

/// <summary>All that observers may write into the simulator's records. The simulator decides
/// nothing by it. It lies in the task, since a table beside it would cost a lookup for each update.
/// </summary>
internal struct TaskMarks
{
    /// <summary>Whether the account of jobs has the task.</summary>
    public bool IsAccounted { get; set; }

    /// <summary>Whether the account of services has the task as live, and not killed.</summary>
    public bool IsInServiceAccount { get; set; }

    /// <summary>Whether a failure was under way at its launch.</summary>
    public bool IsLaunchedAmidFailure { get; set; }

    /// <summary>Whether its framework had just declined an agent that fitted, and had no task of
    /// its app.</summary>
    public bool HasPassedOverAgent { get; set; }

    /// <summary>Whether that agent also had fewer tasks, and nothing spoke against it.</summary>
    public bool HasPassedOverBetterAgent { get; set; }

    /// <summary>Whether its framework's health has counted the task's present failure.</summary>
    public bool IsFailureCounted { get; set; }

    /// <summary>Since when neither the task nor one that it replaces has run; null while it runs,
    /// and before the first failure of its work.</summary>
    public Instant? DownSince { get; set; }
}
