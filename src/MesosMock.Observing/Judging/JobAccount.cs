using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What has become of each job of one framework. It holds facts, and no opinion:
/// <see cref="JobRules"/> says what they mean for a verdict.</summary>
internal sealed class JobAccount(JobAccounts accounts)
{
    // Older lost jobs and lost launches stay in the counts, but no retry or return reaches them.
    private const int LostMax = 5_000;
    private const int RepeatsMax = 256;

    // So many equal tasks side by side are the parts of a stage, and no copies.
    private const int StageWidthMin = 3;

    // So many different jobs show that the framework gives each job its own signs.
    private const int DistinctJobsMin = 4;

    private readonly JobIndex _index = new();
    private readonly Dictionary<string, JobLaunch> _live = [];
    private readonly LinkedDictionary<string, JobLaunch> _lostLaunches = new();
    private readonly LinkedDictionary<Job, Job> _lost = new();
    private readonly HashSet<string> _unseenLosses = [];
    private readonly Queue<Job> _twice = new();
    private readonly Queue<JobRepeat> _repeats = new();
    private readonly Dictionary<RepeatKind, JobRepeat> _firstUnprovoked = [];
    private readonly List<JobLaunch> _killedWhenBack = [];
    private readonly HashSet<JobLaunch> _back = [];
    private long _finishedJobs;
    private long _retriedJobs;
    private long _lostJobs;
    private long _twiceJobs;
    private long _killedTasks;
    private bool _isJustBack;
    private int _stream;
    private int _widthMax;
    private Instant? _finishedAt;
    private JobsView? _view;

    // Null until a job fails after an agent was lost.
    private StageRetries? _stages;

    /// <summary>How many jobs the framework has begun.</summary>
    public long Count { get; private set; }

    /// <summary>How many jobs it has begun right after another had finished, as a queue does.
    /// </summary>
    public long Followers { get; private set; }

    /// <summary>When it began the first of <see cref="Followers"/>; null before.</summary>
    public Instant? FirstFollowerAt { get; private set; }

    /// <summary>When it last tried to launch a job.</summary>
    public Instant LaunchedAt { get; private set; }

    public Instant SubscribedAt { get; private set; }

    public JobFlow Flow { get; } = new();

    /// <summary>The newest one; null for none.</summary>
    public ChangedRetry? ChangedRetry { get; private set; }

    public RetryWaits Waits => field ??= accounts.CreateWaits();

    /// <summary>How long the job that has finished last took; null before one has.</summary>
    public TimeSpan? RunTime { get; private set; }

    /// <summary>The lost jobs, the oldest loss first.</summary>
    public IEnumerable<Job> Lost => _lost;

    /// <summary>The newest jobs that have finished more than once.</summary>
    public IEnumerable<Job> Twice => _twice;

    /// <summary>The earlier launches that the framework has killed right after its last
    /// subscription.</summary>
    public IEnumerable<JobLaunch> KilledWhenBack => _killedWhenBack;

    /// <summary>The newest second runs, the oldest first.</summary>
    public IEnumerable<JobRepeat> Repeats => _repeats.Where(repeat => !IsAlike(repeat.First.Job));

    /// <summary>All launches that have finished since this was set; null unless the whole work of a
    /// batch framework is wanted.</summary>
    public List<JobLaunch>? Finished { get; set; }

    public int RunningTasks => _live.Count;

    public long FinishedTasks { get; private set; }

    /// <inheritdoc cref="JobsView.FailedTasks"/>
    public long FailedTasks { get; private set; }

    /// <summary>How many launches of a batch framework were reported lost, although their ACCEPT
    /// has never reached the master.</summary>
    public int UnseenLosses => _unseenLosses.Count;

    /// <inheritdoc cref="JobIndex.HasOnlyNumbers"/>
    public bool HasOnlyNumbers => Count > 1 && _index.HasOnlyNumbers;

    /// <inheritdoc cref="JobsView.AreAlike"/>
    public bool AreAlike => HasOnlyNumbers || IsWide(_widthMax) || IsOneJobAgainAndAgain;

