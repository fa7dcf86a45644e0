using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Replaces the ids in an action line by selectors that find the same targets when the
/// exported scenario runs. For tasks these come from <see cref="TaskIdentities"/>.</summary>
internal sealed class LastingNames
{
    private static readonly FieldCondition AnyState = StateOf("*");
    private static readonly FieldCondition Starting = StateOf("STAGING", "STARTING");
    private static readonly FieldCondition Running = StateOf("RUNNING");

    // This marker replaces its variable until the braces in users' texts are doubled.
    private readonly string _frameworkMarker = $"{Guid.NewGuid():N}";
    private readonly AgentsByTasks _agents;
    private readonly ObservedView _view;
    private readonly StartState _start;
    private readonly FrameworkView[] _frameworks;
    private readonly Instant _firstActionAt;
    private readonly PastNames _names;

    // Whether a step so far has failed tasks, and whether one has failed agents.
    private bool _followsFailure;
    private bool _followsAgentFailure;

    /// <param name="view">The cluster now.</param>
    /// <param name="start">The state from which the scenario starts.</param>
    /// <param name="exported">The actions that become steps, the oldest first.</param>
    /// <param name="agents">Chooses the tasks that stand for agents.</param>
    public LastingNames(
        ObservedView view,
        StartState start,
        IReadOnlyList<DoneAction> exported,
        AgentsByTasks agents)
    {
        var firstActionAt = exported is [var first, ..] ? first.Entry.Time : default;
        _agents = agents;
        _start = start;
        _view = view;
        _firstActionAt = firstActionAt;
        _frameworks = [.. view.Frameworks.Concat(view.CompletedFrameworks)];

        // Its oldest id is under test, unless that had left before the first action.
        var oldestFirst = _frameworks
            .Where(framework => framework.HasSubscribed)
            .Where(framework => !start.Tested.Others.Contains(framework.Info.Name))
            .OrderBy(framework => framework.RegisteredAt)
            .ToList();
        var oldestPresent = oldestFirst.Find(framework => !framework.HadLeftBefore(firstActionAt));
        Tested = oldestPresent ?? oldestFirst.FirstOrDefault();
        _names = new(oldestFirst.SelectMany(PastRun.AllTasksOf));
    }

    /// <summary>The framework under test; null without one.</summary>
    public FrameworkView? Tested { get; }

    private string? Framework => Tested?.Info.Name;

    /// <summary>Sets a step's action line, and anything else that its targets need.</summary>
    /// <param name="step">The step.</param>
    /// <param name="story">The action's story; null if it is not known.</param>
    public void Write(WrittenStep step, ActionStory? story)
    {
        var action = WithoutOtherFrameworks(step.Action);
        var hasOwnAgents = action is { HitsByAgent: true, Facts.Tasks: not [] };
        var tasks = _agents.Choose(hasOwnAgents ? action : step.Action, story);
        step.Together = _agents.FindTogether(action, story);
        step.Placement = step.Together is { IsAnyShared: true }
            ? FindPlacement(action, story, step.Notes)
            : null;
        var hasOneSelector = action.Parsed.Action is FaultShortcut or AddFault;
        step.Targets = hasOneSelector ? FitIntoOneSelector(tasks, step) : tasks;

        var found = new Targets(step) { NeedsNoFallback = NeedsNoFallback(step, hasOneSelector) };
        var pinned = step.Targets.Select(task => SelectTask(task, found)).ToList();
        _followsFailure |= action.FailsTasks;
        _followsAgentFailure |= action.Parsed.FailsAgents();

        // The seed may draw other agents, or these may be empty next time.
        var parsed = action is { HitsByAgent: true, Parsed.Action: AddFault, IsRepeated: false }
            && action.Facts.Agents is not []
                ? action.Parsed.WithAgents(action.Facts.Agents)
                : action.Parsed;
        var selectors = ChooseSelectors(pinned, found);
        var arguments = RenameArguments(step, parsed, pinned);
        if (found.AreVague && !arguments.Given.Contains(ActionNames.Mode.Name))
        {
            arguments.Given.Add(ActionNames.Mode.Name);
            arguments.Set(ActionNames.Mode.Name, $"{found.Count}");
        }

        // The selectors go between the action's name and its options.
        var bareLine = ActionFormatter.Of(parsed with { Selectors = [], Arguments = arguments });
        var options = bareLine[step.Action.Name.Length..];
        var head = string.Join(' ', [step.Action.Name, .. selectors.Select(TextOf).Distinct()]);
        step.Line = Escape(head + options);
        step.HitsLoneTask = action.Facts is { Agents: [_], Tasks: [var lone] }
            && !action.IsRepeated
            && !_start.Jobs.IsJob(lone)
            && AgentsByTasks.IsBlamed(action, story)
            && ActionLines.Parse(head + options) is { } written
            && written.FailsAgents() && !written.DrawsTargets();
        if (step.Action is { Hit.Running: > 1 and var running, HitsStart: false })
        {
            found.Conditions.Add($"{_start.CountOf("RUNNING")} >= {running}");
        }

        var condition = string.Join(" and ", found.Conditions.Distinct());
        if (WaitExpression.TryParse(condition, out _, out _))
        {
            step.When = Escape(condition);
        }

        if (step.Action.Entry.Time < _view.ActionLog.SubscribedAt)
        {
            step.Notes.Add("this was done before the framework subscribed");
        }
    }

