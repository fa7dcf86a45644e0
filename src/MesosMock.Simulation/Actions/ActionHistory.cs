namespace MesosMock.Simulation.Actions;

/// <summary>The last actions, so that they can be undone.</summary>
internal sealed class ActionHistory
{
    /// <summary>The most actions that the undo history keeps; older ones are dropped.</summary>
    public const int EntriesMax = 200;

    private const int BytesMax = 32 << 20;

    // The memory of a target with an id of usual length, and of the action's effect on it.
    private const int TargetBytes = 256;

    private readonly BoundedQueue<PastAction> _actions = new(EntriesMax, BytesMax);

    /// <summary>All actions that are kept, the newest first.</summary>
    public IEnumerable<PastAction> NewestFirst => _actions.Reverse();

    /// <summary>The actions that may still be undone, the newest first.</summary>
    public IEnumerable<PastAction> Undoable =>
        NewestFirst.Where(past => past is { IsDone: false, IsSkipped: false });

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

    /// <summary>Call this around each action, so that an action that has ended is not taken for
    /// the cause when the same failure comes again.</summary>
    public void NoteEndedEffects()
    {
        foreach (var past in _actions)
        {
            past.NoteEndedEffects();
        }
    }

    /// <summary>The newest action after the given one that is not undone, or null.</summary>
    public PastAction? FindNewer(long sequence) => _actions.LastOrDefault(
        past => past.Result.Sequence > sequence && !past.IsDone);

    /// <summary>Finds an action by number; null if there is none.</summary>
    public PastAction? Find(long sequence) =>
        _actions.FirstOrDefault(past => past.Result.Sequence == sequence);
}

/// <summary>A past action, and what is left of it.</summary>
/// <param name="info">The action's entry in the catalogue.</param>
/// <param name="result">The action's result.</param>
/// <param name="effects">What it has switched on.</param>
internal sealed class PastAction(ActionInfo info, ActionResult result, ActionEffect[] effects)
{
    private Dictionary<object, ActionEffect>? _effectsByTarget;
    private bool _hasEnded;

    public ActionInfo Info => info;

    public ActionResult Result => result;

    public ActionDetails Details { get; init; } = new();

    /// <summary>Whether the action has an effect left to undo; null if that is unknown. Unlike
    /// <see cref="IsActive"/>, it also holds for an action that has only ended a failure.</summary>
    public Func<bool>? IsInEffect { get; init; }

    /// <summary>Whether the action was undone, or is an undo itself.</summary>
    public bool IsDone { get; set; }

    /// <summary>Whether undo skips the action, since it cannot be undone.</summary>
    public bool IsSkipped { get; set; }

    /// <summary>Whether the action has switched something on.</summary>
    public bool WasActive => effects.Length > 0;

    /// <summary>Whether an undo acts only on the targets that still have the action's effect.
    /// </summary>
    public bool IsUndoneByTarget => effects is [{ Target: not null }, ..];

    /// <summary>Whether something that the action has switched on still acts.</summary>
    public bool IsActive => !IsDone && !_hasEnded && ActiveEffects.Any();

    /// <summary>The action's effects that hold, also if an undo has brought them back.</summary>
    public IEnumerable<ActionEffect> ActiveEffects => effects.Where(effect => effect.IsActive());

    /// <returns>Null unless the action still acts on that target.</returns>
    public ActionEffect? FindEffectOn(object target)
    {
        _effectsByTarget ??= effects.Where(effect => effect.Target is not null)
            .ToDictionary(effect => effect.Target!); // only those with a target
        var found = _effectsByTarget.GetValueOrDefault(target);
        return found is not null && found.IsActive() ? found : null;
    }

    /// <inheritdoc cref="ActionHistory.NoteEndedEffects"/>
    public void NoteEndedEffects() =>
        _hasEnded |= effects is [{ MayReturn: false }, ..] && !IsActive;
}

/// <summary>Something that an action has switched on, and that its undo ends.</summary>
/// <param name="IsActive">Whether it still acts.</param>
internal sealed record ActionEffect(Func<bool> IsActive)
{
    /// <summary>The agent, task or framework that has it; null if it has no single target.
    /// </summary>
    public object? Target { get; init; }

    /// <summary>The condition that it gives an agent once a master leads; null for none.</summary>
    public AgentCondition? Condition { get; init; }

    /// <summary>Ends this effect alone; null if the action's undo line ends nothing else.</summary>
    public Action<ActionDetails>? End { get; init; }

    /// <summary>Whether a later action only covers it, as a new ratio does an earlier one.
    /// </summary>
    public bool MayReturn { get; init; }
}
