using System.Globalization;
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

    /// <summary>The selector field that matches a Mesos label with a given key.</summary>
    Label,

    /// <summary>The selector field that matches an agent attribute with a given name.</summary>
    Attribute,
    Cpus,
    Mem,

    /// <summary>The place of a task's replica among those that the rest of a selector matches.
    /// </summary>
    Replica,

    /// <summary>That place without the selector's names, if no task has one of them.</summary>
    ElseReplica,

    /// <summary>The number of a job among all work that its framework has begun, if no task has one
    /// of the selector's names.</summary>
    ElseJob,

    /// <summary>What the master last heard of a running task's health.</summary>
    Healthy,
}

/// <summary>The selector fields of each kind of target, and their names.</summary>
internal static class TargetFields
{
    // A selector field whose name ends in a dot takes a key, as in label.tier.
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
        ("cpus", TargetField.Cpus),
        ("mem", TargetField.Mem),
        ("healthy", TargetField.Healthy),
        ("replica", TargetField.Replica),
        ("else_replica", TargetField.ElseReplica),
        ("else_job", TargetField.ElseJob),
        ("label.", TargetField.Label),
        ("attr.", TargetField.Attribute),
    ];

    public static bool Has(TargetKind kind, TargetField field) => kind switch
    {
        _ when field is TargetField.Cpus or TargetField.Mem or TargetField.Healthy
            || IsOrder(field) => kind == TargetKind.Task,
        TargetKind.Agent => field is not (TargetField.Role or TargetField.Label
            or TargetField.Agent),
        TargetKind.Task => true,
        TargetKind.Offer => field is not (TargetField.State or TargetField.Label
            or TargetField.Name),
        _ => field is not (TargetField.Rack or TargetField.Attribute or TargetField.Framework),
    };

    /// <summary>Whether a field counts tasks, and so depends on other tasks.</summary>
    public static bool IsOrder(TargetField field) =>
        field is TargetField.Replica or TargetField.ElseReplica or TargetField.ElseJob;

    /// <summary>Whether a field says how a target does now, and not which one it is.</summary>
    public static bool IsStatus(TargetField field) =>
        field is TargetField.State or TargetField.Healthy;

    /// <summary>Why a value is invalid for a field; null if it is valid.</summary>
    public static ActionRefusal? Check(TargetKind kind, TargetField field, string value)
    {
        if (field == TargetField.State)
        {
            return TargetStates.Check(kind, value);
        }

        if (field == TargetField.Healthy && TextTypes.Boolean.Check(value) is { } error)
        {
            return ActionRefusal.Bad($"healthy: {TextTypes.Boolean.Explain(error, value)}");
        }

        var isPlace = value == "*" || (value.All(char.IsAsciiDigit) && value[0] != '0');
        if (IsOrder(field) && !isPlace)
        {
            return ActionRefusal.Bad(
                $"{NameOf(field, key: null)}={value} is no place; allowed: a number from 1, or *");
        }

        var isAmount = double.TryParse(value, CultureInfo.InvariantCulture, out _);
        return field is TargetField.Cpus or TargetField.Mem && !isAmount
            ? ActionRefusal.Bad($"{NameOf(field, key: null)}={value} is no number")
            : null;
    }

    /// <summary>Parses a field's name; for a label or an attribute, also its key.</summary>
    public static bool TryParse(string name, out TargetField field, out string? key)
    {
        foreach (var named in Named)
        {
            if (!name.StartsWith(named.Name, StringComparison.Ordinal))
            {
                continue;
            }

            var rest = name[named.Name.Length..];
            var takesKey = named.Name.EndsWith('.');
            var hasKey = rest.Length > 0;
            if (hasKey == takesKey)
            {
                field = named.Field;
                key = hasKey ? rest : null;
                return true;
            }
        }

        field = default;
        key = null;
        return false;
    }

    /// <summary>The selector fields of a kind of target, as error messages list them.</summary>
    public static IReadOnlyList<string> NamesOf(TargetKind kind) =>
    [
        .. Named.Where(named => Has(kind, named.Field))
            .Select(named => named.Name.EndsWith('.') ? $"{named.Name}KEY" : named.Name),
    ];

    public static string NameOf(TargetField field, string? key) =>
        Named.First(named => named.Field == field).Name + key;
}

internal static class TargetStates
{
    private const string TaskPrefix = "TASK_";

    private static readonly string[] AgentStates =
    [
        "registered", "partitioned", "disconnected", "unreachable", "gone", "removed",
        "deactivated", "draining", "drained", "awaited",
    ];

    private static readonly string[] FrameworkStates = ["connected", "disconnected"];

    /// <summary>Why a state is invalid for a kind of target; null if it is valid.</summary>
    public static ActionRefusal? Check(TargetKind kind, string text)
    {
        var known = StatesOf(kind);
        var isTask = kind == TargetKind.Task;
        var hasPrefix = isTask && text.StartsWith(TaskPrefix, StringComparison.OrdinalIgnoreCase);
        var state = hasPrefix ? text[TaskPrefix.Length..] : text;
        var withoutPrefix = new Glob(state);
        if (known.Any(word => withoutPrefix.Matches(word, ignoreCase: true)))
        {
            return null;
        }

        var asWritten = new Glob(text);
        if (isTask && known.Any(word => asWritten.Matches(TaskPrefix + word, ignoreCase: true)))
        {
            return null;
        }

        var message = $"\"{state}\" is no state of {SelectorParser.WordOf(kind)}(…); allowed: "
            + string.Join(", ", known);
        return ActionRefusal.Unknown(message, state, known);
    }

    private static IReadOnlyList<string> StatesOf(TargetKind kind) => kind switch
    {
        TargetKind.Agent => AgentStates,
        TargetKind.Task => EnumNames<TaskState>.All,
        _ => FrameworkStates,
    };
}
