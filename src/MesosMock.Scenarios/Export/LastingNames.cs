using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Export;

/// <summary>Replaces the ids in an action line by names that are the same when the exported
/// scenario runs.</summary>
internal sealed partial class LastingNames
{
    private const string Target = "target";

    // Tolerance for comparing status timestamps, which are seconds in a double.
    private static readonly TimeSpan Rounding = TimeSpan.FromMilliseconds(1);

    // These markers replace {framework} and {agent} until the braces in users' texts are doubled.
    private readonly string _frameworkMarker = $"{Guid.NewGuid():N}";
    private readonly string _agentMarker = $"{Guid.NewGuid():N}";
    private readonly ClusterView _view;
    private readonly FrameworkView[] _frameworks;
    private readonly FrameworkView? _tested;
    private readonly ILookup<string, TaskView> _byId;
    private readonly ILookup<string, TaskView> _byName;
    private readonly ILookup<string, TaskView> _byStem;
    private readonly ILookup<string, TaskView> _finishedJobs;
    private readonly ILookup<string?, Instant> _losses;
    private readonly HashSet<string?> _ranLater;
    private readonly long? _subscriptionSequence;
    private readonly Dictionary<(string Key, object Tasks), bool> _sequentialByKey = [];

    /// <param name="run">The history of the run.</param>
    /// <param name="view">The cluster now.</param>
    /// <param name="first">The first action that becomes a step.</param>
    public LastingNames(PastRun run, ClusterView view, JournalEntry first)
    {
        _view = view;
        _frameworks = [.. view.Frameworks.Concat(view.CompletedFrameworks)];

        // The oldest framework is under test, unless it had left before the first action.
        var oldestFirst = _frameworks
            .Where(framework => !framework.IsPhantom)
            .OrderBy(framework => framework.RegisteredAt)
            .ToList();
        var oldestPresent = oldestFirst.Find(framework => !HadLeftBefore(framework, first.Time));
        _tested = oldestPresent ?? oldestFirst.FirstOrDefault();
        var tasks = _frameworks
            .SelectMany(PastRun.AllTasksOf)
            .Concat(view.AwaitedAgents.SelectMany(agent => agent.Tasks))
            .DistinctBy(task => (task.FrameworkId, task.Id, task.LaunchedAt))
            .OrderBy(task => task.LaunchedAt)
            .ToList();
        _byId = tasks.ToLookup(task => task.Id.Value);
        _byName = tasks.ToLookup(task => task.Info.Name);
        _byStem = tasks.ToLookup(task => StemOf(task.Id.Value));
        var endsByItself = view.DrawnEnds.Any(end => end.Value > 0) || view.Options.RunsTasks;
        _finishedJobs = tasks
            .Where(task => endsByItself && task.State == TaskState.Finished)
            .ToLookup(task => JobPatternOf(task.Info.Name));
        _losses = run.Changes.Where(change => change.Kind == ChangeKind.Lost)
            .ToLookup(change => change.Entry.Task, change => change.Entry.Time);
        var laterStarts = run.Changes
            .Where(change => change.Kind is ChangeKind.Ran or ChangeKind.RanAgain)
            .Where(change => change.Entry.Sequence > first.Sequence);
        _ranLater = [.. laterStarts.Select(change => change.Entry.Task)];
        _subscriptionSequence = run.HasGaps ? null : run.FirstSubscription?.Sequence;
    }

    /// <summary>The framework under test; null without one.</summary>
    public FrameworkView? Tested => _tested;

    /// <summary>The short id of the agent that <c>{agent}</c> replaces; null for none.</summary>
    public string? ReplacedAgent { get; init; }

    private string? Framework => _tested?.Info.Name;

