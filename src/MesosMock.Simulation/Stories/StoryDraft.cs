using System.Globalization;

namespace MesosMock.Simulation.Stories;

/// <summary>The story of one action while it is recorded.</summary>
internal sealed class StoryDraft(ActionStory head)
{
    // Beyond this, an update that is sent again may be listed again.
    private const int TasksMax = 20_000;

    // Only this many known tasks are compared with a new job.
    private const int ReplacedMax = 20;

    // Trouble of this age is the framework's usual delay.
    private static readonly TimeSpan UsualDelay = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, string?> _states = [];
    private readonly SortedSet<long> _overlaps = [];
    private readonly HashSet<string> _lintRules = [];

    private Instant _troubleSeenAt;
    private Instant? _unforcedSince;
    private Instant? _firstRecovery;
    private Instant? _recovery;
    private bool _isRecoveryFirm;
    private bool _isLeftToLaterStories;
    private string _running = "";
    private Finding? _worst;
    private Lapse? _lapse;
    private Suggestion? _suggestion = head.Suggestion;
    private (ActionStory Story, string? Owed, string? Delay)? _view;
    private (LastingTrouble? Trouble, bool IsFixed) _unmended;

    public ActionStory Head => head;

    public StorySteps Steps { get; } = new(head.Time);

    /// <summary>Says what has yet to happen before the action has an effect, or returns null.
    /// </summary>
    public Func<string?> FindDelay { get; init; } = () => null;

    /// <summary>Says what is still planned to happen after a recovery, or returns null.</summary>
    public Func<string?> FindPlannedEffect { get; init; } = () => null;

    /// <summary>
    /// Whether the action has set a ratio or armed a fault that has not hit anything.
    /// </summary>
    public Func<bool> IsUnused { get; init; } = () => false;

    /// <summary>Whether no framework has a reason to launch a running task again.</summary>
    public bool ForbidsCopies { get; set; }

    /// <summary>The ratios that it has set, with their values.</summary>
    public IReadOnlyList<SettingValue> Ratios { get; init; } = [];

    /// <summary>Whether what the frameworks do now belongs to it.</summary>
    public bool IsFollowed { get; private set; }

    public Instant LastEffect { get; private set; }

    /// <summary>The newest entry of the journal while it was followed.</summary>
    public long LastEntry { get; private set; }

    /// <summary>Why a framework was not steady at the last look; null if all were.</summary>
    public Trouble? Trouble { get; private set; }

    /// <summary>Since when nothing has happened, and nothing is wrong.</summary>
    public Instant CalmSince => _recovery > LastEffect ? _recovery.Value : LastEffect;

    /// <summary>The action has an effect, at once or much later.</summary>
    public void Follow(Instant now)
    {
        (IsFollowed, LastEffect, LastEntry) = (true, now, long.MaxValue);
        (_isLeftToLaterStories, _view) = (false, null);
    }

    /// <summary>Too many actions have overlapped it to follow it to its end.</summary>
    public void LeaveToLaterStories() => _isLeftToLaterStories = true;

    public void StopFollowing(long lastEntry)
    {
        (IsFollowed, LastEntry, _view) = (false, lastEntry, null);
        _isRecoveryFirm = _recovery is not null;
        _unmended = (Unmended, _unmended.IsFixed || Trouble is not null);
    }

    /// <summary>Another action begins; it may repair what is wrong now.</summary>
    public void OnNextAction() => (_unmended, _suggestion, _view) = ((Unmended, true), null, null);

    public void Add(Instant time, StepText text, bool isCaused)
    {
        Steps.Add(time, text, isCaused);
        _view = null;
    }

    public void Add(Finding finding, Instant now)
    {
        if (_lintRules.Add($"{finding.Rule} {finding.Severity}"))
        {
            Add(now, new(StoryStepKind.Finding, $"{TitleOf(finding)}: {finding.Message}"), false);
            _worst = finding.Severity > (_worst?.Severity ?? Severity.Hint) ? finding : _worst;
        }
    }

    public void Add(Lapse lapse) => (_lapse, _view) = (_lapse ?? lapse, null);

    /// <summary>Whether the story has named a task, or its framework has launched it.</summary>
    public bool Knows(string task) => _states.ContainsKey(task);

    /// <summary>Whether a new task may replace one that the story has named.</summary>
    public bool MayBeReplacedBy(ClusterTask task) => _states.Count > 0
        && _states.Keys.Take(ReplacedMax).Select(WorkCensus.WithoutCounter)
            .Contains(WorkCensus.WithoutCounter(task.Id.Value));

    /// <summary>Remembers the state of a task; false if that is the one it had.</summary>
    public bool TryChange(string task, string? state)
    {
        if (_states.TryGetValue(task, out var known) && known == state)
        {
            return false;
        }

        if (_states.Count >= TasksMax)
        {
            _states.Clear();
        }

        _states[task] = state;
        return true;
    }

    /// <summary>A framework is not steady.</summary>
    /// <param name="trouble">What is wrong.</param>
    /// <param name="now">The time.</param>
    /// <param name="followed">All stories that see this trouble.</param>
    public void See(Trouble trouble, Instant now, IEnumerable<StoryDraft> followed)
    {
        if (_recovery is { } recovery && _isRecoveryFirm)
        {
            Steps.Add(recovery, new(StoryStepKind.Recovered, $"recovered{_running}"), false);
            _firstRecovery ??= recovery;
        }

        if (trouble.IsCopy && ForbidsCopies)
        {
            Add(Lapses.OfCopies(now - head.Time));
        }

        (Trouble, _troubleSeenAt, _recovery, _isRecoveryFirm) = (trouble, now, null, false);
        _unforcedSince = trouble.IsForced ? null : _unforcedSince ?? now;
        _overlaps.UnionWith(
            followed.Where(other => other != this).Select(other => other.Head.Sequence));
    }

