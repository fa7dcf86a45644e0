using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Turns the actions that were run on a mock into scenario steps.</summary>
internal sealed class StepList
{
    // The time that a framework gets after an action that only prepares the cluster, and before a
    // repeated failure. The rest of a pause was the wait for the user, or for chance.
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(15);

    // If the user never restarted or resumed the framework's process, the scenario keeps it down
    // for at most this time.
    private static readonly TimeSpan DownMax = TimeSpan.FromSeconds(30);

    private readonly List<DoneAction> _jumps;
    private readonly ObservedView _view;
    private readonly ExportScope _scope;
    private readonly StartState _start;
    private readonly AgentsByTasks _agents;
    private readonly Dictionary<long, ActionStory> _stories;
    private readonly LastingNames _names;
    private readonly List<WrittenStep> _steps = [];
    private readonly List<DoneAction> _undoable = [];
    private readonly Dictionary<long, WrittenStep> _written = [];
    private readonly Dictionary<string, int> _idCounts = [];

    // Maps the number of a fault's rule in the past run to its number in the scenario.
    private readonly Dictionary<int, int> _newRuleNumbers = [];
    private int _newRules;

    // The last time at which a fault of the steps so far starts or ends by itself.
    private Instant _lastPlannedChange;

    // When the framework had recovered from the steps so far.
    private Instant _recoveredAt;
    private bool _followsPreparation;
    private long _lastHealAll;
    private long _lastShortage;
    private bool _hasPaused;

    // The step that killed or paused the framework's process; null while the process runs.
    private WrittenStep? _stop;

    public StepList(
        PastRun run,
        ObservedView view,
        ExportScope scope,
        StartState start,
        RepeatedFailures repeated)
    {
        var idle = new IdleActions(view.Stories);
        bool IsExported(DoneAction action)
        {
            var isChosen = action.IsRepeated
                || (scope.Includes(action.Entry.Sequence) && !repeated.Replaces(action));
            return isChosen && !action.IsOfExpectation && !IsDebugging(action)
                && !idle.Contains(action);
        }

        _scope = scope;
        _view = view;
        _start = start;
        _stories = view.Stories.ToDictionary(story => story.Sequence);
        foreach (var end in view.Stories.Select(story => story.SinceRepair()).OfType<ActionStory>())
        {
            _stories[end.Sequence] = end;
        }

        Speed = view.Options.Speed;
        var actions = InOrder(repeated.Actions.Concat(run.Actions));
        var exported = actions.FindAll(IsExported);
        _jumps = exported.FindAll(action => action.Facts.TimeJump > TimeSpan.Zero);
        var agents = view.Options.Agents.Sum(group => group.Count);
        _agents = new AgentsByTasks(exported, agents, scope.FindBlamedReplicas(view), start)
        {
            StalledApp = scope.StalledApp,
        };
        _names = new LastingNames(view, start, exported, _agents);
        _newRules = repeated.Options.Faults.Count;
        foreach (var number in Enumerable.Range(1, _newRules))
        {
            _newRuleNumbers[number] = number;
        }

        var stops = RepeatedStops.Find(exported, scope, Framework?.Info.Name, view);
        foreach (var action in InOrder(actions.Concat(stops)))
        {
            if (action.Stop is { } stop)
            {
                AddStop(action, stop, exported.Find(next => next.Entry.Sequence > stop.Sequence));
            }
            else
            {
                Add(action, IsExported(action));
            }
        }

        _stop?.Down = Durations.Min(view.Now - _stop.Action.Entry.Time, DownMax);
    }

    public IReadOnlyList<WrittenStep> Steps => _steps;

    /// <summary>The framework under test; null without one.</summary>
    public FrameworkView? Framework => _names.Tested;

    /// <summary>The simulated time at which the newest exported step ends; null without
    /// steps.</summary>
    public Instant? End { get; private set; }

    /// <summary>The lowest speed of simulated time in the steps.</summary>
    public double Speed { get; private set; }

    /// <summary>Whether an action on a held event or call is left out of the exported
    /// scenario.</summary>
    public bool LacksMessageChange { get; private set; }

