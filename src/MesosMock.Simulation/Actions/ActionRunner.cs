// Targets found so far, by kind and selectors, or why there are none.
using TargetCache = System.Collections.Generic.Dictionary<
    (MesosMock.Simulation.Selectors.TargetKind Kind, string Selectors),
    (object Found, MesosMock.Simulation.Common.ActionRefusal? Missing)>;

namespace MesosMock.Simulation.Actions;

internal sealed class ActionRunner(Simulator simulator)
{
    private readonly Dictionary<string, long> _successes = [];

    public ActionHistory History { get; } = new();

    public static CallReply Refuse(ActionRefusal refusal) =>
        new(refusal.Status, refusal.Message, new ReplyContent.Refusal(refusal));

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
        var line = ActionFormatter.Of(MessageActions.WithoutSecrets(parsed, simulator));
        simulator.Observers.OnAction(parsed.Action.Info);
        var sequence = simulator.Journal.Act(line);
        var details = new ActionDetails { Clock = simulator.Clock };
        History.NoteEndedFailures();
        var outcome = Execute(parsed, sequence, details);
        if (outcome.Refusal is { } refusal)
        {
            simulator.Note(new ActionSummary(line, refusal.Message, true, ActionFacts.None));
            simulator.Observers.OnActionEnded(parsed, result: null);
            return Refuse(refusal);
        }

        var effect = ActionText.AnswerOf(parsed, details, outcome.Facts, simulator.Now);
        var result = new ActionResult(
            sequence, line, effect, outcome.Touched, outcome.Undo, outcome.UndoAction)
        {
            Facts = outcome.Facts,
            Warning = outcome.Warning,
            Title = ActionText.TitleOf(parsed, details),
            StoryNote = details.StoryNote,
        };
        if (parsed.Action.Info is { IsQuestion: false, Role: not ActionRole.Expectation })
        {
            History.Add(new PastAction(parsed.Action.Info, result, outcome, simulator)
            {
                Details = details,
                IsDone = parsed.Action is UndoAction,
            });
        }

        History.NoteEndedFailures();
        simulator.Note(new ActionSummary(line, result.Effect, IsRefusal: false, result.Facts));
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
    public IReadOnlyList<string?> Forecast(IReadOnlyList<string> lines) =>
        Ask(lines, static (action, context) => action.ForecastOf(context));

    /// <summary>The title of each line's question; null for an invalid line.</summary>
    public IReadOnlyList<string?> FindTitles(IReadOnlyList<string> lines) =>
        Ask(lines, static (_, context) => ActionText.TitleOf(
            context.Line, new() { Targets = TargetNames.Find(context.Line, context.Simulator) }));

    /// <summary>Runs an action line as a part of another action.</summary>
    /// <param name="line">The line.</param>
    /// <param name="whole">The context of that other action.</param>
    public ActionOutcome Run(string line, ActionContext whole)
    {
        var refusal = ActionLineParser.Parse(line, out var parsed);
        return refusal ?? Execute(parsed!, whole.Sequence, whole.Details); // not refused, so parsed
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

    private ActionOutcome Execute(ParsedAction parsed, long sequence, ActionDetails details)
    {
        // Refused actions do not advance the counter that seeds random draws, since refusals depend
        // on the framework's timing.
        var name = parsed.Action.Info.Name;
        var count = _successes.GetValueOrDefault(name);
        var drawKey = (long)DeterministicRandom.Subject(name) ^ count;
        var context = new ActionContext(simulator, parsed, sequence, [])
        {
            Occurrence = drawKey,
            Details = details,
        };
        var ignored = parsed.Action.Info.DescribeIgnored(context);
        var outcome = parsed.Action.WhyNot(context) ?? parsed.Action.Run(context);
        if (outcome.Refusal is not null)
        {
            return outcome;
        }

        if (ignored is not null)
        {
            details.Remarks.Add(ignored);
        }

        _successes[name] = count + 1;
        var needsUndoKind = outcome.UndoAction is not null && outcome.Undo == UndoKind.None;
        return needsUndoKind ? outcome with { Undo = parsed.Action.Info.Undo } : outcome;
    }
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

    public ActionDetails Details { get; init; } = new();

    /// <summary>Adds a remark to the action's answer.</summary>
    public void Remark(ActionSentence remark) => Details.Remarks.Add(remark);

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
        var missing = found.Count > 0 ? null : RefuseMissing(kind);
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

    private ActionRefusal RefuseMissing(TargetKind kind)
    {
        var selector = line.Selectors[0];
        if (kind == TargetKind.Framework
            && simulator.FrameworkTable.Unrecovered.FirstOrDefault(selector.Matches) is { } unknown)
        {
            return ActionRefusal.Missing(
                $"the new master does not know framework {unknown.Info.Name} yet");
        }

        var nearest = selector.Kind == kind ? SuggestSelectors(selector, kind) : [];
        var hint = nearest is [var first, ..] ? $"; did you mean \"{first}\"?" : "";
        var reason = new ActionSentence(DescribeMissing(kind, selector));
        return ActionRefusal.Missing(reason.WithHint(hint), nearest);
    }

    private string DescribeMissing(TargetKind kind, Selector selector)
    {
        var noun = SelectorParser.WordOf(kind);
        if (selector.Kind is null)
        {
            return $"there is no {noun}";
        }

        if (selector is { Names: [], Fields: [{ Field: TargetField.Agent, Globs: [var agent] }] }
            && kind == TargetKind.Offer && line.Selectors.Count == 1
            && simulator.ActionTargets.NamesOf(TargetKind.Agent).Contains(agent.Text))
        {
            return $"agent {ShortNames.Of(agent.Text)} has no offer now";
        }

        var name = selector.Names.FirstOrDefault() ?? selector.Find(TargetField.Id)?.Globs[0];
        var namesOnly = selector is { Fields: [] } or { Names: [], Fields: [_] };
        if (name is not { IsOpen: false } || !namesOnly || selector.Kind != kind)
        {
            return $"{string.Join(' ', line.Selectors)} matches no {noun}";
        }

        var others = selector.Names.Length > 1 || line.Selectors.Count > 1
            ? ", nor any of the others"
            : "";
        return kind == TargetKind.Offer
            ? $"there is no outstanding offer {ShortId.Of(name.Text)}{others}"
            : $"the master knows no {noun} {ShortNames.Of(name.Text)}{others}";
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
