using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Views;

/// <summary>A check of <c>grade</c>, as consoles and the control API list it.</summary>
/// <param name="Id">The name of the check.</param>
/// <param name="Description">What happens, in one sentence.</param>
internal sealed record CheckEntry(string Id, string Description)
{
    /// <summary>The id under which the replay of a story is listed among the checks of
    /// <c>grade</c>.</summary>
    public const string ReplayId = "replay";

    /// <summary>The id under which a scenario file is listed among the checks of
    /// <c>grade</c>.</summary>
    public const string ScenarioId = "scenario";

    public bool IsReplay => Id == ReplayId;

    /// <summary>Why the check of <c>grade</c> does not apply to the framework; null if it
    /// does.</summary>
    public string? Obstacle { get; init; }

    /// <summary>Whether a correct framework may be gone after this check of <c>grade</c>.</summary>
    public bool MayEndFramework { get; init; }
}

/// <summary>One run of a check of <c>grade</c>.</summary>
/// <param name="Entry">The check.</param>
/// <param name="Framework">The name of the framework that is judged.</param>
internal sealed record CheckRun(CheckEntry Entry, string Framework)
{
    /// <summary>The most runs of <c>grade</c> checks that are kept; the oldest one is
    /// dropped.</summary>
    public const int KeptMax = 200;

    /// <summary>This run's number among the runs of <c>grade</c> checks on one mock, from
    /// 1.</summary>
    public long Number { get; init; }

    public FrameworkId FrameworkId { get; init; }

    public CheckState State { get; init; }

    /// <summary>The explanation of the verdict; empty while the check runs.</summary>
    public string Sentence { get; init; } = "";

    /// <summary>The sentence's one reason, without times and evidence; null if the sentence stands
    /// for it.</summary>
    public string? OwnSummary { get; init; }

    public string Summary => OwnSummary ?? Sentence;

    /// <summary>The story of the action that injects the failure; null without one.</summary>
    public long? Story { get; init; }

    /// <summary>The number of the journal's newest entry when the <c>grade</c> check
    /// began.</summary>
    public long StartEntry { get; init; }

    /// <summary>The number of the journal's newest entry when the <c>grade</c> check
    /// ended.</summary>
    public long LastEntry { get; init; } = long.MaxValue;

    /// <summary>The actions that users ran during the check.</summary>
    public IReadOnlyList<long> OtherActions { get; init; } = [];

    /// <summary>Whether this check or scenario was started with <c>--console</c>, so that a replay
    /// plays it again.</summary>
    public bool IsOfCommand { get; init; }

    /// <summary>The steps of the scenario that plays; empty unless
    /// <see cref="IsOfCommand"/>.</summary>
    public IReadOnlyList<StepView> Steps { get; init; } = [];

    /// <summary>What the run waits for, and for how long; null if it does not say.</summary>
    public string? Note { get; init; }

    /// <summary>The real time until the framework's problem fails a replay; null if no limit runs.
    /// </summary>
    public TimeSpan? TimeLeft { get; init; }

    /// <summary>Whether this attempt of a replay does not count, and another one follows.</summary>
    public bool IsMiss { get; init; }

    public bool IsOver => State is not (CheckState.Learning or CheckState.Playing);

    /// <summary>Whether the <c>grade</c> check, rather than a user, ran the action with this
    /// number.</summary>
    public bool Owns(long action) =>
        action > StartEntry && action <= LastEntry && !OtherActions.Contains(action);
}

internal enum CheckState
{
    /// <summary>The <c>grade</c> check waits until the framework is steady before it injects its
    /// failure.</summary>
    Learning,
    Playing,
    Cancelled,
    Pass,
    Weak,
    Fail,
    Unclear,
    NotApplicable,
}

/// <summary>A step of a scenario that plays in the console.</summary>
/// <param name="Number">The step's position, such as <c>3</c>, or <c>3.1</c> within a
/// repeat.</param>
/// <param name="Text">The step's verb and arguments.</param>
/// <param name="State">The step's progress.</param>
/// <param name="Detail">What the step waits for, or the reason for its verdict; may be
/// empty.</param>
internal sealed record StepView(string Number, string Text, StepState State, string Detail);

/// <summary>The states of a scenario's step; the control API shows these names.</summary>
internal enum StepState
{
    Pending,
    Current,

    /// <summary>A scenario's <c>never</c> or <c>repeat</c> step that stays active while later steps
    /// run.</summary>
    Active,
    Pass,
    Weak,
    Fail,
    Unclear,
    Skipped,
}

/// <summary>One <c>grade</c> check has another id in reports, baselines and the control API than
/// on the screen. Every input accepts both.</summary>
internal static class CheckIds
{
    public const string Baseline = "baseline";
    public const string BaselineInFiles = "peace";

    public static string Current(string id) =>
        id.Equals(BaselineInFiles, StringComparison.OrdinalIgnoreCase) ? Baseline : id;

    public static string InFiles(string id) => id == Baseline ? BaselineInFiles : id;
}
