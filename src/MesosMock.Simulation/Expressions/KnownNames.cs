using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Expressions;

/// <summary>The tasks, agents and frameworks of a run so far. It finds the patterns of a condition
/// that match none of them, and the spelling that was probably meant.</summary>
internal sealed class KnownNames(IClusterFacts cluster)
{
    // The most names that are compared with a misspelt one.
    private const int CandidatesMax = 2_000;

    private const string NoTask = "it has matched no task";

    private IEnumerable<Framework> Frameworks =>
        cluster.FrameworkTable.Known.Concat(cluster.FrameworkTable.Completed);

    private IEnumerable<ClusterTask> Tasks => Frameworks.SelectMany(known => known.ListedTasks);

    private IEnumerable<TaskLabel> Labels =>
        Tasks.Select(task => task.Label).Concat(cluster.Journal.TaskNames.Remembered);

    private IEnumerable<string> TaskIds => Labels.Select(task => task.Id);

    private IEnumerable<string> TaskNames => Labels.Select(task => task.Name ?? "");

    /// <summary>Checks each name and field of a selector alone. States are left out, since a test
    /// may be meant to show that one never comes.</summary>
    public IEnumerable<Unmatched> FindUnmatched(Selector selector)
    {
        if (selector.Kind is not { } kind)
        {
            return [];
        }

        var ofNames = selector.Names.Select(name => FindUnmatchedName(kind, name));
        var ofFields =
            from condition in selector.Fields
            where !TargetFields.IsStatus(condition.Field)
            from glob in condition.Globs
            select FindUnmatched(kind, condition with { Globs = [glob] });
        return ofNames.Concat(ofFields).OfType<Unmatched>();
    }

    /// <summary>Checks one field of a condition on events or calls.</summary>
    /// <returns>Null if the pattern has matched something, or nothing is known of the field.
    /// </returns>
    public Unmatched? FindUnmatched(string field, Glob glob)
    {
        var agentIds = cluster.AgentTable.All
            .SelectMany(agent => new[] { SelectorMatcher.ShortIdOf(agent), agent.Id.Value });
        var names = Frameworks.Select(framework => framework.Info.Name);
        return field switch
        {
            EntryCondition.Task when IsLabel(glob) => null,
            EntryCondition.Task when !Matches(glob, TaskIds) && Matches(glob, TaskNames) =>
                new($"{field}={glob}", "no task has had that id", $"name={glob}"),
            EntryCondition.Name when !Matches(glob, TaskNames) && Matches(glob, TaskIds) =>
                new($"{field}={glob}", "no task has had that name", $"task={glob}"),
            EntryCondition.Task => Check(field, glob, TaskIds, NoTask),
            EntryCondition.Name => Check(field, glob, TaskNames, NoTask),
            EntryCondition.Agent => Check(field, glob, agentIds, "no agent has had that id"),
            EntryCondition.Framework => Check(field, glob, names, "no framework has had that name"),
            EntryCondition.Reason => CheckReason(glob),
            _ => null,
        };
    }

    private static bool Matches(Glob glob, IEnumerable<string> values) =>
        glob.Text == "*" || values.Any(value => glob.Matches(value));

    private static string? FindNearest(Glob glob, IEnumerable<string> values) =>
        NearestName.Find(glob.Text.Trim('*'), values.Distinct().Take(CandidatesMax));

    private static Unmatched? Check(
        string field, Glob glob, IEnumerable<string> values, string reason)
    {
        if (Matches(glob, values))
        {
            return null;
        }

        var meant = FindNearest(glob, values) is { } nearest ? $"{field}={nearest}" : null;
        return new($"{field}={glob}", reason, meant);
    }

    private static Unmatched? CheckReason(Glob glob)
    {
        var all = EnumNames<TaskStatusReason>.Spellings;
        var inCapitals = new Glob(glob.Text.ToUpperInvariant());
        return Check(EntryCondition.Reason, inCapitals, all, "no update can have it");
    }

