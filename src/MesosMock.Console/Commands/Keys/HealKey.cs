namespace MesosMock.Console.Commands;

/// <summary>The key that undoes all failures. The action <c>heal</c> leaves ratios and drains,
/// which may be the setting of a whole run. So the console names them, and the next press ends
/// them.</summary>
internal sealed class HealKey(ConsoleContext context)
{
    public const string Name = "panic";
    public const string Help = "undoes all failures; pressed again, also ends ratios and drains";

    private const string Done = "✓ failures undone";
    private const int NamedMax = 3;

    // The echo of the last action, while that is a heal that has left something; else null.
    private LastAction? _echo;

    // What the last press has ended besides. A snapshot may still show it.
    private ActiveChange[] _ended = [];
    private bool _awaitsAnswer;

    public void Press()
    {
        if (context.RefusesChanges())
        {
            return;
        }

        var isRepeated = _awaitsAnswer || _echo is not null;
        var lasting = FindLasting().ToLookup(IsOfProcess);
        _ended = isRepeated ? [.. lasting[false]] : [];
        _echo = null;
        _awaitsAnswer = true;

        // The heal comes last, since a ratio may cause a failure until it is ended.
        foreach (var change in lasting[true].Concat(_ended))
        {
            context.Act(change.EndLine);
        }

        context.Act(HealAllAction.Name);
    }

    public void OnRefusal()
    {
        _awaitsAnswer = false;
        _ended = [];
    }

    /// <returns>The echo to show for an action that has run.</returns>
    public LastAction OnResult(LastAction echo, bool isHeal)
    {
        _echo = null;
        if (!isHeal)
        {
            return echo;
        }

        _awaitsAnswer = false;
        if (FindRest() is not [] and var rest)
        {
            _echo = echo with { Effect = Describe(rest) };
            return _echo;
        }

        var ended = _ended;
        _ended = [];
        return ended is [] ? echo : echo with { Effect = $"{Done}, and ended: {List(ended)}" };
    }

    /// <summary>Keeps the echo true, since the next press ends what it names.</summary>
    public void Update()
    {
        if (_echo is null)
        {
            return;
        }

        var rest = FindRest();
        var echo = _echo with { Effect = Describe(rest) };
        var isOfThisCluster = context.LastAction is not null;
        if (isOfThisCluster && echo != _echo)
        {
            context.Show(echo);
        }

        _echo = isOfThisCluster && rest is not [] ? echo : null;
    }

    /// <summary>The first press also brings back the framework's process.</summary>
    private static bool IsOfProcess(ActiveChange change) =>
        change.Kind == ActiveChangeKind.Scheduler;

    private static string List(ActiveChange[] changes)
    {
        var named = string.Join(", ", changes.Take(NamedMax).Select(change => change.Text));
        return changes.Length > NamedMax ? $"{named}, {changes.Length - NamedMax} more" : named;
    }

    private IEnumerable<ActiveChange> FindLasting() =>
        (context.View?.ActiveChanges ?? []).Where(change => change.OutlastsHeal);

    private ActiveChange[] FindRest() =>
    [
        .. FindLasting().Where(change => !IsOfProcess(change))
            .ExceptBy(_ended.Select(change => change.EndLine), change => change.EndLine),
    ];

    private string Describe(ActiveChange[] rest) => rest is []
        ? Done
        : $"{Done}; press {context.KeyOf(Name, context.Everywhere)} again to end: {List(rest)}";
}
