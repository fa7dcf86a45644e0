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
    public async Task Curl_repeats_a_request(
        string method, string target, string body, string header)
    {
        var options = new MasterServerOptions { Address = IPAddress.Loopback, Port = 0 };
        await using var server =
            await MasterServer.StartAsync(options, NullLoggerFactory.Instance, TimeProvider.System);
        server.Traffic.Watch();
        using var connection = new RawConnection(server.EndPoint.Port);
        connection.Send(method, target, body, header, "User-Agent: mine", "Accept: a/b");
        var first = await AwaitCallAsync(server, number: 1);

        var command = CurlCommand.Of(first, $"http://{server.EndPoint}");
        var start = new ProcessStartInfo("sh") { Environment = { ["no_proxy"] = "*" } };
        var (code, _, errors) = await Programs.RunAsync(start, command);

        Assert.True(code == 0, errors);
        Assert.Equal(Describe(first), Describe(await AwaitCallAsync(server, number: 2)));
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
