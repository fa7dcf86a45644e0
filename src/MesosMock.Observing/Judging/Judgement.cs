using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>Whether a framework has recovered.</summary>
/// <param name="Verdict">The verdict.</param>
/// <param name="Problem">Why the framework is not steady; null if it is.</param>
/// <param name="Doubt">Why the framework may not be to blame; null for no such reason.</param>
internal sealed record Judgement(Verdict Verdict, Problem? Problem = null, Doubt? Doubt = null)
{
    /// <summary>What a passing verdict could not verify, each as a clause that begins with
    /// "that".</summary>
    public IReadOnlyList<string> Unverified { get; init; } = [];

    /// <summary>The real time until the problem decides the verdict; null if no limit runs.
    /// </summary>
    public TimeSpan? TimeLeft { get; init; }

    /// <summary>How the framework differs from before the failure, although it has nothing left to
    /// mend. The worst comes first. Each makes the verdict unclear, unless it is only slow.
    /// </summary>
    public IReadOnlyList<Problem> Differences { get; init; } = [];

    /// <summary>The worst of <see cref="Differences"/>; null for none.</summary>
    public Problem? Difference => Differences is [var worst, ..] ? worst : null;

    /// <summary>Whether the verdict is unclear since a difference may be a bug or a design.
    /// </summary>
    public bool IsAsked => Verdict == Verdict.Unclear && Doubt is null && Problem is null
        && Difference is { IsOnlySlow: false };

    /// <summary>What the user can answer to decide an unclear verdict; null for nothing.</summary>
    public Question? Question => IsAsked ? Difference?.Question : null;

    /// <summary>Whether the framework is steady again, perhaps with differences.</summary>
    public bool HasRecovered => IsSuccess || IsAsked;

    /// <summary>Whether the framework has recovered, and no test fails for that.</summary>
    public bool IsSuccess => Verdict is Verdict.Pass or Verdict.Weak && Problem is null;

    /// <summary>Whether the framework has done something that a test should repeat.</summary>
    public bool IsRemarkable => Verdict is Verdict.Fail or Verdict.Weak || IsAsked;
}

/// <summary>The outcome of a story, a step, a scenario or a check. <see cref="Verdicts"/> says
/// which is worse.</summary>
internal enum Verdict
{
    /// <summary>The scenario ended before the step was decided.</summary>
    Skipped,

    /// <summary>There is no verdict yet, since no time limit has run out.</summary>
    Open,
    Pass,
    Weak,
    Fail,

    /// <summary>The framework is not to blame, or has done what may be a bug or its design.
    /// </summary>
    Unclear,
    NotApplicable,
}

/// <summary>Why a framework is not steady.</summary>
/// <param name="Kind">What is wrong.</param>
/// <param name="Framework">The framework's name.</param>
internal sealed record Problem(ProblemKind Kind, string Framework)
{
    /// <summary>The ids of the tasks that the problem is about, or the names of their
    /// work.</summary>
    public IReadOnlyList<string> Tasks { get; init; } = [];

    /// <summary>The labels of <see cref="Tasks"/>, as far as they are known.</summary>
    public IReadOnlyList<TaskLabel> Labels { get; init; } = [];

    /// <summary>The value found, depending on the problem's kind: tasks, calls per second, seconds,
    /// or an exit code.</summary>
    public double Found { get; init; }

    public double Expected { get; init; }

    /// <summary>The state of a task that is starting or being killed.</summary>
    public TaskState State { get; init; }

    /// <summary>Whether the framework's problem is permanent, so that waiting longer is
    /// useless.</summary>
    public bool IsFinal { get; init; }

    /// <summary>Text that depends on the problem's kind, such as the unmet part of a
    /// condition.</summary>
    public string Detail { get; init; } = "";

    /// <summary>The assumption about the framework's design on which the judge bases this
    /// problem.</summary>
    public Guess Guess { get; init; }

    /// <summary>The last output lines of a health probe that has failed. They may have
    /// secrets.</summary>
    public IReadOnlyList<string> Output { get; init; } = [];

    /// <summary>The difference that the problem becomes if it lasts; null if it then fails the
    /// framework.</summary>
    public Problem? AtWorst { get; init; }

    /// <summary>Null unless a statement decides whether the problem is a bug.</summary>
    public Question? Question { get; init; }

    /// <summary>The difference that would be asked about if the keys of its app were not stated;
    /// null if the problem does not rest on them.</summary>
    public Problem? Unstated { get; init; }

