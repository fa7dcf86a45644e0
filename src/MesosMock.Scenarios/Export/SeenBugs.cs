using Finding = MesosMock.Simulation.Lint.Finding;

namespace MesosMock.Scenarios.Export;

/// <summary>What the framework under test did wrong in a run, and how long a scenario has to wait
/// and look to see that again. All pauses are in simulated time.</summary>
internal sealed class SeenBugs
{
    // A framework may be slower next time.
    private const double Slowness = 1.1;
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(10);

    // Timers of the same moment may fire in either order.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // A scenario does not wait for planned changes that come later.
    private static readonly TimeSpan PlannedMax = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan PauseMax = TimeSpan.FromMinutes(30);

    // The linter measures real time, which passed unseen while simulated time stood still.
    private static readonly TimeSpan PausedLintTime = TimeSpan.FromSeconds(130);

    private static readonly TimeSpan RecoveryTime = TimeSpan.FromSeconds(60);

    private readonly StepList _steps;
    private readonly WrittenStep[] _written;
    private readonly Finding[] _findings;
    private readonly Instant? _left;

    /// <param name="steps">The actions of the run.</param>
    /// <param name="run">Its journal.</param>
    /// <param name="view">The cluster now.</param>
    /// <param name="isMarked">Whether only some actions are exported.</param>
    public SeenBugs(StepList steps, PastRun run, ClusterView view, bool isMarked)
    {
        _steps = steps;
        _written = [.. steps.Steps.Where(step => step.Line is not null)];
        var framework = steps.Framework;
        var begin = _written is [var first, ..] ? first.Action.Entry.Time : view.Now;
        _findings =
        [
            .. view.Lint.From(Severity.Warning)
                .Where(finding => finding.Framework == (framework?.Info.Name ?? finding.Framework)
                    && (!isMarked || finding.Last >= begin))
                .OrderBy(finding => finding.First).DistinctBy(finding => finding.Rule),
        ];
        _left = _written.Length == 0
            ? framework?.UnregisteredAt ?? framework?.DisconnectedAt
            : null;

        var subscribed = run.Changes.FirstOrDefault(
            change => change.Kind == ChangeKind.Subscribed)?.Entry.Time ?? view.StartedAt;
        var early = _findings.Where(finding => !isMarked && finding.First <= begin)
            .Select(finding => (Instant?)finding.First).Append(_left).Max();
        IsFoundAtStart = early is not null;
        FirstPause = early is { } time ? Pad(time - subscribed) : TimeSpan.Zero;
        LastPause = steps.End is { } end ? FindLastPause(end, run, isMarked) : TimeSpan.Zero;
        Obstacle = _written.Select(step => step.Story?.Judgement?.Doubt).LastOrDefault(
            doubt => doubt?.Kind is DoubtKind.NoRoom or DoubtKind.NoOffers or DoubtKind.NoLeader
                or DoubtKind.FaultInForce);
        if (Obstacle is not null && view.Now - steps.End is { } seen)
        {
            // The obstacle lasts about as long as the user has watched it.
            var length = seen < RecoveryTime ? seen : RecoveryTime;
            LastPause = length > LastPause ? length : LastPause;
        }
    }

    /// <summary>What still keeps the framework from recovering; null for nothing.</summary>
    public Doubt? Obstacle { get; }

    /// <summary>Whether there is anything to test without an action.</summary>
    public bool HasAny => _findings.Length > 0 || _left is not null;

    /// <summary>The rules with a warning or an error, in the order of their findings.</summary>
    public IEnumerable<string> Rules => _findings.Select(finding => finding.Rule);

    /// <summary>Whether the framework went wrong before the first action.</summary>
    public bool IsFoundAtStart { get; }

    /// <summary>The pause before the first look, for bugs that need no action.</summary>
    public TimeSpan FirstPause { get; }

    /// <summary>The pause before the last look, so that it does not come before the trouble.
    /// </summary>
    public TimeSpan LastPause { get; }