    /// <summary>Null before the first job.</summary>
    public JobsView? View => Count == 0 ? null : _view ??= CreateView();

    /// <summary>A task that has come back beside its retry is no further job.</summary>
    private int RunningJobs =>
        _live.Count - (_back.Count == 0 ? 0 : _back.Count(launch => launch.Job.Live > 1));

    private bool IsOneJobAgainAndAgain =>
        Count == 1 && _repeats.Any(repeat => repeat.Kind != RepeatKind.Return);

    /// <summary>Whether a job may stand for several that have the same signs.</summary>
    public bool IsAlike(Job job) => IsWide(job.Width) || IsOneJobAgainAndAgain;

    /// <summary>Whether a job runs, or one has only just finished.</summary>
    public bool IsBusy(Instant now) => _live.Count > 0 || IsRecent(_finishedAt, now);

    /// <summary>When a job first had such a second run without a failure; null if none has.
    /// </summary>
    public Instant? FindFirstUnprovoked(RepeatKind kind) =>
        _firstUnprovoked.TryGetValue(kind, out var repeat) && !IsAlike(repeat.First.Job)
            ? repeat.At
            : null;

    /// <inheritdoc cref="JobAccounts.FindLoss"/>
    public Instant? FindLoss(Agent agent) => accounts.FindLoss(agent);

    /// <inheritdoc cref="JobIndex.NameOf"/>
    public string NameOf(Job job) => _index.NameOf(job);

    public JobView Describe(Job job) =>
        new(NameOf(job), job.Fate, [.. job.Launches.Select(launch => launch.View)])
        {
            Failures = job.Failures,
        };

    /// <summary>The live or lost launch with an id; null for none.</summary>
    public JobLaunch? FindLaunch(TaskId task)
    {
        var id = JobLaunch.KeptPartOf(task.Value);
        return _live.GetValueOrDefault(id) ?? _lostLaunches.Find(id);
    }

    public void OnSubscribed(Instant now)
    {
        _stream++;
        _killedWhenBack.Clear();
        _isJustBack = true;
        SubscribedAt = now;
        foreach (var launch in _live.Values.OrderBy(live => live.At).Take(JobIndex.DoubtedMax / 2))
        {
            _index.Doubt(launch.Job);
        }
    }

    /// <summary>A framework with a new id may belong to the next test, which runs the same jobs.
    /// </summary>
    public void OnNewId() => _index.RemoveAll(job => job is { Live: 0, IsLost: false });

    public void OnLaunch(ClusterTask task)
    {
        var launch = FindLaunch(task.Id);
        if (launch is { State: null })
        {
            // The ACCEPT was only delayed, or the framework has sent it again.
            launch.At = task.LaunchedAt;
            launch.WasLost = false;
            FailedTasks--;
            Revive(launch);
        }
        else
        {
            if (launch is { Fate: JobFate.Running })
            {
                // The master has forgotten the task that had this id.
                End(launch, JobFate.Lost, task.LaunchedAt);
            }

            var replaced = task.Replaces is { IsCertain: true } old ? FindLaunch(old.Id) : launch;
            var signs = JobSigns.Of(task.Info);
            var lost = replaced is { Job.IsLost: true } ? replaced.Job : null;
            var match = _index.Find(task.Info, signs, lost) ?? _stages?.Find(task.Info);
            launch = Add(task.Info, signs, match, task.LaunchedAt);
            if (launch.IsRetry)
            {
                ChangedRetry = launch.CompareWithLost(task) ?? ChangedRetry;
            }
        }

        launch.Task = task;
        launch.Agent = task.Agent;
        launch.State = TaskState.Staging;
    }

