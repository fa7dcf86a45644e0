// Targets found so far, by kind and selectors, or why there are none.
using TargetCache = System.Collections.Generic.Dictionary<
    (MesosMock.Simulation.Targets.TargetKind Kind, string Selectors),
    (object Found, MesosMock.Simulation.Actions.ActionRefusal? Missing)>;

namespace MesosMock.Simulation.Actions;

internal sealed class ActionRunner(Simulator simulator)
{
    private readonly Dictionary<string, long> _successes = [];

    public ActionHistory History { get; } = new();

    /// <summary>Runs an action line, or returns why it is refused.</summary>
    public CallReply Act(string line)
    {
        if (ActionLineParser.Parse(line, out var parsed) is { } invalid)
        {
            return Refuse(invalid);
        }

        return ExecuteAndRecord(parsed!); // not refused, so parsed
    }

    private CallReply ExecuteAndRecord(ParsedAction parsed)
    {
        var line = simulator.Options.IsOfOlderRecord
            ? ActionFormatter.OfOlderRecord(parsed)
            : ActionFormatter.Of(parsed);
        simulator.Observers.OnAction(parsed.Action.Info);
        var sequence = simulator.Journal.Act(line);
        var outcome = Execute(parsed, sequence, parsed.HidesRuleNumber);
        if (outcome.Refusal is { } refusal)
        {
            simulator.Note(
                new ActionSummary(line, refusal.Message, IsRefusal: true, ActionFacts.None));
            simulator.Observers.OnActionEnded(parsed, result: null);
            return Refuse(refusal);
        }

        var result = new ActionResult(
            sequence, line, outcome.Effect, outcome.Touched, outcome.Undo, outcome.UndoAction)
        {
            Facts = outcome.Facts,
            Warning = outcome.Warning,
            ShownEffect = outcome.ShownEffect,
        };
        if (parsed.Action.Info is { IsQuestion: false, Role: not ActionRole.Expectation })
        {
            History.Add(new PastAction(parsed.Action.Info, result)
            {
                IsInEffect = outcome.IsInEffect,
                IsDone = parsed.Action is UndoAction,
            });
        }

        // The timeline lists the journal, so it has the recorded words, apart from a task's label.
        var labelled = parsed.Action is TaskAction ? outcome.ShownEffect : outcome.Effect;
        simulator.Note(new ActionSummary(line, result.Effect, IsRefusal: false, result.Facts)
        {
            LabelledText = result.Facts.Tasks is [_] ? labelled : null,
        });
        simulator.Observers.OnActionEnded(parsed, result);
        return new CallReply(200, result.Effect, new ReplyContent.Action(result));
    }

    /// <summary>
    /// Why the action of each line is not possible now; null if it is, or if the line says too
    /// little to tell.
    /// </summary>
    public IReadOnlyList<ActionRefusal?> Check(params IReadOnlyList<string> lines) =>
        Ask(lines, static (action, context) => action.Check(context));

    /// <summary>Predicts what each action line would do now; null where that is
    /// uncertain.</summary>
    public IReadOnlyList<string?> Forecast(IReadOnlyList<string> lines, ActionWords words) =>
        Ask(lines, (action, context) => action.ForecastOf(context, words));

    /// <summary>Runs an action line as a part of another action.</summary>
    public ActionOutcome Run(string line, long sequence, bool hidesRuleNumber = false)
    {
        var refusal = ActionLineParser.Parse(line, out var parsed);
        return refusal ?? Execute(parsed!, sequence, hidesRuleNumber); // not refused, so parsed
    }

    private T?[] Ask<T>(IReadOnlyList<string> lines, Func<ClusterAction, ActionContext, T?> ask)
        where T : class
    {
        var cache = new TargetCache();
        var answers = new T?[lines.Count];
        for (var i = 0; i < lines.Count; i++)
        {
            ActionLineParser.Parse(lines[i], out var parsed);
            if (parsed is not null)
            {
                var context = new ActionContext(simulator, parsed, sequence: 0, cache);
                answers[i] = ask(parsed.Action, context);
            }
        }

        return answers;
    }

