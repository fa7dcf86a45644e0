using System.Text.Json;

namespace MesosMock.Tests.Server;

/// <summary>Descriptions of the control API's routes elsewhere match the actual routes.</summary>
public sealed class ControlRouteTests
{
    // The route that the OpenAPI document omits: remote consoles use a private protocol, which
    // changes with each version.
    private const string NotDescribed = "/console";

    [Fact]
    public async Task The_OpenAPI_document_describes_exactly_the_routes_of_the_control_API()
    {
        var operations = await DescribeAsync();

        Assert.Equal(
            ControlEndpoint.Routes.Where(route => route.Path != NotDescribed)
                .Select(route => $"{route.Method} {route.Path}").Order(StringComparer.Ordinal),
            operations.Keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Validating_actions_over_the_control_API_returns_the_status_of_each_refusal()
    {
        const string Lines = """{"lines":["time pause","agents kill agent(S99)","time resume"]}""";
        using var endpoints = new EndpointHarness(new TestCluster());

        var (_, body) = await endpoints.AskAsAsync("al", ControlEndpoint.Path + "/check", Lines);

        Assert.Contains("\"statuses\":[null,404,409]", body);
    }

    [Fact]
    public async Task Each_ctl_query_has_the_options_of_its_control_API_route()
    {
        var operations = await DescribeAsync();

        Assert.All(CtlQuery.All, question =>
        {
            var isWait = question.Name == CtlQuery.Wait;

            // The wait parameters that are not options of ctl: the expression is positional, and
            // the other three are only for the test libraries.
            string[] words = isWait ? ["expr", "never", "fail_on_exit", "fail_on_miss"] : [];
            var route = $"{(isWait ? "POST" : "GET")} /{question.Name}";
            Assert.Equal(
                operations[route].Order(StringComparer.Ordinal),
                question.OptionNames.Concat(words).Where(name => name != CtlLint.FailOn)
                    .Order(StringComparer.Ordinal));
        });
    }

    /// <summary>The operations of the API description, with the names of their
    /// parameters.</summary>
    private static async Task<Dictionary<string, string[]>> DescribeAsync()
    {
        using var endpoints = new EndpointHarness(new TestCluster());
        var (_, body) = await endpoints.AskAsync(ControlEndpoint.Path + "/openapi.json");
        return OpenApiText.Expand(body).GetProperty("paths").EnumerateObject()
            .SelectMany(path => path.Value.EnumerateObject().Select(method => (
                Operation: $"{method.Name.ToUpperInvariant()} {path.Name}",
                Names: NamesOf(method.Value))))
            .ToDictionary(operation => operation.Operation, operation => operation.Names);
    }

    private static string[] NamesOf(JsonElement operation)
    {
        if (operation.TryGetProperty("requestBody", out var body))
        {
            var schema = body.GetProperty("content").GetProperty("application/json")
                .GetProperty("schema");
            return [.. schema.GetProperty("properties").EnumerateObject().Select(one => one.Name)];
        }

        return operation.TryGetProperty("parameters", out var parameters)
            ? [.. parameters.EnumerateArray().Select(one => $"{one.GetProperty("name")}")]
            : [];
    }
}
