using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Stories;

/// <summary>Sums up for the judges how far the stories' failures have got.</summary>
/// <param name="stories">The stories, the oldest first.</param>
/// <param name="observers">The cluster's observers.</param>
internal sealed class FailureProgress(List<StoryDraft> stories, Observers observers)
{
    // Limits how often the summary is made without a known reason: that scans every story, and a
    // wait polls after every turn.
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(200);

    private FailureState _state = FailureState.None;
    private TimeSpan _refreshAt;
    private bool _awaitsDemand;
    private bool _awaitsMessage;

    /// <inheritdoc cref="IInjectedFailures.Steps"/>
    public long Steps { get; private set; }

    public FailureState State
    {
        get
        {
            var now = observers.RealTime.Now;
            if (stories.Count > 0 && (now >= _refreshAt || _state.Planned?.At <= Cluster.Now))
            {
                _refreshAt = now + RefreshInterval;
                Refresh();
            }

            return _state;
        }
    }

    private IClusterFacts Cluster => observers.Cluster;

    public void OnAction()
    {
        _awaitsMessage = true;
        _awaitsDemand = stories.Exists(story => story.Cause.AwaitsDemand);
        Invalidate();
    }

    /// <summary>An action has had a later effect. Of a cause that keeps hitting, only the first
    /// effect is a step, or the framework would never be calm.</summary>
    public void OnEffect(StoryDraft story)
    {
        if (!story.Cause.HasHadEffect || story.Cause.FindLasting() is null)
        {
            Steps++;
        }

        story.Cause.HasHadEffect = true;
        Invalidate();
    }

    /// <param name="entry">A new entry of the journal.</param>
    /// <param name="cause">The story of the entry's cause; null for none.</param>
    public void Observe(in JournalEntry entry, StoryDraft? cause)
    {
        if (entry.Kind is JournalKind.Event or JournalKind.End or JournalKind.Refusal)
        {
            cause?.Cause.HasReachedFramework = true;
        }

        if (_awaitsMessage && entry.Kind is JournalKind.Event or JournalKind.Call)
        {
            _awaitsMessage = false;
            stories.ForEach(story => story.Cause.HasSeenMessage = true);
        }

        if (_awaitsDemand && entry.CallType == CallType.Revive)
        {
            OnDemand();
        }
    }

    /// <summary>A framework has asked for offers or used one, so it has met the failures that
    /// withhold them.</summary>
    public void OnDemand()
    {
        if (!_awaitsDemand)
        {
            return;
        }

        foreach (var story in stories.Where(story => story.Cause.AwaitsDemand))
        {
            story.OnReached();
        }

        _awaitsDemand = false;
        Invalidate();
    }

    public void BeforeShortening()
    {
        foreach (var story in stories)
        {
            story.Cause.FullOutage ??= story.Cause.FindEndOfOutage() - story.Head.Time;
        }

        Invalidate();
    }

    private void Invalidate() => _refreshAt = TimeSpan.MinValue;

    private void Refresh()
    {
        var before = _state.Planned;
        var planned = PlannedStep.Earliest(stories.Select(story => story.Cause.FindPlannedStep()));
        var hasCome = before?.At <= Cluster.Now && planned != before;
        var hasEndedEarly = before?.At is not null && planned?.At is null;
        if (hasCome || hasEndedEarly)
        {
            Steps++;
        }

        var failures = stories.FindAll(story => !story.Cause.IsRepair);
        var shortened = failures.FindLast(story => story.Cause.FullOutage is not null);
        var hit = failures.FindLast(story => !story.Cause.HasHitNothing);
        var noticed = failures.FindLast(story => story.Cause.IsNoticed);
        var ofAction = failures.FindLast(story => story.Head.Source == StorySource.Action);
        _state = new FailureState
        {
            Planned = planned,
            First = _state.First > 0 ? _state.First : NumberOf(failures.FirstOrDefault()),
            Newest = NumberOf(failures.LastOrDefault()),

            // The story of the newest hit may have been dropped.
            NewestHit = Math.Max(_state.NewestHit, NumberOf(hit)),
            NewestNoticed = Math.Max(_state.NewestNoticed, NumberOf(noticed)),
            NewestTold = NumberOf(failures.FindLast(story => story.Cause.HasReachedFramework)),
            Miss = failures.LastOrDefault()?.Cause.Miss ?? Doubt.NotInjected,
            MissOfAction = ofAction is { Cause.HasHitNothing: true } ? ofAction.Cause.Miss : null,
            NewestShortened = NumberOf(shortened),
            FullOutage = shortened?.Cause.FullOutage ?? TimeSpan.Zero,
        };

        static long NumberOf(StoryDraft? story) => story?.Head.Sequence ?? 0;
    }
}
