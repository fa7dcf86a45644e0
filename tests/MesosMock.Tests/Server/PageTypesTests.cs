using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.Server;

/// <summary>Generates the web page's <c>answers.d.ts</c> from <c>openapi.json</c>: each schema that
/// <c>types.d.ts</c> names, and all that those use.</summary>
public sealed partial class PageTypesTests
{
    private const string Head = """
        // Generated from Control/openapi.json by PageTypesTests. MESOSMOCK_REWRITE=1 renews it.

        // prettier-ignore
        declare namespace Api {

        """;

    private static readonly string Folder =
        Path.Combine(Checkout.Root, "src/MesosMock.Server/Page");

    private readonly JsonNode _schemas = OpenApiText.ReadSchemas();
    private readonly SortedDictionary<string, string> _declarations = new(StringComparer.Ordinal);

    [Fact]
    public void The_web_page_has_the_types_of_the_OpenAPI_document()
    {
        var path = Path.Combine(Folder, "answers.d.ts");
        var names = ApiName().Matches(File.ReadAllText(Path.Combine(Folder, "types.d.ts")));

        foreach (var name in names.Select(match => match.Groups[1].Value))
        {
            Declare(name);
        }

        var text = $"{Head}{string.Join('\n', _declarations.Values)}}}\n";
        Golden.Rewrite(path, text);
        Assert.Equal(text, File.ReadAllText(path));
    }

    private void Declare(string name)
    {
        var schema = _schemas[name];
        Assert.True(schema is not null, $"openapi.json has no schema {name}");
        if (schema["properties"] is not JsonObject members)
        {
            _declarations[name] = $"    type {name} = {TypeOf(schema)};\n";
            return;
        }

        var required = schema["required"]?.AsArray().GetValues<string>() ?? [];
        var lines = members.Select(member =>
        {
            var mark = required.Contains(member.Key) ? "" : "?";
            return $"        {member.Key}{mark}: {TypeOf(member.Value)};\n";
        });
        _declarations[name] = $"    interface {name} {{\n{string.Concat(lines)}    }}\n";
    }

    private string TypeOf(JsonNode? schema)
    {
        Assert.NotNull(schema);
        if (OpenApiText.FindReference(schema) is { } name)
        {
            Declare(name);
            return name;
        }

        var choices = schema["oneOf"]?.AsArray().Select(TypeOf)
            ?? schema["enum"]?.AsArray().Select(word => $"\"{word}\"")
            ?? OpenApiText.TypesOf(schema).Select(type => type switch
            {
                "array" => $"Array<{TypeOf(schema["items"])}>",
                "integer" => "number",
                _ => type,
            });
        return string.Join(" | ", choices);
    }

    [GeneratedRegex("""\bApi\.(\w+)""")]
    private static partial Regex ApiName();
}
