using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Production;

/// <summary>Which clients can complete a TLS handshake with a master.</summary>
public sealed class TlsTests
{
    private const SslProtocols Old = SslProtocols.Tls12;
    private const SslProtocols New = SslProtocols.Tls13;

    [Theory]
    [Trait("Fact", "P-070")]
    [InlineData("localhost")]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    [InlineData("master.example")]
    [InlineData("mock")]
    public async Task The_master_port_serves_HTTP_1_1_over_TLS_under_each_of_its_host_names(
        string host)
    {
        await using var master = await TlsMaster.StartAsync(configure: options => options with
        {
            ControlHosts = ["mock"],
            Cluster = options.Cluster with { Hostname = "master.example" },
        });
        var client = master.Client(host);
        client.ApplicationProtocols = [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11];
        using var connection = new RawConnection(master.Port);

        var tls = await connection.StartTlsAsync(client);
        connection.Send("GET", "/health", "");

        Assert.NotEqual(SslApplicationProtocol.Http2, tls.NegotiatedApplicationProtocol);
        Assert.StartsWith("HTTP/1.1 200", (await connection.ReadResponseAsync()).Head);
    }

    [Fact]
    [Trait("Fact", "P-070, P-073")]
    public async Task With_TLS_an_offer_URL_has_the_http_scheme_although_its_agent_speaks_TLS()
    {
        await using var master = await TlsMaster.StartAsync(configure: options =>
            options with { Cluster = options.Cluster with { AgentPort = 0 } });
        using var framework = await Subscriber.SubscribeAsync(
            master.Port, await master.ConnectAsync());
        JsonElement offers;
        while (!(await framework.ReadEventAsync()).TryGetProperty("offers", out offers))
        {
        }

        var url = offers.GetProperty("offers")[0].GetProperty("url");
        var address = url.GetProperty("address");
        var port = address.GetProperty("port").GetInt32();

        Assert.Equal("http", url.GetProperty("scheme").GetString());
        Assert.Equal(
            200, await TlsMaster.AskAsync(port, master.Client($"{address.GetProperty("ip")}")));
        Assert.Equal(
            200,
            await TlsMaster.AskAsync(port, master.Client($"{address.GetProperty("hostname")}")));
    }

    [Fact]
    public async Task With_TLS_the_OpenAPI_document_of_the_control_API_has_an_https_URL()
    {
        await using var master = await TlsMaster.StartAsync();

        var response = await master.AskAsync("GET", "/mesosmock/v1/openapi.json");

        Assert.Contains("\"url\": \"https://localhost/mesosmock/v1\"", response.Body);
    }

    [Fact]
    [Trait("Fact", "P-071")]
    public async Task Plain_HTTP_to_a_TLS_port_gets_no_response_and_is_logged_once()
    {
        await using var master = await TlsMaster.StartAsync();

        for (var i = 0; i < 3; i++)
        {
            using var plain = new RawConnection(master.Port);
            plain.Send("GET", "/health", "");
            Assert.Equal("", await plain.ReadToEndAsync());
        }

        Assert.Contains("let it use https://", Assert.Single(master.Warnings));
    }

    [Fact]
    [Trait("Fact", "P-072")]
    public async Task With_downgrade_one_port_serves_both_HTTP_and_HTTPS()
    {
        await using var master = await TlsMaster.StartAsync(new() { SupportsDowngrade = true });

        Assert.Equal(200, (await RawConnection.AskAsync(master.Port, "GET", "/health")).Status);
        Assert.Equal(200, await TlsMaster.AskAsync(master.Port, master.Client()));
    }

    [Theory]
    [InlineData("")]
    [InlineData("\u0016\u0003\u0001")]
    public async Task A_stalled_TLS_handshake_blocks_neither_other_clients_nor_shutdown(string said)
    {
        await using var master = await TlsMaster.StartAsync();
        using var silent = new RawConnection(master.Port);
        silent.Send(said);

        Assert.Equal(200, await TlsMaster.AskAsync(master.Port, master.Client()));
        await master.Server.StopAsync();

        Assert.Equal("", await silent.ReadToEndAsync());
        Assert.Empty(master.Warnings);
    }

