using System.Collections.Immutable;

namespace MesosMock.Simulation.Selectors;

/// <summary>
/// Selects some of the agents, tasks, offers, frameworks or streams: <c>agent(S2)</c>,
/// <c>task(web-*)</c>, <c>task(state=RUNNING, label.tier=batch)</c>, <c>all</c>. One of several
/// names must match. All fields must match; of several values for one field, one is enough.
/// </summary>
/// <remarks>
/// A selector of agents, frameworks or streams also selects the tasks and offers that belong to
/// them.
/// </remarks>
internal sealed class Selector
{
    // Each is compared with every task. More names than anybody types are ids or names, not labels.
    private const int LabelsMax = 20;

    // A set of the selector's exact names, so that many names, as from rows marked in the console,
    // are not each compared with every target.
    private readonly HashSet<string>? _exactNames;

    private readonly string[] _possibleLabels;

    internal Selector(
        TargetKind? kind, ImmutableArray<Glob> names, ImmutableArray<FieldCondition> fields)
    {
        if (names.Length > 1 && !names.Any(name => name.IsOpen))
        {
            _exactNames = names.Select(name => name.Text).ToHashSet(StringComparer.Ordinal);
        }

        var withBlank = names.Select(name => name.Text).Where(name => name.Contains(' '));
        _possibleLabels = names.Length > LabelsMax ? [] : [.. withBlank];
        Kind = kind;
        Names = names;
        Fields = fields;
        HasOrder = fields.Any(condition => TargetFields.IsOrder(condition.Field));
    }

    /// <summary>Selects all targets of the requested kind.</summary>
    public static Selector All { get; } = new(kind: null, names: [], fields: []);

    /// <summary>The kind of target; null for <c>all</c>.</summary>
    public TargetKind? Kind { get; }

    /// <summary>
    /// Whether the selector has full names only; then it also finds targets that are gone.
    /// </summary>
    internal bool IsExact =>
        HasConditions
        && !Names.Any(name => name.IsOpen)
        && Fields.All(IsExactName);

    /// <summary>
    /// Whether the selector picks tasks by id or state, and so is meant for those that exist now.
    /// </summary>
    internal bool SelectsExistingTasks => Kind == TargetKind.Task
        && (IsExact
            || Fields.Any(one => one.Field == TargetField.Id || TargetFields.IsStatus(one.Field)));

    /// <summary>Whether the selector counts replicas; see <see cref="ReplicaChoice"/>.</summary>
    internal bool HasOrder { get; }

    internal bool NamesFramework => Kind is TargetKind.Framework or TargetKind.Stream
        || Fields.Any(condition => condition.Field == TargetField.Framework);

    internal ImmutableArray<Glob> Names { get; }

    internal ImmutableArray<FieldCondition> Fields { get; }

    private bool HasConditions => !Names.IsEmpty || !Fields.IsEmpty;

    /// <summary>Parses a selector.</summary>
    /// <param name="text">For example <c>agent(S2)</c>, <c>agent:S2</c> or <c>all</c>.</param>
    /// <param name="selector">The selector; null on an error.</param>
    /// <param name="error">What is wrong and what is allowed, or empty.</param>
    /// <returns>Whether the text is valid.</returns>
    public static bool TryParse(string text, out Selector? selector, out string error)
    {
        var problem = SelectorParser.Parse(text, out selector);
        error = problem?.Message ?? "";
        return problem is null;
    }

    /// <summary>Whether the selector is for agents and matches this one.</summary>
    /// <param name="agent">The agent.</param>
    /// <param name="view">The snapshot that contains the agent.</param>
    public bool IsFor(AgentView agent, ClusterView view) => Kind == TargetKind.Agent
        && MatchesName(agent.Hostname, SelectorMatcher.Suffix(agent.Id.Value), agent.Id.Value)
        && Fields.All(field => SelectorMatcher.Matches(agent, field, view));

    /// <summary>Whether the selector is for tasks and matches this one. A snapshot lacks the order
    /// of replicas, so <c>replica</c> matches nothing, and <c>else_replica</c> is ignored.
    /// </summary>
    /// <param name="task">The task.</param>
    /// <param name="view">The snapshot that contains the task.</param>
    public bool IsFor(TaskView task, ClusterView view) => Kind == TargetKind.Task
        && IsNamed(task.Label)
        && Fields.All(field => SelectorMatcher.Matches(task, field, view));

    /// <summary>Whether the selector is for frameworks and matches this one; an agent named in the
    /// selector is matched only by its id.</summary>
    /// <param name="framework">The framework.</param>
    public bool IsFor(FrameworkView framework) => IsFor(framework, view: null);

    /// <summary>Whether the selector is for frameworks and matches this one.</summary>
    /// <param name="framework">The framework.</param>
    /// <param name="view">The snapshot that contains the framework; null to ignore hostnames of
    /// agents.</param>
    public bool IsFor(FrameworkView framework, ClusterView? view) => Kind == TargetKind.Framework
        && MatchesName(
            framework.Info.Name, SelectorMatcher.Suffix(framework.Id.Value), framework.Id.Value)
        && Fields.All(field => SelectorMatcher.Matches(framework, field, view));