    private ActionOutcome Execute(ParsedAction parsed, long sequence, bool hidesRuleNumber)
    {
        // Refused actions do not advance the counter that seeds random draws, since refusals depend
        // on the framework's timing.
        var name = parsed.Action.Info.Name;
        var count = _successes.GetValueOrDefault(name);
        var drawKey = (long)DeterministicRandom.Subject(name) ^ count;
        var context = new ActionContext(simulator, parsed, sequence, [])
        {
            Occurrence = drawKey,
            HidesRuleNumber = hidesRuleNumber,
        };
        var ignored = parsed.Action.Info.DescribeIgnored(context);
        var outcome = parsed.Action.WhyNot(context) ?? parsed.Action.Run(context);
        if (outcome.Refusal is not null)
        {
            return outcome;
        }

        if (ignored is not null && !simulator.Options.IsOfOlderRecord)
        {
            outcome = outcome.WithRemark(ignored);
        }

        _successes[name] = count + 1;
        var needsUndoKind = outcome.UndoAction is not null && outcome.Undo == UndoKind.None;
        return needsUndoKind ? outcome with { Undo = parsed.Action.Info.Undo } : outcome;
    }

    private static CallReply Refuse(ActionRefusal refusal) =>
        new(refusal.Status, refusal.Message, new ReplyContent.Refusal(refusal));
}

/// <summary>The context of an action: the simulator, the action's line, and its number.</summary>
/// <param name="simulator">The simulator.</param>
/// <param name="line">The parsed line.</param>
/// <param name="sequence">The action's number in the journal; 0 if it is only checked.</param>
/// <param name="cache">Keeps the found targets, so an action must find them before it changes
/// anything.</param>
internal sealed class ActionContext(
    Simulator simulator, ParsedAction line, long sequence, TargetCache cache)
{
    public Simulator Simulator => simulator;

    public ParsedAction Line => line;

    public ActionArguments Arguments => line.Arguments;

    public long Sequence => sequence;

    /// <summary>
    /// The key of the action's random draws: its name, and how often it has run before. Its journal
    /// number would not do, since every call of a framework changes that number.
    /// </summary>
    public long Occurrence { get; init; }

    /// <summary>As <see cref="ParsedAction.HidesRuleNumber"/> of the line that the user has sent,
    /// of which this one may be a part.</summary>
    public bool HidesRuleNumber { get; init; }

    /// <summary>The words for a refusal or a forecast.</summary>
    public ActionWords Words { get; private init; } = ActionWords.Recorded;

    /// <summary>The same context with other words.</summary>
    public ActionContext With(ActionWords words) => new(simulator, line, sequence, cache)
    {
        Occurrence = Occurrence,
        HidesRuleNumber = HidesRuleNumber,
        Words = words,
    };

    /// <summary>Names a fault rule in a shown effect.</summary>
    public string ShowRule(int number) => HidesRuleNumber ? "fault" : $"fault {number}";

    /// <summary>Finds the targets of the line's selectors, or why there are none.</summary>
    public (IReadOnlyList<T> Found, ActionRefusal? Refusal) FindTargets<T>(TargetKind kind)
        where T : class
    {
        var key = (kind, string.Join(' ', line.Selectors));
        if (cache.TryGetValue(key, out var cached))
        {
            return ((IReadOnlyList<T>)cached.Found, cached.Missing);
        }

        var found = SelectTargets<T>(kind);
        var missing = found.Count > 0 ? null : NothingFound(kind);
        cache.Add(key, (found, missing));
        return (found, missing);
    }

    /// <summary>Picks as many of the matching targets as the action line's mode asks for.</summary>
    public IReadOnlyList<T> Pick<T>(IReadOnlyList<T> found, Func<T, string> keyOf) =>
        line.Mode.Pick(found, keyOf, simulator.Random, Occurrence);

    private IReadOnlyList<T> SelectTargets<T>(TargetKind kind)
    {
        var finder = simulator.ActionTargets;
        if (line.Selectors is [var only])
        {
            return (IReadOnlyList<T>)finder.Find(kind, only);
        }

        var targets = line.Selectors.SelectMany(selector => finder.Find(kind, selector));
        return [.. targets.Distinct().Cast<T>()];
    }

    private ActionRefusal NothingFound(TargetKind wanted)
    {
        var noun = SelectorParser.WordOf(wanted);
        var selector = line.Selectors[0];
        if (selector.Kind is null)
        {
            return ActionRefusal.Missing($"there is no {noun}");
        }

        var nearest = selector.Kind == wanted ? SuggestSelectors(selector, wanted) : [];
        var message = $"{string.Join(' ', line.Selectors)} matches no {noun}";
        if (nearest.Count > 0)
        {
            message += $"; did you mean \"{nearest[0]}\"?";
        }

        return ActionRefusal.Missing(message, nearest);
    }

    private IReadOnlyList<string> SuggestSelectors(Selector selector, TargetKind kind)
    {
        var written = selector.Names.Select(name => name.Text).FirstOrDefault() ?? "";
        if (SelectorParser.Guess(kind, written) is { } meant)
        {
            return [meant];
        }

        var noun = SelectorParser.WordOf(kind);
        var similar = NearestName.FindAll(written, simulator.ActionTargets.NamesOf(kind));
        return [.. similar.Select(name => $"{noun}:{SelectorWriter.Quote(name)}")];
    }
}