    private Unmatched? FindUnmatchedName(TargetKind kind, Glob name)
    {
        // The ids of offers are not kept.
        var candidates = NamesOf(kind);
        if (kind is TargetKind.Offer or TargetKind.Stream || Matches(name, candidates)
            || (kind == TargetKind.Task && IsLabel(name)))
        {
            return null;
        }

        var word = SelectorParser.WordOf(kind);
        var isState = !name.IsOpen && TargetStates.Check(kind, name.Text) is null;
        var listed = name.Text.Split(" or ");
        var meant = listed.Length > 1 ? string.Join(',', listed) : FindNearest(name, candidates);
        meant = isState ? $"state={name}" : meant;
        var advice = meant is null ? null : $"{word}({meant})";
        return new($"{word}({name})", $"it has matched no {word}", advice);
    }

    private bool IsLabel(Glob glob) => Labels.Any(task => task.IsCalled(glob.Text));

    private IEnumerable<string> NamesOf(TargetKind kind) => kind switch
    {
        TargetKind.Task => TaskNames.Concat(TaskIds),
        TargetKind.Agent => cluster.AgentTable.All.SelectMany(
            agent => new[] { SelectorMatcher.ShortIdOf(agent), agent.Hostname, agent.Id.Value }),
        _ => Frameworks.SelectMany(framework => new[]
        {
            framework.Info.Name, SelectorMatcher.ShortIdOf(framework), framework.Id.Value,
        }),
    };

    private Unmatched? FindUnmatched(TargetKind kind, FieldCondition condition)
    {
        var glob = condition.Globs[0];
        var field = TargetFields.NameOf(condition.Field, condition.Key);
        if (kind == TargetKind.Task && condition.Field is TargetField.Id or TargetField.Name)
        {
            var isId = condition.Field == TargetField.Id;
            var own = isId ? TaskIds : TaskNames;
            var other = isId ? TaskNames : TaskIds;
            var otherField = isId ? "name" : "id";
            return !Matches(glob, own) && Matches(glob, other)
                ? new($"{field}={glob}", NoTask, $"{otherField}={glob}")
                : Check(field, glob, own, NoTask);
        }

        // A field that names an agent or a framework is right if there is such a one.
        var owner = condition.Field switch
        {
            TargetField.Agent => TargetKind.Agent,
            TargetField.Framework => TargetKind.Framework,
            TargetField.Host or TargetField.Rack or TargetField.Attribute
                when kind is TargetKind.Task or TargetKind.Offer => TargetKind.Agent,
            _ => kind,
        };
        var reason = $"it has matched no {SelectorParser.WordOf(owner)}";
        if (condition.Field is TargetField.Agent or TargetField.Framework)
        {
            return Check(field, glob, NamesOf(owner), reason);
        }

        var hasMatched = owner switch
        {
            TargetKind.Task => Tasks.Any(task => SelectorMatcher.Matches(task, condition)),
            TargetKind.Agent =>
                cluster.AgentTable.All.Any(agent => SelectorMatcher.Matches(agent, condition)),
            TargetKind.Framework =>
                Frameworks.Any(framework => SelectorMatcher.Matches(framework, condition)),
            _ => true,
        };
        var isByName = condition.Field is TargetField.Id or TargetField.Name or TargetField.Host;
        var meant = isByName && FindNearest(glob, NamesOf(owner)) is { } nearest
            ? $"{field}={nearest}"
            : null;
        return hasMatched ? null : new($"{field}={glob}", reason, meant);
    }
}

/// <summary>A pattern of a condition that has matched nothing.</summary>
/// <param name="Written">The part of the condition.</param>
/// <param name="Reason">Why that part cannot hold.</param>
/// <param name="Meant">What was probably meant; null if nothing is near.</param>
internal sealed record Unmatched(string Written, string Reason, string? Meant)
{
    /// <summary>A clause that says what a pass cannot verify.</summary>
    public string Clause => $"that {Written} is right ({Reason}{Advice})";

    /// <summary>For a breakpoint, which is set all the same, since a match may still come.
    /// </summary>
    public string Warning => $"{Written} matches nothing so far{Advice}";

    private string Advice => Meant is null ? "" : $"; did you mean {Meant}?";
}