    [Fact]
    public async Task A_malformed_TLS_handshake_closes_only_its_own_connection()
    {
        await using var master = await TlsMaster.StartAsync();
        using var broken = new RawConnection(master.Port);

        broken.Send("\u0016\u0003\u0001\u0000\u0008nonsense");
        await broken.ReadToEndAsync();

        await master.WarnsAsync("TLS with a client");
        Assert.StartsWith("TLS with a client at 127.0.0.1", Assert.Single(master.Warnings));
        Assert.Equal(200, await TlsMaster.AskAsync(master.Port, master.Client()));
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Our_own_clients_can_connect_to_a_mock_that_uses_the_Mesos_cipher_list()
    {
        await using var master = await TlsMaster.StartAsync(new() { Ciphers = TlsCiphers.OfMesos });
        using var authority = new TemporaryFile(master.Server.Authority!);

        var (exitCode, _, errors) = await MockCommand.RunAsync(
            "ctl", "--port", $"{master.Port}", "--ca-file", authority.Path, "fault", "list");

        Assert.Equal((0, ""), (exitCode, errors));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("zk://ann:sesame@127.0.0.1:{0}/mesos")]
    [InlineData("http://ann:sesame@127.0.0.1:{0}")]
    public async Task A_password_in_a_URL_does_not_appear_in_the_error_messages_of_ctl(string url)
    {
        await using var master = await TlsMaster.StartAsync();

        var (_, _, errors) = await MockCommand.RunAsync(
            "ctl", "--url", url.Replace("{0}", $"{master.Port}"), "state");

        Assert.Contains($"://127.0.0.1:{master.Port}", errors);
        Assert.DoesNotContain("sesame", errors);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Races)]
    public async Task A_scenario_reports_why_its_framework_could_not_connect()
    {
        using var scenario = new TemporaryFile("""
            [cluster.tls]
            enabled = true
            [[step]]
            do = "master failover"
            """);

        var (exitCode, output, _) = await MockProcess.RunAsync(
            "scenario", "run", scenario.Path, "--", MockProgram.Path, "ctl", "--url",
            "http://{address}", "state");

        Assert.Equal(3, exitCode);
        Assert.Contains("it does not speak TLS", output);
    }

    [Fact]
    public async Task A_certificate_expiry_fault_can_be_healed_over_an_open_connection()
    {
        await using var master = await TlsMaster.StartAsync();
        using var open = await master.ConnectAsync();

        await ActAsync("fault add tls.expire");
        var refusal = await Assert.ThrowsAsync<AuthenticationException>(
            () => TlsMaster.AskAsync(master.Port, master.Client()));
        await ActAsync("fault heal 1");

        Assert.Contains("NotTimeValid", refusal.Message);
        Assert.Equal(200, await TlsMaster.AskAsync(master.Port, master.Client()));

        async Task ActAsync(string line)
        {
            open.Send(
                "POST", "/mesosmock/v1/actions", $$"""{"action":"{{line}}"}""", Subscriber.Json);
            Assert.Equal(200, (await open.ReadResponseAsync()).Status);
        }
    }

    [LinuxTheory(Linux.Tls)]
    [Trait("Fact", "P-077")]
    [InlineData(false, Old | New, Old)]
    [InlineData(true, Old | New, New)]
    [InlineData(false, New, SslProtocols.None)]
    public async Task TLS_1_3_is_available_only_if_it_is_enabled_in_the_settings(
        bool isOn, SslProtocols offered, SslProtocols expected)
    {
        await using var master = await TlsMaster.StartAsync(new() { IsTls13Enabled = isOn });
        var client = master.Client();
        client.EnabledSslProtocols = offered;
        using var connection = new RawConnection(master.Port);

        var handshake = connection.StartTlsAsync(client);

        if (expected == SslProtocols.None)
        {
            await Assert.ThrowsAsync<AuthenticationException>(() => handshake);
            await master.WarnsAsync("enable_tls_v1_3");
            return;
        }

        Assert.Equal(expected, (await handshake).SslProtocol);
    }