    /// <summary>All frameworks are steady now; the calm time may not have passed yet.</summary>
    /// <param name="since">When their tasks or streams last changed.</param>
    /// <param name="running">The end of a sentence that counts their tasks.</param>
    public void SeeSteady(Instant since, string running)
    {
        if (Trouble is not null)
        {
            _recovery = since > _troubleSeenAt ? since : _troubleSeenAt;
        }

        (Trouble, _unforcedSince, _running) = (null, null, running);
    }

    /// <param name="owed">What the linter waits for; null for nothing.</param>
    /// <param name="now">The time.</param>
    public ActionStory View(string? owed, Instant now)
    {
        var delay = _recovery is null ? FindDelay() : FindPlannedEffect();
        if (_view is { } known && (known.Owed, known.Delay) == (owed, delay) && !IsFollowed)
        {
            return known.Story;
        }

        var (outcome, end) = Conclude(owed, ConcludeFromTasks(delay, now));
        var story = head with
        {
            Steps = Steps.ToList(),
            Outcome = outcome,
            End = StorySteps.Clip(end),
            RecoveredAfter = (_firstRecovery ?? _recovery) - head.Time,
            Overlaps = [.. _overlaps],
            Suggestion = (Ratios.Count > 0 ? delay is not null : _states.Count == 0)
                ? _suggestion
                : null,
            Unmended = Unmended,
            Lapse = _lapse,
        };
        _view = (story, owed, delay);
        return story;
    }

    private LastingTrouble? Unmended => _unmended.IsFixed ? _unmended.Trouble
        : Trouble is { } trouble && _unforcedSince is { } since
            ? new(since - head.Time, _troubleSeenAt - since, trouble.Text)
        : null;

    private static string TitleOf(Finding finding) =>
        $"lint {Severities.NameOf(finding.Severity)} {finding.Rule}";

    private (StoryOutcome Outcome, string End) Conclude(
        string? owed, (StoryOutcome Outcome, string End) ofTasks)
    {
        var (outcome, end) = ofTasks;
        var found = _worst is { } finding
            ? $"{TitleOf(finding)} after {SpanText.Rough(finding.Last - head.Time)}"
            : _lapse is { } lapse && Trouble is not { IsCopy: true }
            ? $"{lapse.Text} after {SpanText.Rough(lapse.After)}"
            : null;
        if (found is not null)
        {
            return (StoryOutcome.Failed, outcome is StoryOutcome.Open or StoryOutcome.Unharmed
                ? found
                : $"{found}; {end}");
        }

        return owed is null ? (outcome, end)
            : Trouble is { IsForced: false } ? (outcome, $"{end}; {owed}")
            : outcome == StoryOutcome.Recovered ? (StoryOutcome.Open, $"{owed}; {end}")
            : (Trouble is null ? StoryOutcome.Open : outcome, owed);
    }

    private (StoryOutcome Outcome, string End) ConcludeFromTasks(string? delay, Instant now)
    {
        if (_isLeftToLaterStories && Trouble is { IsFinal: false })
        {
            return (StoryOutcome.Open, "not followed to its end; the later stories tell it");
        }

        if (Trouble is { } trouble)
        {
            var span = (IsFollowed ? now : _troubleSeenAt) - head.Time;
            var time = trouble.IsFinal ? ""
                : $" after {SpanText.Rough(span)}{(IsFollowed ? "" : ", at the last look")}";
            return (
                !IsFollowed || trouble.IsFinal ? StoryOutcome.Failed
                    : trouble.IsTransient || span < UsualDelay ? StoryOutcome.Recovering
                    : StoryOutcome.Disturbed,
                $"{trouble.Text}{time}{(trouble.Names.Length > 0 ? ": " : "")}{trouble.Names}");
        }

        if (_recovery is { } recovery)
        {
            var first = _firstRecovery is { } time ? $"{After(time)}, and again " : "";
            var end = $"recovered {first}{After(recovery)}{_running}";

            // The next action may have ended what the framework had left as it was.
            return Unmended is { } lasting && lasting.Length >= LastingTrouble.LengthMin
                ? (StoryOutcome.Open, $"{lasting.Text} after {SpanText.Rough(lasting.Length)}, "
                    + $"when the next action came; {end}")
                : (StoryOutcome.Recovered, delay is null ? end : $"{end}; {delay}");
        }

        return delay is not null && (Ratios.Count == 0 || Steps.Count == 0)
                ? (StoryOutcome.Open, delay)
            : IsUnused() || (Ratios.Count > 0 && Steps.Count == 0)
                ? (StoryOutcome.Unharmed, "nothing was hit")
            : IsFollowed ? (StoryOutcome.Open, $"no harm so far{_running}")
            : (StoryOutcome.Unharmed, $"no harm{_running}");
    }

    private string After(Instant time) => string.Create(
        CultureInfo.InvariantCulture, $"after {(time - head.Time).TotalSeconds:0.0} s");
}
