namespace MesosMock.Tests.Hosting;

public sealed class ProxyVariableTests
{
    private const string Mock = "10.0.0.5,127.0.0.1,localhost";

    [Theory]
    [InlineData("no_proxy=a http_proxy=", "")]
    [InlineData("HTTPS_PROXY=p", $"no_proxy={Mock} NO_PROXY={Mock}")]
    [InlineData("all_proxy=p NO_PROXY=a", $"no_proxy=a,{Mock} NO_PROXY=a,{Mock}")]
    [InlineData("http_proxy=p no_proxy=a NO_PROXY=b", $"no_proxy=a,{Mock} NO_PROXY=b,{Mock}")]
    [InlineData($"http_proxy=p no_proxy={Mock}", $"no_proxy={Mock} NO_PROXY={Mock}")]
    [InlineData("http_proxy=p no_proxy=*", "no_proxy=* NO_PROXY=*")]
    public void With_a_proxy_the_hosts_of_the_mock_follow_the_entries_of_the_user(
        string given, string expected)
    {
        var added = ProxyVariables.Exempt(ReaderOf(given), ["10.0.0.5"]);

        Assert.Equal(expected, string.Join(' ', added.Select(one => $"{one.Key}={one.Value}")));
    }

    [Theory]
    [InlineData("HTTP_PROXY=p", "HTTP_PROXY")]
    [InlineData("ALL_PROXY=p no_proxy=localhost", "ALL_PROXY")]
    [InlineData("https_proxy=p", null)]
    [InlineData("http_proxy=p NO_PROXY=a,127.0.0.1", null)]
    [InlineData("http_proxy=p no_proxy=*", "http_proxy")]
    [InlineData("no_proxy=*", null)]
    public void Doctor_names_the_variable_that_diverts_a_framework(string given, string? name)
    {
        var loaded = ConfigurationLoader.Load(
            path: null, [new FlagValue("port", "--port", "0", IsNumber: true)]);

        var findings = new DoctorChecks(ReaderOf(given)).Examine(loaded, file: null);

        var finding = findings.SingleOrDefault(one => one.Subject == "proxy");
        Assert.Equal(name, finding?.Text.Split(' ')[0]);
    }

    private static Func<string, string?> ReaderOf(string variables) => variables.Split(' ')
        .Select(variable => variable.Split('='))
        .ToDictionary(parts => parts[0], parts => parts[1])
        .GetValueOrDefault;
}