    /// <summary>An ACCEPT has named a task, and the master has not added it.</summary>
    public void OnRefusal(TaskInfo task, TaskState? told, Instant now)
    {
        var signs = JobSigns.Of(task);
        var match = _index.Find(task, signs, replaced: null) ?? _stages?.Find(task);
        var isKnown = FindLaunch(task.TaskId) is { State: null } or { Fate: JobFate.Running };
        if (!isKnown && match is null or { Job.IsLost: true })
        {
            var launch = Add(task, signs, match, now);
            launch.State = told;
            _unseenLosses.Remove(launch.Id);
            End(launch, JobFate.Lost, now);
        }
    }

    public void OnState(ClusterTask task, TaskState state, Instant now)
    {
        if (FindLaunch(task.Id) is not { } launch || launch.At != task.LaunchedAt)
        {
            return;
        }

        _view = null;
        launch.State = state;
        var wasWanted = !launch.IsKillAsked;
        launch.IsKillAsked = task.IsKillAsked;
        var fate = FateOf(task, state);
        if (launch.Fate == JobFate.Lost && fate is JobFate.Running or JobFate.Finished)
        {
            if (wasWanted && launch.Job.Unanswered > 0)
            {
                launch.ReplacesRetry = true;
                launch.Job.AnsweredByReturn++;
            }

            launch.Task = task;
            launch.BackAt = now;
            Revive(launch);
            if (fate == JobFate.Running && launch.Job.Newest != launch)
            {
                Keep(new(RepeatKind.Return, launch, launch.Job.Newest, now));
            }
        }

        if (launch.Fate == JobFate.Running && fate != JobFate.Running)
        {
            End(launch, fate, now);
        }
    }

    /// <summary>The framework is told that a task has failed, which need not be true.</summary>
    public void OnToldFailure(TaskId task, TaskState state, Instant now)
    {
        var launch = FindLaunch(task);
        if (launch is { State: null })
        {
            launch.State = state;
            _view = null;
        }
        else if (launch is { Task: { Place: not TaskPlace.Tracked } forgotten })
        {
            OnState(forgotten, state, now);
        }
        else if (launch is { IsKillAsked: false })
        {
            launch.WasLost = true;
            launch.BackAt = null;
        }
        else if (launch is null && Finished is not null && state != TaskState.Killed
            && _unseenLosses.Count < LostMax)
        {
            _unseenLosses.Add(JobLaunch.KeptPartOf(task.Value));
        }
    }

    /// <summary>Forgets a job as soon as it is over.</summary>
    public void OnOld(Job job)
    {
        job.IsOld = true;
        if (job.Live == 0 && !(job.IsLost && _lost.Contains(job)))
        {
            _index.Remove(job);
        }
    }

    private static JobFate FateOf(ClusterTask task, TaskState state) => state switch
    {
        TaskState.Finished => JobFate.Finished,
        TaskState.Killed when task.IsKillAsked || task.Framework.HasLeft => JobFate.Killed,
        TaskState.Unreachable or TaskState.Unknown => JobFate.Lost,
        _ => state.IsTerminal() ? JobFate.Lost : JobFate.Running,
    };

    private bool IsRecent(Instant? moment, Instant now) =>
        now - moment <= JobFlow.FollowingTime * accounts.Speed;

    private bool IsWide(int width) =>
        width > 1 && (_widthMax >= StageWidthMin || Count < DistinctJobsMin);

    private JobLaunch Add(TaskInfo task, JobSigns signs, JobMatch? match, Instant now)
    {
        _isJustBack &= IsBusy(now) || IsRecent(SubscribedAt, now);
        var job = match?.Job ?? Begin(signs, now);
        var launch = new JobLaunch(job, task, now)
        {
            // A task that was taken for a service is entered late.
            Stream = now < SubscribedAt ? _stream - 1 : _stream,
            IsRetry = job.Unanswered > 0,
            IsCertain = match?.IsCertain ?? true,
        };
        if (launch.IsRetry)
        {
            job.Unanswered--;
            _retriedJobs += job.WasRetried ? 0 : 1;
            job.WasRetried = true;
        }
        else if (match is not null && job.Width < StageWidthMin)
        {
            NoteRepeat(launch);
        }

        if (!launch.IsRetry && job.AnsweredByReturn > 0)
        {
            job.AnsweredByReturn--;
        }

        if (match is not null)
        {
            _index.OnLaunch(job, signs);
        }

        job.Add(launch);
        LaunchedAt = now;
        Start(launch);
        var newJob = launch.IsRetry ? null : launch.Name;
        Flow.Add(now, RunningJobs, accounts.IsAmidFailure, newJob);
        if (_lost.Count > 0)
        {
            Waits.OnLaunchAhead(launch);
        }

        return launch;
    }

