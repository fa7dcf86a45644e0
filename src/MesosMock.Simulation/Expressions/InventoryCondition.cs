using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Expressions;

/// <summary>
/// A wait condition that counts reservations, volumes or operations: <c>count(volume(used=false))
/// == 0</c>. No action targets them, so a <see cref="Selector"/> does not support them.
/// </summary>
internal sealed class InventoryCondition(
    string text, string kind, ILookup<string, Glob> fields, Comparison comparison) : StateCondition
{
    private const string Reservation = "reservation";
    private const string Volume = "volume";
    private const string Operation = "operation";
    private const string Label = "label.";

    private static readonly string[] Kinds = [Reservation, Volume, Operation];

    private static readonly string[] Booleans = ["true", "false"];

    /// <summary>The kind that a selector names; null unless it is a reservation, volume or
    /// operation.</summary>
    public static string? FindKind(string text)
    {
        var end = text.AsSpan().IndexOfAny("(:");
        if (end <= 0)
        {
            return null;
        }

        var word = text[..end];
        return Array.Find(Kinds, kind => word == kind || word == $"{kind}s");
    }

    /// <summary>Parses a selector of reservations, volumes or operations; returns the error, or
    /// null.</summary>
    public static string? Parse(string text, string kind, out ILookup<string, Glob> fields)
    {
        // A selector is written as KIND(LIST) or KIND:LIST.
        var start = text.AsSpan().IndexOfAny("(:");
        var list = text[(start + 1)..];
        var hasParentheses = text[start] == '(' && list.EndsWith(')');
        if (hasParentheses)
        {
            list = list[..^1];
        }

        var matches = SelectorParser.Split(list);
        var defaultField = FieldsOf(kind)[0];
        fields = matches.ToLookup(
            match => match.Name ?? defaultField, match => new Glob(match.Value));
        var isClosed = hasParentheses || text[start] == ':';
        if (!isClosed || matches.Exists(match => match.Value.Length == 0))
        {
            return $"\"{text}\" is incomplete; write {kind}(*) or {kind}(FIELD=GLOB, …)";
        }

        return Errors.First(
            fields, field => Errors.First(field, glob => FindProblem(kind, field.Key, glob)));
    }

    public override Truth Evaluate(in WaitFacts facts)
    {
        if (facts.Cluster is not { } cluster)
        {
            WhyNot = $"count({text}) is not known without a cluster";
            return Truth.Unknown;
        }

        var subject = fields.Contains("framework") ? null : facts.Subject;
        var frameworks = cluster.FrameworkTable.Known
            .Where(framework => subject is null || framework.Id == subject);
        var count = kind == Operation
            ? frameworks.Sum(framework => framework.Operations.Count(Matches))
            : cluster.AgentTable.All.Sum(CountOn);
        var isMet = comparison.Holds(count);
        WhyNot = isMet ? null : $"count({text}) is {count}, not {comparison}";
        return ToTruth(isMet);
    }

    /// <summary>The selector fields of reservations, volumes or operations. The first one is the
    /// default field.</summary>
    private static string[] FieldsOf(string kind) => kind switch
    {
        Reservation => ["name", "role", "principal", "agent", "used", $"{Label}KEY"],
        Volume => ["id", "role", "principal", "agent", "used", $"{Label}KEY"],
        _ => ["id", "type", "state", "framework", "agent"],
    };

    private static string? FindProblem(string kind, string field, Glob glob)
    {
        var known = FieldsOf(kind);
        var listedName = IsLabel(field) ? $"{Label}KEY" : field;
        if (!known.Contains(listedName))
        {
            return $"\"{field}\" is not a field of {kind}(…); allowed: {string.Join(", ", known)}"
                + NearestName.Suggest(field, known);
        }

        if (Glob.FindProblem(glob.Text) is { } tooLong)
        {
            return tooLong;
        }

        var values = field switch
        {
            "used" => Booleans,
            "state" => EnumNames<OperationState>.Spellings,
            "type" => EnumNames<OfferOperationType>.All,
            _ => null,
        };
        if (values is null || values.Any(value => glob.Matches(value, ignoreCase: true)))
        {
            return null;
        }

        var shortNames =
            values.Where(value => !value.StartsWith("OPERATION_", StringComparison.Ordinal));
        return $"\"{glob}\" is no value of {field}; allowed: {string.Join(", ", shortNames)}";
    }

    private static bool IsLabel(string field) =>
        field.Length > Label.Length && field.StartsWith(Label, StringComparison.Ordinal);

    private static bool IsAgent(Glob glob, Agent agent) =>
        glob.Matches(agent.Id.Value)
        || glob.Matches(SelectorMatcher.ShortIdOf(agent))
        || glob.Matches(agent.Hostname, ignoreCase: true);

    private int CountOn(Agent agent)
    {
        // Skips a replaced agent: its successor with a new id has inherited its reservations and
        // volumes.
        if (!agent.IsPresent || agent.IsReplaced)
        {
            return 0;
        }

        var count = 0;
        foreach (ref readonly var item in agent.Total.Items)
        {
            var isOfKind =
                kind == Volume ? item.Key.IsPersistentVolume : item.Key.IsDynamicallyReserved;
            if (isOfKind && Matches(item.Key, agent))
            {
                count++;
            }
        }

        return count;
    }

    private bool Matches(ResourceKey key, Agent agent)
    {
        var volume = key.Disk?.Persistence;
        var reservation = key.IsUnreserved ? null : key.Reservations[^1];
        var principal = kind == Volume ? volume?.Principal : reservation?.Principal;
        return MatchesAllFields((field, glob) => field switch
        {
            "name" => glob.Matches(key.Name),
            "id" => glob.Matches(volume?.Id),
            "role" => glob.Matches(key.ReservationRole),
            "principal" => glob.Matches(principal),
            "agent" => IsAgent(glob, agent),
            "used" => glob.Matches(IsUsed(key, agent) ? "true" : "false", ignoreCase: true),
            _ => HasLabel(reservation?.Labels, field[Label.Length..], glob),
        });
    }

    /// <summary>Whether each field matches at least one of its patterns.</summary>
    private bool MatchesAllFields(Func<string, Glob, bool> matches) =>
        fields.All(field => field.Any(glob => matches(field.Key, glob)));

    private static bool HasLabel(Labels? labels, string key, Glob value) =>
        labels is not null
        && labels.Items.Any(label => label.Key == key && value.Matches(label.Value ?? ""));

    private static bool IsUsed(ResourceKey key, Agent agent) =>
        agent.Used.SelectMany(used => used.Items.ToArray()).Any(item => item.Key.Equals(key));

    private bool Matches(ClusterOperation operation)
    {
        var framework = operation.Framework;
        var state = operation.LatestStatus.State;
        var type = operation.Info.Type ?? OfferOperationType.Unknown;
        return MatchesAllFields((field, glob) => field switch
        {
            "id" => glob.Matches(operation.Info.Id?.Value),
            "type" => glob.Matches(EnumNames<OfferOperationType>.Name(type), ignoreCase: true),
            "state" => glob.Matches(EnumNames<OperationState>.Name(state), ignoreCase: true)
                || glob.Matches(EnumNames<OperationState>.ShortName(state), ignoreCase: true),
            "framework" => glob.Matches(framework.Info.Name) || glob.Matches(framework.Id.Value)
                || glob.Matches(SelectorMatcher.ShortIdOf(framework)),
            _ => IsAgent(glob, operation.Agent),
        });
    }
}
