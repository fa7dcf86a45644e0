using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// What the simulator knows of a process of the host: that of a command, or of a custom executor.
/// </summary>
/// <param name="number">Names it in commands and effects.</param>
/// <param name="first">Its task, or the first task of its executor.</param>
internal sealed class RealProcess(long number, ClusterTask first)
{
    public long Number => number;

    public ClusterTask First => first;

    public Agent Agent => first.Agent;

    /// <summary>The agent's side of the executor API; null for a command.</summary>
    public ExecutorConnection? Connection { get; set; }

    /// <summary>Whether the process is a task's command, not a custom executor.</summary>
    public bool IsCommand => Connection is null;

    /// <summary>What was started; null until the host is told to.</summary>
    public ProgramLaunch? Program { get; set; }

    /// <summary>The process id; null until the host has started it.</summary>
    public int? Id { get; set; }

    /// <summary>The wait status; null until it has ended.</summary>
    public int? Status { get; set; }

    /// <summary>Why it was not started, in an agent's words; null if nothing failed.</summary>
    public string? Failure { get; set; }

    /// <summary>Fails a command whose URIs take too long; null for an executor.</summary>
    public Timer? StartTimeout { get; set; }

    /// <summary>Whether its task stays TASK_STARTING until its whole group is launched.</summary>
    public bool AwaitsGroup { get; set; }

    public bool IsPaused { get; set; }

    /// <summary>Ends a pause; null unless the pause has an end.</summary>
    public Timer? PauseEnd { get; set; }

    /// <summary>
    /// The journal's entry that has led to its last signal or SHUTDOWN, and so to what it does
    /// next; 0 for none.
    /// </summary>
    public long Cause { get; set; }

    /// <summary>Whether the host has it, or is about to start it.</summary>
    public bool IsRunning => Program is not null && Status is null && Failure is null;

    /// <summary>What tasks show of it.</summary>
    public ProcessView View { get; private set; } = new(Sandbox: null, Id: null, IsPaused: false);

    /// <summary>Such as <c>executor web on S1</c> or <c>task web-1</c>.</summary>
    public string Name => IsCommand
        ? $"task {first.Id.Value}"
        : $"executor {first.AgentExecutorId.Value} on {SelectorMatcher.ShortIdOf(Agent)}";

    /// <summary>Renews the snapshots of its tasks.</summary>
    public void Changed()
    {
        var runningId = IsRunning ? Id : null;
        View = new ProcessView(Program?.Directory, runningId, IsPaused && IsRunning);
        foreach (var task in Connection?.Tasks ?? [first])
        {
            // The setter marks the task's snapshot as out of date.
            task.Process = this;
        }
    }

    /// <summary>Puts the process id into what status updates say about the container.</summary>
    public ContainerStatus? WithId(ContainerStatus? container) =>
        container is null ? null : container with { ExecutorPid = (uint?)Id };
}
