using System.Globalization;
using System.Text.RegularExpressions;

namespace MesosMock.Export;

/// <summary>Turns the actions of a run into steps.</summary>
internal sealed partial class StepList
{
    private const string Jumps = "time jumps by ";
    private const int FindingsMax = 3;

    // The last step does not wait for trouble that lasts longer.
    private static readonly TimeSpan RestMax = TimeSpan.FromMinutes(5);
    private static readonly string[] Lengths = ["for", "return-after", "down", "gap", "detect"];

    private readonly PastRun _run;
    private readonly LastingNames _names;
    private readonly List<WrittenStep> _steps = [];
    private readonly List<DoneAction> _standing = [];
    private readonly Dictionary<long, WrittenStep> _written = [];
    private readonly Dictionary<string, int> _ids = [];

    // The numbers of rules for faults: as they were, and as they will be.
    private readonly Dictionary<int, int> _rules = [];
    private int _lastRule;
    private double _speed;

    // The time of the cluster at which the newest step is over.
    private Instant? _now;

    public StepList(PastRun run, ClusterView view, IReadOnlySet<long> marked)
    {
        bool IsMeant(DoneAction action) => !action.Parsed.Action.Info.IsQuestion
            && (marked.Count == 0 || marked.Contains(action.Entry.Sequence));
        (_run, _speed, _lastRule) = (run, view.Options.Speed, view.Options.Faults.Count);
        _names = new(run, view, run.Actions.FirstOrDefault(IsMeant)?.Entry ?? default);
        foreach (var number in Enumerable.Range(1, _lastRule))
        {
            _rules[number] = number;
        }

        foreach (var action in run.Actions)
        {
            Take(action, IsMeant(action));
        }

        AddSeen();
    }

    public IReadOnlyList<WrittenStep> Steps => _steps;

    /// <summary>The pause before the last look, so that it does not come before the trouble.
    /// </summary>
    public TimeSpan Rest { get; private set; }

    /// <summary>How long the pauses take.</summary>
    public TimeSpan RealTime { get; private set; }

    private void Take(DoneAction action, bool isMeant)
    {
        var undone = FindUndone(action);
        _standing.RemoveAll(one => ReferenceEquals(one, undone));
        if (undone is null)
        {
            _standing.Add(action);
        }

        var rule = RuleOf(action);
        if (!isMeant)
        {
            return;
        }

        var step = new WrittenStep(action);
        _steps.Add(step);
        if (Write(step, undone) is { } whyNot)
        {
            step.Notes.Add($"left out, since {whyNot}: {ShortId.Shorten(action.Line)}");
            return;
        }

        _written[action.Entry.Sequence] = step;
        if (rule is { } number)
        {
            _rules[number] = _rules.Count + 1;
        }

        KeepTime(step);
    }

    /// <returns>Why the action cannot be a step; null if it is one now.</returns>
    private string? Write(WrittenStep step, DoneAction? undone)
    {
        var action = step.Action;
        switch (action.Name)
        {
            case var _ when StepReader.FindDanger(action.Line) is not null:
                return "a scenario writes no file";
            case "time pause" or "time resume":
                return "after needs the time to run";
            case "messages send" or "messages drop":
                return "the message has another number next time";
            case "time next":
                step.Line = $"time step {DurationText.Format(JumpOf(action))}";
                return null;
            case "undo":
                var first = _written.GetValueOrDefault(undone?.Entry.Sequence ?? 0);
                step.Line = first is null ? null : $"undo {{{first.Id ??= IdOf(first.Action)}}}";
                return first is null ? "it undoes what is no step here" : null;
            case "fault arm" or "fault fire" or "fault disarm" or "fault heal":
                var isKnown = _rules.TryGetValue(action.Parsed.Arguments.Integer("n"), out var now);
                step.Line = isKnown ? $"{action.Name} {now}" : null;
                return isKnown ? null : "no step here adds that fault";
            default:
                _names.Write(step);
                return null;
        }
    }

    private DoneAction? FindUndone(DoneAction action) => action.Name != "undo" ? null
        : action.Parsed.Arguments.Text("seq") is { } number
            ? _standing.Find(one => $"{one.Entry.Sequence}" == number.TrimStart('0'))
        : _standing.FindLast(
            one => action.Effect.StartsWith($"undid {one.Line}: ", StringComparison.Ordinal));

