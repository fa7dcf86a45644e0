using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Export;

/// <summary>Replaces the ids in a line by names that are the same in the next run.</summary>
internal sealed partial class LastingNames
{
    private const string Target = "target";

    // The times of statuses are seconds in a double.
    private static readonly TimeSpan Rounding = TimeSpan.FromMilliseconds(1);

    // Stands for {framework} until the braces of users' texts are doubled.
    private readonly string _variable = $"{Guid.NewGuid():N}";
    private readonly ClusterView _view;
    private readonly FrameworkView[] _frameworks;
    private readonly FrameworkView? _tested;
    private readonly ILookup<string, TaskView> _byId;
    private readonly ILookup<string, TaskView> _byName;
    private readonly ILookup<string, TaskView> _byStem;
    private readonly ILookup<string?, Instant> _losses;
    private readonly HashSet<string?> _ranLater;
    private readonly long? _subscribed;
    private readonly Dictionary<(string Key, object Tasks), bool> _isWork = [];

    /// <param name="run">What has happened.</param>
    /// <param name="view">The cluster now.</param>
    /// <param name="first">The first action that becomes a step.</param>
    public LastingNames(PastRun run, ClusterView view, JournalEntry first)
    {
        _view = view;
        _frameworks = [.. view.Frameworks.Concat(view.CompletedFrameworks)];
        _tested = _frameworks.Where(known => !known.IsPhantom)
            .OrderBy(known => known.UnregisteredAt < first.Time
                || known.DisconnectedAt < first.Time)
            .ThenBy(known => known.RegisteredAt).FirstOrDefault();
        TaskView[] tasks =
        [
            .. _frameworks.SelectMany(
                    known =>
                        known.Tasks.Concat(known.UnreachableTasks).Concat(known.CompletedTasks))
                .Concat(view.AwaitedAgents.SelectMany(agent => agent.Tasks))
                .DistinctBy(task => (task.FrameworkId, task.Id, task.LaunchedAt))
                .OrderBy(task => task.LaunchedAt),
        ];
        _byId = tasks.ToLookup(task => task.Id.Value);
        _byName = tasks.ToLookup(task => task.Info.Name);
        _byStem = tasks.ToLookup(task => StemOf(task.Id.Value));
        _losses = run.Changes.Where(change => change.Kind == ChangeKind.Lost)
            .ToLookup(change => change.Entry.Task, change => change.Entry.Time);
        _ranLater =
        [
            .. run.Changes.Where(change => change.Kind is ChangeKind.Ran or ChangeKind.RanAgain
                && change.Entry.Sequence > first.Sequence).Select(change => change.Entry.Task),
        ];
        _subscribed = run.HasGaps ? null : run.Changes.FirstOrDefault(
            change => change.Kind == ChangeKind.Subscribed)?.Entry.Sequence;
    }

    /// <summary>The framework under test; null without one.</summary>
    public FrameworkView? Tested => _tested;

    private string? Framework => _tested?.Info.Name;

    /// <summary>Gives a step its line, and what else its targets need.</summary>
    public void Write(WrittenStep step)
    {
        var parsed = step.Action.Parsed;
        var found = new Targets(step);
        string[] selectors =
            [.. parsed.Selectors.Select(selector => TextOf(Rename(selector, found)))];
        var arguments = new ActionArguments();
        foreach (var name in parsed.Arguments.Given)
        {
            var value = parsed.Arguments.Required(name);
            Set(name, name == Target && Selector.TryParse(value, out var target, out _)
                ? $"{Rename(target!, new(step))}" // valid, so parsed
                : value);
        }

        if (found.AreVague && !parsed.Arguments.Given.Contains(ActionNames.Mode.Name))
        {
            Set(ActionNames.Mode.Name, $"{found.Count}");
        }

        var rest = ActionFormatter.Of(parsed with { Selectors = [], Arguments = arguments });
        step.Line = Escape(string.Join(' ', [step.Action.Name, .. selectors.Distinct()])
            + rest[step.Action.Name.Length..]);
        step.When = found.Awaited is { } awaited && $"count({awaited}) > 0" is var when
            && WaitExpression.TryParse(when, out _, out _)
                ? Escape(when)
                : null;
        if (step.Action.Entry.Sequence < _subscribed)
        {
            step.Notes.Add("this was done before the framework subscribed");
        }

        void Set(string name, string value)
        {
            arguments.Given.Add(name);
            arguments.Set(name, value);
        }
    }

