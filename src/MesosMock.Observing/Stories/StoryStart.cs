namespace MesosMock.Observing.Stories;

/// <summary>Begins the story of an action that has just run: says what must happen before the
/// action takes effect, and suggests another action if this one will hit nothing.</summary>
internal sealed class StoryStart(ParsedAction action, ActionResult result, Observers observers)
{
    /// <summary>Whether the action has ended other stories, and so is a step of them.</summary>
    public bool IsStep { get; init; }

    /// <summary>Whether an earlier story awaits its verdict.</summary>
    public bool IsAmidStory { get; init; }

    private ActionRole Role => action.Action.Info.Role;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>
    /// An <c>undo</c> that ends no story needs its own story only if it has affected the cluster.
    /// The messages that it releases amid a failure belong to the failure's story.
    /// Other repairs always need one, since programs ask for it by their number.
    /// </summary>
    public bool NeedsOwnStory(List<JournalEntry> entries)
    {
        if (IsStep)
        {
            return action.Action is not (UndoAction or HealAllAction);
        }

        return action.Action is not UndoAction
            || result.Touched.Count > 0
            || entries.Exists(entry => entry.Kind == JournalKind.Fault
                || (entry.Kind == JournalKind.Event && !IsAmidStory));
    }

    /// <param name="rules">The fault rules that the action has added.</param>
    /// <param name="moment">Where the framework stood before the action; null without one.</param>
    public StoryDraft Begin(IReadOnlyList<FaultRule> rules, StoryMoment? moment)
    {
        var ratios = FindRatios();
        var agents = FindAgents();
        var head = new ActionStory(
            result.Sequence,
            Cluster.Now,
            StorySteps.Clip(result.Line),
            StorySteps.Clip(result.Effect))
        {
            Title = StorySteps.Keep(result.Title),
            Failure = FailureKind.Of(action),
            Apps = [.. result.Facts.Tasks.Select(one => WorkLikeness.TitleOf(one.Name)).Distinct()],
            Moment = moment,
            Kind = FindKind(),
            NeedsMessageChange = Role == ActionRole.HeldMessage,
            Suggestion = SuggestForAgent(agents) ?? SuggestForLaunch(),
        };

        var info = action.Action.Info;
        var setsNoRatioAboveZero = action.Action is SetRatios && ratios is [];
        var shortage = Cluster.Shortage;
        var isOfShortage = action.Action is ShortageAction;
        var endsShortage = ShortageAction.IsEnd(action);
        var cause = new StoryCause(Cluster)
        {
            Rules = rules,
            Ratios = ratios,
            Outages =
            [
                .. from agent in agents
                   where agent.Outage is not null && Role != ActionRole.Repair
                   select (agent, agent.Outage),
            ],
            HasDefaultReturn = info.ReturnsByDefault
                && !action.Arguments.Given.Contains(AgentAction.ReturnAfter),
            MadeUnhealthy = FindMadeUnhealthy(),
            Shortage = isOfShortage ? shortage : null,
            EndsAt = rules is [] && !isOfShortage ? Cluster.Now + FindLength() : null,
            Scheduled = info.SchedulesOutage ? agents : [],
            IsRepair = Role == ActionRole.Repair || setsNoRatioAboveZero || endsShortage,
            NeedsTask = ratios.Any(ratio => !ratio.Key.IsOfResources)
                || Role == ActionRole.AgentFailure
                || rules.Any(rule => rule.Definition.Target == FaultTargetKind.Agent),
            NeedsDemand = info.WithholdsOffers && !endsShortage,
            HasReachedFramework = Role is not (ActionRole.Failure or ActionRole.AgentFailure)
                || action.Action.Info.Noun == SchedulerActions.Noun,
            HasReachedTask = HasFailedTasks(rules),
        };
        return new(head, cause, observers) { Note = result.StoryNote ?? ExplainStates(ratios) };
    }

