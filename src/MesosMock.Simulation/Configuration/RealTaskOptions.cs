namespace MesosMock.Simulation.Configuration;

/// <summary>
/// Narrows what <see cref="ClusterOptions.RunsTasks"/> allows: the table <c>[run_tasks]</c>. It has
/// no effect without that option.
/// </summary>
public sealed record RealTaskOptions
{
    /// <summary>Selector of the tasks that run as processes; the others are simulated. The first
    /// task of a custom executor decides for all its tasks.</summary>
    /// <value>Not empty. Default all tasks.</value>
    public string Match { get; init; } = "task(*)";

    /// <summary>Whether a task that needs a container fails instead of being simulated.</summary>
    /// <value>Default false.</value>
    public bool RefusesContainers { get; init; }

    /// <summary>The most commands and custom executors that run at once; one more fails to
    /// launch.</summary>
    /// <value>1 to 1000. Default 1000.</value>
    public int ProcessesMax { get; init; } = 1000;

    /// <summary>Bytes that are kept of each <c>stdout</c> and each <c>stderr</c>.</summary>
    /// <value>0 to 16 MiB. Default 16 MiB.</value>
    public int OutputBytesMax { get; init; } = 16 << 20;
}
