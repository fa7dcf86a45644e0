using System.Diagnostics;
using System.Text.Json;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Production;

/// <summary>Tests our own clients against masters with TLS and credentials.</summary>
public sealed class ProductionClientTests
{
    private const string Credential = "demo:hush";
    private const int Terminate = 15;

    private static readonly MockClusterOptions Protected = new()
    {
        Masters = 3,
        Tls = true,
        Credentials = new Dictionary<string, string> { ["ann"] = "x", ["demo"] = "hush" },
        Configure = options => options.KeepingTasksRunning(),
        Speed = 20,
        Timeout = Patience.Max,
    };

    [Fact]
    public async Task The_demo_framework_finds_the_new_leader_and_keeps_its_tasks()
    {
        await using var cluster =
            await MockCluster.StartAsync(Protected with { RequireClientCertificate = true });
        var demo = cluster.StartDemoFramework();
        await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);
        var before = await RunningAsync();

        await cluster.FailOverMasterAsync();

        await SaysAsync(demo, $"at {cluster.MasterUrls[1].Authority}");
        await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);
        Assert.Equal(before, await RunningAsync());

        async Task<string[]> RunningAsync() =>
        [
            .. (await cluster.GetStateAsync()).Tasks
                .Where(task => task.State == TaskState.Running && task.Id.Contains("web-"))
                .Select(task => task.Id).Order(),
        ];
    }

    [Fact]
    public async Task After_a_split_brain_the_demo_framework_switches_to_the_new_leader()
    {
        await using var cluster = await MockCluster.StartAsync(Protected);
        var demo = cluster.StartDemoFramework();
        await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);

        await cluster.ActAsync("fault add master.split-brain");

        // Usually the other masters redirect the framework to the new leader. A call that is in
        // flight during the failover gets a 403 instead.
        await SaysAsync(demo, $"at {cluster.MasterUrls[1].Authority}");
    }

    [Theory]
    [InlineData("auth.expire", "refuses the credential (401)")]
    [InlineData("tls.expire", "has a certificate that has expired")]
    [InlineData("master.bad-redirect", "the redirects do not end")]
    [InlineData("master.no-leader", "503 No leader elected")]
    public async Task The_demo_framework_logs_an_injected_fault_and_recovers_once_it_is_healed(
        string fault, string line)
    {
        await using var cluster = await MockCluster.StartAsync(Protected);
        await cluster.ActAsync($"fault add {fault}");
        await SaysAsync(cluster.StartDemoFramework(), line);

        await cluster.ActAsync("fault heal 1");

        await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);
    }

    [Fact]
    public async Task A_client_reads_its_credential_again_after_a_401()
    {
        await using var cluster = await MockCluster.StartAsync(Protected);
        using var file = new TemporaryFile("demo old");
        using var http = (cluster.Access with { Credential = file.Path }).CreateClient(cluster.Url);
        await File.WriteAllTextAsync(file.Path, "demo hush");

        using var first = await http.GetAsync(new Uri(cluster.Url, "/flags"));
        using var second = await http.GetAsync(new Uri(cluster.Url, "/flags"));

        Assert.Equal((401, 200), ((int)first.StatusCode, (int)second.StatusCode));
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Ctl_heals_a_certificate_fault_only_with_verification_turned_off()
    {
        await using var cluster = await MockCluster.StartAsync(Protected);
        var flags = $"--url {cluster.Url} --ca-file {cluster.CaFile} --credential {Credential}";
        await cluster.ActAsync("fault add tls.expire");

        await CtlAsync(flags, 3, "has expired; if a fault causes this, --insecure", "heal");
        await CtlAsync($"{flags} --insecure", 0, "", "heal");
        await CtlAsync(flags, 0, "");
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Fast)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Ctl_names_each_TLS_file_or_credential_that_it_lacks_for_a_secured_mock()
    {
        await using var cluster =
            await MockCluster.StartAsync(Protected with { RequireClientCertificate = true });
        var address = $"--url {cluster.Url.Authority}";
        var trusting = $"{address} --ca-file {cluster.CaFile}";
        var known = $"{trusting} --cert-file {cluster.Access.CertFile}";

        await CtlAsync(address, 3, "if it speaks TLS, use https://");
        await CtlAsync($"--url {cluster.Url}", 3, "give that authority's file with --ca-file");
        await CtlAsync($"{address} --ca-file no/such", 2, "--ca-file: no/such cannot be read");
        await CtlAsync(trusting, 3, "give one with --cert-file");
        await CtlAsync(known, 1, "needs a credential (401)");
        await CtlAsync($"{known} --credential demo:wrong", 1, "refuses the credential (401)");
        await CtlAsync($"{known} --credential {Credential}", 0, "");
    }

    [Fact]
    public async Task HTTPS_to_a_plain_port_reports_that_the_port_has_no_TLS()
    {
        await using var cluster = await MockCluster.StartAsync();

        var error = await Assert.ThrowsAsync<AccessException>(
            () => MockCluster.ConnectAsync(new($"https://{cluster.Url.Authority}")));

        Assert.Contains("does not speak TLS", error.Message);
    }

    [Fact]
    public async Task A_test_can_connect_to_a_secured_MockCluster_with_its_Access_settings()
    {
        await using var cluster = await MockCluster.StartAsync(Protected);

        await using var remote = await MockCluster.ConnectAsync(
            cluster.MasterUrls[2], new() { Access = cluster.Access });

        Assert.Equal(2, (await remote.GetStateAsync()).Agents.Count);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_launched_framework_process_gets_all_master_URLs_and_the_CA_file()
    {
        await using var cluster = await MockCluster.StartAsync(Protected);

        var framework = cluster.StartFramework("sh", "-c", "echo {masters} $MESOSMOCK_CA_FILE");

        var masters = cluster.MasterUrls.Select(url => $"https://{url.Authority}");
        await SaysAsync(framework, $"{string.Join(',', masters)} {cluster.CaFile}");
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Races)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task The_production_demo_accepts_the_credential_it_names_and_leaves_no_file()
    {
        using var folder = new TemporaryFolder();
        using var mock = Process.Start(new ProcessStartInfo(
            MockProgram.Path, "demo --production --json --port 0 --speed 20 --log-level error")
        {
            WorkingDirectory = folder.Path,
            Environment = { ["TMPDIR"] = folder.Path, ["DOTNET_EnableDiagnostics"] = "0" },
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!; // else it throws
        try
        {
            var told = JsonElement.Parse(await mock.StandardOutput.ReadLineAsync() ?? "");
            var access = new ClientAccess
            {
                CaFile = told.GetProperty("ca_file").GetString(),
                Credential = told.GetProperty("credential_file").GetString(),
            };
            await using var cluster = await MockCluster.ConnectAsync(
                new($"{told.GetProperty("masters")[2]}"), Protected with { Access = access });
            await cluster.Tasks("web-*").ExpectAsync(TaskState.Running, count: 3);
        }
        finally
        {
            _ = NativeTerminal.Kill(mock.Id, Terminate);
            await mock.WaitForExitAsync();
        }

        Assert.Empty(Directory.EnumerateFileSystemEntries(folder.Path));
    }

    private static Task SaysAsync(RunningFramework framework, string text) => Patience.UntilAsync(
        () => Task.FromResult(string.Join('\n', framework.Output) is var all && all.Contains(text)
            ? null
            : $"\"{text}\" is not in: {all}"));

    private static async Task CtlAsync(string flags, int code, string text, string line = "faults")
    {
        var (exitCode, _, errors) = await MockCommand.RunAsync($"ctl {flags} {line}".Split(' '));

        Assert.True(exitCode == code, $"{flags}: {exitCode} {errors}");
        Assert.Contains(text, errors);
        Assert.DoesNotContain('\n', errors.TrimEnd());
    }
}