    /// <summary>The number of the rule that an action has added; null for none.</summary>
    private int? RuleOf(DoneAction action) => action.Name == "master failover" ? ++_lastRule
        : action.Parsed.Action is AddFault or FaultShortcut
            && AddedRule().Match(action.Effect) is { Success: true } match
            ? _lastRule = int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)
        : null;

    private string IdOf(DoneAction action)
    {
        var word = action.Name.Split(' ') is [var noun, "add" or "set"] ? noun
            : action.Name.Split(' ')[^1];
        var count = _ids[word] = _ids.GetValueOrDefault(word) + 1;
        return count == 1 ? word : $"{word}-{count}";
    }

    private void KeepTime(WrittenStep step)
    {
        var action = step.Action;
        step.After = action.Entry.Time > _now ? action.Entry.Time - _now.Value : TimeSpan.Zero;
        _now = action.Entry.Time + JumpOf(action);
        RealTime += step.After / _speed;

        // An undo may slow the time down again, so this stays on the safe side.
        _speed = action.Name == "time speed" ? Math.Min(_speed, action.Parsed.Arguments.Number("x"))
            : action.Name == "panic" ? Math.Min(_speed, 1)
            : _speed;
    }

    private static TimeSpan JumpOf(DoneAction action) =>
        action.Effect.StartsWith(Jumps, StringComparison.Ordinal)
            ? SpanOf(action.Effect[Jumps.Length..].Split(' ')[0])
            : TimeSpan.Zero;

    private static TimeSpan SpanOf(string text) =>
        DurationText.TryParse(text, out TimeSpan span, out _) ? span : TimeSpan.Zero;

    private void AddSeen()
    {
        if (_now is not { } now)
        {
            return;
        }

        // What followed belongs to the newest action, whether that is a step or was not marked.
        var leftOut = _steps.Where(step => step.Line is null)
            .Select(step => step.Action.Entry.Sequence).ToHashSet();
        List<long> starts =
        [
            .. _run.Actions.Where(action => !action.Parsed.Action.Info.IsQuestion)
                .Select(action => action.Entry.Sequence).Where(one => !leftOut.Contains(one)),
        ];
        var changes = _run.Changes.Where(change => change.Entry.Framework == _names.Framework)
            .ToLookup(change => ~starts.BinarySearch(change.Entry.Sequence) is > 0 and var next
                ? starts[next - 1]
                : 0);
        foreach (var (sequence, step) in _written)
        {
            step.Seen.AddRange(SeenOf([.. changes[sequence]], step.Action.Entry.Time));
        }

        var healed = _steps.FindLast(step => step.Action.Name == "panic")?.Action.Entry.Sequence;
        var ends = _written.Values.Where(step => step.Id is null)
            .Select(step => step.Action).Where(action => !(action.Entry.Sequence < healed))
            .SelectMany(action => LengthsOf(action).Select(span => action.Entry.Time + span));
        var noticed = changes[_written.Keys.Max()].Where(change => change.Kind == ChangeKind.Lost)
            .Take(1).Select(change => change.Entry.Time);
        Rest = ends.Concat(noticed).Select(end => end - now).Where(span => span <= RestMax)
            .Append(TimeSpan.Zero).Max();
        RealTime += Rest / _speed;
    }

    private static IEnumerable<TimeSpan> LengthsOf(DoneAction action) =>
        Lengths.Select(action.Parsed.Arguments.Text).OfType<string>().Select(SpanOf);

    private static IEnumerable<Seen> SeenOf(Change[] changes, Instant start)
    {
        var byKind = changes.ToLookup(change => change.Kind, change => change.Entry);
        var seen = byKind[ChangeKind.Subscribed].Take(1)
            .Select(entry => At(entry.Time, "the framework subscribed", "event(SUBSCRIBED)"))
            .Concat(byKind[ChangeKind.Lost].GroupBy(entry => entry.State).Select(tasks => At(
                tasks.Last().Time, $"{Counts.Of(tasks.Count(), "task")} became {tasks.Key}")))
            .Concat(byKind[ChangeKind.RanAgain].GroupBy(_ => 0).Select(tasks => At(
                tasks.Last().Time,
                $"{Counts.Of(tasks.Count(), "task")} ran again",
                $"event(UPDATE, state=RUNNING) >= {tasks.Count()}")))
            .Concat(byKind[ChangeKind.Finding].DistinctBy(entry => (entry.State, entry.Type))
                .Take(FindingsMax).Select(entry => At(
                    entry.Time, $"lint {entry.State} {entry.Type}")));
        return seen.OrderBy(one => one.After);

        Seen At(Instant time, string text, string? expression = null) => new(
            ScenarioWriter.Seconds(time - start) is not "0s" and var after
                ? $"{text} after {after}"
                : $"{text} at once",
            time - start,
            expression);
    }

    [GeneratedRegex(@"\bfault ([0-9]{1,9}) added: ", RegexOptions.RightToLeft)]
    private static partial Regex AddedRule();
}

/// <summary>An action as a step of a scenario.</summary>
internal sealed class WrittenStep(DoneAction action)
{
    public DoneAction Action => action;

    /// <summary>The value of <c>do</c>; null if the action is left out.</summary>
    public string? Line { get; set; }

    public TimeSpan After { get; set; }

    /// <summary>What must hold first; null for nothing.</summary>
    public string? When { get; set; }

    /// <summary>Its name; null unless a later step undoes it.</summary>
    public string? Id { get; set; }

    /// <summary>Comments that stand before it.</summary>
    public List<string> Notes { get; } = [];

    public List<Seen> Seen { get; } = [];
}

/// <summary>Something that followed an action.</summary>
/// <param name="Text">In words.</param>
/// <param name="After">The time since the action.</param>
/// <param name="Expression">Expects it; null if it is not the framework's doing.</param>
internal sealed record Seen(string Text, TimeSpan After, string? Expression);
