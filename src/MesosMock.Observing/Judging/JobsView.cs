using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What has become of a job.</summary>
internal enum JobFate
{
    Running,
    Finished,

    /// <summary>Its last launch has failed or was lost, and no retry has come so far.</summary>
    Lost,

    /// <summary>More than one of its launches has finished.</summary>
    Twice,

    /// <summary>Its framework has killed it.</summary>
    Killed,
}

/// <summary>A snapshot of one framework's account of jobs.</summary>
/// <param name="Finished">How many jobs have finished, once or more often.</param>
/// <param name="Retried">How many jobs were launched again after a failure.</param>
/// <param name="Lost">How many jobs are <see cref="JobFate.Lost"/>.</param>
/// <param name="Twice">How many jobs have finished more than once.</param>
internal sealed record JobsView(long Finished, long Retried, long Lost, long Twice)
{
    /// <summary>The most lost jobs, and the most repeated ones, that a snapshot lists.</summary>
    public const int ListedMax = 20;

    /// <summary>Whether some jobs cannot be told apart. Only the numbers of tasks are certain then,
    /// and no job is listed.</summary>
    public bool AreAlike { get; init; }

    public long RunningTasks { get; init; }

    public long FinishedTasks { get; init; }

    /// <summary>How many launches have failed or were lost.</summary>
    public long FailedTasks { get; init; }

    /// <summary>How many tasks the framework has killed.</summary>
    public long KilledTasks { get; init; }

    /// <summary>The newest lost jobs, and then the newest that have finished twice.</summary>
    public IReadOnlyList<JobView> Listed { get; init; } = [];

    /// <summary>How many of the lost jobs only wait for their retry so far.</summary>
    public long Waiting { get; init; }

    /// <summary>The jobs that people see as lost.</summary>
    public long Overdue => Lost - Waiting;
}

/// <summary>How a framework's new jobs come, in the cluster's time.</summary>
/// <param name="Usual">The average time from one new job to the next.</param>
internal sealed record PaceView(TimeSpan Usual)
{
    /// <summary>The whole seconds since the newest job began; null unless that is unusually long.
    /// </summary>
    public TimeSpan? StoppedFor { get; init; }

    /// <summary>Whether the jobs have stopped, and no statement allows that.</summary>
    public bool IsWarning { get; init; }
}

/// <param name="Name">The name of the job's tasks, or their id if other jobs have that name.
/// </param>
/// <param name="Fate">What has become of the job.</param>
/// <param name="Launches">Its newest launches, the oldest first.</param>
internal sealed record JobView(string Name, JobFate Fate, IReadOnlyList<JobLaunchView> Launches)
{
    /// <summary>Its name for a reader, with a label in place of an id.</summary>
    public string Title =>
        Launches is [.., var newest] && newest.Task == Name ? newest.Label.Text : Name;

    /// <summary>How many of its launches have failed in a row, as far as its framework can know.
    /// </summary>
    public int Failures { get; init; }

    /// <summary>Whether it is one of <see cref="JobsView.Waiting"/>.</summary>
    public bool IsWaiting { get; init; }
}

/// <param name="Task">The task's id.</param>
/// <param name="Agent">The short id of its agent; empty if the launch has made no task.</param>
/// <param name="At">When it was launched.</param>
/// <param name="State">Its newest state; null if the master has not accepted the launch, and has
/// sent no update about it.</param>
/// <param name="EndedAt">When it ended or was lost; null while it is live.</param>
internal sealed record JobLaunchView(
    string Task, string Agent, Instant At, TaskState? State, Instant? EndedAt)
{
    public string TaskName { get; init; } = "";

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    public bool TaskHasTwin { get; init; }

    public TaskLabel Label => new(Task, TaskName, TaskHasTwin);
}