    /// <summary>Sets a step's action line, and anything else that its targets need.</summary>
    public void Write(WrittenStep step)
    {
        var parsed = step.Action.Parsed;
        var found = new Targets(step);
        string[] selectors =
            [.. parsed.Selectors.Select(selector => TextOf(RenameSelector(selector, found)))];
        var arguments = new ActionArguments();
        foreach (var name in parsed.Arguments.Given)
        {
            var value = parsed.Arguments.Required(name);
            if (name == Target && Selector.TryParse(value, out var target, out _))
            {
                var uncounted = new Targets(step);
                var renamed = RenameSelector(target!, uncounted); // valid, so parsed
                value = $"{renamed}";
            }

            Set(name, value);
        }

        if (found.AreVague && !parsed.Arguments.Given.Contains(ActionNames.Mode.Name))
        {
            Set(ActionNames.Mode.Name, $"{found.Count}");
        }

        // The selectors go between the action's name and its options.
        var bareLine = ActionFormatter.Of(parsed with { Selectors = [], Arguments = arguments });
        var options = bareLine[step.Action.Name.Length..];
        var head = string.Join(' ', [step.Action.Name, .. selectors.Distinct()]);
        step.Line = Escape(head + options);
        if (found.Awaited is { } awaited)
        {
            var condition = $"count({awaited}) > 0";
            if (WaitExpression.TryParse(condition, out _, out _))
            {
                step.When = Escape(condition);
            }
        }

        if (_subscriptionSequence is { } subscribed && step.Action.Entry.Sequence < subscribed)
        {
            step.Notes.Add("this was done before the framework subscribed");
        }

        void Set(string name, string value)
        {
            arguments.Given.Add(name);
            arguments.Set(name, value);
        }
    }

    private static bool HadLeftBefore(FrameworkView framework, Instant time) =>
        framework.UnregisteredAt < time || framework.DisconnectedAt < time;

