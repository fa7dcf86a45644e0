using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>The simulator's state for a real operating system process: a task's command or a custom
/// executor.</summary>
/// <param name="number">Identifies the process in commands and effects.</param>
/// <param name="first">The process's task, or the first task of its executor.</param>
internal sealed class RealProcess(long number, ClusterTask first)
{
    public long Number => number;

    public ClusterTask First => first;

    public Agent Agent => first.Agent;

    /// <summary>The agent's side of the executor API; null for a command task.</summary>
    public ExecutorConnection? Connection { get; set; }

    /// <summary>Whether the process is a task's command, not a custom executor.</summary>
    public bool IsCommand => Connection is null;

    /// <summary>The program that was started; null until the simulator asks the server to start
    /// it.</summary>
    public ProgramLaunch? Program { get; set; }

    /// <summary>The operating system's process id; null until the server has started the
    /// process.</summary>
    public int? Id { get; set; }

    /// <summary>The wait status; null until the process has ended.</summary>
    public int? Status { get; set; }

    /// <summary>Why the process was not started, in an agent's words; null if nothing
    /// failed.</summary>
    public string? Failure { get; set; }

    /// <summary>The timer that fails a command task whose URIs take too long to fetch; null for a
    /// custom executor.</summary>
    public Timer? StartTimeout { get; set; }

    /// <summary>Whether the process's task stays TASK_STARTING until its whole group is
    /// launched.</summary>
    public bool AwaitsGroup { get; set; }

    public bool IsShuttingDown { get; set; }

    public bool IsPaused { get; set; }

    /// <summary>The timer that resumes the paused process; null unless the pause has an
    /// end.</summary>
    public Timer? PauseEnd { get; set; }

    /// <summary>The journal entry that caused the process's last signal or SHUTDOWN, and so
    /// whatever it does next; 0 for none.</summary>
    public long Cause { get; set; }

    /// <summary>Whether the real process is running, or the server is about to start it.</summary>
    public bool IsRunning => Program is not null && Status is null && Failure is null;

    /// <summary>The snapshot of the real process that is included in its tasks'
    /// snapshots.</summary>
    public ProcessView View { get; private set; } = new(Sandbox: null, Id: null, IsPaused: false);

    /// <summary>The process's name in messages, such as <c>executor web on S1</c> or <c>task
    /// web-1</c>.</summary>
    public string Name => IsCommand
        ? $"task {first.Id.Value}"
        : $"executor {first.AgentExecutorId.Value} on {SelectorMatcher.ShortIdOf(Agent)}";

    /// <summary>Marks the snapshots of the real process's tasks as out of date.</summary>
    public void Changed()
    {
        var runningId = IsRunning ? Id : null;
        View = new ProcessView(Program?.Directory, runningId, IsPaused && IsRunning);
        foreach (var task in Connection?.Tasks ?? [first])
        {
            // Assigning task.Process marks the task's snapshot as out of date.
            task.Process = this;
        }
    }

    /// <summary>Puts the process id into what status updates say about the container.</summary>
    public ContainerStatus? WithId(ContainerStatus? container) =>
        container is null ? null : container with { ExecutorPid = (uint?)Id };
}
