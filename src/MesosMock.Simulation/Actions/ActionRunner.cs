// Targets found so far, by kind and selectors, or why there are none.
using TargetCache = System.Collections.Generic.Dictionary<
    (MesosMock.Simulation.Targets.TargetKind Kind, string Selectors),
    (object Found, MesosMock.Simulation.Actions.ActionRefusal? Missing)>;

namespace MesosMock.Simulation.Actions;

internal sealed class ActionRunner(Simulator simulator)
{
    private readonly Dictionary<string, long> _successes = [];

    public ActionHistory History { get; } = new();

    /// <summary>Runs a line, or returns why it is refused.</summary>
    public CallReply Act(string line)
    {
        if (ActionLineParser.Parse(line, out var parsed) is { } invalid)
        {
            return Refuse(invalid);
        }

        line = ActionFormatter.Of(parsed!); // not refused, so parsed
        simulator.Stories.BeforeAction(parsed!.Action.Info);
        var sequence = simulator.Journal.Act(line);
        var outcome = Run(parsed, sequence);
        if (outcome.Refusal is { } refusal)
        {
            simulator.Note(new ActionNote(refusal.Message, IsRefusal: true).For(line));
            simulator.Stories.AfterAction(parsed, null);
            return Refuse(refusal);
        }

        var result = new ActionResult(
            sequence,
            line,
            outcome.Effect,
            outcome.Touched,
            outcome.Undo,
            outcome.UndoAction);
        if (!parsed.Action.Info.IsQuestion)
        {
            History.Add(new(parsed.Action.Info, result)
            {
                IsInEffect = outcome.IsInEffect,
                IsDone = parsed.Action is UndoAction,
            });
        }

        simulator.Note(new ActionNote(result.Effect, IsRefusal: false).For(line));
        simulator.Stories.AfterAction(parsed, result);
        return new(200, result.Effect, new ReplyContent.Action(result));
    }

    /// <summary>
    /// Why the action of each line is not possible now; null if it is, or if the line says too
    /// little to tell.
    /// </summary>
    public IReadOnlyList<string?> Check(params IReadOnlyList<string> lines) =>
        Ask(lines, static (action, context) => action.WhyNot(context));

    /// <summary>What each line would do now; null if that is uncertain.</summary>
    public IReadOnlyList<string?> Foretell(IReadOnlyList<string> lines) =>
        Ask(lines, static (action, context) => action.Foretell(context));

    /// <summary>Runs a line as a part of another action.</summary>
    public ActionOutcome Run(string line, long sequence) =>
        ActionLineParser.Parse(line, out var parsed) is { } invalid
            ? invalid
            : Run(parsed!, sequence); // not refused, so parsed

    private IReadOnlyList<string?> Ask(
        IReadOnlyList<string> lines, Func<ClusterAction, ActionContext, string?> ask)
    {
        var known = new TargetCache();
        return [.. lines.Select(line => ActionLineParser.Parse(line, out var parsed) is null
            ? ask(parsed!.Action, new(simulator, parsed, 0, known)) // not refused, so parsed
            : null)];
    }

    private ActionOutcome Run(ParsedAction parsed, long sequence)
    {
        // Refusals do not count, since they depend on how far a framework has got.
        var name = parsed.Action.Info.Name;
        var count = _successes.GetValueOrDefault(name);
        var outcome = parsed.Action.Run(new ActionContext(simulator, parsed, sequence)
        {
            Occurrence = (long)DeterministicRandom.Subject(name) ^ count,
        });
        _successes[name] = outcome.Refusal is null ? count + 1 : count;
        return outcome is { Refusal: null, UndoAction: not null, Undo: UndoKind.None }
            ? outcome with { Undo = parsed.Action.Info.Undo }
            : outcome;
    }

    private static CallReply Refuse(ActionRefusal refusal) =>
        new(refusal.Status, refusal.Message, new ReplyContent.Refusal(refusal));
}

