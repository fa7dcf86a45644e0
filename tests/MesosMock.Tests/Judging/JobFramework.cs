using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Judging;

/// <summary>What a <see cref="JobFramework"/> does beside running each job once.</summary>
public enum JobHabit
{
    None,
    DropsFailed,
    RepeatsRetried,
    RepeatsAll,
    RetriesTwice,
    BeginsAgainWhenBack,
    CopiesWhenBack,
    DoublesNewJobsWhenBack,
    KeepsReturned,
    StopsAtFailure,
    CrashesAtFailure,
    KillsJobsWhenBack,
    FailsAfterTeardown,

    // The habits from here on are correct designs.
    Periodic,
    Speculates,
    RecomputesStage,
    FirstJobIsPeriodic,
    GivesUpAtFailure,
}

/// <summary>Makes a task's name, id and command from its stage, job, try and launch.</summary>
internal delegate (string Name, string Id, string Command) JobNaming(
    string stage, int job, int attempt, int launch);

internal sealed record JobDesign(JobHabit Habit = JobHabit.None)
{
    public static Dictionary<string, JobNaming> Namings { get; } = new()
    {
        ["all"] = (stage, job, _, n) => ($"{stage}-{job}", $"{stage}-{job}.{n}", $"run {job}"),
        ["name"] = (stage, job, _, n) => ($"{stage} {job}", UuidOf(n), "work"),
        ["name, sleep"] = (_, job, _, n) => ($"j{job}", $"t{n}", $"sleep {n % 7}"),
        ["command"] = (stage, job, _, n) => (stage, UuidOf(n), $"run {job}"),
        ["id"] = (stage, job, attempt, _) => (stage, $"part-{job}.{attempt}", "work"),
        ["id in command"] = (_, job, _, n) => ($"job-{job}", $"job-{job}.{n}", $"do job-{job}.{n}"),
        ["counter"] = (_, job, _, n) => ($"task {n}", $"{n}", $"run {job}"),
        ["uuid"] = (_, job, _, n) => ($"task {UuidOf(n)}", UuidOf(n), $"run {job} {UuidOf(n)}"),
        ["tries"] = (stage, job, attempt, _) =>
            ($"{stage}-{job}#{attempt}", $"{stage}-{job}#{attempt}", $"run {job}"),
        ["suffix"] = (stage, job, attempt, n) =>
            (attempt == 1 ? $"{stage}-{job}" : $"{stage}-{job}-retry{attempt}", UuidOf(n), "work"),
    };

    public JobNaming Naming { get; init; } = Namings["all"];

    /// <summary>The number of jobs in each stage. The framework leaves after the last one.
    /// </summary>
    public int[] Stages { get; init; } = [int.MaxValue];

    public int Workers { get; init; } = 3;

    /// <summary>The only stage in which the framework has its habit; null for all.</summary>
    public int? OddStage { get; init; }

    /// <summary>The only job at whose failure the framework crashes; null for any.</summary>
    public int? OddJob { get; init; }

    /// <summary>Whether it launches the newest waiting job first.</summary>
    public bool GoesBackwards { get; init; }

    public int Copies { get; init; } = 1;

    public int TriesMax { get; init; } = int.MaxValue;

    /// <summary>The seconds before a retry. Other jobs may run meanwhile.</summary>
    public double Backoff { get; init; }

    /// <summary>The seconds before it kills a lost task that has come back.</summary>
    public double KillDelay { get; init; }

    /// <summary>The seconds between the runs of periodic jobs.</summary>
    public double Period { get; init; } = 40;

    /// <summary>The seconds until the exit of <see cref="JobHabit.FailsAfterTeardown"/>.</summary>
    public double ExitDelay { get; init; } = 2;

    /// <summary>The code of that exit; 0 makes the framework correct.</summary>
    public int LateExitCode { get; init; } = 1;

    public static string UuidOf(int launch) => $"{launch * 7919:x8}-4a1b-4c2d-8e3f-0123456789ab";

    /// <param name="record">Receives the framework's own record of its jobs.</param>
    public FrameworkTraits ToTraits(List<OwnJob>? record = null) => new()
    {
        Create = (master, traits, store) =>
            new JobFramework(master, traits, store, this, record ?? []),
    };
}

/// <summary>A job as its framework knows it.</summary>
internal sealed class OwnJob(int number, int stage)
{
    public int Number => number;

    public int Stage => stage;

    public int Launches { get; set; }