    /// <summary>Whether its sentences begin with the framework's name, as there are several.
    /// </summary>
    public bool BeginsWithOwner { get; init; }

    /// <summary>The app that the problem is about; empty if it is about no single one.</summary>
    public string App { get; init; } = "";

    /// <summary>How many tasks are missing, if that is the problem.</summary>
    public int Lack => Tasks is [] ? (int)(Expected - Found) : Tasks.Count;

    /// <summary>The calm time that is missing, if that is the problem; else zero.</summary>
    public TimeSpan CalmLeft =>
        Kind == ProblemKind.RecentChange ? TimeSpan.FromSeconds(Expected - Found) : TimeSpan.Zero;

    /// <summary>Whether the user's condition or probe has found the problem.</summary>
    public bool IsOfStatedHealth => Kind is ProblemKind.Unhealthy or ProblemKind.ProbeFailed;

    /// <summary>Whether the problem is that the framework runs other tasks than when it was
    /// steady.</summary>
    public bool IsOfWorkload => Kind is ProblemKind.WorkMissing or ProblemKind.WorkTwice
        or ProblemKind.TooManyTasks or ProblemKind.AppGrown;

    /// <summary>Whether an app has another number of tasks, perhaps by design.</summary>
    public bool IsOfNumber =>
        Kind is ProblemKind.AppGrown or ProblemKind.FewerAfterKills or ProblemKind.FewerAfterUpgrade
            or ProblemKind.DaemonLostAgent;

    /// <summary>Whether the framework has mended the problem, but too late for a pass.</summary>
    public bool IsOnlySlow =>
        Kind is ProblemKind.CopyLasted or ProblemKind.JobRetriedLate or ProblemKind.ReplacedLate;

    /// <summary>Whether the right number of tasks is running, and the framework only needs a little
    /// more time to count as steady.</summary>
    public bool IsSettling => Kind is ProblemKind.TaskChanging or ProblemKind.RecentChange;

    /// <summary>Whether the problem usually ends although the framework does nothing
    /// more.</summary>
    public bool EndsByItself =>
        IsSettling || Kind is ProblemKind.TaskStarting or ProblemKind.AgentAway;

    /// <summary>Whether the problem is that the framework killed or relaunched a healthy task that
    /// no failure affected.</summary>
    public bool IsOfHealthyTask => Kind
        is ProblemKind.HealthyTaskKilled or ProblemKind.HealthyTaskCopied
        or ProblemKind.VersionChanged;

    /// <summary>Whether the problem is about the new jobs, and so about no failed task.</summary>
    public bool IsOfFlow =>
        Kind is ProblemKind.JobsStopped or ProblemKind.FewerJobs or ProblemKind.OtherPace;

    /// <summary>Whether the framework has left, or its process has ended.</summary>
    public bool IsExit => Kind is ProblemKind.ProcessEnded or ProblemKind.Left;

    /// <summary>Whether an offer might let the framework fix the problem.</summary>
    public bool MayNeedOffer => Damage == Damage.Lost && !IsFinal;

    /// <summary>The kind of damage, such as lost or duplicated work, if the framework's problem
    /// persists.</summary>
    public Damage Damage => Kind switch
    {
        ProblemKind.ProcessEnded or ProblemKind.Left or ProblemKind.NotSubscribed
            or ProblemKind.StreamSilent or ProblemKind.NoExit
            or ProblemKind.Unanswered => Damage.Dead,
        ProblemKind.Removed or ProblemKind.NewId or ProblemKind.NoTask or ProblemKind.WorkMissing
            or ProblemKind.TaskStarting or ProblemKind.WorkUnfinished
            or ProblemKind.JobGivenUp or ProblemKind.JobRetriedLate => Damage.Lost,
        ProblemKind.WorkTwice or ProblemKind.TooManyTasks or ProblemKind.HealthyTaskCopied
            or ProblemKind.WorkFinishedTwice or ProblemKind.JobNotOver
            or ProblemKind.JobRepeated or ProblemKind.AppGrown or ProblemKind.CopyLasted
            or ProblemKind.CopyNotKilled => Damage.Twice,

        ProblemKind.OffersUnanswered => Damage.Dead,
        ProblemKind.JobNeverStarted => Damage.Lost,
        ProblemKind.JobAbandoned or ProblemKind.JobsStopped or ProblemKind.FewerJobs
            or ProblemKind.WaitedForReturn or ProblemKind.ReplacedLate
            or ProblemKind.DaemonLostAgent or ProblemKind.FewerAfterKills
            or ProblemKind.FewerAfterUpgrade or ProblemKind.DaemonNotReplaced => Damage.Lost,

        // An unmet statement names tasks only if they are known to do the same work.
        ProblemKind.Unhealthy or ProblemKind.ProbeFailed when Tasks is not [] => Damage.Twice,
        ProblemKind.Unhealthy or ProblemKind.ProbeFailed => Damage.Lost,
        _ => Damage.Wrong,
    };

