using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>One job with its launches. Jobs that cannot be told apart share one.</summary>
internal sealed class Job(JobAccount account, JobSigns signs)
{
    private const int LaunchesMax = 8;

    private readonly List<JobLaunch> _launches = new(capacity: 1);

    public JobAccount Account => account;

    /// <summary>The signs of its newest launch.</summary>
    public JobSigns Signs { get; set; } = signs;

    /// <summary>Its newest launches, the oldest first.</summary>
    public IReadOnlyList<JobLaunch> Launches => _launches;

    public JobLaunch Newest => _launches[^1];

    /// <summary>Whether it was first launched after another job had finished.</summary>
    public bool IsLater { get; init; }

    /// <summary>Whether so many jobs have followed that it is forgotten once it is over.</summary>
    public bool IsOld { get; set; }

    public bool WasRetried { get; set; }

    /// <summary>Whether it has got a copy that a failure may have caused.</summary>
    public bool HasProvokedCopy { get; set; }

    public int Live { get; set; }

    /// <summary>The most of its tasks that have run side by side without a failure.</summary>
    public int Width { get; set; } = 1;

    public long Finishes { get; set; }

    /// <summary>The launch that has finished last; null for none.</summary>
    public JobLaunch? Finished { get; set; }

    /// <summary>The launch that was lost last; null for none.</summary>
    public JobLaunch? Failed { get; set; }

    /// <summary>How many of its lost launches have neither been retried nor come back.</summary>
    public long Unanswered { get; set; }

    /// <summary>How many of its lost launches need no retry only because they have come
    /// back.</summary>
    public int AnsweredByReturn { get; set; }

    /// <inheritdoc cref="JobFate.Lost"/>
    public bool IsLost { get; set; }

    /// <inheritdoc cref="JobView.Failures"/>
    public int Failures => Enumerable.Reverse(_launches)
        .SkipWhile(launch => launch.State is null)
        .TakeWhile(launch => launch.WasLost)
        .Count();

    public JobFate Fate => this switch
    {
        { IsLost: true } => JobFate.Lost,
        { Finishes: > 1 } => JobFate.Twice,
        { Live: > 0 } => JobFate.Running,
        { Finishes: 1 } => JobFate.Finished,
        _ => JobFate.Killed,
    };

    public void Add(JobLaunch launch)
    {
        if (_launches.Count == LaunchesMax)
        {
            _launches.RemoveAt(0);
        }

        _launches.Add(launch);
    }
}

/// <summary>One launch of a job.</summary>
internal sealed class JobLaunch(Job job, TaskInfo info, Instant at)
{
    private const int TextLengthMax = 500;

    // Null unless it was lost, its TaskInfo is known, and no retry has come.
    private ClusterTask? _lostTask;

    public Job Job => job;

    public string Id { get; } = KeptPartOf(info.TaskId.Value);

    public string Name { get; } = KeptPartOf(info.Name);

    public Instant At { get; set; } = at;

    /// <summary>How often the framework had subscribed again before the launch.</summary>
    public int Stream { get; init; }

    /// <summary>The task while it is live; else null, so that its memory is freed.</summary>
    public ClusterTask? Task
    {
        get;
        set
        {
            field = value;
            HasTwin = value?.HasTwin ?? HasTwin;
        }
    }

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    public bool HasTwin { get; private set; }

    /// <summary>Null if the launch has made no task.</summary>
    public Agent? Agent { get; set; }

    /// <inheritdoc cref="JobLaunchView.State"/>
    public TaskState? State { get; set; }

    /// <summary>What has become of this launch; never <see cref="JobFate.Twice"/>.</summary>
    public JobFate Fate { get; set; }

    /// <summary>When it ended or was lost; null while it is live.</summary>
    public Instant? EndedAt { get; set; }

    /// <summary>When it was last lost, even if it has come back since; null if never.</summary>
    public Instant? LostAt { get; set; }

    /// <summary>Whether it has come back in place of a retry, and has not ended since.</summary>
    public bool ReplacesRetry { get; set; }

    /// <summary>When it came back from its last loss; null if it has not.</summary>
    public Instant? BackAt { get; set; }

    /// <summary>How many launches had overtaken a lost job when this one ended.</summary>
    public long PlaceAtEnd { get; set; }

    /// <summary>The time after its loss; null until its job runs again.</summary>
    public RetryWait? Wait { get; set; }

    public bool IsRetry { get; init; }

    /// <inheritdoc cref="JobMatch.IsCertain"/>
    public bool IsCertain { get; init; }

    /// <summary>Whether the framework has had a reason to think that the launch was lost.</summary>
    public bool WasLost { get; set; }

    public bool IsKillAsked
    {
        get => field || Task is { IsKillAsked: true };
        set;
    }

    /// <summary>Whether its agent was lost after the launch, perhaps with its result.</summary>
    public bool IsAgentLost => Agent is not null && job.Account.FindLoss(Agent) >= At;

    public JobLaunchView View =>
        new(Id, Agent is null ? "" : SelectorMatcher.ShortIdOf(Agent), At, State, EndedAt)
        {
            TaskName = Name,
            TaskHasTwin = HasTwin,
        };

    public static string KeptPartOf(string text) => TextLengths.Clip(text, TextLengthMax);

    /// <summary>Keeps its lost task for the comparison with the retry.</summary>
    public void KeepLostTask() => _lostTask = Task is { IsInherited: false } ? Task : null;

    /// <returns>Null unless this retry has another version than the lost launch.</returns>
    public ChangedRetry? CompareWithLost(ClusterTask retry)
    {
        if (job.Failed is not { _lostTask: { } lost } failed)
        {
            return null;
        }

        failed._lostTask = null;
        return new TaskVersion([lost]).FindChangeOfRetry(retry) is { } path
            ? new(this, DifferenceText.OfChange(path, retry, lost))
            : null;
    }
}

/// <summary>A job has run again with another version than its lost launch.</summary>
/// <param name="Launch">The retry.</param>
/// <param name="Change">What differs, in words.</param>
internal sealed record ChangedRetry(JobLaunch Launch, string Change);

/// <summary>How a job came to have a second run.</summary>
internal enum RepeatKind
{
    /// <summary>It was launched after it had finished.</summary>
    Rerun,

    /// <summary>It was launched while it ran.</summary>
    Copy,

    /// <summary>Its lost task has come back, before or after the launch of its retry.</summary>
    Return,
}

/// <summary>A job has got a second run, which is no retry.</summary>
internal sealed record JobRepeat(RepeatKind Kind, JobLaunch First, JobLaunch Second, Instant At)
{
    /// <summary>How many jobs the framework had begun until then.</summary>
    public long JobsBefore { get; init; }

    /// <summary>Whether the framework had neither begun a job nor been idle since it last
    /// subscribed.</summary>
    public bool PrecedesNewJobs { get; init; }

    /// <summary>Whether the first run had taken as long as the last job before it, if there was
    /// one. Later jobs say nothing: the slow run itself may be among them.</summary>
    public bool IsOfSlowRun { get; init; }

    /// <inheritdoc cref="JobLaunch.IsAgentLost"/>
    public bool WasAgentLost { get; init; }

    /// <summary>Whether the first run had come back from a loss before the second began.</summary>
    public bool FollowsReturn => First.BackAt <= Second.At;

    /// <summary>Whether the framework has subscribed again between the two launches.</summary>
    public bool IsOnNewStream => Second.Stream != First.Stream;

    /// <summary>Whether no failure has touched the first run.</summary>
    public bool IsUnprovoked => !IsOnNewStream && !WasAgentLost && !First.IsRetry && !First.WasLost;
}
