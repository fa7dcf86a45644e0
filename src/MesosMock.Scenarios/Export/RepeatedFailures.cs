using MesosMock.Simulation.Emulation;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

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

    private readonly ObservedView _view;
    private readonly StartState _start;
    private readonly PastRun _run;
    private readonly bool _isWholeRun;
    private readonly List<DoneAction> _actions = [];
    private readonly HashSet<long> _replaced = [];

    public RepeatedFailures(ExportScope scope, StartState start, PastRun run, ObservedView view)
    {
        _view = view;
        _start = start;
        _run = run;
        _isWholeRun = scope.IsWholeRun;
        var stories = view.Stories.Where(story => scope.Repeats(story) && IsOnlySource(story));
        var hits = stories.SelectMany(scope.HitsOf, (story, hit) => (story, hit))
            .OrderBy(pair => pair.hit.Sequence)
            .ToList();
        _replaced.UnionWith(hits.Select(pair => pair.story.Sequence));
        _replaced.UnionWith(stories.Where(scope.Shortens).Select(story => story.Sequence));
        AwaitedFault = hits.Select(pair => pair.hit).LastOrDefault(hit => hit.Line is null);

        // An empty agent matters only if it is all that has happened, or has made a framework exit.
        hits.RemoveAll(pair => pair.hit.Line is null || IsOfOthers(pair.hit));
        var hasHitTask = hits.Exists(pair => pair.hit.Facts.Tasks is not []);
        hits.RemoveAll(pair => hasHitTask && pair.hit.Facts is { Agents: not [], Tasks: [] }
            && pair.story.Judgement?.Problem?.Damage != Damage.Dead);

        // What followed belongs to the last step, so that no assertion comes between two failures.
        hits = [.. hits.OrderBy(pair => FindPlannedJob(pair.hit)?.RanAt ?? pair.hit.Time)];
        foreach (var (story, hit) in hits)
        {
            Add(story, hit, isLast: hits.FindLast(pair => pair.story == story).hit == hit);
        }

        var hasOtherActions = run.Actions.Any(action => scope.Includes(action.Entry.Sequence)
            && action.Parsed.Action.Info.HasStory && !Replaces(action));
        OnlyAwaitsFault = AwaitedFault is not null && _actions is [] && !hasOtherActions;

        // An action that also sets a delay or a switch of tasks must stay. In an export of all
        // actions, so must a ratio of tasks, since it may override one that stays.
        bool IsOnlySource(ActionStory story)
        {
            var action = FindAction(story.Sequence)?.Parsed;
            if (action is null or { Action: AddFault })
            {
                return true;
            }

            return action.Pairs.Select(pair => EmulationSettings.Find(pair.Key)).All(key =>
                key is { IsOfAgents: true }
                || (key is { Kind: EmulationSettingKind.Share } && !_isWholeRun));
        }
    }

    public IReadOnlyList<DoneAction> Actions => _actions;

    /// <summary>The last failure of a fault that stays in the cluster; null for none.</summary>
    public StoryHit? AwaitedFault { get; }

    /// <summary>Whether that fault is the only failure. It may come before any steady state, so the
    /// scenario states the number of replicas.</summary>
    public bool OnlyAwaitsFault { get; }

    public ClusterOptions Options => field ??= FindOptions();

    /// <summary>Whether the export repeats the failures of this action's ratios or fault, and
    /// not the action.</summary>
    public bool Replaces(DoneAction action) =>
        !action.IsRepeated && _replaced.Contains(action.Entry.Sequence);

    /// <summary>The story from one of its failures on.</summary>
    private static ActionStory Since(StoryHit hit, ActionStory story)
    {
        var offset = hit.Time - story.Time;
        var later = story.Steps.Where(step => step.After >= offset);
        return story with
        {
            Time = hit.Time,
            Steps = [.. later.Select(step => step with { After = step.After - offset })],
            OpenProblem = story.OpenProblem is { } problem
                ? problem with { From = Durations.Max(problem.From - offset, TimeSpan.Zero) }
                : null,
        };
    }

    private bool IsOfOthers(StoryHit hit) => hit.Facts.Tasks is not []
        && hit.Facts.Tasks.All(task => _start.Tested.Others.Contains(LastingNames.OwnerOf(task)));

    /// <summary>The job whose failure a step plans when the job starts, so that the step holds up
    /// no step of another job; null for other failures.</summary>
    private TaskIdentity? FindPlannedJob(StoryHit hit)
    {
        var isForced = ActionLines.Parse(hit.Line ?? "")?.Action.Info.Name == "tasks force";
        return _start.KeepsJobTimes && isForced && hit.Facts.Tasks is [var job] ? job : null;
    }

    private void Add(ActionStory story, StoryHit hit, bool isLast)
    {
        var line = hit.Line ?? "";
        var time = hit.Time;
        if (FindPlannedJob(hit) is { RanAt: { } ranAt } job)
        {
            var age = _start.Jobs.FindAge(job, time, isPlanned: true);
            line += $" --after {ScenarioWriter.Seconds(age)}";
            time = ranAt;
        }

        if (ActionLines.Parse(line) is { } parsed)
        {
            var entry = new JournalEntry { Sequence = hit.Sequence, Time = time, Detail = line };
            var isOfExecutor = parsed.EndsTasks && hit.Facts.Tasks.Count > 1;
            var facts = isOfExecutor ? hit.Facts.WithAgentsOfTasks() : hit.Facts;
            _actions.Add(new(entry, WithHealing(parsed, story, time), facts)
            {
                Hit = hit,
                Origin = story,
                Story = isLast ? Since(hit, story) : null,
            });
        }
    }

    /// <summary>The scenario lacks the rule that the user has healed, so each of its failures heals
    /// by itself at that time.</summary>
    private ParsedAction WithHealing(ParsedAction failure, ActionStory story, Instant time)
    {
        if (failure.Action is not AddFault || FindHealing(story, time) is not { } healedAt)
        {
            return failure;
        }

        var length = DurationText.Format(healedAt - time);
        return failure with { Arguments = failure.Arguments.With(FaultDurations.For, length) };
    }

    /// <summary>When the rule that a story's action has added or fired was healed next.</summary>
    private Instant? FindHealing(ActionStory story, Instant after)
    {
        if (RuleOf(FindAction(story.Sequence)) is not { } rule)
        {
            return null;
        }

        var ofRule = _run.Actions.Where(action => RuleOf(action) == rule).ToList();
        var undos = _view.Stories
            .Where(other => ofRule.Exists(action => action.Entry.Sequence == other.Sequence))
            .Select(other => FindAction(other.Repair?.Sequence))
            .Where(repair => repair?.Parsed.Action is UndoAction);
        return undos.Concat(ofRule.Where(action => action.Name == "fault heal"))
            .Select(action => action?.Entry.Time)
            .Where(time => time > after)
            .Min();

        static int? RuleOf(DoneAction? action) => action?.Parsed is { Action: FaultAction } line
            ? line.Arguments.Integer("n")
            : action?.Facts.RuleAdded;
    }

    private DoneAction? FindAction(long? sequence) =>
        _run.Actions.FirstOrDefault(done => done.Entry.Sequence == sequence);

    private ClusterOptions FindOptions()
    {
        var options = _view.Options;
        var live = LiveOptions.Of(options);

        // An operator's call or a user's fault is like an action, so the configuration stays.
        var hasLeftSources = _actions.Exists(action => action
            is { Origin.Source: StorySource.Configuration }
            or { Origin.Source: not StorySource.Operator, Hit.Fault: null });
        var repeatsOwnRatios = _actions.Exists(action =>
            action is { Origin.Source: StorySource.Configuration, Hit.Fault: null });
        if (_isWholeRun ? repeatsOwnRatios : hasLeftSources)
        {
            live = ConfiguredFailures.WithoutRatiosAndRules(live);
        }

        if (hasLeftSources || AwaitedFault is not null)
        {
            // A fault keeps its number, from which its draws follow.
            var kept = AwaitedFault is null && !_isWholeRun ? [] : live.Faults.Select(Limit);
            live = live with { Faults = [.. kept] };
        }

        if (_actions.Exists(action => action.HitsStart)
            && live.TaskState.DelayTaskStaging.Sample(0) < StagingMin * options.Speed)
        {
            var staging = DurationDistribution.Constant(StagingMin * options.Speed);
            live = live with { TaskState = live.TaskState with { DelayTaskStaging = staging } };
        }

        var design = _start.Expectation.ToDesign();
        if (_start.IsAboutFlow && design.Kind == FrameworkKind.Batch)
        {
            // The jobs of a batch may end, so that guess would answer the story's question.
            design = design with { Kind = options.Design.Kind };
        }

        // A count of all tasks would answer a story's question, or contradict the user's answer.
        var mayCount = design.NeedsLearning() && !design.CountsAnApp() && !_start.HasNewNumber;
        if (OnlyAwaitsFault && mayCount && AwaitedFault is { Replicas: > 0 } hit)
        {
            design = design with { Replicas = hit.Replicas };
        }

        return options.With(live) with { Design = design };
    }

    private FaultOptions Limit(FaultOptions fault)
    {
        if (_actions.Exists(action => action.Parsed.AddsFault(fault.Fault)))
        {
            return fault with { IsArmed = false };
        }

        var isAwaited = OnlyAwaitsFault && AwaitedFault?.Fault == fault.Fault;
        return isAwaited ? fault with { Max = (int?)AwaitedFault?.Firings } : fault;
    }
}
