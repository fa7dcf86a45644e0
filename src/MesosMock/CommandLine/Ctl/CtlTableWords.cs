using System.Text.Json;

namespace MesosMock.CommandLine;

/// <summary>The screen's words for the members and values of the JSON that <c>ctl</c> prints as
/// tables.</summary>
internal static class CtlTableWords
{
    /// <summary>A heading begins with the name that <c>--only</c> takes.</summary>
    public static string OfPart(string part) => part switch
    {
        "waits" => "waits (overdue calls of frameworks)",
        "messages" => "messages (held back)",
        "no_offers" => "no_offers (why frameworks get no offer)",
        _ => part,
    };

    /// <summary>Whether another column says the same in words.</summary>
    public static bool IsRedundant(string part, string column) =>
        (part, column) is ("no_offers", "cause") or ("waits", "kind");

    public static string OfColumn(string column) => column switch
    {
        "heals_at" => "ENDS_AT",
        "undo" => "UNDOABLE",
        _ => column.ToUpperInvariant(),
    };

    public static string OfValue(string part, string column, JsonElement value) =>
        (part, column, value.ValueKind) switch
        {
            (_, _, JsonValueKind.Null) => "-",
            (_, _, JsonValueKind.True) => "yes",
            (_, _, JsonValueKind.False) => "no",
            ("agents", "state", _) => AgentConditions.WordOf($"{value}"),
            ("agents", "used", _) when value.ValueEquals("{}") => "-",
            ("faults", "state", _) when value.ValueEquals("healed") => "undone",
            ("actions", "undo", _) => value.ValueEquals("none") ? "no" : "yes",
            _ => $"{value}",
        };
}