    private Selector Rename(Selector selector, Targets found)
    {
        if (selector.Kind is not { } kind)
        {
            return selector;
        }

        // An offer stands for its agent here, and the answer has named that.
        if (kind == TargetKind.Offer && selector.IsExact
            && found.Step.Action is { Parsed.Action.Info.Targets: TargetKind.Agent } action
            && OneAgent().Match(action.Effect) is { Success: true } agent)
        {
            return new(TargetKind.Agent, [new(AgentOf(agent.Groups[1].Value))], []);
        }

        if (kind == TargetKind.Offer && !selector.Names.Any())
        {
            // Offers come and go, so the step waits for one.
            found.Awaited = TextOf(selector);
        }

        return new(
            kind,
            [.. Rename(selector.Names, name => NameOf(kind, name, found))],
            [.. selector.Fields.Select(field => Rename(field, kind, found))]);
    }

    private FieldCondition Rename(FieldCondition field, TargetKind kind, Targets found)
    {
        Func<string, string> rename = field.Field switch
        {
            TargetField.Id when kind == TargetKind.Task => id => TaskOf(id, found, isId: true),
            TargetField.Id when kind is TargetKind.Agent or TargetKind.Framework => ShortId.Shorten,
            TargetField.Id => id => NameOf(kind, id, found),
            TargetField.Agent => AgentOf,
            TargetField.Framework => name => FrameworkOf(name, found.Step),
            _ => text => text,
        };
        return field with { Globs = [.. Rename(field.Globs, rename)] };
    }

    private static IEnumerable<Glob> Rename(IEnumerable<Glob> names, Func<string, string> rename) =>
        names.Select(name => name.IsOpen ? name : new(rename(name.Text))).Distinct();

    private string NameOf(TargetKind kind, string name, Targets found)
    {
        switch (kind)
        {
            case TargetKind.Agent:
                return AgentOf(name);
            case TargetKind.Task:
                return TaskOf(name, found, isId: false);
            case TargetKind.Offer:
                found.Count++;
                found.Awaited = "offer(*)";
                found.Blur($"offer {ShortId.Of(name)} has another id next time, so any is taken");
                return "*";
            default:
                return FrameworkOf(name, found.Step);
        }
    }

    /// <summary>Agents of a saved state have ids that a scenario does not give them.</summary>
    private string AgentOf(string name) => _view.Options.Agents.Any(group => group.Ids.Length > 0)
        && _view.AllAgents.FirstOrDefault(agent => Names(name, agent.Id.Value)) is { } saved
            ? saved.Hostname
            : ShortId.Shorten(name);

    private string FrameworkOf(string name, WrittenStep step)
    {
        var framework = Array.Find(
            _frameworks, known => Names(name, known.Id.Value) || known.StreamId == name);
        var whose = framework?.Info.Name ?? name;
        if (whose != Framework)
        {
            step.Notes.Add($"{ShortId.Shorten(whose)} is not the framework under test");
        }

        // The variable keeps the first id, so one that came with a new id goes by its name.
        return whose == Framework && (framework ?? _tested) == _tested ? _variable : whose;
    }

