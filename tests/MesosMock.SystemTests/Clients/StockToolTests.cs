using System.Diagnostics;
using MesosMock.EndToEndTests.Production;

namespace MesosMock.SystemTests.Clients;

/// <summary>How curl and promtool work with the mock.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class StockToolTests
{
    private const string Subscribe =
        """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"curl"}}}""";

    [FactWith("promtool")]
    public async Task The_metrics_pass_promtool()
    {
        await using var master = await OwnMaster.StartAsync();
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        var response = await RawConnection.AskAsync(master.Port, "GET", "/metrics");

        var (exitCode, output, errors) = await Programs.RunAsync(
            new("promtool", ["check", "metrics"]), response.Body);

        Assert.Equal((0, "", ""), (exitCode, output, errors));
    }

    [FactWith("curl")]
    [Trait("Fact", "P-077")]
    public async Task With_the_Mesos_cipher_list_the_mock_refuses_a_client_that_insists_on_ECDHE()
    {
        using var folder = new TemporaryFolder();
        var authority = Path.Combine(folder.Path, "ca.pem");
        await using var master = await TlsMaster.StartAsync(
            new() { Ciphers = TlsCiphers.OfMesos, AuthorityFile = authority });
        async Task<int> CurlAsync(string ciphers) => (await Programs.RunAsync(new ProcessStartInfo(
            "curl",
            ["--noproxy", "*", "--fail", "--cacert", authority, "--ciphers", ciphers,
                $"https://127.0.0.1:{master.Port}/health"]))).ExitCode;

        Assert.Equal(0, await CurlAsync("AES128-SHA"));
        Assert.NotEqual(0, await CurlAsync("ECDHE"));
        await master.WarnsAsync("no cipher in common");
    }

    [FactWith("sh", "curl")]
    public async Task A_scenario_passes_the_connection_settings_of_its_mock_to_its_programs()
    {
        using var scenario = new TemporaryFile("""
            timeout = "60s"
            [cluster]
            tls.enabled = true
            master = { count = 2, credentials = "credentials" }
            [[step]]
            wait = "count(agent(*)) == 9"
            """);
        File.WriteAllText(Path.Combine(scenario.Path, "..", "credentials"), "ann x\n");

        var (code, output, errors) = await MockProcess.RunAsync(
            "scenario", "run", scenario.Path, "--", "sh", "-c",
            $"{MockProgram.Path} ctl --credential ann:x agents add 7; exec curl -sN "
                + "--cacert {ca_file} -u ann:x -H 'Content-Type: application/json' "
                + $"-d '{Subscribe}' {{url}}/api/v1/scheduler");

        Assert.True(code == 0, output + errors);
    }
}