    private Selector RenameSelector(Selector selector, Targets found)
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
            found.Awaited = TextOf(selector);
        }

        var names = RenameGlobs(selector.Names, name => RenameTarget(kind, name, found));
        var fields = selector.Fields.Select(field => RenameField(field, kind, found));
        var renamed = new Selector(kind, [.. names], [.. fields]);
        var selectsAnyJob = _finishedJobs.Count > 0 && selector.Names.All(name => name.IsOpen)
            && selector.Fields.Any(field => field.Field == TargetField.State);
        if (kind != TargetKind.Task || !(found.HasJob || selectsAnyJob))
        {
            return renamed;
        }

        // Batch tasks are short-lived, so the exported step first waits for a running one.
        var running = new FieldCondition(TargetField.State, Key: null, [new Glob("RUNNING")]);
        var hasState = renamed.Fields.Any(field => field.Field == TargetField.State);
        if (!hasState)
        {
            renamed = new Selector(kind, [.. renamed.Names], [.. renamed.Fields, running]);
        }

        found.Awaited = TextOf(renamed);
        found.Step.AwaitsJob = true;
        return renamed;
    }

    private FieldCondition RenameField(FieldCondition field, TargetKind kind, Targets found)
    {
        return field with { Globs = [.. RenameGlobs(field.Globs, Rename)] };

        string Rename(string text) => field.Field switch
        {
            TargetField.Id when kind == TargetKind.Task => RenameTask(text, found, isIdField: true),
            TargetField.Id when kind is TargetKind.Agent or TargetKind.Framework =>
                ShortId.Shorten(text),
            TargetField.Id => RenameTarget(kind, text, found),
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
                return RenameTask(name, found, isIdField: false);
            case TargetKind.Offer:
                found.Count++;
                found.Awaited = "offer(*)";
                found.MarkVague(
                    $"offer {ShortId.Of(name)} has another id next time, so any is taken");
                return "*";
            default:
                return RenameFramework(name, found.Step);
        }
    }

    /// <summary>The exported scenario's name for an agent. IDs from a saved state cannot be used,
    /// since a scenario's agents get other IDs.</summary>
    private string AgentOf(string name)
    {
        if (ShortId.Shorten(name) == ReplacedAgent)
        {
            return _agentMarker;
        }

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
        bool IsCalled(string id) => RefersTo(name, id) || ShortNames.Of(id) == name;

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
        var hasFirstId = framework is null || framework == _tested;
        return hasFirstId ? _frameworkMarker : frameworkName;
    }

    /// <summary>Expands a task's short name to its id; returns any other text unchanged.</summary>
    private string ExpandShortName(string text)
    {
        if (_byId.Contains(text) || _byName.Contains(text))
        {
            return text;
        }

        var glob = new Glob(text);
        return _byId.Select(tasks => tasks.Key).FirstOrDefault(id => glob.Matches(id), text);
    }

    private string RenameTask(string typed, Targets found, bool isIdField)
    {
        var id = ExpandShortName(typed);
        found.Count++;
        if (!isIdField && RenameJob(id, found) is { } job)
        {
            return job;
        }

        var stem = StemOf(id);
        var looksLikeName = _byName.Contains(id) || stem == id;
        if (looksLikeName && !_byId.Contains(id))
        {
            return id;
        }

        // A new master has forgotten ended tasks, so take such a task's name from a replacement
        // with the same id stem.
        var task = _byId[id].LastOrDefault() ?? _byStem[stem].LastOrDefault();
        var name = task?.Info.Name ?? "";
        var lastingName = ChooseTaskName(id, name, isIdField);
        var selectsByStem = lastingName != id && lastingName != name;
        if (selectsByStem && !RanSequentially(stem, _byStem))
        {
            found.MarkVague($"task {id} has another id next time, so any like it is taken");
        }
        else if (task is null)
        {
            found.MarkVague($"task {id} is forgotten, so any like it is taken");
        }
        else if (lastingName == id && RandomPart().IsMatch(id))
        {
            found.Step.Notes.Add($"task {id} may have another id next time");
        }

        // Wait for a task that was launched during the story, since it may start later when the
        // exported scenario runs.
        if (_ranLater.Contains(id) && task is not null)
        {
            var isSuccessor = task.Id.Value != id;
            if (isSuccessor || RanAt(task, found.Step.Action.Entry.Time))
            {
                found.Awaited = $"task({SelectorWriter.Quote(lastingName)},state=RUNNING)";
            }
        }

        return lastingName;
    }

    /// <summary>Chooses how the exported scenario selects a batch task. Only a periodic job keeps
    /// its name; any other may have ended or not yet started when the scenario runs.</summary>
    /// <returns>Null if no similar task has finished by itself.</returns>
    private string? RenameJob(string id, Targets found)
    {
        var name = _byId[id].LastOrDefault()?.Info.Name ?? id;
        var pattern = JobPatternOf(name);
        if (!_finishedJobs.Contains(pattern))
        {
            return null;
        }

        found.HasJob = true;
        found.MarkVague($"job {id} may be over next time, so any like it is taken");
        var isPeriodic = _finishedJobs[pattern].Any(job => job.Info.Name == name
            && EndOf(job) < found.Step.Action.Entry.Time);
        return isPeriodic ? name : pattern;
    }

    private static string JobPatternOf(string name) => NumberedEnd().Replace(name, "*");

    /// <summary>Chooses how the exported scenario selects a task: by its ID, its name, or the stem
    /// of its ID.</summary>
    private string ChooseTaskName(string id, string name, bool isIdField)
    {
        if (name == id && !RandomPart().IsMatch(id))
        {
            return id;
        }

        if (!isIdField && RanSequentially(name, _byName) && IsLasting(name, id))
        {
            return name;
        }

        var stem = StemOf(id);
        return stem == id ? id : $"{stem}*";
    }

    /// <summary>Whether the tasks that share a name or an ID stem ran one after the other, and not
    /// in parallel.</summary>
    private bool RanSequentially(string key, ILookup<string, TaskView> tasks)
    {
        if (!_sequentialByKey.TryGetValue((key, tasks), out var isSequential))
        {
            var successive = tasks[key].Zip(tasks[key].Skip(1));
            isSequential = key.Length > 0
                && successive.All(pair => EndsBefore(pair.First, pair.Second));
            _sequentialByKey[(key, tasks)] = isSequential;
        }

        return isSequential;
    }

    private bool EndsBefore(TaskView task, TaskView next) =>
        EndOf(task) is { } end && end <= next.LaunchedAt + Rounding;

    /// <summary>Whether a task's name stays the same across launches, rather than being generated
    /// for each.</summary>
    private bool IsLasting(string name, string id)
    {
        var isIdOfSuccessor = !_byId.Contains(id) && _byId.Contains(name);
        return !RandomPart().IsMatch(name) && !isIdOfSuccessor;
    }

    /// <summary>When a task stopped being healthy; null if it never did. A task that came back with
    /// its agent has no status for that, but the journal records it.</summary>
    private Instant? EndOf(TaskView task)
    {
        var ends = TimesOf(
            task,
            state => state is not (TaskState.Staging or TaskState.Starting or TaskState.Running));
        var losses = _losses[task.Id.Value].Where(time => time >= task.LaunchedAt);
        var times = ends.Concat(losses).ToList();
        return times.Count > 0 ? times.Min() : null;
    }

    private bool RanAt(TaskView task, Instant time)
    {
        var starts = TimesOf(task, state => state == TaskState.Running);
        var hadEnded = EndOf(task) is { } end && end + Rounding < time;
        return starts.Any(start => start < time) && !hadEnded;
    }

    /// <summary>The timestamps of those status updates of a task whose state matches.</summary>
    private static IEnumerable<Instant> TimesOf(TaskView task, Predicate<TaskState> matches) =>
        Enumerable.Range(0, task.Statuses.Count)
            .Where(index => matches(task.Statuses[index].State))
            .Select(task.ReachedAt);

    private static bool RefersTo(string name, string id) =>
        name == id || name == SelectorMatcher.Suffix(id);

    /// <summary>An id without the counter at its end: <c>web-2.</c> of <c>web-2.17</c>.
    /// </summary>
    private static string StemOf(string id)
    {
        var stem = WorkCensus.WithoutCounter(id);
        if (string.IsNullOrEmpty(stem))
        {
            return "";
        }

        var lengthWithSeparator = Math.Min(id.Length, stem.Length + 1);
        return id[..lengthWithSeparator];
    }

    private static string TextOf(Selector selector) => selector.ToStringWithParentheses();

    /// <summary>Doubles all braces, then turns the markers into variables.</summary>
    private string Escape(string text)
    {
        var escaped = text.Replace("{", "{{").Replace("}", "}}");
        return escaped.Replace(_frameworkMarker, "{" + Template.Framework + "}")
            .Replace(_agentMarker, "{" + Template.Agent + "}");
    }

    // Matches the end of a name, from its first number or hash on: "12" in "job-12".
    [GeneratedRegex("([0-9a-fA-F]{8}|[0-9]).*")]
    private static partial Regex NumberedEnd();

    // Matches a part of a UUID, a hash or a timestamp.
    [GeneratedRegex("[0-9a-fA-F]{8}")]
    private static partial Regex RandomPart();

    /// <summary>What was learned about the targets of one step.</summary>
    private sealed class Targets(WrittenStep step)
    {
        public WrittenStep Step => step;

        /// <summary>How many targets the action line names individually.</summary>
        public int Count { get; set; }

        /// <summary>Whether the rewritten selectors may match more than the action's original
        /// targets.</summary>
        public bool AreVague { get; private set; }

        /// <summary>Whether one of the targets is a task that ends by itself.</summary>
        public bool HasJob { get; set; }

        /// <summary>A selector that must match before the step runs; null for none.</summary>
        public string? Awaited { get; set; }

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