    public string Text => JudgementText.Of(this);

    /// <summary>The difference after the user's answer to its question.</summary>
    /// <returns>Null if the answer allows it, and a final problem if the answer forbids it.
    /// </returns>
    public Problem? WithAnswer(FrameworkDesign design) => Question?.FindAnswer(design, App) switch
    {
        true => null,
        false => this with { IsFinal = true, Question = null, Unstated = this },
        null => this,
    };

    /// <param name="unstated">What the table says without the keys of the app; null for a pass.
    /// </param>
    public Problem RestingOn(Problem? unstated) =>
        this with { Unstated = unstated is { Question: not null } ? unstated : null };

    /// <summary>The same problem, about these tasks or pieces of work.</summary>
    public Problem About(params TaskLabel[] tasks) => this with
    {
        Tasks = Array.ConvertAll(tasks, task => task.Id),
        Labels = tasks,
    };

    public Problem WithFirstTasks(int count) => this with
    {
        Tasks = [.. Tasks.Take(count)],
        Labels = [.. Labels.Take(count).Select(task => task.ToKept())],
    };

    /// <summary>Its tasks in words: up to a number one by one, and more by name.</summary>
    public string ListTasks(int countMax)
    {
        var known = Labels.DistinctBy(task => task.Id).ToDictionary(task => task.Id);
        var tasks = Tasks.Select(id => known.GetValueOrDefault(id, new(id)));
        return TaskLabel.List([.. tasks], countMax);
    }
}

/// <summary>The kinds of reasons why a framework is not steady. <see cref="JudgementText"/> has the
/// sentence for each.</summary>
internal enum ProblemKind
{
    ProcessEnded,
    Left,
    Removed,
    NewId,
    NotSubscribed,
    StreamSilent,
    NoTask,
    WorkMissing,
    WorkTwice,
    TooManyTasks,
    HealthyTaskKilled,
    HealthyTaskCopied,
    WorkUnfinished,
    WorkFinishedTwice,
    JobNotOver,
    NoExit,
    UpdateUnacknowledged,
    CallFlood,
    AgentAway,
    TaskStarting,
    TaskChanging,
    RecentChange,
    Unhealthy,
    ProbeFailed,
    FailureNotOver,
    Unanswered,
    WatchTooShort,

    /// <summary>A condition of a scenario's step other than <c>steady</c> does not hold.</summary>
    ConditionUnmet,
    JobRepeated,
    JobGivenUp,
    TaskUnhealthy,
    UpgradeUnfinished,
    FewerAfterKills,
    AppGrown,
    CopyLasted,
    CopyNotKilled,

    /// <summary>A daemon lacked its task on an agent, until a later failure took that agent.
    /// </summary>
    DaemonNotReplaced,
    JobRetriedLate,
    DaemonLostAgent,
    FewerAfterUpgrade,
    VersionChanged,
    WaitedForReturn,
    ReplacedLate,
    AccountFull,
    JobAbandoned,
    JobsStopped,
    FewerJobs,
    OffersUnanswered,
    SpreadLost,
    DataMoved,
    DataDropped,
    ReservationLeaked,
    JobNeverStarted,
    OtherPace,
    KeepsScaling,

    /// <summary>The linter will find an error unless the framework acts soon.</summary>
    FindingDue,
}

/// <summary>What the judge assumes where <c>[framework]</c> states nothing.</summary>
internal enum Guess
{
    None,

    /// <summary>The judge assumes that the framework wants the tasks that it ran before.</summary>
    SameTasks,

    /// <summary>The judge assumes that the framework has no reason of its own to kill or to
    /// duplicate a task.</summary>
    KeepsHealthyTasks,

    /// <summary>The judge assumes that the framework runs a failed job again.</summary>
    RetriesJobs,

    /// <summary>The judge assumes that the framework replaces an unreachable task without a long
    /// wait.</summary>
    ReplacesUnreachable,

