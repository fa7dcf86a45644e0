using System.Text.Json;

namespace MesosMock.EndToEndTests.Http;

/// <summary>Shortcuts for reading JSON.</summary>
internal static class JsonPaths
{
    /// <summary>The JSON string at a path of property names.</summary>
    public static string Text(this JsonElement element, params string[] path) =>
        path.Aggregate(element, (at, name) => at.GetProperty(name)).GetString()!;

    /// <summary>The string value of a Mesos id in JSON.</summary>
    public static string Id(this JsonElement element, string name) => element.Text(name, "value");
}
