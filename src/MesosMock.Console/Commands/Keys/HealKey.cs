namespace MesosMock.Console.Commands;

/// <summary>The key that undoes all failures, by a <see cref="HealPlan"/>. A ratio of the
/// configuration may be the setting of a whole run: the console names it, and the next press ends
/// it.</summary>
internal sealed class HealKey(ConsoleContext context)
{
    public const string Name = "panic";
    public const string Help = "undoes all failures; pressed again, also configured ratios";

    // A further press may come before a snapshot shows the effect of these actions.
    private readonly HashSet<string> _sentLines = [];

    // The plan of the press that awaits its answer.
    private HealPlan? _press;
    private bool _endsConfigured;

    // The heal whose answer has named what the next press ends, for as long as the user sees that.
    private long? _healWithRest;

    public void Press()
    {
        if (context.RefusesChanges())
        {
            return;
        }

        var seesRest = _healWithRest is { } heal && context.Status.BeforeKey?.Action == heal;
        var followsRest = _press is { } last && (_endsConfigured || last.Left is not []);
        _endsConfigured = seesRest || followsRest;
        if (_press is null)
        {
            _sentLines.Clear();
        }

        var plan = HealPlan.Of(context.View?.ActiveChanges ?? [], _endsConfigured);
        _press = plan;
        foreach (var line in plan.Lines.Except(_sentLines))
        {
            context.Act(line);
        }

        _sentLines.UnionWith(plan.Ended.Select(step => step.Line));
    }

    /// <param name="act">An action that was refused.</param>
    public void OnRefusal(Intent.Act act)
    {
        _sentLines.Remove(act.Line);
        _press = act.Line == HealAllAction.Name ? null : _press?.Without(act.Line);
    }

    /// <param name="act">An action that has run.</param>
    /// <param name="sequence">Its number.</param>
    /// <returns>The answer to the whole press; null if the action's own answer is true.</returns>
    public string? OnResult(Intent.Act act, long sequence)
    {
        if (act.Line != HealAllAction.Name || _press is not { } plan)
        {
            return null;
        }

        _press = null;
        var key = context.KeyOf(Name, context.Everywhere);
        _healWithRest = plan.Left is [] ? null : sequence;
        return UndoText.OfAll(plan, key);
    }
}