    /// <summary>The judge assumes that the framework does not repeat a finished job.</summary>
    RunsJobsOnce,
}

/// <summary>The damage that a failure has caused, the worst last.</summary>
internal enum Damage
{
    /// <summary>The framework violated the protocol, but no work was lost or duplicated.</summary>
    Wrong,

    /// <summary>The framework ran the same job or service twice.</summary>
    Twice,

    /// <summary>The framework never relaunched a lost job or service.</summary>
    Lost,

    /// <summary>The framework is gone or unresponsive.</summary>
    Dead,
}

/// <summary>Why a framework is not to blame, or why nothing was tested.</summary>
/// <param name="Kind">The reason.</param>
/// <param name="Subject">What the reason names, such as a task or a fault; may be empty.</param>
/// <param name="EndLine">An action that would end the doubt; null for none.</param>
internal sealed record Doubt(DoubtKind Kind, string Subject = "", string? EndLine = null)
{
    public const string AddAgent = "agents add";
    public const string HealAll = HealAllAction.Name;

    public static Doubt NotInjected { get; } = new(DoubtKind.NotInjected);

    /// <summary>A failure has only withheld resources, and the framework has not needed any.
    /// </summary>
    public static Doubt NoDemand { get; } = new(
        DoubtKind.NotInjected, "the framework needed no offer; fail a task during this failure");

    public static Doubt NoFramework { get; } = new(DoubtKind.NoFramework);

    public static Doubt NextAction { get; } = OfOtherAction("the next action");

    /// <summary>The allocator's reason for a lack of offers, or a plainer text for a fault; may be
    /// empty.</summary>
    public string Detail { get; init; } = "";

    /// <summary>Whether the reason is only that a ratio keeps failing tasks.</summary>
    public bool IsOfRatio { get; init; }

    /// <summary>Whether the reason not to blame the framework may be permanent, as when it has
    /// rightly left.</summary>
    public bool IsFinal => Kind
        is DoubtKind.TakenOver or DoubtKind.MayBeDone or DoubtKind.UnhealthyBefore
        or DoubtKind.NoProbe or DoubtKind.MissingCapability;

    /// <summary>Whether the reason not to blame the framework lasts for a known time, which is
    /// worth waiting for.</summary>
    public bool EndsByItself => Kind is DoubtKind.MayWait or DoubtKind.SilenceUnnoticed;

    public string Text => JudgementText.Of(this);

    public static Doubt Of(FaultRule rule) => new(
        DoubtKind.FaultActive,
        FaultNames.Of(rule.Definition.Id),
        $"fault heal {rule.Number}");

    public static Doubt OfSlowComputer(TimeSpan lost) =>
        new(DoubtKind.TooSlow, SpanText.Rough(lost));

    public static Doubt OfFailedStart(string reason) => new(DoubtKind.NotSteadyBefore, reason);

    public static Doubt OfOtherAction(string action) => new(DoubtKind.OtherAction, action);

    public static Doubt OfEarlierAbsence(string name) =>
        NoFramework with { Detail = $"{name} was disconnected already, and has not come back" };

    public static Doubt OfUntested(string name) =>
        NoFramework with { Detail = $"{name} was not subscribed, so it was not tested" };

    public static Doubt OfSameName(string name) => new(DoubtKind.SameName, name);

    public static Doubt Of(ActiveChange change) => new(DoubtKind.FaultActive, change.Text);

    public static Doubt OfSpeed(double speed) => new(
        DoubtKind.ClockChanged, string.Create(CultureInfo.InvariantCulture, $"at {speed:0.###}x"));

    public static Doubt OfShortage(string task) =>
        new(DoubtKind.NoRoom, $"{task} during the shortage", ShortageAction.EndLine);

    public static Doubt OfRatio(string name) =>
        new(DoubtKind.FaultActive, $"the ratio {name}", $"ratio set {name}=0") { IsOfRatio = true };
}

/// <summary>The kinds of reasons not to blame a framework. <see cref="JudgementText"/> has the
/// sentence for each.</summary>
internal enum DoubtKind
{
    NoRoom,
    NoOffers,
    NoLeader,
    FaultActive,
    NotDetected,
    TooSlow,
    ClockChanged,
    TakenOver,
    MayBeDone,
    NotInjected,
    NotSteadyBefore,
    OtherAction,
    SameName,
    NoFramework,
    MayWait,
    SilenceUnnoticed,
    UnhealthyBefore,
    TimeUsedUp,
    NoProbe,
    MissingCapability,
}