    /// <summary>Whether the framework was away at an action, and no step repeats that.</summary>
    public bool LacksAbsence => _steps.Exists(step =>
        StoryOf(step.Action) is { Moment.WasAway: true } story
        && !_steps.Exists(other => other.Action.Stop?.Covers(story.Sequence) is true));

    /// <summary>How long the pauses between the scenario's steps take, in real time.</summary>
    public TimeSpan RealTime { get; private set; }

    /// <summary>The times at which a step's fault starts and ends by itself.</summary>
    public static IEnumerable<Instant> FindPlannedChanges(WrittenStep step) =>
        LengthsOf(step.Action.Parsed).Select(span => step.Action.Entry.Time + span);

    /// <summary>How long after an action its fault starts and ends by itself.</summary>
    public static IEnumerable<TimeSpan> LengthsOf(ParsedAction action)
    {
        var lengths = action.Action.Info.Parameters
            .Where(parameter =>
                parameter.DurationRole is not (DurationRole.None or DurationRole.Delay))
            .Select(parameter => action.Arguments.Text(parameter.Name))
            .OfType<string>();
        return ShortageAction.IsEnd(action) ? [] : lengths.Select(SpanOf);
    }

    /// <summary>Whether a later step ends the fault that this step injected.</summary>
    public bool IsEnded(WrittenStep step)
    {
        var isUndone = step.Id is not null;
        var isReplaced = step.Action.Parsed.Action is ShortageAction
            && _lastShortage > step.Action.Entry.Sequence;
        return isUndone || isReplaced || _lastHealAll > step.Action.Entry.Sequence;
    }

    /// <summary>The time between two moments, without that in which the framework stood still.
    /// </summary>
    public TimeSpan FindRunningTime(Instant from, Instant until)
    {
        if (_view.DebuggerStops is [])
        {
            return until - from;
        }

        // A failure that ends by itself takes as long whatever the framework does.
        var changes = _steps.Where(step => step.Line is not null).SelectMany(FindPlannedChanges);
        var lastChange = changes.Where(time => time < until).Append(from).Max();
        return until - from - DebuggerStop.Sum(_view.DebuggerStops, lastChange, until);
    }

    private static List<DoneAction> InOrder(IEnumerable<DoneAction> actions) =>
        [.. actions.OrderBy(action => action.Entry.Time).ThenBy(action => action.Entry.Sequence)];

    private void Add(DoneAction action, bool isExported)
    {
        if (action.IsRepeated)
        {
            AddRepeated(action);
            return;
        }

        var undone = action.FindUndone(_undoable);
        if (undone is null)
        {
            _undoable.Add(action);
        }
        else
        {
            // Only the newest actions can be undone, so a search from the end is short.
            _undoable.RemoveAt(_undoable.FindLastIndex(done => ReferenceEquals(done, undone)));
        }

        var rule = FindAddedRule(action);
        var isPartOfStop = TryEndStop(action, undone);
        _hasPaused |= action.Name == "time pause";
        if (isPartOfStop || IsDebugging(undone ?? action) || !isExported)
        {
            return;
        }

        var step = new WrittenStep(action);
        _steps.Add(step);
        var whyNot = SetLineOrExplain(step, undone);
        if (whyNot is not null)
        {
            step.Notes.Add($"left out, since {whyNot}: {ShortId.Shorten(action.Line)}");
            return;
        }

        var sequence = action.Entry.Sequence;
        _written[sequence] = step;
        step.Moment = MomentOf(_stories.GetValueOrDefault(sequence));
        step.IsPreparation = _scope.IsPreparation(sequence);
        if (!step.IsPreparation)
        {
            step.Story = _stories.GetValueOrDefault(sequence);
        }

        if (action.Parsed.Action is HealAllAction)
        {
            _lastHealAll = sequence;
        }
        else if (action.Parsed.Action is ShortageAction)
        {
            _lastShortage = sequence;
        }

        if (rule is { } number)
        {
            _newRules++;
            _newRuleNumbers[number] = _newRules;
        }

        AdvanceTime(step);
    }