    /// <summary>The name of a task's framework; null if there was no other framework.</summary>
    public static string? OwnerOf(TaskIdentity task) =>
        Selector.Of(task.Selector).Find(TargetField.Framework) is { Globs: [var name] }
            ? name.Text
            : null;

    private static FieldCondition StateOf(params string[] states) =>
        FieldCondition.Of(TargetField.State, states);

    private static Selector With(Selector selector, FieldCondition field) =>
        selector.Find(field.Field) is null
            ? new(selector.Kind, selector.Names, selector.Fields.Add(field))
            : selector;

    /// <summary>Whether <see cref="Merge"/> selects exactly these tasks.</summary>
    private static bool CanMerge(IReadOnlyList<TaskIdentity> tasks)
    {
        var selectors = tasks.Select(task => Selector.Of(task.Selector));
        return selectors.DistinctBy(GroupOf).Count() <= 1;

        // What a selector counts its places among.
        static string GroupOf(Selector selector)
        {
            var names = selector.Find(TargetField.Replica) is null ? [] : selector.Names;
            var fields = selector.Fields.Select(field =>
                TargetFields.IsOrder(field.Field) ? FieldCondition.Of(field.Field, "1") : field);
            return $"{new Selector(selector.Kind, names, [.. fields])}";
        }
    }

    /// <summary>One selector for the tasks of several, since a fault rule has only one.</summary>
    private static Selector Merge(List<Selector> selectors)
    {
        var fields = selectors.SelectMany(selector => selector.Fields)
            .GroupBy(field => field.Field, field => field.Globs)
            .Where(same => same.Count() == selectors.Count)
            .Select(same => new FieldCondition(
                same.Key, Key: null, [.. same.SelectMany(globs => globs).Distinct()]));
        var names = selectors.SelectMany(selector => selector.Names).Distinct();
        return new(TargetKind.Task, [.. names], [.. fields]);
    }

    private Placement? FindPlacement(DoneAction action, ActionStory? story, List<string> notes)
    {
        if (Tested is null)
        {
            return null;
        }

        // From some of the tasks, a placement would offer too few agents for all of them.
        var moment = story?.Moment?.Framework == Framework ? story?.Moment : null;
        var known = _frameworks.Where(framework => framework.Info.Name == Framework)
            .Sum(framework => PastRun.CountKnown(framework, action.Entry.Time));
        if (known < (action.Hit?.Running ?? moment?.Running))
        {
            notes.Add("the master has forgotten where the other tasks ran");
            return null;
        }

        var placement = _agents.FindPlacement(action, story, Tested);
        var agents = placement.Agents.Select(AgentOf).Distinct().Order(StringComparer.Ordinal);
        return new([.. agents], placement.FromJob) { Jobs = placement.Jobs };
    }

    /// <summary>Whether <c>task(web-1)</c> will do without <c>else_replica</c> or <c>else_job</c>.
    /// A job keeps its fallback, since it may be over, unless it is the only target of the first
    /// failure.</summary>
    private bool NeedsNoFallback(WrittenStep step, bool hasOneSelector)
    {
        var isFirstAndOnly = !_followsFailure && step is { Together: null, Targets: [_] };
        var needsOrder = (step.Targets.Any(_start.Jobs.IsJob) && !isFirstAndOnly)
            || (hasOneSelector && _followsAgentFailure && step.Targets.Count > 1);
        return !needsOrder && step.Targets.All(IsFoundByName);
    }