/// <summary>What an action works with: the simulator, its line, and its number.</summary>
/// <param name="simulator">The simulator.</param>
/// <param name="line">The parsed line.</param>
/// <param name="sequence">Its number in the journal; 0 if it is only checked.</param>
/// <param name="known">Where found targets are kept; null if something may change.</param>
internal sealed class ActionContext(
    Simulator simulator, ParsedAction line, long sequence, TargetCache? known = null)
{
    public Simulator Simulator => simulator;

    public ParsedAction Line => line;

    public ActionArguments Arguments => line.Arguments;

    public long Sequence => sequence;

    /// <summary>The key of its random draws: its name, and how often that has run before. Its
    /// number would not do, since every call of a framework changes that.</summary>
    public long Occurrence { get; init; }

    /// <summary>Finds the targets of the line's selectors; returns why there are none.</summary>
    public ActionRefusal? Find<T>(TargetKind kind, out IReadOnlyList<T> found)
        where T : class
    {
        var key = (kind, string.Join(' ', line.Selectors));
        if (known is null || !known.TryGetValue(key, out var result))
        {
            IReadOnlyList<object> Select(Selector one) => simulator.Targets.Find(kind, one);
            var all = line.Selectors.Count == 1
                ? (IReadOnlyList<T>)Select(line.Selectors[0])
                : [.. line.Selectors.SelectMany(Select).Distinct().Cast<T>()];
            result = (all, all.Count > 0 ? null : NothingFound(kind));
            known?.Add(key, result);
        }

        found = (IReadOnlyList<T>)result.Found;
        return result.Missing;
    }

    /// <summary>Reduces the found targets to as many as the line asks for.</summary>
    public IReadOnlyList<T> Take<T>(IReadOnlyList<T> found, Func<T, string> keyOf) =>
        line.Mode.Pick(found, keyOf, simulator.Random, Occurrence);

    private ActionRefusal NothingFound(TargetKind wanted)
    {
        var selector = line.Selectors[0];
        if (selector.Kind is null)
        {
            return ActionRefusal.Missing($"there is no {SelectorParser.WordOf(wanted)}");
        }

        var kind = selector.Kind.Value;
        var names = selector.Names.Select(name => name.Text).FirstOrDefault() ?? "";
        IReadOnlyList<string> nearest = kind != wanted ? []
            : SelectorParser.Guess(kind, names) is { } meant ? [meant]
            :
            [
                .. Words.NearestName.FindAll(names, simulator.Targets.NamesOf(kind))
                    .Select(name =>
                        $"{SelectorParser.WordOf(kind)}:{SelectorWriter.Quote(name)}"),
            ];
        return ActionRefusal.Missing(
            $"{string.Join(' ', line.Selectors)} matches no {SelectorParser.WordOf(wanted)}"
                + (nearest.Count > 0 ? $"; did you mean \"{nearest[0]}\"?" : ""),
            nearest);
    }
}

/// <summary>The last actions, so that they can be undone.</summary>
internal sealed class ActionHistory
{
    /// <summary>Actions that are kept; older ones are dropped.</summary>
    public const int EntriesMax = 200;

    private readonly Queue<PastAction> _actions = new();

    /// <summary>The actions that may still be undone, the newest first.</summary>
    public IEnumerable<PastAction> Undoable =>
        _actions.Reverse().Where(past => past is { IsDone: false, IsSkipped: false });

    public void Add(PastAction past)
    {
        if (_actions.Count == EntriesMax)
        {
            _actions.Dequeue();
        }

        _actions.Enqueue(past);
    }

    /// <summary>The newest action after the given one that is not undone, or null.</summary>
    public PastAction? FindNewer(long sequence) => _actions.LastOrDefault(
        past => past.Result.Sequence > sequence && !past.IsDone);

    /// <summary>Finds an action by number, unless it is already undone.</summary>
    public ActionRefusal? Find(long sequence, out PastAction? found)
    {
        found = _actions.FirstOrDefault(past => past.Result.Sequence == sequence);
        return found is null ? ActionRefusal.Missing($"there is no action {sequence} to undo")
            : found.IsDone
                ? ActionRefusal.Impossible($"action {sequence} is undone, or an undo itself")
            : null;
    }
}

/// <summary>A past action, and whether it was undone.</summary>
/// <param name="info">Its entry in the catalogue.</param>
/// <param name="result">Its result.</param>
internal sealed class PastAction(ActionInfo info, ActionResult result)
{
    public ActionInfo Info => info;

    public ActionResult Result => result;

    /// <summary>Whether the action has an effect left to undo; null if that is unknown.</summary>
    public Func<bool>? IsInEffect { get; init; }

    /// <summary>Whether the action was undone, or is an undo itself.</summary>
    public bool IsDone { get; set; }

    /// <summary>Whether undo skips it, since it cannot be undone.</summary>
    public bool IsSkipped { get; set; }
}