    private void AddRepeated(DoneAction action)
    {
        var step = new WrittenStep(action) { Story = action.Story };
        if (_steps.LastOrDefault()?.Action.Origin != action.Origin)
        {
            step.Notes.Add($"from {action.Origin?.Title}");
        }

        _steps.Add(step);
        _names.Write(step, action.Origin);
        if (action.Parsed.Action is AddFault)
        {
            _newRules++;
        }

        AdvanceTime(step);
    }

    private ActionStory? StoryOf(DoneAction action) =>
        action.Origin ?? _stories.GetValueOrDefault(action.Entry.Sequence);

    private StoryMoment? MomentOf(ActionStory? story) =>
        story is not null && !_scope.Tested.HasOtherStart(story) ? story.Moment : null;

    /// <param name="action">The action that stands for the stop.</param>
    /// <param name="stop">The stop.</param>
    /// <param name="next">The exported action that follows it; null for none.</param>
    private void AddStop(DoneAction action, ManualStop stop, DoneAction? next)
    {
        var previous = _steps.FindLast(step => step.Line is not null);
        var unheard = next is not null && stop.Covers(next.Entry.Sequence) ? next : null;
        var back = action.Entry with
        {
            Sequence = stop.Return?.Sequence ?? long.MaxValue,
            Time = FindReturn(stop, hasUnheardAction: unheard is not null),
        };
        var step = new WrittenStep(action)
        {
            Line = Step.Restart,
            Down = FindDowntime(action.Entry, back),
            Moment = unheard is null ? null : MomentOf(StoryOf(unheard)),
            IsPreparation = unheard is null && _scope.IsPreparation(stop.Sequence),
        };
        step.Notes.Add("The framework was down. Delete this step if you had not stopped it.");
        _steps.Add(step);
        AdvanceTime(step);
        RealTime += step.Down;
        _recoveredAt = back.Time > _recoveredAt ? back.Time : _recoveredAt;
        if (previous is not null)
        {
            // A restart must not forestall a crash at the failure before it.
            step.After = Durations.Max(step.After, ManualStops.CrashTime * Speed);
            RepeatedStops.SplitStory(previous, step, stop, _view);
        }
    }

    /// <summary>Leaves out the downtime in which nothing could happen any more.</summary>
    private Instant FindReturn(ManualStop stop, bool hasUnheardAction)
    {
        if (stop.Return is not { Time: var returnedAt })
        {
            var lastAction = _stories.Values.Max(story => story.Time);
            return lastAction + Durations.Min(_view.Now - lastAction + RepeatedStops.Lead, DownMax);
        }

        if (hasUnheardAction || _lastPlannedChange > stop.Time)
        {
            return returnedAt;
        }

        var isBeforeFailure = End is null || _scope.IsPreparation(stop.Sequence);
        var longest = isBeforeFailure ? RepeatedStops.Lead : _start.Expectation.Timeout;
        return stop.Time + Durations.Min(returnedAt - stop.Time, longest * Speed);
    }

    /// <summary>The journal has simulated time, but <c>down</c> is real time.</summary>
    private TimeSpan FindDowntime(JournalEntry from, JournalEntry to)
    {
        var jumped = _jumps
            .Where(jump => from.Sequence < jump.Entry.Sequence && jump.Entry.Sequence < to.Sequence)
            .Sum(jump => jump.Facts.TimeJump.Ticks);
        return (to.Time - from.Time - TimeSpan.FromTicks(jumped)) / Speed;
    }

    /// <summary>Whether an action only pauses the cluster for inspection, or resumes it.</summary>
    private bool IsDebugging(DoneAction action) => action.Name == BreakActions.ResumeTime
        ? !_hasPaused
        : action.Parsed.Action.Info.IsDebugging;

    /// <summary>Merges the actions that stop the framework's process and bring it back into one
    /// scenario step.</summary>
    /// <returns>Whether the action only brings the stopped process back.</returns>
    private bool TryEndStop(DoneAction action, DoneAction? undone)
    {
        if (_stop is not { } stop)
        {
            return false;
        }

        var isUndo = ReferenceEquals(undone, stop.Action);
        if (!isUndo && action.Parsed.Action.Info.Noun != SchedulerActions.Noun)
        {
            return false;
        }

        _stop = null;
        stop.Down = FindDowntime(stop.Action.Entry, action.Entry);
        RealTime += stop.Down;
        var ownEnd = stop.Line == Step.Pause ? SchedulerActions.Resume : SchedulerActions.Restart;
        return isUndo || action.Name == ownEnd;
    }

