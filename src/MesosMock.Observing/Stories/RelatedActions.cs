namespace MesosMock.Observing.Stories;

/// <summary>Records for each story which other actions a test of the story needs: the actions that
/// were active at its start, the actions that ended those, jumps in time, and the actions that
/// its findings cite.</summary>
internal sealed class RelatedActions(Observers observers, IReadOnlyList<StoryDraft> stories)
{
    // The most still-active actions that are tracked, since each new action rechecks them all.
    // Beyond this, the oldest is forgotten.
    private const int LastingMax = 64;

    private readonly List<PastAction> _lasting = [];

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>A finding may need an action that is long over. A framework that ignores RESCIND
    /// uses its dead offer only when a task fails, so the test of that failure must rescind first.
    /// </summary>
    /// <param name="story">The story that has got the finding.</param>
    /// <param name="finding">The finding. A hint changes no verdict, and so needs nothing.</param>
    /// <param name="cited">The stories from which its evidence comes.</param>
    public static void RelateCited(StoryDraft story, Finding finding, IEnumerable<StoryDraft> cited)
    {
        if (finding.Severity == Severity.Hint)
        {
            return;
        }

        var actions = cited.Where(other => other.Head.Sequence < story.Head.Sequence)
            .SelectMany(earlier => earlier.Related.Append(earlier.Head.Sequence));
        foreach (var action in actions)
        {
            story.Relate(action);
        }
    }

    public void BeforeAction() => _lasting.RemoveAll(past => !IsInForce(past));

    /// <summary>The stories whose failures an action has just ended.</summary>
    public List<StoryDraft> FindRepaired(ParsedAction action, ActionResult result)
    {
        if (action.Action is HealAllAction)
        {
            var ended = FindEnded();
            return [.. stories.Where(story => ended.Contains(story.Head.Sequence))];
        }

        if (action.Action is UndoAction)
        {
            return [.. stories.Where(IsJustUndone).TakeLast(1)];
        }

        return Repairs.IsRepair(action, Cluster) ? FindOpenToRepair(action) : [];

        bool IsJustUndone(StoryDraft story) =>
            story.End.Repair is null
            && Cluster.PastActions.Find(story.Head.Sequence) is { IsDone: true } past
            && past.Result.Line == result.Facts.UndoneLine;
    }

    /// <summary>Updates the related actions of stories after an action has run and its own story,
    /// if any, has begun.</summary>
    public void AfterAction(ActionResult result)
    {
        if (!Cluster.Journal.IsKept)
        {
            return;
        }

        if (Cluster.PastActions.Newest is not { } done || done.Result != result)
        {
            // The history of actions has no read-only actions, since they change nothing.
            return;
        }

        if (stories is [.., var own] && own.Head.Sequence == result.Sequence)
        {
            RelateLastingTo(own);
        }

        RelateToEarlierStories(done);
        _lasting.Add(done);
        if (_lasting.Count > LastingMax)
        {
            _lasting.RemoveAt(0);
        }
    }

    /// <summary>Relates the actions that are in force now to a story.</summary>
    public void RelateLastingTo(StoryDraft story)
    {
        foreach (var past in _lasting.Where(past => !IsSpentFault(past)))
        {
            story.Relate(past.Result.Sequence);
        }
    }

    /// <summary>A failed story would keep its verdict, but programs ask whether the framework has
    /// recovered after this action. So they get a new story.</summary>
    private List<StoryDraft> FindOpenToRepair(ParsedAction repair)
    {
        var ended = FindEnded();
        if (repair.Action.Info.Name == SchedulerActions.Resume)
        {
            // The observers learn of the running process only in the next turn.
            var pauses = _lasting.Where(past => past.Info.Name == SchedulerActions.Pause);
            ended.AddRange(pauses.Select(past => past.Result.Sequence));
        }

        var repaired = stories.Where(story => ended.Contains(story.Head.Sequence)).ToList();
        return repaired.Exists(story => story.HasFailed) ? [] : repaired;
    }

    private void RelateToEarlierStories(PastAction done)
    {
        var ended = FindEnded();
        var isOfTime = done.Info.Role == ActionRole.Clock;
        var isOfMessage = done.Info.Role == ActionRole.HeldMessage;
        foreach (var story in stories)
        {
            var hasFailedWithoutIt = story.End.Judgement.Verdict == Verdict.Fail;
            if (hasFailedWithoutIt)
            {
                continue;
            }

            var isItsRepair = story.End.Repair?.Sequence == done.Result.Sequence;
            if (isItsRepair)
            {
                // The story goes on, so its exported test also needs the actions that have taken
                // effect since its start.
                RelateLastingTo(story);
            }

            if (isOfMessage && story.IsFollowed)
            {
                story.OnMessageChange();
            }

            var changesItsCourse = story.IsFollowed
                && (isOfTime || isOfMessage || ended.Exists(story.IsRelated));
            if (isItsRepair || changesItsCourse || ended.Contains(story.Head.Sequence))
            {
                story.Relate(done.Result.Sequence);
            }
        }
    }

    private List<long> FindEnded() =>
        [.. _lasting.Where(past => !IsInForce(past)).Select(past => past.Result.Sequence)];

    /// <summary>Whether a past action's fault rule can fire no more. An exported test would arm the
    /// rule again, and so hit targets that it had spared.</summary>
    private bool IsSpentFault(PastAction past)
    {
        if (past.Result.Facts.RuleAdded is not { } number)
        {
            return false;
        }

        var rule = Cluster.Faults.Rules.LastOrDefault(known => known.Number == number);
        if (rule is null || rule.HasRunOut)
        {
            return true;
        }

        var waitsForOpportunities = rule.Fault is not IActiveFault;
        return waitsForOpportunities && !rule.GoesOn;
    }

    private bool IsInForce(PastAction past)
    {
        if (past.IsDone)
        {
            return false;
        }

        if (past.Info.IsPermanent)
        {
            return true;
        }

        // Skips repair actions: they can be undone too, but leave no failure active.
        if (past.Info.Danger == Danger.None || past.Result.UndoAction is not { } undoLine)
        {
            return false;
        }

        if (past.Info.Noun == SchedulerActions.Noun)
        {
            return observers.Scheduler.View is { IsStopped: true };
        }

        if (past.IsInEffect is { } isInEffect)
        {
            return isInEffect();
        }

        return Cluster.WouldAccept(undoLine);
    }
}