    private Job Begin(JobSigns signs, Instant now)
    {
        var job = new Job(this, signs) { IsLater = _finishedAt is not null };
        Count++;
        _isJustBack &= now < SubscribedAt;
        if (IsRecent(_finishedAt, now))
        {
            Followers++;
            FirstFollowerAt ??= now;
        }

        _index.Add(job);
        accounts.Remember(job);
        return job;
    }

    private void NoteRepeat(JobLaunch launch)
    {
        var job = launch.Job;

        // A framework whose tasks all look alike comes here with each launch.
        var live = job.Live == 0
            ? []
            : job.Launches.Where(one => one is { Fate: JobFate.Running, IsKillAsked: false })
                .ToArray();
        if ((live is [.., var newest] ? newest : job.Finished) is not { } first)
        {
            return;
        }

        // A task may have finished while no master could hear of it.
        var runs = first.Task is { } task
            && (task.AgentState != TaskState.Finished || task.OverAt > launch.At);
        var ofRunning = first.BackAt is null ? RepeatKind.Copy : RepeatKind.Return;
        var kind = runs ? ofRunning : RepeatKind.Rerun;
        var repeat = new JobRepeat(kind, first, launch, launch.At)
        {
            JobsBefore = Count,
            PrecedesNewJobs = _isJustBack,
            IsOfSlowRun = RunTime is not { } usual || launch.At - first.At >= usual,
            WasAgentLost = first.IsAgentLost,
        };
        job.HasProvokedCopy |= runs && !repeat.IsUnprovoked && job.Width == 1 && Count > 1;
        var isUnprovoked = repeat.IsUnprovoked && !(runs && job.HasProvokedCopy);
        if (isUnprovoked && runs)
        {
            job.Width = Math.Max(job.Width, live.Count(one => one.Stream == _stream) + 1);
            _widthMax = Math.Max(_widthMax, job.Width);
        }

        var isFirst = !_firstUnprovoked.TryGetValue(kind, out var earlier)
            || earlier.First.Job.Width >= StageWidthMin;
        if (isUnprovoked && isFirst)
        {
            _firstUnprovoked[kind] = repeat;
        }

        Keep(repeat);
    }

    private void Keep(JobRepeat repeat)
    {
        _repeats.Enqueue(repeat);
        if (_repeats.Count > RepeatsMax)
        {
            _repeats.Dequeue();
        }
    }

    private void Revive(JobLaunch launch)
    {
        launch.Job.Unanswered = Math.Max(0, launch.Job.Unanswered - 1);
        launch.Fate = JobFate.Running;
        launch.EndedAt = null;
        _back.Add(launch);
        Start(launch);
    }

    private void Start(JobLaunch launch)
    {
        _lostLaunches.Remove(launch.Id);
        _live[launch.Id] = launch;
        launch.Job.Live++;
        Update(launch.Job);
    }

    private void End(JobLaunch launch, JobFate fate, Instant now)
    {
        _live.Remove(launch.Id);
        _back.Remove(launch);
        launch.Job.Live--;
        launch.Fate = fate;
        launch.EndedAt = now;
        Waits.OnEnd(launch);
        Flow.Add(now, RunningJobs, accounts.IsAmidFailure, isFinish: fate == JobFate.Finished);
        if (fate == JobFate.Lost)
        {
            launch.KeepLostTask();
            OnLost(launch, now);
        }
        else if (fate == JobFate.Finished)
        {
            OnFinished(launch, now);
        }
        else
        {
            OnKilled(launch, now);
        }

        EndReturn(launch, now);
        launch.Task = null;
        Update(launch.Job);
    }