    [Fact]
    [Trait("Fact", "P-069")]
    public async Task A_user_supplied_TLS_certificate_is_served_and_no_CA_file_is_written()
    {
        using var folder = new TemporaryFolder();
        var authority = CertificateAuthority.Create();
        var own = Issue(authority, "own.example", isForServer: true);
        await using var master = await TlsMaster.StartAsync(new()
        {
            Certificate = CertificateAuthority.Export(own),
            AuthorityFile = Path.Combine(folder.Path, "ca.pem"),
        });
        var client =
            TlsMaster.Trusting(authority.Certificate.ExportCertificatePem(), "own.example");

        Assert.Equal(200, await TlsMaster.AskAsync(master.Port, client));
        Assert.Null(master.Server.Authority);
        Assert.Empty(Directory.GetFiles(folder.Path));
    }

    [Fact]
    [Trait("Fact", "P-074")]
    public async Task With_mutual_TLS_a_client_needs_the_client_certificate_that_the_mock_wrote()
    {
        using var folder = new TemporaryFolder();
        await using var master = await TlsMaster.StartAsync(new()
        {
            RequiresClientCertificate = true,
            AuthorityFile = Path.Combine(folder.Path, "mesosmock-ca.pem"),
        });
        var file = Path.Combine(folder.Path, "mesosmock-client.pem");

        Assert.Equal(200, await AskWithAsync(master, X509Certificate2.CreateFromPemFile(file)));
        Assert.Null(await TlsMaster.AskAsync(master.Port, master.Client()));
        Assert.Null(await AskWithAsync(master, Issue(CertificateAuthority.Create(), "localhost")));
        await master.WarnsAsync($"no client certificate; let it use {file}");
        await master.WarnsAsync("unknown authority");
    }

    [Theory]
    [Trait("Fact", "P-074, P-076")]
    [InlineData(null, true, false, 200)]
    [InlineData("elsewhere.example", true, false, null)]
    [InlineData("elsewhere.example", false, false, 200)]
    [InlineData("127.0.0.1", true, false, null)]
    [InlineData("127.0.0.1", true, true, 200)]
    public async Task With_host_verification_on_a_client_certificate_must_name_the_client_host(
        string? name, bool verifiesName, bool verifiesAddress, int? expected)
    {
        var authority = CertificateAuthority.Create();
        await using var master = await TlsMaster.StartAsync(new()
        {
            RequiresClientCertificate = true,
            ClientAuthorities = authority.Certificate.ExportCertificatePem(),
            VerifiesClientName = verifiesName,
            VerifiesClientAddress = verifiesAddress,
        });
        name ??= (await Dns.GetHostEntryAsync(IPAddress.Loopback)).HostName;

        Assert.Equal(expected, await AskWithAsync(master, Issue(authority, name)));
    }

    [Fact]
    [Trait("Fact", "P-075")]
    public async Task A_client_with_a_TLS_certificate_still_needs_HTTP_credentials()
    {
        var authority = CertificateAuthority.Create();
        await using var master = await TlsMaster.StartAsync(
            new()
            {
                RequiresClientCertificate = true,
                ClientAuthorities = authority.Certificate.ExportCertificatePem(),
                VerifiesClientName = false,
            },
            options => options with
            {
                Authentication = new()
                {
                    AuthenticatesReadOnly = true,
                    Credentials = [new("reader", "secret")],
                },
            });
        using var connection = new RawConnection(master.Port);
        await connection.StartTlsAsync(ClientWith(master, Issue(authority, "reader")));

        connection.Send("GET", "/state", "");

        Assert.Equal(401, (await connection.ReadResponseAsync()).Status);
    }

    private static X509Certificate2 Issue(
        CertificateAuthority authority, string host, bool isForServer = false)
    {
        using var key = CertificateAuthority.CreateKey(isRsa: false);
        return authority.Issue(
            key,
            isForServer ? CertificateAuthority.ForServers : CertificateAuthority.ForClients,
            CertificateAuthority.Name([host]),
            Validity.Of(CertificateFlaw.None));
    }

    private static SslClientAuthenticationOptions ClientWith(
        TlsMaster master, X509Certificate2 certificate)
    {
        var client = master.Client();
        client.ClientCertificateContext =
            SslStreamCertificateContext.Create(certificate, null, offline: true);
        return client;
    }

    private static Task<int?> AskWithAsync(TlsMaster master, X509Certificate2 certificate) =>
        TlsMaster.AskAsync(master.Port, ClientWith(master, certificate));
}