    public int Failures { get; set; }

    public HashSet<TaskId> Finished { get; } = [];

    public AgentId? ResultOn { get; set; }

    public bool HasFailed { get; set; }

    public bool WasRetried { get; set; }

    /// <summary>Whether its last run has failed, and no other has finished in the meantime.
    /// </summary>
    public bool IsLost { get; set; }

    public double FinishedAt { get; set; }
}

/// <summary>A framework of jobs with stages, a retry policy, and its own record. Times are
/// seconds.</summary>
internal sealed class JobFramework(
    SimulatedRunner master,
    FrameworkTraits traits,
    FrameworkStore store,
    JobDesign design,
    List<OwnJob> jobs) : FlawedClient(master, traits, store)
{
    private static readonly string[] StageNames = ["map", "sort", "reduce"];

    private readonly List<(OwnJob Job, double Due)> _waiting = [];
    private readonly Dictionary<TaskId, OwnJob> _launched = [];
    private readonly Dictionary<TaskId, double> _live = [];
    private readonly List<WireOffer> _offers = [];
    private readonly Queue<(TaskId Task, double Due)> _returned = new();
    private int _stage;
    private double _periodAt = design.Period;
    private double _reconcileAt = Never;
    private bool _hasStopped;

    private bool IsIdle => _live.Count == 0 && _waiting is [];

    protected override void OnTick()
    {
        KillReturned();
        AddWork();
        KeepRandomOffer(_offers, isNeeded: true);
        _offers.ToList().ForEach(Use);
        _offers.Clear();
        if (Now >= _reconcileAt)
        {
            _reconcileAt = Now + 20;
            Send(CallType.Reconcile, call => call with
            {
                Reconcile = new()
                {
                    Tasks = [.. _live.Keys.Select(id => new ReconcileCallTask { TaskId = id })],
                },
            });
        }
    }

    protected override void OnEvent(Event message)
    {
        _offers.AddRange(message.Offers?.Offers ?? []);
        _offers.RemoveAll(offer => offer.Id == message.Rescind?.OfferId);
        if (message.Subscribed is { } subscribed)
        {
            Id = subscribed.FrameworkId;
            OnSubscribed();
        }
        else if (message.Update?.Status is { } status)
        {
            OnUpdate(status);
        }
        else if (message.Failure is { ExecutorId: null } failure && Does(JobHabit.RecomputesStage))
        {
            Enqueue(jobs.Where(job => job.ResultOn == failure.AgentId).TakeLast(2));
        }
    }

    protected override void OnDisconnected() => _offers.Clear();

    private bool Does(JobHabit habit) =>
        design.Habit == habit && (design.OddStage ?? _stage) == _stage;

    private void Enqueue(params IEnumerable<OwnJob> more) =>
        _waiting.AddRange([.. more.Select(job => (job, Now))]);

    private IEnumerable<TaskId> LiveOf(OwnJob job) => _live.Keys.Where(id => _launched[id] == job);

    private void OnSubscribed()
    {
        Subscriptions++;
        ExitIf(Subscriptions > 1 && Does(JobHabit.CrashesAtFailure));
        _reconcileAt = Now;
        if (Does(JobHabit.BeginsAgainWhenBack))
        {
            Enqueue(jobs.Where(job => job.Finished.Count > 0));
        }
        else if (Does(JobHabit.KillsJobsWhenBack))
        {
            _live.Keys.ToList().ForEach(Kill);
        }
        else if (Does(JobHabit.CopiesWhenBack))
        {
            Enqueue(_live.Keys.SelectMany(id => Enumerable.Repeat(_launched[id], design.Copies)));
        }
    }

    private void AddWork()
    {
        if (Does(JobHabit.Speculates))
        {
            var slow = _live.Where(task => Now - task.Value > 4).Select(one => _launched[one.Key]);
            Enqueue(slow.Where(job => job is { Failures: 1, Launches: 2 } && _waiting is []));
        }

        if (Does(JobHabit.FirstJobIsPeriodic) && Now >= _periodAt)
        {
            _periodAt += design.Period;
            Enqueue(jobs[0]);
        }

        while (!_hasStopped && jobs.Count(job => job.Stage == _stage) < design.Stages[_stage]
            && _live.Count + _waiting.Count(one => one.Due <= Now) < design.Workers)
        {
            jobs.Add(new(jobs.Count + 1, _stage));
            var isDoubled = Does(JobHabit.DoublesNewJobsWhenBack) && Subscriptions > 1;
            Enqueue(Enumerable.Repeat(jobs[^1], isDoubled ? 2 : 1));
        }

        if (!IsIdle || _hasStopped)
        {
            return;
        }

        if (_stage + 1 < design.Stages.Length)
        {
            _stage++;
        }
        else if (Does(JobHabit.FailsAfterTeardown))
        {
            _hasStopped = true;
            Send(CallType.Teardown);
            ExitAfter(design.ExitDelay, design.LateExitCode);
        }
        else if (!Does(JobHabit.Periodic))
        {
            var hasGivenUp = jobs.Exists(job => job.Failures >= design.TriesMax);
            ExitIf(Send(CallType.Teardown), code: hasGivenUp ? 1 : 0);
        }
        else if (Now >= _periodAt)
        {
            _periodAt += design.Period;
            Enqueue(jobs);
        }
    }

    private void Use(WireOffer offer)
    {
        var place = design.GoesBackwards
            ? _waiting.FindLastIndex(one => one.Due <= Now)
            : _waiting.FindIndex(one => one.Due <= Now);
        if (place < 0)
        {
            Answer(offer, task: null);
            return;
        }

        var job = _waiting[place].Job;
        _waiting.RemoveAt(place);
        job.Launches++;
        job.WasRetried |= job.HasFailed;
        job.IsLost = false;
        var (name, id, command) =
            design.Naming(StageNames[job.Stage], job.Number, job.Launches, _launched.Count + 1);
        var task = new TaskInfo
        {
            Name = name,
            TaskId = new(id),
            AgentId = offer.AgentId,
            Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
            Command = new() { Value = command },
        };
        _launched[task.TaskId] = job;
        _live[task.TaskId] = Now;
        Answer(offer, task);
    }

    private void OnUpdate(TaskStatusInfo status)
    {
        var job = _launched[status.TaskId];
        if (status.State == TaskState.Finished)
        {
            OnFinished(job, status);
        }
        else if (status.State.IsFailure() && _live.Remove(status.TaskId, out var launchedAt))
        {
            job.HasFailed = true;
            job.IsLost = job.FinishedAt <= launchedAt;
            OnFailed(job);
        }
        else if (status.State == TaskState.Running && !_live.ContainsKey(status.TaskId)
            && job.Failures > 0 && !Does(JobHabit.KeepsReturned))
        {
            _returned.Enqueue((status.TaskId, Now + design.KillDelay));
            KillReturned();
        }

        AcknowledgeAtOnce(status);
    }

    private void OnFinished(OwnJob job, TaskStatusInfo status)
    {
        // A task that was only unreachable has not failed after all.
        job.HasFailed &= _live.Remove(status.TaskId);
        job.ResultOn = status.AgentId;
        if (!job.Finished.Add(status.TaskId))
        {
            return;
        }

        job.IsLost = false;
        job.FinishedAt = Now;
        var isFirst = job.Finished.Count == 1;
        var isRetried = job.Failures > 0;
        if (isFirst && (Does(JobHabit.RepeatsAll) || (Does(JobHabit.RepeatsRetried) && isRetried)))
        {
            Enqueue(job);
        }

        if (Does(JobHabit.Speculates))
        {
            _waiting.RemoveAll(one => one.Job == job);
            LiveOf(job).ToList().ForEach(Kill);
        }
    }

    private void OnFailed(OwnJob job)
    {
        job.Failures++;
        ExitIf(Does(JobHabit.CrashesAtFailure) && (design.OddJob ?? job.Number) == job.Number);
        ExitIf(Does(JobHabit.GivesUpAtFailure) && Send(CallType.Teardown));
        _hasStopped |= Does(JobHabit.StopsAtFailure);
        if (!_hasStopped && !Does(JobHabit.DropsFailed) && job.Failures < design.TriesMax)
        {
            var retry = (job, Now + design.Backoff);
            _waiting.AddRange(Enumerable.Repeat(retry, Does(JobHabit.RetriesTwice) ? 2 : 1));
        }
    }

    private void KillReturned()
    {
        while (_returned.TryPeek(out var next) && next.Due <= Now)
        {
            Kill(_returned.Dequeue().Task);
        }
    }

    private void Kill(TaskId task)
    {
        _live.Remove(task);
        Send(CallType.Kill, call => call with { Kill = new() { TaskId = task } });
    }
}
