using System.Text;

namespace MesosMock.Tests.Configuration;

public sealed class ResourceTextTests
{
    [Fact]
    public void Resource_text_is_parsed_into_names_value_types_values_and_roles()
    {
        Assert.True(ResourceText.TryParse(
            " cpus:1.5; mem(web):64 ;ports:[31000-32000, 5-5];bundle:{a,b};",
            out var items,
            out _));

        Assert.Equal(
            [
                ("cpus", "*", TextValueKind.Scalar),
                ("mem", "web", TextValueKind.Scalar),
                ("ports", "*", TextValueKind.Ranges),
                ("bundle", "*", TextValueKind.Set),
            ],
            items.Select(item => (item.Name, item.Role, item.Kind)));
        Assert.Equal((1.5, 64.0), (items[0].Scalar, items[1].Scalar));
        Assert.Equal([(5UL, 5UL), (31000UL, 32000UL)], items[2].Ranges);
        Assert.Equal(["a", "b"], items[3].Set);
    }

    [Theory]
    [InlineData("cpus", "\"cpus\" is not NAME:VALUE")]
    [InlineData("cpus:", "\"cpus:\" is not NAME:VALUE")]
    [InlineData(":4", "\":4\" is not NAME:VALUE")]
    [InlineData("a:b:3", "\"a:b:3\" is not NAME:VALUE")]
    [InlineData("cpus(web:4", "\"cpus(web\" is not NAME(ROLE)")]
    [InlineData("cpus(bad role):1", "Role component 'bad role' is invalid")]
    [InlineData("cpus(/x):1", "Role '/x' cannot start with a slash")]
    [InlineData("cpus:x", "\"x\" of cpus: it is not a number, [ranges] or {set}")]
    [InlineData("cpus:-1", "\"-1\" of cpus: it is not a number, [ranges] or {set}")]
    [InlineData("mem:1e999", "\"1e999\" of mem: it is not a number, [ranges] or {set}")]
    [InlineData("x:1e-320", "\"1e-320\" of x: it is too near to 0")]
    [InlineData("cpus:[1-2]", "cpus is not a number")]
    [InlineData("gpus:1.5", "gpus is not a whole number")]
    [InlineData("ports:80", "ports is not [ranges]")]
    [InlineData("ports:[80]", "\"[80]\" of ports: ranges are [BEGIN-END, …]")]
    [InlineData("ports:[9-1]", "Invalid ranges resource: begin > end")]
    [InlineData("ports:[1-9", "\"[1-9\" of ports: its brackets do not match")]
    [InlineData("bundle:{a,a}", "Invalid set resource: duplicated elements")]
    [InlineData(
        "x:2;x:{a,b}",
        "Resources with the same name ('x') but different types are not allowed")]
    [InlineData("[{\"name\":1", "is not JSON")]
    [InlineData("[{\"type\":\"SCALAR\"}]", "{\"type\":\"SCALAR\"} is no resource")]
    public void Invalid_resource_text_gets_an_error_that_says_what_is_wrong(
        string text, string expected)
    {
        Assert.False(ResourceText.TryParse(text, out var items, out var error));

        Assert.StartsWith(expected, error);
        Assert.Empty(items);
        Assert.NotNull(ConfigurationOf(text).Problems.Single());
    }

    [Theory]
    [InlineData("cpus:0", "mem:65536; disk:100000; ports:[31000-32000]")]
    [InlineData(" cpus:4 ;\nmem : 8192;ports(*):[31000-41099];\n",
        "cpus:4; mem:8192; ports:[31000-41099]; disk:100000")]
    [InlineData("[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":2}}]",
        "cpus:2; mem:65536; disk:100000; ports:[31000-32000]")]
    public void Resource_text_means_the_same_as_in_the_flag_of_a_Mesos_agent(
        string text, string expected)
    {
        var options = ConfigurationOf(text).Settings!.Cluster; // without a problem there are some

        var agent = new ObservedCluster(options, Instant.Epoch).View.AllAgents[0];

        Assert.Equal(
            expected.Split("; ").Order(), agent.Total.Text.Trim('{', '}').Split("; ").Order());
    }

    [Fact]
    public void Agent_attribute_values_may_be_text_and_may_contain_colons()
    {
        Assert.True(AttributeText.TryParse(
            "rack:r1;url:http://x:80;level:10;ports:[1-2]", out var items, out _));

        Assert.Equal(
            [
                ("rack", TextValueKind.Text, "r1"),
                ("url", TextValueKind.Text, "http://x:80"),
                ("level", TextValueKind.Scalar, ""),
                ("ports", TextValueKind.Ranges, ""),
            ],
            items.Select(item => (item.Name, item.Kind, item.Text)));
    }

    [Theory]
    [InlineData("rack", "\"rack\" is not NAME:VALUE")]
    [InlineData("rack:{a}", "rack is a set, which attributes cannot be")]
    [InlineData("rack:[a-b]", "\"[a-b]\" of rack: a-b is not a range BEGIN-END")]
    public void Invalid_attribute_text_gets_an_error_that_says_what_is_wrong(
        string text, string expected)
    {
        Assert.False(AttributeText.TryParse(text, out _, out var error));

        Assert.Equal(expected, error);
    }

    private static LoadedConfiguration ConfigurationOf(string resources)
    {
        var text = $"[[agents]]\nresources = {TomlText.Quote(resources)}";
        return ConfigurationLoader.Read("f", Encoding.UTF8.GetBytes(text), []);
    }
}
