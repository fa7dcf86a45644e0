using System.Text.Json;

namespace MesosMock.Tests.Released;

/// <summary>Finds content of a released document that the current one lacks.</summary>
internal static class ReleasedJson
{
    // The examples of the OpenAPI document have sentences, too.
    private const string Example = "example";

    /// <summary>JSON members with human-readable text, which may change between releases. The
    /// values that a "range" allows are tested with action lines.</summary>
    private static readonly string[] Prose =
        ["advice", "description", "help", "jobs", "range", "summary", "text", "title"];

    /// <summary>
    /// Finds what the current JSON document lacks of the released one; additions are allowed.
    /// Objects in lists are matched by name, id, number or agents, and other values by equality.
    /// </summary>
    /// <returns>One line for each loss, with its path; none when nothing is lost.</returns>
    public static IEnumerable<string> FindLosses(
        JsonElement released, JsonElement today, string place = "")
    {
        if (released.ValueKind != today.ValueKind)
        {
            return [$"{place}: {released} is {today} now"];
        }

        return released.ValueKind switch
        {
            JsonValueKind.Object => released.EnumerateObject()
                .Where(part => part.Name != Example)
                .Where(part => !Prose.Contains(part.Name)
                    || part.Value.ValueKind is JsonValueKind.Object or JsonValueKind.Array)
                .SelectMany(part => today.TryGetProperty(part.Name, out var now)
                    ? FindLosses(part.Value, now, $"{place}/{part.Name}")
                    : [$"{place}/{part.Name} is missing"]),
            JsonValueKind.Array => released.EnumerateArray()
                .Select(item => (Item: item, Key: KeyOf(item)))
                .SelectMany(one => Find(today, one.Key) is { } now
                    ? FindLosses(one.Item, now, $"{place}/{one.Key}")
                    : [$"{place}/{one.Key} is missing"]),
            _ => JsonElement.DeepEquals(released, today) || AreSameResources(released, today)
                ? []
                : [$"{place}: {released} is {today} now"],
        };
    }

    /// <summary>Compares resources in any order: the earlier release sorted them, and now they keep
    /// their given order.</summary>
    private static bool AreSameResources(JsonElement released, JsonElement today) =>
        released.ValueKind == JsonValueKind.String
        && released.GetString()!.Split("; ").Order() // a string is not null
            .SequenceEqual(today.GetString()!.Split("; ").Order());

    private static JsonElement? Find(JsonElement list, string key)
    {
        foreach (var item in list.EnumerateArray())
        {
            if (KeyOf(item) == key)
            {
                return item;
            }
        }

        return null;
    }

    private static string KeyOf(JsonElement item)
    {
        foreach (var name in (string[])["name", "id", "number", "agent_ids"])
        {
            if (item.ValueKind == JsonValueKind.Object && item.TryGetProperty(name, out var key))
            {
                return $"{key}";
            }
        }

        return $"{item}";
    }
}
