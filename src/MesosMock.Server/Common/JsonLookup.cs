using System.Text.Json;

namespace MesosMock.Server.Common;

/// <summary>Looks into JSON that may have any form.</summary>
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

    /// <summary>The items of a list; none for other values.</summary>
    public static JsonElement.ArrayEnumerator ItemsOf(this JsonElement element)
    {
        var array = element.ValueKind == JsonValueKind.Array ? element : NoItems;
        return array.EnumerateArray();
    }

    /// <summary>The members of an object; none for other values.</summary>
    public static JsonElement.ObjectEnumerator MembersOf(this JsonElement element)
    {
        var members = element.ValueKind == JsonValueKind.Object ? element : NoMembers;
        return members.EnumerateObject();
    }

    /// <summary>The text of a string; null for other values.</summary>
    public static string? Text(this JsonElement element) =>
        element.ValueKind == JsonValueKind.String ? element.GetString() : null;
}
