using System.Text;

namespace MesosMock.Tests.Configuration;

/// <summary>The keys for several masters and for authentication, and the files that they name.
/// </summary>
public sealed class MasterKeysTests : IDisposable
{
    private const string Json = """{"credentials":[{"principal":"al","secret":"red"}]}""";

    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData("count = 3", null, "5050 5051 5052")]
    [InlineData("count = 3", "0", "0 0 0")]
    [InlineData("ports = [6000, 7000]", null, "6000 7000")]
    [InlineData("ports = [6000, 7000]", "5000", "5000 7000")]
    [InlineData("ports = [6000, 7000]", "0", "0 0")]
    public void The_port_settings_and_the_port_flag_determine_the_port_of_each_master(
        string line, string? flag, string expected)
    {
        var server = Load(line, flag is null ? [] : [new("port", "--port", flag, true)])
            .Settings!.Server;

        Assert.Equal(expected, string.Join(' ', server.Cluster.FollowerPorts.Prepend(server.Port)));
    }

    [Fact]
    public void The_port_flag_must_not_name_the_port_of_another_master()
    {
        var loaded = Load("ports = [5050, 5060]", [new("port", "--port", "5060", true)]);

        Assert.Contains("has 5060 twice", Assert.Single(loaded.Problems));
    }

    [Theory]
    [Trait("Fact", "P-015")]
    [InlineData("count = 2\nports = [1, 2, 3]", "has 3 ports, and count is 2")]
    [InlineData("ports = [6000, 6000]", "has 6000 twice")]
    [InlineData("count = 10", "master.count")]
    [InlineData("authenticate_http_frameworks = true", "needs credentials = ")]
    [InlineData("authenticate_http_readonly = true\nhttp_authenticators = 'jwt'", "jwt_secret_key")]
    [InlineData("http_authenticators = ['basics']", "basic")]
    [InlineData("http_authenticators = []", "is empty")]
    [InlineData("credentials = 'none'", "there is no such file")]
    public void An_invalid_master_setting_is_refused_with_the_reason(
        string lines, string expected) =>
        Assert.Contains(expected, Assert.Single(Load(lines).Problems));

    [Theory]
    [Trait("Fact", "P-013")]
    [Trait("Fact", "P-014")]
    [InlineData(Json, "utf-8")]
    [InlineData($"\r\n{Json}\r\n", "utf-16")]
    [InlineData("al red", "us-ascii")]
    [InlineData("# who may\r\n\r\n  al\tred \r\n", "utf-8")]
    public void Credentials_are_JSON_or_lines_in_a_file_beside_the_configuration(
        string text, string encoding)
    {
        File.WriteAllText(PathOf("secrets"), text, Encoding.GetEncoding(encoding));

        var loaded = Load("credentials = 'file://secrets'");

        Assert.Equal([new("al", "red")], loaded.Settings!.Server.Authentication.Credentials);
    }

    [Theory]
    [InlineData("", "has no credential")]
    [InlineData("al red\nbo red too", "line 2 is not PRINCIPAL SECRET")]
    [InlineData("{\n\"secret\": red}", "is not JSON in line 2")]
    [InlineData("""{"principal":"al","secret":"red"}""", "has no list \"credentials\"")]
    [InlineData("""{"credentials":[{"secret":"red"}]}""", "credential 1 needs")]
    public void An_invalid_credentials_file_is_refused_without_showing_a_secret(
        string text, string expected)
    {
        File.WriteAllText(PathOf("secrets"), text);

        var problem = Assert.Single(Load("credentials = 'secrets'").Problems);

        Assert.Contains(expected, problem);
        Assert.DoesNotContain(" red", problem);
    }

    [Theory]
    [InlineData("credentials = 'al sesame'")]
    [InlineData("jwt_secret_key = 'sesame'")]
    public void A_secret_given_in_place_of_its_file_name_is_not_echoed(string line) =>
        Assert.DoesNotContain("sesame", Assert.Single(Load(line).Problems));

    [Fact]
    public void Inline_credentials_are_masked_when_the_settings_are_listed()
    {
        var loaded = Load($"credentials = '{Json}'");

        Assert.Single(loaded.Settings!.Server.Authentication.Credentials);
        Assert.DoesNotContain("\\\"red", string.Concat(loaded.Rows));
        Assert.Contains("***", $"{loaded.Rows.Single(row => row.Key == "credentials")}");
    }

    [Fact]
    public void A_config_reload_reports_a_changed_secret_without_its_value()
    {
        var before = Load($"credentials = '{Json}'").Rows;
        var after = Load($"credentials = '{Json.Replace("\"red", "\"blue")}'").Rows;

        var changes = ConfigurationChanges.Between(before, after, before);

        Assert.Equal(["master.credentials: \"***\" -> \"***\""], changes.Restart);
    }

    [Fact]
    public void An_agent_cannot_have_the_port_of_a_follower() => Assert.Contains(
        "an agent and a master would both have port 5051",
        Assert.Single(Load("count = 3", new FlagValue("agent_port", "-x", "5051", true)).Problems));

    [Fact]
    public void A_secret_with_a_colon_gets_a_warning_even_if_a_flag_names_its_file()
    {
        File.WriteAllText(PathOf("secrets"), "al a:b");

        var loaded = Load("", new FlagValue("master.credentials", "-x", PathOf("secrets"), false));

        Assert.Contains("has a colon", Assert.Single(loaded.Warnings));
    }

    public void Dispose() => _folder.Dispose();

    private string PathOf(string name) => _folder.PathOf(name);

    private LoadedConfiguration Load(string lines, params FlagValue[] flags) =>
        ConfigurationLoader.Read(
            PathOf("config.toml"), Encoding.UTF8.GetBytes($"[master]\n{lines}"), flags);
}
