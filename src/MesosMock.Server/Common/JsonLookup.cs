using System.Text.Json;

namespace MesosMock.Server.Common;

/// <summary>Helpers for reading JSON whose structure is not known in advance.</summary>
internal static class JsonLookup
{
    private static readonly JsonElement NoItems = JsonElement.Parse("[]");
    private static readonly JsonElement NoMembers = JsonElement.Parse("{}");

    /// <summary>Finds a member; null if there is none, or if the element is not an
    /// object.</summary>
    public static JsonElement? Find(this JsonElement element, string name)
    {
        if (element.ValueKind != JsonValueKind.Object
            || !element.TryGetProperty(name, out var value))
        {
            return null;
        }

        return value.ValueKind == JsonValueKind.Null ? null : value;
    }

    /// <summary>The items of a JSON array; empty for other values.</summary>
    public static JsonElement.ArrayEnumerator ItemsOf(this JsonElement element)
    {
        var array = element.ValueKind == JsonValueKind.Array ? element : NoItems;
        return array.EnumerateArray();
    }

    /// <summary>The members of a JSON object; empty for other values.</summary>
    public static JsonElement.ObjectEnumerator MembersOf(this JsonElement element)
    {
        var members = element.ValueKind == JsonValueKind.Object ? element : NoMembers;
        return members.EnumerateObject();
    }

    /// <summary>The value of a JSON string; null for other values.</summary>
    public static string? Text(this JsonElement element) =>
        element.ValueKind == JsonValueKind.String ? element.GetString() : null;
}