    private bool IsFoundByName(TaskIdentity task) =>
        Selector.Of(task.Selector) is { Names: [var name] } selector
        && name.Text == task.Name
        && selector.Find(TargetField.Replica) is null
        && _names.Lasts(task);

    /// <summary>Selects a task by its name. After a failure of agents, an unreachable task may have
    /// the same name as its replacement, and <c>replica=1</c> then means the newer one.</summary>
    private Selector SelectByName(TaskIdentity task)
    {
        var own = Selector.Of(task.Selector);
        var owner = own.Fields.Where(field => field.Field == TargetField.Framework);
        FieldCondition[] newest =
            _followsAgentFailure ? [FieldCondition.Of(TargetField.Replica, "1")] : [];
        return new(TargetKind.Task, own.Names, [.. newest, .. owner]);
    }

    /// <summary>The tasks of other frameworks shared the agents by chance.</summary>
    private DoneAction WithoutOtherFrameworks(DoneAction action)
    {
        var facts = action.Facts;
        return action.FailsTasks
            ? action with { Facts = facts with { Tasks = [.. facts.Tasks.Where(IsOwn)] } }
            : action;

        bool IsOwn(TaskIdentity task) => (OwnerOf(task) ?? Framework) == Framework;
    }

    /// <summary>The tasks for the one target of a fault; none if that must name its agents.
    /// </summary>
    private IReadOnlyList<TaskIdentity> FitIntoOneSelector(
        IReadOnlyList<TaskIdentity> tasks, WrittenStep step)
    {
        if (step.Together is null)
        {
            return CanMerge(tasks) && FindAgentsById(step.Action, tasks) is [] ? tasks : [];
        }

        if (_agents.FindFixed(step.Action) is not [])
        {
            return [];
        }

        // "together" finds the other agents.
        return CanMerge(tasks) && !tasks.Any(_start.Jobs.IsJob) ? tasks : [tasks[0]];
    }

    /// <summary>The agents of an action for which none of its chosen tasks stands.</summary>
    private List<string> FindAgentsById(DoneAction action, IReadOnlyList<TaskIdentity> tasks)
    {
        var withoutTask = action.Facts.Agents.Except(tasks.Select(task => task.Agent));
        return [.. withoutTask.Union(_agents.FindFixed(action))];
    }

    private List<Selector> ChooseSelectors(List<Selector> pinned, Targets found)
    {
        var step = found.Step;
        var action = step.Action;
        var own = action.Parsed.Selectors.Select(selector => Rename(selector, found));
        if (!step.HasOwnSelectors || action.FailsAll)
        {
            return [.. own];
        }

        if (action.FailsGroup)
        {
            return [.. own, .. pinned];
        }

        if (action.Parsed.Action is FaultShortcut)
        {
            return pinned is [_] ? pinned : [Merge(pinned)];
        }

        var ids = FindAgentsById(action, step.Targets).ConvertAll(AgentOf);
        return ids is [] ? pinned : [.. pinned, AgentFailureLines.Select(ids)];
    }

    private ActionArguments RenameArguments(
        WrittenStep step, ParsedAction parsed, List<Selector> pinned)
    {
        var arguments = new ActionArguments();
        foreach (var name in parsed.Arguments.Given)
        {
            // The draw of the original action has chosen the pinned targets already.
            if (name == ActionNames.Mode.Name && step.HasOwnSelectors)
            {
                continue;
            }

            var value = parsed.Arguments.Required(name);
            if (name == AddFault.Target && pinned is not [])
            {
                value = $"{(pinned is [var only] ? only : Merge(pinned))}";
            }
            else if (name == AddFault.Target && Selector.TryParse(value, out var target, out _))
            {
                var uncounted = new Targets(step);
                value = $"{Rename(target!, uncounted)}"; // valid, so parsed
            }

            arguments.Given.Add(name);
            arguments.Set(name, value);
        }

        return arguments;
    }