    /// <returns>Why the action cannot be a step; null if it has become a step.</returns>
    private string? SetLineOrExplain(WrittenStep step, DoneAction? undone)
    {
        var action = step.Action;
        if (ActionLines.FindDanger(action.Line) is not null)
        {
            return "a scenario writes no file";
        }

        if (action.Parsed.Action is not HealAllAction
            && StoryOf(action) is { Hits: [] } story && _scope.Tested.IsOfOthers(story))
        {
            return $"it has hit only {story.Frameworks[0].Name}";
        }

        if (action.Parsed.Action.Info.Role == ActionRole.HeldMessage)
        {
            LacksMessageChange = true;
            return "a scenario cannot deliver, edit or lose one certain message "
                + "(tasks drop loses a task's next launch, KILL or update)";
        }

        if (action.Parsed.Action is FaultAction)
        {
            var pastNumber = action.Parsed.Arguments.Integer("n");
            if (!_newRuleNumbers.TryGetValue(pastNumber, out var newNumber))
            {
                return "no exported step adds that fault";
            }

            step.Line = $"{action.Name} {newNumber}";
            return null;
        }

        switch (action.Name)
        {
            case "time pause" or "time resume":
                return "after needs the time to run"; // "after" is the key of a step
            case SchedulerActions.Replay or ClusterActions.Reset:
                return "each run has a fresh cluster";
            case SchedulerActions.Resume:
                return "no exported step stops the process";
            case SchedulerActions.Restart:
                step.Line = Step.RestartFor(action.Parsed);
                return null;
            case SchedulerActions.Kill or SchedulerActions.Pause:
                step.Line = action.Name == SchedulerActions.Kill ? Step.Restart : Step.Pause;
                _stop = step;
                return null;
            case "time next":
                step.Line = $"time step {DurationText.Format(action.Facts.TimeJump)}";
                return null;
            case "undo":
                return SetUndo(step, undone);
            case var _ when _agents.FindRepaired(action) is { } failure:
                return SetUndo(step, failure);
            default:
                _names.Write(step, _stories.GetValueOrDefault(action.Entry.Sequence));
                return null;
        }
    }

    /// <inheritdoc cref="SetLineOrExplain"/>
    private string? SetUndo(WrittenStep step, DoneAction? undone)
    {
        if (undone is null || !_written.TryGetValue(undone.Entry.Sequence, out var target))
        {
            return "it undoes an action that is not exported";
        }

        target.Id ??= AllocateId(target.Action);
        step.Line = $"undo {{{target.Id}}}";
        return null;
    }

    /// <summary>The number of the fault rule that an action has added; null for none.</summary>
    private static int? FindAddedRule(DoneAction action) =>
        action.Parsed.Action is AddFault or FaultShortcut
        || action.Parsed.Action == ClusterActions.FailOverMaster
            ? action.Facts.RuleAdded
            : null;

    private string AllocateId(DoneAction action)
    {
        // The step is named after the action's verb, unless that is a generic one such as "add" or
        // "set".
        var words = action.Name.Split(' ');
        var word = words is [var noun, "add" or "set"] ? noun : words[^1];
        var count = _idCounts.GetValueOrDefault(word) + 1;
        _idCounts[word] = count;
        return count == 1 ? word : $"{word}-{count}";
    }

