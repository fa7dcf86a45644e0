namespace MesosMock.Console.Commands;

/// <summary>The key that undoes all failures. The action <c>heal</c> leaves permanent ratios,
/// drains and the framework's process alone, so the key ends them itself. A ratio of the
/// configuration may be the setting of a whole run: the console names it, and the next press ends
/// it.</summary>
internal sealed class HealKey(ConsoleContext context)
{
    public const string Name = "panic";
    public const string Help = "undoes all failures; pressed again, also configured ratios";

    // What the press that awaits its answer has ended beside the heal, and what it has left.
    private (ActiveChange[] Ended, ActiveChange[] Left)? _press;

    // The heal whose answer has named what the next press ends, for as long as the user sees that.
    private long? _healWithRest;

    public void Press()
    {
        if (context.RefusesChanges())
        {
            return;
        }

        // A second press may come before a snapshot shows the effect of the first.
        var endedLines = _press?.Ended.Select(change => change.LineBesideHeal) ?? [];
        var changes = context.View?.ActiveChanges ?? [];
        var seesRest = _healWithRest is { } heal && context.Status.BeforeKey?.Action == heal;
        var endsConfigured = seesRest || _press is { Left: not [] };
        var left = endsConfigured ? [] : changes.Where(IsConfigured).ToArray();
        var ended = changes.Where(change => FindLine(change) is not null).ToArray();

        // The heal comes last, since a ratio may cause a failure until it is ended.
        foreach (var line in ended.Select(FindLine).Except(endedLines).OfType<string>())
        {
            context.Act(line);
        }

        _press = (ended, left);
        context.Act(HealAllAction.Name);

        string? FindLine(ActiveChange change) =>
            IsConfigured(change) && endsConfigured ? change.EndLine : change.LineBesideHeal;
    }

    /// <param name="act">An action that was refused.</param>
    public void OnRefusal(Intent.Act act)
    {
        if (act.Line == HealAllAction.Name)
        {
            _press = null;
        }
        else if (_press is var (ended, left))
        {
            _press = ([.. ended.Where(change => change.LineBesideHeal != act.Line)], left);
        }
    }

    /// <param name="act">An action that has run.</param>
    /// <param name="sequence">Its number.</param>
    /// <returns>The answer to the whole press; null if the action's own answer is true.</returns>
    public string? OnResult(Intent.Act act, long sequence)
    {
        if (act.Line != HealAllAction.Name || _press is not var (ended, left))
        {
            return null;
        }

        _press = null;
        var key = context.KeyOf(Name, context.Everywhere);
        _healWithRest = left is [] ? null : sequence;
        return ended is [] && left is [] ? null : UndoText.OfAll(ended, left, key);
    }

    private static bool IsConfigured(ActiveChange change) => change.ConfiguredText is not null;
}
