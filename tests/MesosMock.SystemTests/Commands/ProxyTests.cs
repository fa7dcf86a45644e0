using System.Net;
using System.Net.Sockets;

namespace MesosMock.SystemTests.Commands;

/// <summary>Real clients in an environment whose proxy refuses every connection.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ProxyTests : IDisposable
{
    private const string Password = "swordfish";
    private const string Warning = "http_proxy may send a framework's calls to a proxy; add 127.";

    private static readonly string[] Framework =
    [
        "--", "python3", "-c",
        "import sys, urllib.request; print('got', urllib.request.urlopen(sys.argv[1]).status)",
        "{url}/health",
    ];

    // It holds a port, and does not listen.
    private readonly Socket _proxy =
        new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public ProxyTests() => _proxy.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    [FactWith("python3", "curl")]
    public async Task The_commands_that_the_mock_starts_reach_it_past_the_proxy()
    {
        await using var mock = await StartAsync(["--reset", "curl -sf {url}/health", .. Framework]);

        await UntilLoggedAsync(mock, "got 200");

        Assert.DoesNotContain(Warning, mock.Errors);
    }

    [FactWith("python3")]
    public async Task An_explicit_no_proxy_stays_and_the_failed_start_names_the_proxy_variable()
    {
        await using var mock = await StartAsync(["--env", "no_proxy=example.test", .. Framework]);

        await UntilLoggedAsync(mock, $"at its start; likely cause: {Warning}");
    }

    [FactWith("sh")]
    public async Task With_a_star_in_no_proxy_a_failed_start_also_names_the_trouble_of_dotnet()
    {
        await using var mock = await StartAsync(["--env", "no_proxy=*", "--", "false"]);

        await UntilLoggedAsync(mock, "at its start; likely cause: the command and --env have no");

        Assert.Contains("MESOSMOCK_URL. Or http_proxy may send a .NET framework's", mock.Errors);
    }

    [Fact]
    public async Task A_mock_without_a_command_names_the_proxy_variable_but_not_its_value()
    {
        await using var mock = await StartAsync([]);

        await UntilLoggedAsync(mock, Warning);

        Assert.DoesNotContain(Password, mock.Errors);
    }

    public void Dispose() => _proxy.Dispose();

    private static Task UntilLoggedAsync(MockProcess mock, string text) => Patience.UntilAsync(
        () => Task.FromResult(mock.Errors.Contains(text) ? null : $"no '{text}': {mock.Errors}"));

    private Task<MockProcess> StartAsync(string[] arguments) => MockProcess.StartUnderAsync(
        ["no_proxy=", "NO_PROXY=", $"http_proxy=http://me:{Password}@{_proxy.LocalEndPoint}"],
        arguments);
}
