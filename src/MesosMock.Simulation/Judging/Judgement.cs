using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Whether a framework has recovered. Snapshots have the numbers of the enums in this
/// file, so a new value goes to the end.</summary>
/// <param name="Verdict">The verdict.</param>
/// <param name="Problem">Why the framework is not steady; null if it is.</param>
/// <param name="Doubt">Why the verdict is unclear; null for every other verdict.</param>
internal sealed record Judgement(Verdict Verdict, Problem? Problem = null, Doubt? Doubt = null);

/// <summary>What came of a story, a step, a scenario or a check. Each value outweighs those
/// that are listed before it.</summary>
internal enum Verdict
{
    /// <summary>The scenario ended before the step was decided.</summary>
    Skipped,

    /// <summary>No limit has run out yet.</summary>
    Open,
    Pass,
    Weak,
    Fail,

    /// <summary>Nobody is to blame. The reports of scenarios call it broken.</summary>
    Unclear,
    NotApplicable,
}

/// <summary>Why a framework is not steady.</summary>
/// <param name="Kind">What is wrong.</param>
/// <param name="Framework">The framework's name.</param>
internal sealed record Problem(ProblemKind Kind, string Framework)
{
    /// <summary>The ids of the tasks that it is about, or the names of their work.</summary>
    public IReadOnlyList<string> Tasks { get; init; } = [];

    /// <summary>What the kind counts: tasks, calls a second, seconds, or an exit code.</summary>
    public double Found { get; init; }

    public double Expected { get; init; }

    /// <summary>The state of a task that is starting or being killed.</summary>
    public TaskState State { get; init; }

    /// <summary>Whether waiting is of no use.</summary>
    public bool IsFinal { get; init; }

    /// <summary>Whether the right number of tasks runs, and only a little time is lacking.
    /// </summary>
    public bool IsSettling => Kind is ProblemKind.TaskChanging or ProblemKind.RecentChange;

    /// <summary>Whether it usually ends although the framework does nothing more.</summary>
    public bool EndsByItself =>
        IsSettling || Kind is ProblemKind.TaskStarting or ProblemKind.AgentAway;

    /// <summary>Whether the framework has harmed a task that no failure had touched.</summary>
    public bool IsOfHealthyTask =>
        Kind is ProblemKind.HealthyTaskKilled or ProblemKind.HealthyTaskCopied;

    /// <summary>What it costs if it stays so.</summary>
    public Damage Damage => Kind switch
    {
        ProblemKind.ProcessEnded or ProblemKind.Left or ProblemKind.NotSubscribed
            or ProblemKind.StreamSilent or ProblemKind.NoExit => Damage.Dead,
        ProblemKind.Removed or ProblemKind.NewId or ProblemKind.NoTask or ProblemKind.WorkMissing
            or ProblemKind.TaskStarting or ProblemKind.WorkUnfinished => Damage.Lost,
        ProblemKind.WorkTwice or ProblemKind.TooManyTasks or ProblemKind.HealthyTaskCopied
            or ProblemKind.WorkFinishedTwice or ProblemKind.JobNotOver => Damage.Twice,
        _ => Damage.Wrong,
    };

    public string Text => JudgementText.Of(this);
}

/// <summary><see cref="JudgementText"/> has the sentence for each.</summary>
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
}

/// <summary>What a failure has cost, the worst last.</summary>
internal enum Damage
{
    /// <summary>Only the protocol was broken.</summary>
    Wrong,

    /// <summary>Work ran twice.</summary>
    Twice,

    /// <summary>Work never ran again.</summary>
    Lost,

    /// <summary>The framework is gone or deaf.</summary>
    Dead,
}

/// <summary>Why a framework is not to blame, or why nothing was tested.</summary>
/// <param name="Kind">The reason.</param>
/// <param name="Subject">What the reason names, such as a task or a fault; may be empty.</param>
/// <param name="EndLine">An action that would end it; null for none.</param>
internal sealed record Doubt(DoubtKind Kind, string Subject = "", string? EndLine = null)
{
    public const string AddAgent = "agents add";
    public const string HealAll = HealAllAction.Name;

    /// <summary>Whether the framework may be gone for good, and rightly so.</summary>
    public bool IsFinal => Kind is DoubtKind.TakenOver or DoubtKind.MayBeDone;

    public string Text => JudgementText.Of(this);

    public static Doubt Of(FaultRule rule) => new(
        DoubtKind.FaultActive,
        $"fault {rule.Number} {rule.Definition.Id}",
        $"fault heal {rule.Number}");

    public static Doubt OfRatio(string name) =>
        new(DoubtKind.FaultActive, $"the ratio {name}", $"ratio set {name}=0");
}

/// <summary><see cref="JudgementText"/> has the sentence for each.</summary>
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
}
