namespace MesosMock.Observing.Stories;

/// <summary>
/// Decides from when an action counts for verdicts. An action restarts the time limits, and may
/// have helped with an earlier problem. Amid a recovery that holds only from its first effect, or a
/// user could turn a slow recovery into a pass by pressing <c>!</c> with nothing to heal.
/// </summary>
internal sealed class ActionEffects(KeptStories stories, Judges judges, Observers observers)
{
    /// <param name="result">The result of an action that has just run.</param>
    /// <param name="own">Its story; null for none.</param>
    /// <param name="repaired">The stories whose failures it has ended.</param>
    public void OnAction(ActionResult result, StoryDraft? own, List<StoryDraft> repaired)
    {
        if (!stories.IsAmidRecovery || !result.Facts.ChangesNothing)
        {
            stories.FindEarlier(own).ForEach(story => story.OnNextAction());
        }

        if (!stories.IsAmidRecovery || HasEffectAtOnce(result, own, repaired))
        {
            Count(own);
        }
        else
        {
            own?.AwaitsEffect = true;
        }
    }

    /// <summary>Waits know nothing of an operator's call, so it only counts for stories.</summary>
    public void OnOperatorCall(StoryDraft own)
    {
        foreach (var story in stories.FindEarlier(own))
        {
            story.OnNextAction();
            story.End.OnEffectOfNextAction();
        }

        judges.OnAction();
    }

    /// <summary>A story's cause has done something, such as sending an event. The loss of an empty
    /// agent does that, too, but gives a framework nothing to recover from.</summary>
    public void OnEffect(StoryDraft story)
    {
        if (story.AwaitsEffect && !story.Cause.HasHitNothing)
        {
            story.AwaitsEffect = false;
            Count(story);
        }
    }

    private static bool HasEffectAtOnce(
        ActionResult result, StoryDraft? own, List<StoryDraft> repaired)
    {
        var endsOnlyIdleCauses =
            repaired is not [] && result.Touched is [] && repaired.TrueForAll(IsIdle);
        if (result.Facts.ChangesNothing || endsOnlyIdleCauses)
        {
            return false;
        }

        if (own is not { Cause: { IsRepair: false } cause })
        {
            return true;
        }

        var isOfTasks = cause.NeedsTask || result.Touched is [{ Kind: TargetKind.Task }, ..];
        return !cause.HasHitNothing && (isOfTasks || cause.HasReachedFramework);
    }

    /// <summary>A shortage may hinder a framework without causing any message.</summary>
    private static bool IsIdle(StoryDraft story) =>
        story.Cause.IsUnfired || story is { AwaitsEffect: true, Cause.NeedsDemand: false };

    private void Count(StoryDraft? own)
    {
        stories.FindEarlier(own).ForEach(story => story.End.OnEffectOfNextAction());
        observers.RestartWaits();
        judges.OnAction(own is { Frameworks.IsEmpty: false } ? own.Frameworks.Includes : null);
    }
}
