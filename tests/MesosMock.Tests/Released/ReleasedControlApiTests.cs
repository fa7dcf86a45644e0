using System.Text.Json;

namespace MesosMock.Tests.Released;

/// <summary>Programs written for a released control API still find everything that they
/// use.</summary>
public sealed class ReleasedControlApiTests
{
    [Fact]
    public async Task The_OpenAPI_document_still_has_everything_that_was_released()
    {
        var released = OpenApiText.Expand(ReadReleased("openapi.json"));

        var today = OpenApiText.Expand(await ReadCurrentAsync("openapi.json"));

        Assert.Empty(ReleasedJson.FindLosses(released, today));
    }

    [Theory]
    [InlineData("requestBody", 0)]
    [InlineData("parameters", 0)]
    [InlineData("responses", 1)]
    public void The_OpenAPI_compatibility_test_lets_only_request_fields_become_nullable(
        string part, int losses)
    {
        JsonElement With(string type) => OpenApiText.Expand($$"""
            { "servers": [{ "url": "/" }], "post": { "{{part}}": { "type": {{type}} } } }
            """);

        var found = ReleasedJson.FindLosses(With("\"string\""), With("""["string", "null"]"""));

        Assert.Equal(losses, found.Count());
    }

    [Theory]
    [InlineData("""{ "lost": { "type": "integer" }, "waiting": { "type": "integer" } }""", 0)]
    [InlineData("""{ "waiting": { "type": "integer" } }""", 1)]
    [InlineData("""{ "lost": { "type": "string" } }""", 1)]
    public void An_object_that_may_be_null_can_gain_members_but_not_lose_or_change_them(
        string members, int losses)
    {
        static JsonElement With(string members) => OpenApiText.Expand($$"""
            { "servers": [{ "url": "/" }], "responses": {
              "oneOf": [{ "type": "object", "properties": {{members}} }, { "type": "null" }] } }
            """);
        var released = With("""{ "lost": { "type": "integer" } }""");

        var found = ReleasedJson.FindLosses(released, With(members));

        Assert.Equal(losses, found.Count());
    }

    [Theory]
    [InlineData("actions.json")]
    [InlineData("state.json")]
    public async Task The_control_API_keeps_the_fields_and_values_of_earlier_releases(string file)
    {
        var released = JsonElement.Parse(ReadReleased(file));

        var today = JsonElement.Parse(await ReadCurrentAsync(file));

        // Each of these has an upgrade step in the changelog.
        string[] changed =
        [
            "/actions/tasks force/parameters/follow-capabilities/default:",
            "/actions/panic is missing",
        ];
        Assert.All(
            ReleasedJson.FindLosses(released, today),
            loss => Assert.Contains(changed, loss.StartsWith));
    }

    [Fact]
    public async Task The_control_API_still_serves_every_route_of_earlier_releases()
    {
        using var endpoints = new EndpointHarness(new TestCluster());
        using var released = JsonDocument.Parse(ReadReleased("openapi.json"));
        var routes = released.RootElement.GetProperty("paths").EnumerateObject()
            .SelectMany(path => path.Value.EnumerateObject()
                .Select(method => (Path: path.Name, Method: method.Name.ToUpperInvariant())));

        // The request names an unknown kind of journal entry, so that the journal's stream ends at
        // once instead of blocking the test.
        foreach (var (path, method) in routes)
        {
            var (status, body) = await endpoints.AskAsync(
                $"/mesosmock/v1{path}?kind=none", method, "{}");

            Assert.False(status is 404 or 405 or >= 500, $"{method} {path}: {status} {body}");
        }
    }

    /// <summary>Today's answer of the route whose released answer is in a file.</summary>
    internal static async Task<string> ReadCurrentAsync(string file)
    {
        var route = file == "openapi.json" ? file : Path.GetFileNameWithoutExtension(file);
        using var endpoints = new EndpointHarness(CreateTroubledCluster());
        var (status, body) = await endpoints.AskAsync($"/mesosmock/v1/{route}");
        Assert.Equal(200, status);
        return body;
    }

    private static string ReadReleased(string file) =>
        ReleasedFiles.Read(ReleasedFiles.Documented, file);

    private static TestCluster CreateTroubledCluster()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 6));
        var framework = cluster.Subscribe("demo", ["dev"]);
        framework.Launch(
            framework.Offers.First(offer => offer.AgentId == cluster.AgentId(0)),
            "web", "cpus:1;mem:10");
        Act(cluster, "agents gone agent:S1");
        Act(cluster, "agents partition agent:S2 --return-after never");
        Act(cluster, "agents remove agent:S3");
        Act(cluster, "agents drain agent:S4");
        Act(cluster, "fault add kill.lost target=task:web");
        Act(cluster, "fault add update.lost --armed=false");
        Act(cluster, "fault add agent.restart target=agent:S5 down=1h");
        Act(cluster, "fault add launch.lost for=1s");
        Act(cluster, "fault add call.hang call=kill");
        Act(cluster, "fault heal 5");
        cluster.Advance(10);
        return cluster;
    }

    private static void Act(TestCluster cluster, string line) =>
        Assert.Equal(200, cluster.Apply(new Command.Act(line)).Status);
}
