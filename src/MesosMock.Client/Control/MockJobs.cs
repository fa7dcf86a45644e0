namespace MesosMock.Testing;

/// <summary>What has become of the jobs of the framework under test.</summary>
public sealed record MockJobs
{
    /// <summary>The account as one line.</summary>
    public string Text { get; init; } = "";

    /// <summary>Whether some jobs cannot be told apart. The numbers of jobs are null then, and only
    /// <see cref="Tasks"/> counts.</summary>
    public bool Alike { get; init; }

    /// <summary>How many jobs have finished, once or more often.</summary>
    public long? Finished { get; init; }

    /// <summary>How many jobs were launched again after a failure.</summary>
    public long? Retried { get; init; }

    /// <summary>How many jobs have failed or were lost, with no retry so far.</summary>
    public long? Lost { get; init; }

    /// <summary>How many jobs have finished more than once.</summary>
    public long? Twice { get; init; }

    /// <summary>The numbers of the jobs' tasks: <c>live</c>, <c>finished</c>, <c>failed</c> and
    /// <c>killed</c>.</summary>
    public IReadOnlyDictionary<string, long> Tasks { get; init; } = new Dictionary<string, long>();

    /// <summary>The newest lost jobs, and then the newest that have finished twice.</summary>
    public IReadOnlyList<MockJob> Listed { get; init; } = [];
}

/// <summary>A job that is lost, or has finished more than once.</summary>
public sealed record MockJob
{
    /// <summary>The name of its tasks, or a task's ID if other jobs have that name.</summary>
    public string Name { get; init; } = "";

    /// <summary><c>lost</c> or <c>twice</c>.</summary>
    public string State { get; init; } = "";

    /// <summary>How many of its launches have failed in a row.</summary>
    public int Failures { get; init; }

    /// <summary>What has become of the job, in words.</summary>
    public string Text { get; init; } = "";

    /// <summary>Its newest launches, the oldest first.</summary>
    public IReadOnlyList<MockJobLaunch> Launches { get; init; } = [];
}

/// <summary>One launch of a job.</summary>
public sealed record MockJobLaunch
{
    /// <summary>The task's ID.</summary>
    public string TaskId { get; init; } = "";

    /// <summary>The short ID of its agent.</summary>
    /// <value>Null if the launch has made no task.</value>
    public string? Agent { get; init; }

    /// <summary>Its newest state, such as <c>TASK_FAILED</c>.</summary>
    /// <value>Null if the master has not accepted the launch, and has sent no update.</value>
    public string? State { get; init; }

    /// <summary>The cluster's time at the launch.</summary>
    public DateTimeOffset LaunchedAt { get; init; }

    /// <summary>The cluster's time when the task ended or was lost.</summary>
    /// <value>Null while it is live.</value>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The launch in words.</summary>
    public string Text { get; init; } = "";
}
