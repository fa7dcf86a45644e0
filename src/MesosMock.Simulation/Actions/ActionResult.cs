namespace MesosMock.Simulation.Actions;

/// <summary>What an action did.</summary>
/// <param name="Sequence">The action's number in the journal.</param>
/// <param name="Line">The action as a line that needs no quotes in a shell where possible.</param>
/// <param name="Effect">What the action did, in the words that every interface shows.</param>
/// <param name="Touched">The action's targets, in a defined order.</param>
/// <param name="Undo">Whether the action can be undone.</param>
/// <param name="UndoAction">The line that undoes the action; null if there is none.</param>
internal sealed record ActionResult(
    long Sequence,
    string Line,
    string Effect,
    IReadOnlyList<TouchedTarget> Touched,
    UndoKind Undo,
    string? UndoAction)
{
    /// <summary>What the action did, in machine-readable form.</summary>
    public ActionFacts Facts { get; init; } = ActionFacts.None;

    /// <summary>Why the action may not do what was meant; null for no such reason.
    /// </summary>
    public string? Warning { get; init; }

    /// <summary>The title of the action's story.</summary>
    public string Title { get; init; } = "";

    /// <summary>What the story says about a state whose capability a framework lacks; null for no
    /// such state.</summary>
    public string? StoryNote { get; init; }
}

/// <summary>The outcome of an action: it was done, or it was refused. <see cref="ActionText"/>
/// words what was done.</summary>
internal sealed record ActionOutcome
{
    public static ActionOutcome Done { get; } = new();

    public static ActionOutcome Unchanged { get; } =
        new() { Facts = new() { ChangesNothing = true } };

    public ActionRefusal? Refusal { get; private init; }

    /// <inheritdoc cref="ActionResult.Warning"/>
    public string? Warning { get; init; }

    public ActionFacts Facts { get; init; } = ActionFacts.None;

    public IReadOnlyList<TouchedTarget> Touched { get; init; } = [];

    /// <summary>The line that undoes the action; null if the catalogue has none.</summary>
    public string? UndoAction { get; init; }

    /// <summary>Whether the action's values still hold, also if it has only ended something; null
    /// if a dry run of its undo line can tell.</summary>
    public Func<bool>? IsInEffect { get; init; }

    /// <summary>The failures that the action has begun, all of one kind.</summary>
    public ActiveFailure[] Begun { get; init; } = [];

    /// <summary>Whether something lasts that is no failure, but that the undo key takes back; null
    /// if the action has nothing of that kind.</summary>
    public Func<bool>? Lasts { get; init; }

    /// <summary>Whether the action can be undone; as in the catalogue unless set.</summary>
    public UndoKind Undo { get; init; }

    public static implicit operator ActionOutcome(ActionRefusal refusal) =>
        new() { Refusal = refusal };
}

/// <summary>A target of an action.</summary>
/// <param name="Kind">The target's kind.</param>
/// <param name="Id">The target's full id.</param>
internal readonly record struct TouchedTarget(TargetKind Kind, string Id)
{
    public static TouchedTarget Of(object target) => target switch
    {
        Agent agent => new(TargetKind.Agent, agent.Id.Value),
        Framework framework => new(TargetKind.Framework, framework.Id.Value),
        _ => new(TargetKind.Task, ((ClusterTask)target).Id.Value),
    };
}

/// <summary>Writes counts with their nouns.</summary>
internal static class Counts
{
    public static string Of(int count, string noun) =>
        count == 1 ? $"1 {noun}" : $"{count} {noun}s";

    /// <summary>Describes an action's targets: a single one by its name, several by their
    /// count.</summary>
    public static string Of<T>(IReadOnlyList<T> targets, Func<T, string> nameOf, string noun) =>
        targets.Count == 1 ? $"{noun} {nameOf(targets[0])}" : Of(targets.Count, noun);

    /// <summary>Names one target or counts several: <c>S2</c> or <c>3 agents</c>.</summary>
    public static string Names<T>(
        IReadOnlyList<T> targets, Func<T, string> nameOf, string noun) =>
        targets.Count == 1 ? nameOf(targets[0]) : Of(targets.Count, noun);
}
