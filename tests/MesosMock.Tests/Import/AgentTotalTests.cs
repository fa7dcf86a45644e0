namespace MesosMock.Tests.Import;

/// <summary>A master hides the reservations of roles that the reader may not view, and people
/// shorten files. The parts of an agent's resources then differ from its total.</summary>
public sealed class AgentTotalTests
{
    private const string Total = """
        "resources": {"cpus": 8, "mem": 9216, "ports": "[1-9]", "cpus_revocable": 1}
        """;

    private const string Cpus = """{"name": "cpus", "type": "SCALAR", "scalar": {"value": 2}}""";
    private const string Whole = "cpus:8;mem:9216;ports:[1-9];disk:0";
    private const string Unassigned = " are unreserved here, since the file gives them no role";
    private const string Surplus = " are left out, since they exceed the total in the file";

    [Theory]
    [InlineData(
        $$"""{{Total}}, "unreserved_resources_full": [{{Cpus}}], "reserved_resources_full": {}""",
        Whole,
        $"cpus:6;mem:9216;ports:[1-9]{Unassigned}")]
    [InlineData(
        $$"""{{Total}}, "unreserved_resources_full": []""",
        Whole,
        $"cpus:8;mem:9216;ports:[1-9]{Unassigned}")]
    [InlineData(
        $$"""
        {{Total}}, "unreserved_resources": {"mem": 9216, "ports": "[1-4]"},
        "reserved_resources": {"web": {"cpus": 3} }
        """,
        "cpus:5;cpus(web):3;mem:9216;ports:[1-9];disk:0",
        $"cpus:5;ports:[5-9]{Unassigned}")]
    [InlineData(
        $$"""
        {{Total}}, "unreserved_resources_full": [{{Cpus}}],
        "reserved_resources": {"web": {"cpus": 6, "ports": "[1-9]"} }
        """,
        "cpus:2;cpus(web):6;mem:9216;ports(web):[1-9];disk:0",
        $"mem:9216{Unassigned}")]
    [InlineData(
        $$"""
        {{Total}}, "unreserved_resources": {"cpus": 8, "mem": 9216, "ports": "[1-12]", "disk": 5},
        "reserved_resources": {"web": {"cpus": 3} }
        """,
        "cpus:5;cpus(web):3;mem:9216;disk:5;ports:[1-9]",
        $"cpus:3;ports:[10-12]{Surplus}")]
    [InlineData(
        $$"""
        "agent_info": {"resources": [{{Cpus}}, {{Cpus}}]}, "total_resources": [{{Cpus}}]
        """,
        "cpus:4;mem:0;disk:0;ports:[]",
        $"cpus:2{Unassigned}")]
    [InlineData("\"active\": true", "cpus:0;mem:0;disk:0;ports:[]", "no resources in the file")]
    public async Task An_agent_keeps_its_total_and_the_import_names_the_difference(
        string members, string resources, string note)
    {
        using var file = new TemporaryFile($$"""{"slaves": [{"hostname": "a", {{members}} }]}""");

        var import = await CommandLineHarness.InvokeAsync(["config", "import", file.Path]);
        var run = await CommandLineHarness.InvokeAsync(["--from-state", file.Path]);

        Assert.Contains($"resources = \"{resources}\"", import.Output);
        Assert.Equal(resources, run.Started!.Cluster.Agents.Single().Resources);
        Assert.All([import.Error, run.Error], error => Assert.Contains($"1 agent: {note}", error));
    }

    [Theory]
    [InlineData($$"""
        "agent_info": {"resources": [{{Cpus}}]}, "total_resources": [{{Cpus}}, {{Cpus}}]
        """)]
    [InlineData($$"""
        "resources": {"cpus": 4, "disk": 9, "odd": "[x"}, "unreserved_resources_full": [
          {{Cpus}}, {{Cpus}},
          {"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}, "revocable": {} },
          {"name": "disk", "type": "SCALAR", "scalar": {"value": 9},
           "disk": {"source": {"type": "RAW"} } }]
        """)]
    public async Task Revocable_resources_and_those_of_providers_make_no_difference(string members)
    {
        using var file = new TemporaryFile($$"""{"slaves": [{"hostname": "a", {{members}} }]}""");

        var import = await CommandLineHarness.InvokeAsync(["config", "import", file.Path]);

        Assert.Contains("resources = \"cpus:4;mem:0;disk:0;ports:[]\"", import.Output);
        Assert.DoesNotContain(" in all", import.Error);
    }

    [Fact]
    public async Task One_line_names_the_unassigned_resources_of_all_agents()
    {
        using var file = new TemporaryFile("""
            {"slaves": [{"hostname": "a", "resources": {"cpus": 1}, "unreserved_resources": {}},
              {"hostname": "b", "resources": {"cpus": 2}, "unreserved_resources": {}}]}
            """);

        var import = await CommandLineHarness.InvokeAsync(["config", "import", file.Path]);

        Assert.Contains($"2 agents: cpus:3{Unassigned}", import.Error);
    }
}
