using MesosMock.Simulation.Emulation;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Export;

/// <summary>
/// The single failures of ratios, rules, faults and operators that an export repeats as actions, in
/// a cluster without their sources. A fault that waits for a call or an event has no such action:
/// it stays in the cluster, where the seed repeats it.
/// </summary>
internal sealed class RepeatedFailures
{
    // The time for a step to hit a task before it runs, also on a busy machine.
    private static readonly TimeSpan StagingMin = TimeSpan.FromSeconds(3);

    private readonly ClusterView _view;
    private readonly List<DoneAction> _actions = [];
    private readonly HashSet<long> _replaced = [];
    private readonly int _replicas;

    public RepeatedFailures(ExportScope scope, PastRun run, ClusterView view)
    {
        _view = view;
        var stories = scope.IsWholeRun
            ? view.Stories.Where(story => story.Source == StorySource.Operator)
            : scope.Stories.Where(story => IsRepeatedByHits(story, run));
        var hits = stories.SelectMany(story => story.Hits, (story, hit) => (story, hit))
            .OrderBy(pair => pair.hit.Sequence)
            .DistinctBy(pair => KindOf(pair.hit))
            .ToList();
        _replaced.UnionWith(hits.Select(pair => pair.story.Sequence));
        _replicas = hits.Select(pair => pair.hit.Replicas).DefaultIfEmpty().Max();
        AwaitedFault = hits.Select(pair => pair.hit).LastOrDefault(hit => hit.Line is null);
        hits.RemoveAll(pair => pair.hit.Line is null);

        var hasOtherActions = run.Actions.Any(action => scope.Includes(action.Entry.Sequence)
            && action.Parsed.Action.Info.HasStory && !Replaces(action));
        var areAllAtStart = hits.TrueForAll(pair => IsBeforeFirstStart(pair.hit));
        var hasAny = hits is not [] || AwaitedFault is not null;
        IsAtStart = hasAny && areAllAtStart && !hasOtherActions;
        foreach (var (story, hit) in hits)
        {
            Add(story, hit, isLast: hits.FindLast(pair => pair.story == story).hit == hit);
        }
    }

    /// <summary>The failures as actions, the oldest first.</summary>
    public IReadOnlyList<DoneAction> Actions => _actions;

    /// <summary>The last failure of a fault that stays in the cluster; null for none.</summary>
    public StoryHit? AwaitedFault { get; }

    /// <summary>Whether the scenario does not wait for a steady state before its failures. It then
    /// states the number of replicas, which it cannot learn.</summary>
    public bool IsAtStart { get; }

    /// <summary>The exported cluster's options.</summary>
    public ClusterOptions Options => field ??= FindOptions();

    /// <summary>Whether the export repeats the failures of this action's ratios, and not the
    /// action.</summary>
    public bool Replaces(DoneAction action) =>
        !action.IsRepeated && _replaced.Contains(action.Entry.Sequence);

    /// <summary>A ratio that the user has set stays in the test while the framework copes with it.
    /// </summary>
    private static bool IsRepeatedByHits(ActionStory story, PastRun run)
    {
        if (story.Source != StorySource.Action)
        {
            return true;
        }

        var action = run.Actions.FirstOrDefault(done => done.Entry.Sequence == story.Sequence);
        var setsOnlyRatios = action?.Parsed.Pairs.All(
            pair => EmulationSettings.Find(pair.Key) is { Kind: EmulationSettingKind.Share });
        return setsOnlyRatios is not false
            && story.Hits.Any(hit => hit.IsOverdue || (hit.IsOpen && story.Unmended is not null));
    }

    /// <summary>Equal for the same failure of the same replica, which a test needs only once.
    /// </summary>
    private static string KindOf(StoryHit hit) =>
        hit is { Line: { } line, Facts: { Agents: [], Tasks: [var task] } }
            ? line.Replace(SelectorOf(task), task.Selector, StringComparison.Ordinal)
            : $"{hit.Sequence} {hit.Line}";

    private static string SelectorOf(TaskIdentity task) =>
        SelectorWriter.Write(TargetKind.Task, [task.Id]);

    private static bool HitsStart(StoryHit hit) =>
        hit.Facts is { Agents: [], Tasks: [{ HasRun: false }] };

    private static bool IsBeforeFirstStart(StoryHit hit) =>
        HitsStart(hit) && hit.Facts.Tasks[0] is { IsService: true, IsReplacement: false };

    /// <summary>The story from one of its failures on.</summary>
    private static ActionStory Since(StoryHit hit, ActionStory story)
    {
        var offset = hit.Time - story.Time;
        var later = story.Steps.Where(step => step.After >= offset);
        return story with
        {
            Time = hit.Time,
            Steps = [.. later.Select(step => step with { After = step.After - offset })],
            Unmended = story.Unmended is { } problem
                ? problem with { From = Durations.Max(problem.From - offset, TimeSpan.Zero) }
                : null,
        };
    }

    private void Add(ActionStory story, StoryHit hit, bool isLast)
    {
        if (HitsStart(hit) && !IsAtStart)
        {
            Add($"tasks force {SelectorOf(hit.Facts.Tasks[0])} FAILED", hit, action => action with
            {
                Note = "this makes the framework launch the task again, for the next step",
            });
        }

        Add(hit.Line ?? "", hit, action => action with
        {
            HitsStart = HitsStart(hit),
            Story = isLast ? Since(hit, story) : null,
            Origin = story,
            Replicas = IsAtStart ? _replicas : 0,
            Note = $"from {story.Title}",
        });
    }

    private void Add(string line, StoryHit hit, Func<DoneAction, DoneAction> complete)
    {
        if (ActionLines.Parse(line) is { } parsed)
        {
            var entry =
                new JournalEntry { Sequence = hit.Sequence, Time = hit.Time, Detail = line };
            _actions.Add(complete(new(entry, parsed, hit.Facts) { IsRepeated = true }));
        }
    }

    private ClusterOptions FindOptions()
    {
        var options = _view.Options;
        var live = LiveOptions.Of(options);

        // An operator's call is like an action of the user, beside which the configuration stays.
        var hasLeftSources = _actions.Exists(
            action => action.Origin is { Source: not StorySource.Operator });
        if (hasLeftSources)
        {
            live = ConfiguredFailures.WithoutRatiosAndRules(live);
        }

        if (hasLeftSources || AwaitedFault is not null)
        {
            // A fault keeps its number, from which its draws follow.
            var kept = AwaitedFault is null ? [] : live.Faults.Select(Limit);
            live = live with { Faults = [.. kept] };
        }

        if (_actions.Exists(action => action.HitsStart)
            && live.TaskState.DelayTaskStaging.Sample(0) < StagingMin * options.Speed)
        {
            var staging = DurationDistribution.Constant(StagingMin * options.Speed);
            live = live with { TaskState = live.TaskState with { DelayTaskStaging = staging } };
        }

        var isUnstated = options.Design is { Replicas: null, Healthy: null };
        var design = IsAtStart && isUnstated && _replicas > 0
            ? options.Design with { Replicas = _replicas }
            : options.Design;
        return options.With(live) with { Design = design };
    }

    private FaultOptions Limit(FaultOptions fault)
    {
        if (_actions.Exists(action => action.Parsed.AddsFault(fault.Fault)))
        {
            return fault with { IsArmed = false };
        }

        var isAwaited = _actions is [] && IsAtStart && AwaitedFault?.Fault == fault.Fault;
        return isAwaited ? fault with { Max = (int?)AwaitedFault?.Firings } : fault;
    }
}