    private Selector SelectTask(TaskIdentity task, Targets found)
    {
        var action = found.Step.Action;
        found.Count++;
        if (_start.Jobs.IsJob(task))
        {
            return SelectJob(task, found);
        }

        var own = found.NeedsNoFallback ? SelectByName(task) : Selector.Of(task.Selector);
        var fields = own.Fields.Select(field => RenameField(field, TargetKind.Task, found));
        var selector = new Selector(TargetKind.Task, own.Names, [.. fields]);

        // A task that was launched during the story may start later when the scenario runs.
        var wasLaunchedLater = task.LaunchedAt >= _firstActionAt;
        if (action.HitsStart)
        {
            AwaitStart(With(selector, Starting), found);
        }
        else if (wasLaunchedLater || !_start.AwaitsSteady || action.IsRepeated)
        {
            found.Await(TextOf(task.HasRun ? With(selector, Running) : selector));
        }

        return selector;
    }

    private static void AwaitStart(Selector starting, Targets found)
    {
        found.Await(TextOf(starting));
        var replicas = found.Step.Action.Hit?.Replicas;
        if (!found.NeedsNoFallback && starting.Names is not [] && replicas > 1)
        {
            // Until all tasks are launched, the one with the name may yet come.
            var named = TextOf(new(TargetKind.Task, starting.Names, []));
            found.Conditions.Add($"(count({named}) > 0 or count(task(replica={replicas})) > 0)");
        }
    }

    private Selector SelectJob(TaskIdentity task, Targets found)
    {
        var own = found.NeedsNoFallback ? SelectByName(task) : _start.Jobs.Select(task);
        var fields = own.Fields.Select(field => RenameField(field, TargetKind.Task, found));
        var selector = new Selector(TargetKind.Task, own.Names, [.. fields]);
        var action = found.Step.Action;
        var isFurther = action.Facts.Agents is [_]
            ? found.Count > 1
            : action.HitsByAgent && found.Step.AwaitsJob;
        if (isFurther)
        {
            // The other jobs of the agents need not run at the same time again.
            return selector;
        }

        // A later step keeps its distance to the first, and may come too late for the job's start.
        var hitsStart = action.HitsStart || (!task.HasRun && !_followsFailure);
        var state = hitsStart ? Starting : Running;
        if (!_followsFailure && IsFoundByName(task))
        {
            // The scenario waits from its start, so this job cannot be over before the wait.
            AwaitJob(With(Rename(SelectByName(task), found), state), found);
            return selector;
        }

        var awaited = AwaitJob(With(selector, state), found);
        if (own.Names is [{ IsOpen: false }] && _start.Jobs.FindOtherNames(task) is [_, ..] others)
        {
            // No job stands in for this one while the run has names of the story.
            found.Conditions.Add($"({CountOf(task.Name)} > 0 or {CountOf(others)} == 0)");
        }

        return awaited;

        static string CountOf(params IEnumerable<string> names)
        {
            Glob[] globs = [.. names.Select(name => new Glob(name))];
            var ever = new Selector(TargetKind.Task, [.. globs], [AnyState]);
            return $"count({TextOf(ever)})";
        }
    }

    /// <summary>Jobs are short-lived, so the exported step first waits for one.</summary>
    private static Selector AwaitJob(Selector selector, Targets found)
    {
        found.Await(TextOf(selector));
        found.Step.AwaitsJob = true;
        return selector;
    }

    private Selector Rename(Selector selector, Targets found)
    {
        if (selector.Kind is not { } kind)
        {
            return selector;
        }

        // If an action on agents selected its agent by an offer, export the agent named in the
        // action's reply instead.
        var action = found.Step.Action;
        var namesOffer = kind == TargetKind.Offer && selector.IsExact;
        var actsOnAgents = action.Parsed.Action.Info.Targets == TargetKind.Agent;
        if (namesOffer && actsOnAgents && action.Facts.Agent is { } agent)
        {
            return new Selector(TargetKind.Agent, [new Glob(AgentOf(agent))], []);
        }

        if (kind == TargetKind.Offer && !selector.Names.Any())
        {
            // Offers are short-lived, so the exported step first waits for one.
            found.Await(TextOf(selector));
        }

        var names = RenameGlobs(selector.Names, name => RenameTarget(kind, name, found));
        var fields = selector.Fields.Select(field => RenameField(field, kind, found));
        var renamed = new Selector(kind, [.. names], [.. fields]);
        var selectsAnyJob = kind == TargetKind.Task && _start.Jobs.HasFinished
            && selector.Names.All(name => name.IsOpen)
            && selector.Find(TargetField.State) is not null;
        return selectsAnyJob ? AwaitJob(renamed, found) : renamed;
    }