    private void OnLost(JobLaunch launch, Instant now)
    {
        var job = launch.Job;
        FailedTasks++;
        launch.WasLost = true;
        launch.LostAt = now;
        launch.BackAt = null;
        job.Failed = launch;
        job.Unanswered++;
        _lostLaunches.TryAdd(launch.Id, launch);
        if (_lostLaunches.Count > LostMax && _lostLaunches.First is { } oldest)
        {
            _lostLaunches.Remove(oldest.Id);
        }
    }

    private void OnFinished(JobLaunch launch, Instant now)
    {
        var job = launch.Job;
        FinishedTasks++;
        _finishedAt = now;
        RunTime = launch.WasLost ? RunTime : now - launch.At;
        Finished?.Add(launch);
        job.Finished = launch;
        job.Finishes++;
        if (job.Finishes == 1)
        {
            _finishedJobs++;
        }
        else if (job.Finishes == 2)
        {
            _twiceJobs++;
            _twice.Enqueue(job);
            if (_twice.Count > JobsView.ListedMax)
            {
                _twice.Dequeue();
            }
        }
    }

    private void OnKilled(JobLaunch launch, Instant now)
    {
        _killedTasks++;
        if (launch.Stream < _stream && IsRecent(SubscribedAt, now)
            && _killedWhenBack.Count < JobsView.ListedMax)
        {
            _killedWhenBack.Add(launch);
        }
    }

    /// <summary>A task that comes back and is killed as a stray leaves its job lost. After a longer
    /// run the framework may have adopted it, and then cancelled the job.</summary>
    private void EndReturn(JobLaunch launch, Instant now)
    {
        var hasReplacedRetry = launch.ReplacesRetry;
        launch.ReplacesRetry = false;
        if (!hasReplacedRetry || launch.Job.AnsweredByReturn == 0)
        {
            return;
        }

        launch.Job.AnsweredByReturn--;
        var killedAt = launch.Task?.Kill?.StartedAt ?? now;
        var isSoon = killedAt - launch.BackAt <= JobRules.KillTime * accounts.Speed;
        if (isSoon && launch is { Fate: JobFate.Killed, IsKillAsked: true })
        {
            launch.Job.Unanswered++;
        }
    }

    private void Update(Job job)
    {
        _view = null;

        // The loss of one copy loses nothing while another one runs, or after that has finished.
        var isCovered = job.Live > 0 || job.Finished?.EndedAt > job.Failed?.At;
        var isLost = job.Unanswered > 0 && (IsWide(job.Width) || !isCovered);
        if (isLost != job.IsLost)
        {
            SetLost(job, isLost);
        }

        if (job.Live == 0 && !isLost)
        {
            _index.EndDoubt(job);
        }

        if (job.IsOld)
        {
            OnOld(job);
        }
    }

    private void SetLost(Job job, bool isLost)
    {
        job.IsLost = isLost;
        _lostJobs += isLost ? 1 : -1;
        if (!isLost)
        {
            _lost.Remove(job);
            Waits.OnBack(job.Failed!); // a lost job has a lost launch
            return;
        }

        job.Failed?.Wait = null;
        _lost.Add(job, job);
        _index.Doubt(job);
        if (accounts.HasLostAgent)
        {
            _stages ??= new(_index);
            _stages.OnLost(job);
        }

        if (_lost.Count > LostMax && _lost.First is { } oldest)
        {
            _lost.Remove(oldest);
            OnOld(oldest);
        }
    }

    private JobsView CreateView()
    {
        var listed = AreAlike ? [] : _lost.TakeLast(JobsView.ListedMax).Union(_twice);
        return new(_finishedJobs, _retriedJobs, _lostJobs, _twiceJobs)
        {
            AreAlike = AreAlike,
            RunningTasks = RunningTasks,
            FinishedTasks = FinishedTasks,
            FailedTasks = FailedTasks,
            KilledTasks = _killedTasks,
            Listed = [.. listed.Select(Describe)],
        };
    }
}
