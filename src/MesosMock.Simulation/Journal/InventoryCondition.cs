using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Journal;

/// <summary>
/// A number of reservations, volumes or operations: <c>count(volume(used=false)) == 0</c>. No
/// action has them as targets, so they are no kinds of a <see cref="Selector"/>.
/// </summary>
internal sealed class InventoryCondition(
    string text, string kind, ILookup<string, Glob> fields, Comparison comparison) : StateCondition
{
    private const string Reservation = "reservation";
    private const string Volume = "volume";
    private const string Operation = "operation";
    private const string Label = "label.";

    private static readonly string[] Booleans = ["true", "false"];

    private static readonly string[] OperationStates =
    [
        .. Enum.GetValues<OperationState>().Select(EnumNames<OperationState>.ShortName),
        .. Enum.GetValues<OperationState>().Select(EnumNames<OperationState>.Name),
    ];

    /// <summary>The kind that a selector names; null if it is none of these.</summary>
    public static string? FindKind(string text) =>
        text.AsSpan().IndexOfAny("(:") is var end and > 0
            ? Array.Find(
                [Reservation, Volume, Operation],
                kind => text[..end] == kind || text[..end] == $"{kind}s")
            : null;

    /// <summary>Parses a selector of a kind; returns the problem, or null.</summary>
    public static string? Parse(string text, string kind, out ILookup<string, Glob> fields)
    {
        var start = text.AsSpan().IndexOfAny("(:");
        var isClosed = text[start] == ':' || text[^1] == ')';
        var list = text[start] == '(' && isClosed ? text[(start + 1)..^1] : text[(start + 1)..];
        var matches = SelectorParser.Split(list);
        fields = matches.ToLookup(
            match => match.Name ?? FieldsOf(kind)[0], match => new Glob(match.Value));
        return !isClosed || matches.Exists(match => match.Value.Length == 0)
            ? $"\"{text}\" is incomplete; write {kind}(*) or {kind}(FIELD=GLOB, …)"
            : fields.SelectMany(field => field.Select(glob => FindProblem(kind, field.Key, glob)))
                .FirstOrDefault(problem => problem is not null);
    }

    public override bool? IsMet(in WaitFacts facts)
    {
        if (facts.Simulator is not { } simulator)
        {
            Unmet = $"count({text}) is not known without a cluster";
            return null;
        }

        var count = kind == Operation
            ? simulator.FrameworkTable.Known.Sum(framework => framework.Operations.Count(Matches))
            : simulator.AgentTable.All.Sum(CountOn);
        Unmet = comparison.Holds(count) ? null : $"count({text}) is {count}, not {comparison}";
        return Unmet is null;
    }

    /// <summary>A pattern without a field is for the first.</summary>
    private static string[] FieldsOf(string kind) => kind switch
    {
        Reservation => ["name", "role", "principal", "agent", "used", $"{Label}KEY"],
        Volume => ["id", "role", "principal", "agent", "used", $"{Label}KEY"],
        _ => ["id", "type", "state", "framework", "agent"],
    };

    private static string? FindProblem(string kind, string field, Glob glob)
    {
        var known = FieldsOf(kind);
        if (!known.Contains(IsLabel(field) ? $"{Label}KEY" : field))
        {
            return $"\"{field}\" is not a field of {kind}(…); allowed: {string.Join(", ", known)}"
                + NearestName.Suggest(field, known);
        }

        var values = field switch
        {
            "used" => Booleans,
            "state" => OperationStates,
            "type" => EnumNames<OfferOperationType>.All,
            _ => null,
        };
        return values is null || values.Any(value => glob.Matches(value, ignoreCase: true))
            ? null
            : $"\"{glob}\" is no value of {field}; allowed: " + string.Join(", ", values.Where(
                value => !value.StartsWith("OPERATION_", StringComparison.Ordinal)));
    }

    private static bool IsLabel(string field) =>
        field.Length > Label.Length && field.StartsWith(Label, StringComparison.Ordinal);

    private static bool IsAgent(Glob glob, Agent agent) => glob.Matches(agent.Id.Value)
        || glob.Matches(SelectorMatcher.ShortIdOf(agent)) || glob.Matches(agent.Hostname, true);

    private int CountOn(Agent agent)
    {
        // An agent with a new id has taken over what the replaced one had.
        if (!agent.IsPresent || agent.IsReplaced)
        {
            return 0;
        }

        var count = 0;
        foreach (ref readonly var item in agent.Total.Items)
        {
            var isOfKind =
                kind == Volume ? item.Key.IsPersistentVolume : item.Key.IsDynamicallyReserved;
            count += isOfKind && Matches(item.Key, agent) ? 1 : 0;
        }

        return count;
    }

    private bool Matches(ResourceKey key, Agent agent)
    {
        var volume = key.Disk?.Persistence;
        var reservation = key.IsUnreserved ? null : key.Reservations[^1];
        return fields.All(field => field.Any(glob => field.Key switch
        {
            "name" => glob.Matches(key.Name),
            "id" => glob.Matches(volume?.Id),
            "role" => glob.Matches(key.ReservationRole),
            "principal" =>
                glob.Matches(kind == Volume ? volume?.Principal : reservation?.Principal),
            "agent" => IsAgent(glob, agent),
            "used" => glob.Matches(IsUsed(key, agent) ? "true" : "false", ignoreCase: true),
            _ => (reservation?.Labels?.Items ?? []).Any(label =>
                label.Key == field.Key[Label.Length..] && glob.Matches(label.Value ?? "")),
        }));
    }

    private static bool IsUsed(ResourceKey key, Agent agent) =>
        agent.Used.Any(used => used.Items.ToArray().Any(item => item.Key.Equals(key)));

    private bool Matches(ClusterOperation operation)
    {
        var (framework, state) = (operation.Framework, operation.LatestStatus.State);
        var type = operation.Info.Type ?? OfferOperationType.Unknown;
        return fields.All(field => field.Any(glob => field.Key switch
        {
            "id" => glob.Matches(operation.Info.Id?.Value),
            "type" => glob.Matches(EnumNames<OfferOperationType>.Name(type), true),
            "state" => glob.Matches(EnumNames<OperationState>.Name(state), true)
                || glob.Matches(EnumNames<OperationState>.ShortName(state), true),
            "framework" => glob.Matches(framework.Info.Name) || glob.Matches(framework.Id.Value)
                || glob.Matches(SelectorMatcher.ShortIdOf(framework)),
            _ => IsAgent(glob, operation.Agent),
        }));
    }
}