    private FieldCondition RenameField(FieldCondition field, TargetKind kind, Targets found)
    {
        return field with { Globs = [.. RenameGlobs(field.Globs, RenameValue)] };

        string RenameValue(string text) => field.Field switch
        {
            TargetField.Id when kind is TargetKind.Agent or TargetKind.Framework =>
                ShortId.Shorten(text),
            TargetField.Id when kind != TargetKind.Task => RenameTarget(kind, text, found),
            TargetField.Agent => AgentOf(text),
            TargetField.Framework => RenameFramework(text, found.Step),
            _ => text,
        };
    }

    private static IEnumerable<Glob> RenameGlobs(
        IEnumerable<Glob> names, Func<string, string> rename) =>
        names.Select(name => name.IsOpen ? name : new Glob(rename(name.Text))).Distinct();

    private string RenameTarget(TargetKind kind, string name, Targets found)
    {
        switch (kind)
        {
            case TargetKind.Agent:
                return AgentOf(name);
            case TargetKind.Task:
                return FindOwnName(name) ?? name;
            case TargetKind.Offer:
                found.Count++;
                found.Await("offer(*)");
                found.MarkVague(
                    $"offer {ShortId.Of(name)} has another id next time, so any is taken");
                return "*";
            default:
                return RenameFramework(name, found.Step);
        }
    }

    /// <summary>An action on very many tasks does not say how to find them again. A name that one
    /// task at a time has is still better than an id.</summary>
    /// <returns>Null if the text is no id of such a task.</returns>
    private string? FindOwnName(string id)
    {
        var tasks = _frameworks.SelectMany(PastRun.AllTasksOf);
        var name = tasks.FirstOrDefault(task => task.Id.Value == id)?.Info.Name;
        var live = _frameworks.SelectMany(framework => framework.Tasks);
        return name is not (null or "") && live.Count(task => task.Info.Name == name) <= 1
            ? name
            : null;
    }

    /// <summary>The exported scenario's name for an agent. IDs from a saved state cannot be used,
    /// since a scenario's agents get other IDs.</summary>
    private string AgentOf(string name)
    {
        var hasSavedIds = _view.Options.Agents.Any(group => group.Ids.Length > 0);
        if (!hasSavedIds)
        {
            return ShortId.Shorten(name);
        }

        var saved = _view.AllAgents.FirstOrDefault(agent => RefersTo(name, agent.Id.Value));
        return saved?.Hostname ?? ShortId.Shorten(name);
    }

    private string RenameFramework(string name, WrittenStep step)
    {
        bool IsCalled(string id) =>
            RefersTo(name, id) || ShortNames.FormsOf(id).Contains(name);

        var framework = Array.Find(
            _frameworks, known => IsCalled(known.Id.Value) || known.StreamId == name);
        var frameworkName = framework?.Info.Name ?? name;
        if (frameworkName != Framework)
        {
            step.Notes.Add($"{ShortId.Shorten(frameworkName)} is not the framework under test");
            return frameworkName;
        }

        // {framework} stands for the first id of the framework under test. A framework with a later
        // id is selected by name.
        var hasFirstId = framework is null || framework == Tested;
        return hasFirstId ? _frameworkMarker : frameworkName;
    }

    private static bool RefersTo(string name, string id) =>
        name == id || name == SelectorMatcher.Suffix(id);

    private static string TextOf(Selector selector) => selector.ToStringWithParentheses();

    /// <summary>Doubles all braces, then turns the marker into its variable.</summary>
    private string Escape(string text) => Template.Escape(text)
        .Replace(_frameworkMarker, "{" + Template.Framework + "}");

    /// <summary>What was learned about the targets of one step.</summary>
    private sealed class Targets(WrittenStep step)
    {
        public WrittenStep Step => step;

        /// <summary>Whether the step selects its tasks by their names alone.</summary>
        public bool NeedsNoFallback { get; init; }

        /// <summary>How many targets the action line names individually.</summary>
        public int Count { get; set; }

        /// <summary>Whether the rewritten selectors may match more than the action's original
        /// targets.</summary>
        public bool AreVague { get; private set; }

        /// <summary>What must hold before the step runs.</summary>
        public List<string> Conditions { get; } = [];

        public void Await(string selector) => Conditions.Add($"count({selector}) > 0");

        public void MarkVague(string why)
        {
            if (!AreVague)
            {
                step.Notes.Add(why);
            }

            AreVague = true;
        }
    }
}