    /// <summary>Says if a ratio draws a state whose capability a framework lacks.</summary>
    private string? ExplainStates(SettingValue[] ratios)
    {
        var frameworks = Cluster.FrameworkTable.Known.Where(framework => !framework.IsPhantom);
        var isFollowed = Cluster.Ratios.FollowCapabilities;
        return ratios.Select(ratio => ServiceDraws.StateOf(ratio.Key))
            .Select(state => StateCapabilities.Explain(frameworks, state, isFollowed))
            .FirstOrDefault(note => note is not null);
    }

    private StoryKind FindKind()
    {
        if (IsStep)
        {
            return StoryKind.Step;
        }

        if (action.Action is HealAllAction)
        {
            return StoryKind.Heal;
        }

        return Repairs.IsRepair(action, Cluster) || Repairs.IsMeantAsRepair(action, observers)
            ? StoryKind.Repair
            : StoryKind.Disturbance;
    }

    /// <summary>A removed agent has no tasks left by now, and a framework that is away gets no
    /// update. So the tasks count that the agents had before the action.</summary>
    private bool HasFailedTasks(IReadOnlyList<FaultRule> rules) => rules is []
        ? result.Facts.TasksHit > 0
        : rules.Any(rule => rule.FailedAgents is { Tasks.Count: > 0 });

    private TimeSpan FindLength()
    {
        var given = action.Action.Info.Parameters
            .Where(parameter => parameter.Type == ParameterType.Duration)
            .Where(parameter => parameter.DurationRole is DurationRole.Delay or DurationRole.Length)
            .Select(parameter => parameter.Name)
            .Where(name => action.Arguments.Text(name) is not null);
        return given.Aggregate(TimeSpan.Zero, (sum, name) => sum + action.Arguments.Duration(name));
    }

    /// <summary>The ratios that the action has set to more than 0.</summary>
    private SettingValue[] FindRatios()
    {
        if (action.Action is not SetRatios)
        {
            return [];
        }

        var active = Cluster.SettingOverrides.Active;
        var keys = action.Pairs
            .Select(pair => EmulationSettings.Find(pair.Key))
            .OfType<EmulationSetting>();
        var settings = keys.Select(key => new SettingValue(key, key.Read(active)));
        return [.. settings.Where(setting => setting.Value is RatioValue.Share { Value: > 0 })];
    }

    private ClusterTask[] FindMadeUnhealthy()
    {
        var touched = result.Touched.Select(target => target.Id);
        var tasks = Cluster.MadeUnhealthy.IntersectBy(touched, task => task.Id.Value);
        return [.. tasks.Take(StoryCause.TasksExaminedMax)];
    }

    private List<Agent> FindAgents()
    {
        List<Agent> agents = [];
        foreach (var target in result.Touched.Where(touched => touched.Kind == TargetKind.Agent))
        {
            if (Cluster.AgentTable.TryFind(new(target.Id), out var agent))
            {
                agents.Add(agent);
            }
        }

        return agents;
    }

    private Suggestion? SuggestForAgent(List<Agent> agents)
    {
        var hasFailedOneEmptyAgent =
            Role == ActionRole.AgentFailure && agents.Count == 1 && result.Facts.TasksHit == 0;
        if (!hasFailedOneEmptyAgent)
        {
            return null;
        }

        var busiest = Cluster.AgentTable.All
            .Where(agent => agent.IsReachable)
            .MaxBy(agent => agent.Tasks.Count);
        if (busiest is null || busiest.Tasks.Count == 0)
        {
            return null;
        }

        var other = SelectorMatcher.ShortIdOf(busiest);
        return new(
            $"no task runs on {SelectorMatcher.ShortIdOf(agents[0])}",
            $"hit {other} instead, which has {Counts.Of(busiest.Tasks.Count, "task")}",
            ActionFormatter.WithSelectors(action, [$"agent({other})"]));
    }

    private Suggestion? SuggestForLaunch()
    {
        if (!result.Facts.WaitsForLaunch)
        {
            return null;
        }

        return new(
            "the fault waits for the next launch",
            "fail the task, so that it is launched again",
            $"tasks force {string.Join(' ', action.Selectors)} FAILED");
    }
}
