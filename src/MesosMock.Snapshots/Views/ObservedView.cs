using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Views;

/// <summary>A snapshot of the cluster together with what the observers have made of it: findings,
/// stories, health and the framework's process. Consoles, the control API and exports read it.
/// </summary>
internal sealed record ObservedView : ClusterView
{
    private static readonly ActionLogView NoActions = new([], IsComplete: true, SubscribedAt: null);

    [SetsRequiredMembers]
    public ObservedView(ClusterView cluster)
        : base(cluster)
    {
    }

    /// <summary>The last refused call and launch of each framework, also if it works by now.
    /// </summary>
    internal IReadOnlyList<FrameworkRefusal> Refusals { get; init; } = [];

    /// <summary>The times in which the tested framework stood still.</summary>
    internal IReadOnlyList<DebuggerStop> DebuggerStops { get; init; } = [];

    /// <inheritdoc cref="ManualStops.Reconnects"/>
    internal IReadOnlyList<Reconnect> Reconnects { get; init; } = [];

    /// <summary>The stories that get a verdict, by <see cref="ActionStory.Rank"/>, the most recent
    /// last.</summary>
    internal IReadOnlyList<ActionStory> StoriesByLastAction =>
        field ??= [.. Stories.Where(story => story.IsListed).OrderBy(story => story.Rank)];

    /// <summary>Whether a story is about an action, and not about the configuration.</summary>
    internal bool HasActions => Stories.Any(story => story.Source == StorySource.Action);

    /// <summary>The framework's process; null unless the mock runs it.</summary>
    internal SchedulerView? Scheduler { get; init; }

    /// <inheritdoc cref="SchedulerWatch.Played"/>
    internal PlayedScenario? Played { get; init; }

    /// <summary>What came before this cluster.</summary>
    internal ClusterOrigin Origin { get; init; } = ClusterOrigin.None;

    /// <summary>The flags for running the framework, which the export of a scenario repeats; null
    /// if none is given.</summary>
    internal FrameworkFlags? FrameworkFlags { get; init; }

    /// <inheritdoc cref="Observing.Stories.ActionLog"/>
    internal ActionLogView ActionLog { get; init; } = NoActions;

    /// <summary>The stories of the most recent actions, the oldest first.</summary>
    internal IReadOnlyList<ActionStory> Stories { get; init; } = [];

    /// <summary>The outages, faults and settings that are active.</summary>
    internal IReadOnlyList<ActiveChange> ActiveChanges { get; init; } = [];

    /// <summary>What the undo key would take back; null for nothing, or if the snapshot is not for
    /// a console.</summary>
    internal NextUndo? NextUndo { get; init; }

    /// <summary>The report on offers; null if the snapshot is not for a console.</summary>
    internal OfferReport? OfferReport { get; init; }

    /// <summary>The timeline; null if the snapshot is not for a console.</summary>
    internal Timeline? Timeline { get; init; }

    /// <summary>The framework under test; null if the snapshot is not for a console.</summary>
    internal TestedWork? Tested { get; init; }

    /// <summary>The present health of each framework, the oldest first; empty if the snapshot is
    /// not for a console.</summary>
    internal IReadOnlyList<FrameworkHealth> Health { get; init; } = [];

    /// <summary>The server's notes on wrong requests, which it adds to a console's snapshot.
    /// </summary>
    internal IReadOnlyList<RequestNote> RequestNotes { get; init; } = [];

    /// <summary>The files that the server could not write, which it adds in the same way.</summary>
    internal IReadOnlyList<WriteFailure> WriteFailures { get; init; } = [];

    /// <summary>What the linter has found.</summary>
    public LintView Lint { get; init; } = LintView.Off;

    /// <summary>
    /// What the cluster waits for frameworks to do, the longest wait first: at most
    /// <see cref="FrameworkWait.ListedMax"/> waits, without those that are short enough to be usual
    /// (<see cref="FrameworkWait.UsualFor"/>). Collected on first use.
    /// </summary>
    public IReadOnlyList<FrameworkWait> Waits => LongWaits.Longest;

    /// <summary>How many calls from frameworks are unusually late, whether or not the snapshot
    /// lists them.</summary>
    public int WaitCount => LongWaits.Count;

    private FrameworkWaits LongWaits => field ??= new(this);

    internal static ObservedView Of(Simulator simulator, Observers observers)
    {
        var scheduler = observers.Scheduler.TakeSnapshot();
        return new(new ClusterView(simulator))
        {
            Lint = observers.Linter?.View ?? LintView.Off,
            Stories = observers.Stories.Views,
            ActionLog = observers.Stories.Actions.View,
            DebuggerStops = observers.DebuggerStops.All,
            Reconnects = observers.ManualStops.Reconnects,
            Scheduler = scheduler,
            ActiveChanges = ActiveFailures.Describe(simulator, scheduler?.State),
            FrameworkFlags = observers.Scheduler.Flags,
            Played = observers.Scheduler.Played,
            Origin = observers.Scheduler.Origin,
            Refusals = [.. simulator.FrameworkTable.Known.SelectMany(observers.FindLatestRefusals)],
        };
    }

    /// <summary>What a task waits for its framework to do, however short the wait is.</summary>
    /// <returns>The wait; null if there is none.</returns>
    public FrameworkWait? FindWait(FrameworkId frameworkId, TaskId taskId) => Unacknowledged
        .Where(wait => wait.TaskId == taskId && wait.FrameworkId == frameworkId)
        .Select(WithRefusal)
        .FirstOrDefault();

    // The generated code would hash fields that are filled on first use.
    public override int GetHashCode() => base.GetHashCode();

    /// <returns>Null without <see cref="Tested"/>.</returns>
    internal Expectation? FindExpectation() =>
        Tested is null ? null : Expectation.Of(Options.Design, Tested.Work);

    /// <summary>The wait, with the note that a refused call may have been its answer.</summary>
    internal FrameworkWait WithRefusal(FrameworkWait wait) =>
        Refusals.Any(one => one.MayExplain(wait)) ? wait with { IsAnswerRefused = true } : wait;
}
