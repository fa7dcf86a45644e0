using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Selectors;

internal enum TargetField
{
    Id,
    Name,
    Host,
    Rack,
    State,
    Role,
    Framework,
    Agent,

    /// <summary>A label, by its key.</summary>
    Label,

    /// <summary>An attribute of the agent, by its name.</summary>
    Attribute,
}

/// <summary>The fields of each kind of target, and their names.</summary>
internal static class TargetFields
{
    // A key follows those that end in a dot.
    private static readonly (string Name, TargetField Field)[] Named =
    [
        ("id", TargetField.Id),
        ("name", TargetField.Name),
        ("host", TargetField.Host),
        ("rack", TargetField.Rack),
        ("state", TargetField.State),
        ("role", TargetField.Role),
        ("framework", TargetField.Framework),
        ("agent", TargetField.Agent),
        ("label.", TargetField.Label),
        ("attr.", TargetField.Attribute),
    ];

    public static bool Has(TargetKind kind, TargetField field) => kind switch
    {
        TargetKind.Agent => field is not (TargetField.Role or TargetField.Label
            or TargetField.Agent),
        TargetKind.Task => true,
        TargetKind.Offer => field is not (TargetField.State or TargetField.Label
            or TargetField.Name),
        _ => field is not (TargetField.Rack or TargetField.Attribute or TargetField.Framework),
    };

    /// <summary>Parses a field's name; for a label or an attribute, also its key.</summary>
    public static bool TryParse(string name, out TargetField field, out string? key)
    {
        foreach (var (known, value) in Named)
        {
            var hasKey = known.EndsWith('.');
            if (hasKey && name.Length > known.Length
                ? name.StartsWith(known, StringComparison.Ordinal)
                : !hasKey && name == known)
            {
                (field, key) = (value, hasKey ? name[known.Length..] : null);
                return true;
            }
        }

        (field, key) = (default, null);
        return false;
    }

    /// <summary>The names of a kind's fields, as messages list them.</summary>
    public static IReadOnlyList<string> NamesOf(TargetKind kind) =>
    [
        .. Named.Where(named => Has(kind, named.Field))
            .Select(named => named.Name.EndsWith('.') ? $"{named.Name}KEY" : named.Name),
    ];

    public static string NameOf(TargetField field, string? key) =>
        Named.First(named => named.Field == field).Name + key;
}

/// <summary>The words for states in selectors.</summary>
internal static class TargetStates
{
    private const string TaskPrefix = "TASK_";

    private static readonly string[] OfAgents =
    [
        "registered", "partitioned", "disconnected", "unreachable", "gone", "removed",
        "deactivated", "draining", "drained", "awaited",
    ];

    private static readonly string[] OfFrameworks = ["connected", "disconnected"];

    /// <summary>Why a state is invalid for a kind of target; null if it is valid.</summary>
    public static ActionRefusal? Check(TargetKind kind, string text)
    {
        var known = KnownOf(kind);
        var state = kind == TargetKind.Task
            && text.StartsWith(TaskPrefix, StringComparison.OrdinalIgnoreCase)
                ? text[TaskPrefix.Length..]
                : text;
        var (asWritten, without) = (new Glob(text), new Glob(state));
        return known.Any(word => without.Matches(word, ignoreCase: true)
                || (kind == TargetKind.Task
                    && asWritten.Matches(TaskPrefix + word, ignoreCase: true)))
            ? null
            : ActionRefusal.Unknown(
                $"\"{state}\" is no state of {SelectorParser.WordOf(kind)}(…); allowed: "
                    + string.Join(", ", known),
                state,
                known);
    }

    private static IReadOnlyList<string> KnownOf(TargetKind kind) => kind switch
    {
        TargetKind.Agent => OfAgents,
        TargetKind.Task => EnumNames<TaskState>.All,
        _ => OfFrameworks,
    };
}
