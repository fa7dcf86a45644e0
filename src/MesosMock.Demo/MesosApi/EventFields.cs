using System.Text.Json;

namespace MesosMock.Demo.MesosApi;

/// <summary>
/// Reads fields that may be missing or have another type, so that events of another Mesos version
/// cannot stop the scheduler.
/// </summary>
internal static class EventFields
{
    public static JsonElement At(this JsonElement element, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
        {
            if (element.ValueKind != JsonValueKind.Object
                || !element.TryGetProperty(name, out var child))
            {
                return default;
            }

            element = child;
        }

        return element;
    }

    /// <returns>The text; null if it is missing or empty.</returns>
    public static string? Text(this JsonElement element, params ReadOnlySpan<string> path)
    {
        var value = element.At(path);
        var text = value.ValueKind == JsonValueKind.String ? value.GetString() : null;
        return string.IsNullOrEmpty(text) ? null : text;
    }

    public static double Number(this JsonElement element, params ReadOnlySpan<string> path) =>
        element.At(path) is { ValueKind: JsonValueKind.Number } number ? number.GetDouble() : 0;

    public static IEnumerable<JsonElement> Items(
        this JsonElement element, params ReadOnlySpan<string> path)
    {
        var array = element.At(path);
        return array.ValueKind == JsonValueKind.Array ? array.EnumerateArray() : [];
    }
}
