namespace MesosMock.Observing.Stories;

/// <summary>Finds the frameworks that an action or a fault hits at once. Unless its targets or its
/// later effects tell them, those are all that are subscribed.</summary>
internal sealed class FailureReach(CauseTracer causes, Judges judges, Observers observers)
{
    // Null unless an action with a story runs.
    private RunningAction? _running;

    public void BeforeAction()
    {
        _running = new(Subscribed: new(observers), Hit: new(observers));
        _running.Subscribed.AddCluster();
    }

    /// <summary>The running action is about to change its targets.</summary>
    public void OnTargets(IEnumerable<object> targets)
    {
        if (_running is not { } running)
        {
            return;
        }

        running.HasTargets = true;
        foreach (var target in targets)
        {
            running.Hit.Add(SubjectOf(target));
        }
    }

    public void BeforeFiring(FaultRule rule, IReadOnlyList<FaultSubject> targets)
    {
        var story = causes.FindByRule(rule.Number);
        foreach (var target in targets)
        {
            _running?.Hit.Add(target);
            story?.Frameworks.Add(target);
            story?.End.Failures.HasTouchedTask |= target.Task is not null;
        }

        if (story is not null)
        {
            judges.RenewSpared(story.Frameworks.Includes);
        }
    }

    public void OnLaunchLost(FaultRule rule) =>
        causes.FindByRule(rule.Number)?.End.Failures.OnLaunchLost();

    public void BeforeHit(StoryDraft story, FailureHit hit)
    {
        story.Frameworks.Add(hit);
        judges.RenewSpared(story.Frameworks.Includes);
    }

    /// <param name="action">The action that has run.</param>
    /// <param name="story">Its story; null for none.</param>
    /// <param name="repaired">The stories whose failures it has ended.</param>
    public void AfterAction(ActionInfo action, StoryDraft? story, List<StoryDraft> repaired)
    {
        var running = _running;
        _running = null;
        if (running is null || story is not { Frameworks: var frameworks })
        {
            return;
        }

        frameworks.Add(running.Hit);
        repaired.ForEach(earlier => frameworks.Add(earlier.Frameworks));
        if (action.Noun == SchedulerActions.Noun && FindOwnerOfProcess() is { } owner)
        {
            frameworks.Add(owner);
            return;
        }

        // Other actions on agents change what every framework is offered.
        var isOfOffers = action is { Targets: TargetKind.Agent, Role: not ActionRole.AgentFailure };
        var hitsLater = story.Cause is { Rules.Count: > 0 } or { Ratios.Count: > 0 };
        if (repaired is [] && !hitsLater && (isOfOffers || !running.HasTargets))
        {
            frameworks.Add(running.Subscribed);
        }
    }

    private static FaultSubject SubjectOf(object target) => target switch
    {
        Agent agent => FaultSubject.Of(agent),
        ClusterTask task => FaultSubject.Of(task),
        Offer offer => FaultSubject.Of(offer),
        Framework framework => FaultSubject.Of(framework),
        _ => FaultSubject.Master,
    };

    private Framework? FindOwnerOfProcess() => observers.Cluster.FrameworkTable.Known
        .LastOrDefault(known => known.Info.Name == observers.Scheduler.Name);

    /// <param name="Subscribed">The frameworks that were subscribed before it.</param>
    /// <param name="Hit">Those of its targets, and of the faults that it has fired.</param>
    private sealed record RunningAction(HitFrameworks Subscribed, HitFrameworks Hit)
    {
        public bool HasTargets { get; set; }
    }
}