    /// <summary>How long its pauses and looks may take.</summary>
    public TimeSpan RealTime => ((FirstPause + LastPause) / _steps.Speed)
        + (RecoveryTime * _written.Count(step => FindUnrecovered(step) is not null));

    /// <summary>Says what the file should fail on, for its head.</summary>
    public IEnumerable<string> Describe()
    {
        string[] reasons =
        [
            .. _findings.Select(finding =>
                $"lint {Severities.NameOf(finding.Severity)} {finding.Rule}"),
            .. _written.Select(step => FindUnrecovered(step)?.Text
                ?? (step == _written[^1] ? FindLasting(step)?.Text : null)).OfType<string>(),
            .. _written.Select(step => step.Story?.Lapse?.Text).OfType<string>(),
            .. _left is null ? [] : (string[])["the framework went away by itself"],
        ];
        if (reasons is [] && _written is not [] && Array.TrueForAll(
            _written, step => step.Story?.Judgement?.Doubt?.Kind == DoubtKind.NotInjected))
        {
            return ["Nothing was hit, so this scenario tests nothing, and ends as broken."];
        }

        return reasons.Length == 0
            ? []
            : ["Until the framework is fixed, this scenario should fail: "
                + $"{string.Join("; ", reasons)}."];
    }

    /// <summary>
    /// Trouble after a step that the last look would miss, because a later step or the cluster
    /// itself may end it. Its length is the time that a mended framework gets, in real time.
    /// </summary>
    public LastingTrouble? FindUnrecovered(WrittenStep step)
    {
        if (FindLasting(step) is not { } trouble)
        {
            return null;
        }

        var from = trouble.From + Moment;
        var start = step.Action.Entry.Time + from;
        var relief = _written.SelectMany(StepList.FindPlannedChanges)
            .Where(time => time > start).Min(time => (TimeSpan?)(time - start) - Moment);
        if (relief is null && step == _written[^1])
        {
            return null;
        }

        var length = relief / _steps.Speed is { } left && left < RecoveryTime ? left : RecoveryTime;
        return length < LastingTrouble.LengthMin
            ? null
            : trouble with { From = from, Length = length };
    }

    private static TimeSpan Pad(TimeSpan seen) => TimeSpan.FromSeconds(
        Math.Ceiling(Math.Min(((seen * Slowness) + Margin).TotalSeconds, PauseMax.TotalSeconds)));

    /// <summary>How long after its action a story's trouble began.</summary>
    private static TimeSpan FindOnset(ActionStory story) => story.Lapse?.After
        ?? story.Unmended?.From
        ?? story.Steps.FirstOrDefault(told => told is { IsCaused: true, Kind: StoryStepKind.Told })
            ?.After
        ?? TimeSpan.Zero;

    private LastingTrouble? FindLasting(WrittenStep step) =>
        step.Story?.Unmended is { } trouble
        && trouble.Length / _steps.Speed >= LastingTrouble.LengthMin
            ? trouble
            : null;

    private TimeSpan FindLastPause(Instant end, PastRun run, bool isMarked)
    {
        var planned = _written.Where(step => !_steps.IsEnded(step))
            .SelectMany(StepList.FindPlannedChanges).Select(time => time - end)
            .Where(span => span <= PlannedMax);
        var seen = _written.Select(step => step.Story).OfType<ActionStory>()
            .Select(story => story.Time + FindOnset(story) - end);
        var found = _findings.Select(finding => isMarked ? finding.Last : finding.First)
            .Where(time => time >= _written[0].Action.Entry.Time)
            .Select(time => Pad(time > end ? time - end : TimeSpan.Zero));
        var unseen = _findings.Length > 0 && run.Actions.Any(action => action.Name == "time pause")
            ? PausedLintTime * _steps.Speed
            : TimeSpan.Zero;
        return planned.Concat(seen).Where(span => span > TimeSpan.Zero)
            .Select(span => span + Moment).Concat(found).Append(unseen).Max();
    }
}
