namespace MesosMock.Simulation.Actions;

/// <summary>The last actions, and the older ones that still act, so that they can be undone.
/// </summary>
internal sealed class ActionHistory
{
    /// <summary>So many of the newest actions are kept, even if they are over.</summary>
    public const int EntriesMax = 200;

    private const int BytesMax = 32 << 20;

    // The memory of a target with an id of usual length, and of the action's failure of it.
    private const int TargetBytes = 256;

    private readonly List<PastAction> _actions = [];
    private long _bytes;

    /// <summary>All actions that are kept, the newest first.</summary>
    public IEnumerable<PastAction> NewestFirst => Enumerable.Reverse(_actions);

    /// <summary>The actions that may still be undone, the newest first.</summary>
    public IEnumerable<PastAction> Undoable =>
        NewestFirst.Where(past => past is { IsDone: false, IsSkipped: false });

    /// <summary>The newest action; null before the first one.</summary>
    public PastAction? Newest => _actions.LastOrDefault();

    /// <summary>The number of all actions, including those that are no longer kept.</summary>
    public long Total { get; private set; }

    public void Add(PastAction past)
    {
        Total++;
        _actions.Add(past);
        _bytes += SizeOf(past);

        // The newest action on the framework's process may still act, which no action may ask.
        var ofProcess = _actions.FindLast(one => one.Info.Noun == SchedulerActions.Noun);
        var older = _actions.Take(_actions.Count - EntriesMax);
        older.Where(one => !one.IsActive && one != ofProcess).ToList().ForEach(Remove);
        while (_bytes > BytesMax && _actions.Count > 1)
        {
            Remove(_actions.Find(one => one != past && !one.IsActive) ?? _actions[0]);
        }
    }

    /// <summary>Call this around each action, so that an action that has ended is not taken for
    /// the cause when the same failure comes again.</summary>
    public void NoteEndedFailures() => _actions.ForEach(past => past.NoteEndedFailures());

    /// <summary>The newest action that has begun each failure.</summary>
    public Dictionary<ActiveFailure, PastAction> FindOwners()
    {
        Dictionary<ActiveFailure, PastAction> owners = [];
        foreach (var past in _actions.Where(past => past.Details.Settings is null))
        {
            foreach (var failure in past.Acting)
            {
                owners[failure] = past;
            }
        }

        return owners;
    }

    /// <summary>The newest action after the given one that is not undone, or null.</summary>
    public PastAction? FindNewer(long sequence) =>
        _actions.FindLast(past => past.Result.Sequence > sequence && !past.IsDone);

    /// <summary>Finds an action by number; null if there is none.</summary>
    public PastAction? Find(long sequence) =>
        _actions.Find(past => past.Result.Sequence == sequence);

    private static long SizeOf(PastAction past)
    {
        var result = past.Result;
        long characters = result.Line.Length + result.Effect.Length;
        characters += result.UndoAction?.Length ?? 0;
        return (sizeof(char) * characters) + (TargetBytes * result.Touched.Count);
    }

    private void Remove(PastAction past)
    {
        _actions.Remove(past);
        _bytes -= SizeOf(past);
    }
}

/// <summary>A past action, and what is left of it.</summary>
/// <param name="info">The action's entry in the catalogue.</param>
/// <param name="result">The action's result.</param>
/// <param name="outcome">What it has begun.</param>
/// <param name="simulator">The cluster.</param>
internal sealed class PastAction(
    ActionInfo info, ActionResult result, ActionOutcome outcome, Simulator simulator)
{
    private readonly List<ActiveFailure> _unended = [.. outcome.Begun];

    public ActionInfo Info => info;

    public ActionResult Result => result;

    public ActionDetails Details { get; init; } = new();

    /// <inheritdoc cref="ActionOutcome.IsInEffect"/>
    public Func<bool>? IsInEffect => outcome.IsInEffect;

    /// <summary>Whether the action was undone, or is an undo itself.</summary>
    public bool IsDone { get; set; }

    /// <summary>Whether undo skips the action, since it cannot be undone.</summary>
    public bool IsSkipped { get; set; }

    /// <summary>Whether its undo ends failures. Any other undo runs the action's undo line.
    /// </summary>
    public bool HasBegunFailures => outcome.Begun is not [];

    /// <summary>Whether the action has switched something on.</summary>
    public bool WasActive { get; } = outcome.Lasts is not null
        || outcome.Begun.Any(failure => !failure.MayReturn || failure.Acts(simulator));

    /// <summary>Whether something that the action has switched on still acts.</summary>
    public bool IsActive => Acting.Any() || (!IsDone && outcome.Lasts?.Invoke() is true);

    public IEnumerable<ActiveFailure> Acting =>
        IsDone ? [] : _unended.Where(failure => failure.Acts(simulator));

    /// <summary>What an undo would end.</summary>
    public List<ActiveFailure> FindEndable() =>
        [.. outcome.Begun.Where(failure => failure.HasRemains(simulator)).Union(Acting)];

    /// <inheritdoc cref="ActionHistory.NoteEndedFailures"/>
    public void NoteEndedFailures() =>
        _unended.RemoveAll(failure => !failure.MayReturn && !failure.Acts(simulator));
}