    private void AdvanceTime(WrittenStep step)
    {
        var action = step.Action;
        var gap = (action.Entry.Time - End) ?? TimeSpan.Zero;
        var longest = FindLongestPause(step) ?? gap;
        step.After = Durations.Max(Durations.Min(gap, longest), TimeSpan.Zero);
        if (End is { } end)
        {
            step.After = FindRunningTime(end, end + step.After);
        }

        RealTime += (step.AwaitsJob ? gap : step.After) / Speed;

        var sequence = action.Entry.Sequence;
        var recovery = _scope.FindRecovery(action, StoryOf(action));
        Instant[] recoveries = [_recoveredAt, action.Entry.Time + recovery];
        _recoveredAt = recoveries.Max();
        _lastPlannedChange = FindPlannedChanges(step).Append(_lastPlannedChange).Max();
        _followsPreparation = _scope.IsPreparation(sequence) && _stop is null;
        End = action.Entry.Time + action.Facts.TimeJump;

        // Estimate the scenario's real time with the lowest clock speed so far, since an undo may
        // restore that speed.
        if (action.Name == "time speed")
        {
            Speed = Math.Min(Speed, action.Parsed.Arguments.Number("x"));
        }
        else if (action.Parsed.Action is HealAllAction)
        {
            Speed = Math.Min(Speed, 1);
        }
    }

    /// <summary>A pause is shortened only where all earlier failures were over, so failures that
    /// did not overlap do not overlap in the scenario.</summary>
    /// <returns>Null if the pause before the step must stay as it was.</returns>
    private TimeSpan? FindLongestPause(WrittenStep step)
    {
        var action = step.Action;
        var keepsJobTimes = _start.KeepsJobTimes;
        if (action.HitsStart || (keepsJobTimes && action.Entry.Time < action.Hit?.Time))
        {
            // The step waits for its task's start, which it must not miss.
            return keepsJobTimes ? TimeSpan.Zero : _lastPlannedChange - End;
        }

        Instant[] ends = [_recoveredAt, _lastPlannedChange];

        // An export of all actions keeps sources of failures that follow the clock.
        var mayShorten = (action.IsRepeated || _followsPreparation)
            && !keepsJobTimes && !_scope.IsWholeRun;

        // A job may be over soon.
        var isOfJob = action.IsRepeated
            && step is { Targets: [{ IsService: false }] } or { AwaitsJob: true, Targets: [_] };
        var settling = isOfJob ? TimeSpan.Zero : SettlingTime;
        return mayShorten ? ends.Max() + settling - End : null;
    }

    /// <summary>A duration, or the 99th percentile of a distribution.</summary>
    private static TimeSpan SpanOf(string text) =>
        DurationText.TryParse(text, out DurationDistribution? span, out _) && span is not null
            ? span.Sample(0.99)
            : TimeSpan.Zero;
}

internal sealed class WrittenStep(DoneAction action)
{
    public DoneAction Action => action;

    /// <summary>The value of <c>do</c>; null if the action is left out.</summary>
    public string? Line { get; set; }

    public TimeSpan After { get; set; }

    /// <summary>How long the framework's process stays killed or paused.</summary>
    public TimeSpan Down { get; set; }

    /// <summary>The tasks that stand for the action's targets.</summary>
    public IReadOnlyList<TaskIdentity> Targets { get; set; } = [];

    /// <inheritdoc cref="Step.Together"/>
    public Together? Together { get; set; }

    /// <summary>Whether harm has followed the user's failure of an agent with only one service. The
    /// file says so, since that task may have neighbours next time. The many failures of a ratio
    /// would hardly all meet a lone task again.</summary>
    public bool HitsLoneTask { get; set; }

    /// <inheritdoc cref="Step.Placement"/>
    public Placement? Placement { get; set; }

    /// <summary>Whether the step selects what the action has hit, and so needs no draw.</summary>
    public bool HasOwnSelectors =>
        action.Parsed.Selectors is not [] && (Targets is not [] || Together is not null);

    /// <summary>The condition that the exported step waits for before it runs; null for
    /// none.</summary>
    public string? When { get; set; }

    /// <summary>Whether the step waits for a job, which may not start until the next
    /// period.</summary>
    public bool AwaitsJob { get; set; }

    /// <summary>The step's ID; null unless a later step undoes this step.</summary>
    public string? Id { get; set; }

    /// <inheritdoc cref="ActionStory.Moment"/>
    public StoryMoment? Moment { get; set; }

    /// <inheritdoc cref="ExportScope.IsPreparation"/>
    public bool IsPreparation { get; set; }

    /// <summary>Comments that precede the step.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>The action's story; null if it is not known.</summary>
    public ActionStory? Story { get; set; }
}