    private string TaskOf(string id, Targets found, bool isId)
    {
        found.Count++;
        var stem = StemOf(id);
        if (!_byId.Contains(id) && (_byName.Contains(id) || stem == id))
        {
            return id;
        }

        // A new master has forgotten the tasks that ended, but their successors tell the name.
        var task = _byId[id].LastOrDefault() ?? _byStem[stem].LastOrDefault();
        var name = task?.Info.Name ?? "";
        var work = name == id && !Random().IsMatch(id) ? id
            : !isId && IsWork(name, _byName) && IsLasting(name, id) ? name
            : stem == id ? id
            : $"{stem}*";
        if (work != id && work != name && !IsWork(stem, _byStem))
        {
            found.Blur($"task {id} has another id next time, so any like it is taken");
        }
        else if (!_byId.Contains(id) && task is null)
        {
            found.Blur($"task {id} is forgotten, so any like it is taken");
        }
        else if (work == id && Random().IsMatch(id))
        {
            found.Step.Notes.Add($"task {id} may have another id next time");
        }

        // A task that was launched during the story may come later next time.
        if (_ranLater.Contains(id) && task is not null
            && (task.Id.Value != id || RanAt(task, found.Step.Action.Entry.Time)))
        {
            found.Awaited = $"task({SelectorWriter.Quote(work)},state=RUNNING)";
        }

        return work;
    }

    /// <summary>Whether the tasks under a key ran one after the other, and not side by side.
    /// </summary>
    private bool IsWork(string key, ILookup<string, TaskView> tasks)
    {
        if (!_isWork.TryGetValue((key, tasks), out var isWork))
        {
            _isWork[(key, tasks)] = isWork = key.Length > 0 && tasks[key].Zip(tasks[key].Skip(1))
                .All(pair => EndOf(pair.First) <= pair.Second.LaunchedAt + Rounding);
        }

        return isWork;
    }

    /// <summary>Whether a name is that of the work, and not made up for one launch.</summary>
    private bool IsLasting(string name, string id) =>
        !Random().IsMatch(name) && (_byId.Contains(id) || !_byId.Contains(name));

    /// <summary>When a task ceased to be well; null if it never did. One that came back
    /// with its agent has no status of that, but the journal knows.</summary>
    private Instant? EndOf(TaskView task) => Enumerable.Range(0, task.Statuses.Count)
        .Where(place => task.Statuses[place].State
            is not (TaskState.Staging or TaskState.Starting or TaskState.Running))
        .Select(task.ReachedAt)
        .Concat(_losses[task.Id.Value].Where(time => time >= task.LaunchedAt))
        .Min(time => (Instant?)time);

    private bool RanAt(TaskView task, Instant time) =>
        Enumerable.Range(0, task.Statuses.Count).Any(place =>
            task.Statuses[place].State == TaskState.Running && task.ReachedAt(place) < time)
        && !(EndOf(task) + Rounding < time);

    private static bool Names(string name, string id) =>
        name == id || name == SelectorMatcher.Suffix(id);

    /// <summary>An id up to a last part that only counts: <c>web-2.</c> of <c>web-2.17</c>.
    /// </summary>
    private static string StemOf(string id) =>
        WorkCensus.WithoutCounter(id) is [_, ..] stem
            ? id[..Math.Min(id.Length, stem.Length + 1)]
            : "";

    /// <summary>The form with parentheses, which a file needs no quotes for.</summary>
    private static string TextOf(Selector selector) =>
        $"{selector}".Split(':', 2) is [var kind, var list] ? $"{kind}({list})" : $"{selector}";

    private string Escape(string text) => text.Replace("{", "{{").Replace("}", "}}")
        .Replace(_variable, $"{{{Template.Framework}}}");

    // A part of a UUID, a hash or a timestamp.
    [GeneratedRegex("[0-9a-fA-F]{8}")]
    private static partial Regex Random();

    [GeneratedRegex(@"^agent (\S+) ")]
    private static partial Regex OneAgent();

    /// <summary>What was learned about the targets of one step.</summary>
    private sealed class Targets(WrittenStep step)
    {
        public WrittenStep Step => step;

        /// <summary>How many the line has named one by one.</summary>
        public int Count { get; set; }

        /// <summary>Whether the new names may select more than that.</summary>
        public bool AreVague { get; private set; }

        /// <summary>A selector that must find something first; null for none.</summary>
        public string? Awaited { get; set; }

        public void Blur(string why)
        {
            if (!AreVague)
            {
                step.Notes.Add(why);
            }

            AreVague = true;
        }
    }
}
