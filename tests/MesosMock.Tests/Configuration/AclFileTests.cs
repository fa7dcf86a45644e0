using System.Text;

namespace MesosMock.Tests.Configuration;

/// <summary>Tests the configuration settings <c>acls</c>, <c>roles</c> and
/// <c>root_submissions</c>.</summary>
public sealed class AclFileTests : IDisposable
{
    private const string Anybody = """{"type":"ANY"}""";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("Fact", "P-023")]
    [InlineData("acls.json", "utf-8")]
    [InlineData("file://acls.json", "utf-16")]
    public void The_path_of_an_ACL_file_is_relative_to_the_configuration_file(
        string name, string encoding)
    {
        const string Text = "{\r\n  \"permissive\": true\r\n}\r\n\r\n";
        File.WriteAllText(
            _folder.PathOf("acls.json"), Text, Encoding.GetEncoding(encoding));

        var loaded = Load($"acls = '{name}'\nroles = ['a', 'b/c']\nroot_submissions = false");

        var cluster = loaded.Settings!.Server.Cluster;
        Assert.Equal(Text, cluster.Acls);
        Assert.Equal(["a", "b/c"], cluster.Roles);
        Assert.False(cluster.AllowRootSubmissions);
    }

    [Fact]
    public void All_errors_in_an_ACL_file_are_reported_with_their_lines()
    {
        var path = _folder.PathOf("acls.json");
        File.WriteAllText(path, $$$"""
            {
              "view_flags": [{"principals": {{{Anybody}}}, "flags": {"values": ["port"]}}],
              "run_tasks": [
                {"principals": {{{Anybody}}}, "user": {{{Anybody}}}}]
            }
            """);

        var problems = Load("acls = 'acls.json'").Problems;

        Assert.Equal(
            [
                $"{path}:2: view_flags[0].flags: type must be either NONE or ANY",
                $"{path}:4: run_tasks[0].users: is missing; did you mean it by \"user\"?",
            ],
            problems.Select(line => line.Split("master.acls: ")[1]));
    }

    [Theory]
    [Trait("Fact", "P-033, P-037")]
    [InlineData("[]", "the text: is an array; allowed: an object")]
    [InlineData("{", "not JSON: the text ends too early")]
    [InlineData("""{"permissive":true,}""", "a comma or a bracket too many")]
    [InlineData("""{/* all */}""", "Mesos takes no comments")]
    [InlineData("""{"\ud800":1}""", "half of a character")]
    [InlineData("""{"permissive":0}""", "permissive: is a number; allowed: true or false")]
    [InlineData("""{"run_tasks":[{"users":{}}]}""", "run_tasks[0].principals: is missing")]
    [InlineData("""{"run_tasks":["a"]}""", "run_tasks[0]: is \"a\"; allowed: an object")]
    [InlineData(
        """{"run_tasks":[{"principals":["a"],"users":{}}]}""", "principals: is an array")]
    [InlineData(
        """{"run_tasks":[{"principals":{"values":[1]},"users":{}}]}""", "values: has a number")]
    [InlineData(
        """{"run_tasks":[{"principals":{"type":1},"users":{}}]}""", "type: is a number")]
    [InlineData(
        """{"prune_images":[{"principals":{},"images":{}}]}""", "must be either NONE or ANY")]
    [InlineData(
        """{"get_endpoints":[{"principals":{},"paths":{"values":["/state"]}}]}""",
        "\"/state\" is not an authorizable path")]
    public void ACLs_that_a_real_master_rejects_at_startup_are_a_configuration_error(
        string acls, string words)
    {
        var loaded = Load($"acls = '{acls}'");
        var error = Assert.Throws<ArgumentException>(() => new TestCluster(new() { Acls = acls }));

        Assert.Contains(words, Assert.Single(loaded.Problems), StringComparison.Ordinal);
        Assert.Contains(words, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Fact", "P-038")]
    [InlineData("""{"resize_volume":[]}""", "ignores it; did you mean \"resize_volumes\"?")]
    [InlineData("""{"run_tasks":[],"run_tasks":[]}""", "only that one counts")]
    [InlineData(
        """{"run_tasks":[{"principals":{"type":"any"},"users":{}}]}""", "did you mean \"ANY\"?")]
    [InlineData(
        """{"run_tasks":[{"principals":{"value":["a"]},"users":{}}]}""", "mean \"values\"?")]
    [InlineData(
        """{"run_tasks":[{"principals":{"type":"NONE","values":["a"]},"users":{}}]}""",
        "ignores its values")]
    [InlineData("""{"mark_agents_gone":[{"principals":{},"agents":{}}]}""", "never matches")]
    [InlineData("""{"permissive":false}""", "no agent may register")]
    public void Dubious_ACLs_that_a_real_master_accepts_silently_get_a_warning(
        string acls, string words)
    {
        var loaded = Load($"acls = '{acls}'");

        Assert.Empty(loaded.Problems);
        Assert.Contains(words, Assert.Single(loaded.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void ACL_JSON_may_omit_array_brackets_and_may_quote_a_boolean()
    {
        const string Acls = """
            {"permissive": "false", "view_roles": null,
             "run_tasks": {"principals": {"values": "a"}, "users": {"values": [["b"], null]}}}
            """;

        var authorizer = Authorizer.Of(new() { Acls = Acls })!;

        Assert.True(authorizer.Allows("a", AclAction.RunTasks, "b"));
        Assert.False(authorizer.Allows("a", AclAction.RunTasks, "c"));
    }

    [Fact]
    public void Every_ACL_action_is_named_after_its_JSON_key() => Assert.All(
        Enum.GetValues<AclAction>(),
        action => Assert.Equal(
            $"{action}".ToLowerInvariant(),
            AclKey.Of(action).Name.Replace("_", "", StringComparison.Ordinal)));

    [Theory]
    [InlineData("acls = 'none.json'", "none.json")]
    [InlineData("roles = ['a', '-b']", "starts with a dash")]
    public void A_missing_ACL_file_and_an_invalid_role_are_configuration_errors(
        string line, string words) =>
        Assert.Contains(words, Assert.Single(Load(line).Problems), StringComparison.Ordinal);

    private LoadedConfiguration Load(string keys) => ConfigurationLoader.Read(
        _folder.PathOf("config.toml"),
        Encoding.UTF8.GetBytes($"[master]\n{keys}"),
        []);
}
