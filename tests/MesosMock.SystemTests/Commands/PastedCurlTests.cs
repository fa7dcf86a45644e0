using System.Diagnostics;
using System.Net;
using MesosMock.Console.Data;
using MesosMock.Simulation.Views;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.SystemTests.Commands;

/// <summary>The command that Traffic copies sends the same request again.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PastedCurlTests
{
    private const string Path = "/api/v1/scheduler";

    // At another path, Traffic keeps only the body of a scheduler's call.
    private const string Kill = """{"type":"KILL","framework_id":{"value":"f"}}""";

    [TheoryWith("curl")]
    [InlineData("POST", Path, "{\n \"it's\": \"$(id) é\"}\n", "Content-Type: text/plain; a=b")]
    [InlineData("POST", Path, "\0\e[2J'\\c\r\n\n", "X-Empty:")]
    [InlineData("GET", Path, "@file", "Content-Type: application/json")]
    [InlineData("HEAD", Path, "", "X-Text: \e]0;'\"$HOME")]
    [InlineData("PUT", "/a/../[1-2]%1b?b=$c&d", Kill, "Content-Encoding: br")]
    public Task Curl_repeats_a_request(string method, string target, string body, string header) =>
        AssertRepeatsAsync("sh", method, target, body, header);

    [TheoryWith("curl")]
    [InlineData("bash", "it's 100% $(id) \\n é!")]
    [InlineData("sh", "it's 100% $(id) \\n é!")]
    [InlineData("bash", "ten \e[2J \0 characters")]
    public Task Curl_repeats_a_call_that_is_too_long_for_an_argument(string shell, string piece)
    {
        var body = string.Concat(Enumerable.Repeat(piece, 10_000)) + "\n";

        return AssertRepeatsAsync(shell, "POST", Path, body, "Content-Type: application/json");
    }

    [TheoryWith("curl", "pwsh")]
    [InlineData("{\n \"it's\": \"$(id) `n é\"}\n", 1)]
    [InlineData("{\n \"it's\": \"$(id) `n é\"}\n", 8_000)]
    [InlineData("\0\e[2J'\r\n", 1)]
    public Task Curl_repeats_a_request_in_PowerShell(string piece, int count)
    {
        var body = string.Concat(Enumerable.Repeat(piece, count));

        return AssertRepeatsAsync("pwsh", "POST", Path, body, "X-Text: '\"$HOME; @a");
    }

    [TheoryWith("curl")]
    [InlineData('a')]
    [InlineData('\e')]
    public Task Curl_repeats_the_longest_header(char character) =>
        AssertRepeatsAsync("bash", "POST", Path, Kill, "X-Long: " + new string(character, 65_000));

    private static async Task AssertRepeatsAsync(
        string shell, string method, string target, string body, string header)
    {
        var options = new MasterServerOptions { Address = IPAddress.Loopback, Port = 0 };
        await using var server =
            await MasterServer.StartAsync(options, NullLoggerFactory.Instance, TimeProvider.System);
        server.Traffic.Watch();
        using var connection = new RawConnection(server.EndPoint.Port);
        connection.Send(method, target, body, header, "User-Agent: mine", "Accept: a/b");
        var first = await AwaitCallAsync(server, number: 1);

        var curl = new CurlCommand(isForPowerShell: shell == "pwsh");
        var (code, _, errors) = await RunAsync(shell, curl.Of(first, $"http://{server.EndPoint}"));

        Assert.True(code == 0, errors);
        Assert.Equal(Describe(first), Describe(await AwaitCallAsync(server, number: 2)));
    }

    private static async Task<(int, string, string)> RunAsync(string shell, string command)
    {
        using var folder = new TemporaryFolder();
        var script = folder.PathOf("pasted.ps1");
        await File.WriteAllTextAsync(script, command);
        string[] arguments = shell == "pwsh" ? ["-NoProfile", script] : [script];
        return await Programs.RunAsync(new ProcessStartInfo(shell, arguments)
        {
            Environment =
            {
                ["no_proxy"] = "*",
                ["POWERSHELL_TELEMETRY_OPTOUT"] = "1",
                ["POWERSHELL_UPDATECHECK"] = "Off",
            },
        });
    }

    private static async Task<TrafficRecord> AwaitCallAsync(MasterServer server, int number)
    {
        await Patience.UntilAsync(() => Task.FromResult(
            server.Traffic.Read(number - 1).Count > 0 ? null : $"Traffic has no call {number}"));
        return server.Traffic.Read(number - 1)[0];
    }

    private static string[] Describe(TrafficRecord call) =>
    [
        $"{call.Method} {call.Target} {call.Status} {Convert.ToHexString(call.Body.Span)}",
        .. call.Headers.Where(header => header.Key is not ("Host" or "Content-Length"))
            .Select(header => $"{header}")
            .Order(),
    ];
}
