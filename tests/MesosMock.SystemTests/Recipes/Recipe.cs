using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Serialization;

namespace MesosMock.SystemTests.Recipes;

/// <summary>Reads the files of the container and CI recipes.</summary>
internal static class Recipe
{
    public const string Dockerfile = "Dockerfile";
    public const string Compose = "compose.yaml";
    public const string GitHub = "samples/ci/github-actions.yml";
    public const string GitLab = "samples/ci/gitlab-ci.yml";

    public static string TextOf(string file) => File.ReadAllText(Path.Combine(Checkout.Root, file));

    /// <summary>Reads a YAML file as JSON, with every scalar as a string.</summary>
    public static JsonNode Read(string file) => JsonSerializer.SerializeToNode(
        new DeserializerBuilder().WithDuplicateKeyChecking().Build()
            .Deserialize<object>(TextOf(file)))!; // no recipe is empty

    /// <summary>The node at a path of keys and indexes, such as <c>jobs.0.run</c>.</summary>
    public static JsonNode At(this JsonNode node, string path) => path.Split('.').Aggregate(
        node, (parent, key) => (parent is JsonArray ? parent[int.Parse(key)] : parent[key])
            ?? throw new KeyNotFoundException($"{parent.GetPath()} has no {key}"));

    public static string[] Words(this JsonNode list) =>
        [.. list.AsArray().Select(word => $"{word}")];

    /// <summary>The arguments of each occurrence of a Dockerfile instruction.</summary>
    public static IEnumerable<string> Instructions(string name) =>
        TextOf(Dockerfile).Replace("\\\n", "").Split('\n')
            .Where(line => line.StartsWith(name + " ", StringComparison.Ordinal))
            .Select(line => line[(name.Length + 1)..]);

    /// <summary>The program and arguments of a Dockerfile instruction in exec form.</summary>
    public static string[] CommandOf(string instruction)
    {
        var text = Instructions(instruction).Single();
        return JsonNode.Parse(text[text.IndexOf('[')..])!.Words(); // it begins as a list
    }
}