/// <summary>The last actions, so that they can be undone.</summary>
internal sealed class ActionHistory
{
    /// <summary>The most actions that the undo history keeps; older ones are dropped.</summary>
    public const int EntriesMax = 200;

    private const int BytesMax = 32 << 20;

    // The memory of a target with an id of usual length.
    private const int TargetBytes = 128;

    private readonly BoundedQueue<PastAction> _actions = new(EntriesMax, BytesMax);

    /// <summary>The actions that may still be undone, the newest first.</summary>
    public IEnumerable<PastAction> Undoable =>
        _actions.Reverse().Where(past => past is { IsDone: false, IsSkipped: false });

    /// <summary>The newest action; null before the first one.</summary>
    public PastAction? Newest { get; private set; }

    /// <summary>The number of all actions, including those that are no longer kept.</summary>
    public long Total { get; private set; }

    public void Add(PastAction past)
    {
        Total++;
        Newest = past;
        var result = past.Result;
        long characters = result.Line.Length + result.Effect.Length;
        characters += result.UndoAction?.Length ?? 0;
        _actions.Add(past, (sizeof(char) * characters) + (TargetBytes * result.Touched.Count));
    }

    /// <summary>The newest action after the given one that is not undone, or null.</summary>
    public PastAction? FindNewer(long sequence) => _actions.LastOrDefault(
        past => past.Result.Sequence > sequence && !past.IsDone);

    /// <summary>Finds an action by number; null if there is none.</summary>
    public PastAction? Find(long sequence) =>
        _actions.FirstOrDefault(past => past.Result.Sequence == sequence);
}

/// <summary>A past action, and whether it was undone.</summary>
/// <param name="info">The action's entry in the catalogue.</param>
/// <param name="result">The action's result.</param>
internal sealed class PastAction(ActionInfo info, ActionResult result)
{
    public ActionInfo Info => info;

    public ActionResult Result => result;

    /// <summary>Whether the action has an effect left to undo; null if that is unknown.</summary>
    public Func<bool>? IsInEffect { get; init; }

    /// <summary>Whether the action was undone, or is an undo itself.</summary>
    public bool IsDone { get; set; }

    /// <summary>Whether undo skips the action, since it cannot be undone.</summary>
    public bool IsSkipped { get; set; }
}
