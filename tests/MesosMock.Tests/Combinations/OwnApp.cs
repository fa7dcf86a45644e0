using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Combinations;

/// <summary>An app or a queue, as a <see cref="DesignedFramework"/> keeps it.</summary>
internal sealed class OwnApp(PlannedApp plan)
{
    public PlannedApp Plan => plan;

    public bool IsQueue { get; } = plan == PlannedApp.Jobs;

    public List<OwnTask> Tasks { get; } = [];

    /// <summary>The replaced tasks that have come back, and that it lets run.</summary>
    public HashSet<OwnTask> Copies { get; } = [];

    /// <summary>How many tasks a harm has added to those of the design.</summary>
    public int Surplus { get; set; }

    public int MostTasks { get; set; }

    /// <summary>Whether it has lost a task since its last launch.</summary>
    public bool IsOwed { get; set; }

    public int Running => Tasks.Count(task => task.IsRunning);
}

internal sealed class OwnTask(
    TaskId id, OwnApp app, string name, AgentId agent, double launchedAt)
{
    public TaskId Id => id;

    public OwnApp App => app;

    public string Name => name;

    public AgentId Agent => agent;

    public double LaunchedAt => launchedAt;

    public required int Version { get; init; }

    public required string Command { get; set; }

    public TaskState State { get; set; } = TaskState.Staging;

    public double? AwaySince { get; set; }

    public bool IsUnhealthy { get; set; }

    public bool IsRunning => State == TaskState.Running;

    public bool Serves => AwaySince is null && !IsUnhealthy;
}
