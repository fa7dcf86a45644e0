namespace MesosMock.Scenarios.Export;

/// <summary>The actions without an effect that an export leaves out. A scenario's time limit runs
/// from its last action, so they would give a slow framework more time than its story did.
/// </summary>
internal sealed class IdleActions
{
    private readonly HashSet<long> _amidProblems;
    private readonly HashSet<long> _missed;

    public IdleActions(IReadOnlyList<ActionStory> stories)
    {
        _amidProblems = [.. stories.SelectMany(story => story.Overlaps)];

        // The loss of an empty agent stays beside any other harm: its FAILURE may have caused that.
        var amidSlow = stories.Where(IsOnlySlow)
            .SelectMany(story => story.Overlaps.Where(other => other > story.Sequence))
            .ToHashSet();
        bool HasMissed(ActionStory story) => amidSlow.Contains(story.Sequence)
            && story.Judgement?.Doubt?.Kind == DoubtKind.NotInjected;

        // One heal may also end a failure that has hit.
        var needed = stories.Where(story => !HasMissed(story)).SelectMany(ActionsOf);
        _missed = [.. stories.Where(HasMissed).SelectMany(ActionsOf).Except(needed)];
    }

    public bool Contains(DoneAction action) => _missed.Contains(action.Entry.Sequence)
        || (action.Facts.ChangesNothing && _amidProblems.Contains(action.Entry.Sequence));

    private static bool IsOnlySlow(ActionStory story) =>
        story is { Verdict: Verdict.Weak, Judgement.Difference: null, Findings: [] };

    private static long[] ActionsOf(ActionStory story) =>
        story.Repair is { } repair ? [story.Sequence, repair.Sequence] : [story.Sequence];
}