    /// <summary>The selector written with a colon, which needs no quotes in a shell.</summary>
    public override string ToString() => SelectorWriter.Write(this);

    /// <summary>The selector written with parentheses, which needs no quotes in a file.</summary>
    internal string ToStringWithParentheses() => SelectorWriter.WriteWithParentheses(this);

    /// <summary>Parses a selector that was checked before.</summary>
    internal static Selector Of(string text)
    {
        var isValid = TryParse(text, out var selector, out _);
        Invariant.Holds(isValid);
        return selector!; // parsed above
    }

    /// <summary>
    /// Whether the selector names exactly one target of a kind, without wildcards.
    /// </summary>
    internal bool NamesOne(TargetKind kind)
    {
        if (Kind != kind)
        {
            return false;
        }

        if (!Names.IsEmpty)
        {
            return IsOneExactValue(Names);
        }

        return Fields.Any(field => field.Field == TargetField.Id && IsOneExactValue(field.Globs));
    }

    internal bool Matches(Agent agent) => Kind switch
    {
        null => true,
        TargetKind.Agent =>
            MatchesName(agent.Hostname, SelectorMatcher.ShortIdOf(agent), agent.Id.Value)
            && Fields.All(field => SelectorMatcher.Matches(agent, field)),
        _ => false,
    };

    internal bool Matches(ClusterTask task) => Kind switch
    {
        null => true,
        TargetKind.Agent => Matches(task.Agent),
        TargetKind.Framework or TargetKind.Stream => Matches(task.Framework),
        TargetKind.Task => (HasOrder ? task.Framework.Replicas.Contains(this, task) : IsNamed(task))
            && Fields.All(field => SelectorMatcher.Matches(task, field)),
        _ => false,
    };

    internal bool IsNamed(ClusterTask task) => IsNamed(task.Label);

    /// <returns>Null if the selector does not have the field.</returns>
    internal FieldCondition? Find(TargetField field) =>
        Fields.FirstOrDefault(condition => condition.Field == field);

    internal bool Matches(Offer offer) => Kind switch
    {
        null => true,
        TargetKind.Agent => Matches(offer.Agent),
        TargetKind.Framework or TargetKind.Stream => Matches(offer.Framework),
        TargetKind.Offer => MatchesName(SelectorMatcher.ShortIdOf(offer), offer.Id.Value)
            && Fields.All(field => SelectorMatcher.Matches(offer, field)),
        _ => false,
    };

    internal bool Matches(Framework framework) => Kind switch
    {
        null => true,
        TargetKind.Framework => MatchesFramework(framework, streamId: null),
        TargetKind.Stream =>
            framework.StreamId is { } stream && MatchesFramework(framework, stream),
        _ => false,
    };

    private static bool IsExactName(FieldCondition condition) =>
        condition.Field is TargetField.Id or TargetField.Name
        && !condition.Globs.Any(glob => glob.IsOpen);

    private static bool IsOneExactValue(ImmutableArray<Glob> globs) =>
        globs.Length == 1 && !globs[0].IsOpen;

    private bool MatchesFramework(Framework framework, string? streamId)
    {
        var shortId = SelectorMatcher.ShortIdOf(framework);
        var isNamed = MatchesName(framework.Info.Name, shortId, framework.Id.Value);
        if (!isNamed && streamId is not null)
        {
            isNamed = MatchesName(streamId);
        }

        return isNamed && Fields.All(field => SelectorMatcher.Matches(framework, field));
    }

    private bool IsNamed(TaskLabel task)
    {
        foreach (var label in _possibleLabels)
        {
            if (task.IsCalled(label))
            {
                return true;
            }
        }

        return MatchesName(task.Name, task.Id);
    }

    private bool MatchesName(string? first, string? second = null, string? third = null)
    {
        if (Names.IsEmpty)
        {
            return true;
        }

        if (_exactNames is not null)
        {
            return _exactNames.Contains(first ?? "") || _exactNames.Contains(second ?? "")
                || _exactNames.Contains(third ?? "");
        }

        foreach (var name in Names)
        {
            if (name.Matches(first) || name.Matches(second) || name.Matches(third))
            {
                return true;
            }
        }

        return false;
    }
}

/// <summary>One condition of a selector: a field, and the patterns that its value may
/// match.</summary>
/// <param name="Field">The field.</param>
/// <param name="Key">The key of a label or the name of an attribute; else null.</param>
/// <param name="Globs">The patterns; one match is enough.</param>
internal sealed record FieldCondition(TargetField Field, string? Key, ImmutableArray<Glob> Globs)
{
    public static FieldCondition Of(TargetField field, params string[] patterns) =>
        new(field, Key: null, [.. patterns.Select(pattern => new Glob(pattern))]);
}
