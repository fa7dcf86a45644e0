using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using MesosMock.SystemTests.Page;
using MesosMock.Testing;

namespace MesosMock.SystemTests.Bindings;

/// <summary>A shared mock behind nginx, with the block of docs/guides/CONTAINERS.md. A second mock
/// has all other paths, so it gets any request that loses the prefix.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class NginxTests : IAsyncLifetime, IDisposable
{
    private const string Prefix = "/mesos/";

    // The proxy serves the page at this path, too, and does not redirect to a final slash.
    private const string BarePrefix = "/bare";

    // Version 1.29.7 or later, as .ci/install names it.
    private const string NewNginx = "new-nginx";

    private readonly TemporaryFolder _folder =
        new("samples/python/framework.py", "bindings/python/runners/test_shared.py");

    private readonly Stack<IAsyncDisposable> _programs = [];

    [FactWith("nginx", "bash", "setsid", "pytest-3")]
    public async Task A_suite_behind_nginx_fails_only_the_bug_and_leaves_the_other_mock_alone()
    {
        var (url, other) = await StartAsync();
        await other.Control.DoAsync("agents add");
        var journal = await other.Control.ReadAsync("journal");
        await File.WriteAllTextAsync(_folder.PathOf("buggy.py"), SampleBug.ForgetsId.BrokenSource);

        var (_, output, errors) = await Programs.RunAsync(
            new ProcessStartInfo("pytest-3", ["-p", "mesosmock.pytest_plugin", "test_shared.py"])
            {
                WorkingDirectory = _folder.Path,
                Environment =
                {
                    ["SHARED"] = $"{url}",
                    ["PYTHONPATH"] = Path.Combine(Checkout.Root, "bindings", "python"),
                    ["PYTHONDONTWRITEBYTECODE"] = "1",
                },
            },
            timeMax: TimeSpan.FromMinutes(10));

        Assert.True(output.Contains("= 1 failed, 3 passed"), output + errors);
        Assert.Contains("FAILED test_shared.py::test_reconnects[buggy.py]", output);
        Assert.Matches(SampleBug.ForgetsId.Symptom, output);
        Assert.Equal(journal, await other.Control.ReadAsync("journal"));
    }

    [TheoryWith("nginx", "bash", "setsid")]
    [InlineData(null, HttpStatusCode.OK)]
    [InlineData("http://127.0.0.1:1", HttpStatusCode.Forbidden)]
    [InlineData("http://foreign.example", HttpStatusCode.Forbidden)]
    public async Task Behind_nginx_only_the_origin_of_the_own_page_may_act(
        string? foreignOrigin, HttpStatusCode expected)
    {
        var (url, _) = await StartAsync();
        using var http = new HttpClient();
        var origin = foreignOrigin ?? url.GetLeftPart(UriPartial.Authority);
        http.DefaultRequestHeaders.Add("Origin", origin);
        using var action =
            new StringContent("""{"action":"time pause"}""", Encoding.UTF8, "application/json");

        using var answer = await http.PostAsync(new Uri(url, "mesosmock/v1/actions"), action);

        Assert.Equal(expected, answer.StatusCode);
    }

    [TheoryWith("nginx", NewNginx, "bash", "setsid")]
    [InlineData("nginx")]
    [InlineData(NewNginx)]
    public async Task Nginx_passes_the_largest_call_that_the_mock_takes(string program)
    {
        var (url, _) = await StartAsync(program);
        using var http = new HttpClient();
        var body = new byte[new MasterServerOptions().BodyBytesMax];
        Array.Fill(body, (byte)' ');
        """{"type":"GET_VERSION"}"""u8.CopyTo(body);
        using var call = new ByteArrayContent(body);
        call.Headers.ContentType = new("application/json");

        using var answer = await http.PostAsync(new Uri(url, "api/v1"), call);

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [TheoryWith("nginx", NewNginx, "bash", "setsid")]
    [InlineData("nginx")]
    [InlineData(NewNginx)]
    public async Task Behind_nginx_a_test_cannot_lock_itself_out(string program)
    {
        var (url, _) = await StartAsync(program);
        await using var mock = await MockCluster.ConnectAsync(url);
        await mock.ActAsync("time pause");

        var refusal = await Assert.ThrowsAnyAsync<Exception>(
            () => mock.ActAsync("fault add conn.refused"));

        Assert.Contains("would lock the test out", refusal.Message);
    }

    [TheoryWith("nginx", NewNginx, "bash", "setsid")]
    [InlineData("nginx")]
    [InlineData(NewNginx)]
    public async Task The_OpenAPI_document_and_the_redirect_to_the_page_keep_the_prefix(
        string program)
    {
        var (url, _) = await StartAsync(program);
        using var http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
        var document = new Uri(url, "mesosmock/v1/openapi.json");

        var servers = JsonNode.Parse(await http.GetStringAsync(document))!["servers"]!.AsArray();
        using var redirect = await http.GetAsync(new Uri(url, Prefix.TrimEnd('/')));

        Assert.Equal(
            [$"{url}mesosmock/v1", $"{url}mesosmock/v1"],
            servers.Select(server => $"{new Uri(document, $"{server!["url"]}")}"));
        Assert.Equal(Prefix, redirect.Headers.Location?.OriginalString);
    }

    [BrowserFact("nginx", "bash", "setsid")]
    public async Task The_web_page_keeps_a_prefix_without_a_final_slash()
    {
        var (url, _) = await StartAsync();

        await BrowserTests.RunAsync("proxying.mjs", ("SHARED", $"{new Uri(url, BarePrefix)}"));
    }

    [BrowserFact("nginx", "bash", "setsid")]
    public async Task The_buttons_of_the_web_page_work_behind_nginx()
    {
        var (url, _) = await StartAsync();

        await BrowserTests.RunAsync("proxying.mjs", ("SHARED", $"{url}"));
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var program in _programs)
        {
            await program.DisposeAsync();
        }
    }

    public void Dispose() => _folder.Dispose();

    private static int FindFreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    /// <returns>The shared mock's address at the proxy, and the second mock.</returns>
    private async Task<(Uri Url, MockProcess Other)> StartAsync(string program = "nginx")
    {
        var configuration = Path.Combine(Checkout.Root, "bindings", "stated.toml");
        var shared = await MockProcess.StartAsync("--like-mesos", "--config", configuration);
        _programs.Push(shared);
        var other = await MockProcess.StartAsync();
        _programs.Push(other);

        var recipe = Pages.Blocks.Single(block => block.OtherTest == nameof(NginxTests)).Text
            .ReplaceOnce(":5050", $":{shared.Port}");
        var port = FindFreePort();
        await File.WriteAllTextAsync(_folder.PathOf("nginx.conf"), $$"""
            daemon off;
            user root; # Only root heeds it. The default needs the group nobody, which Debian lacks.
            master_process off;
            pid nginx.pid;
            events {}
            http {
                access_log off;
                client_body_temp_path body;
                proxy_temp_path proxy;
                fastcgi_temp_path fastcgi;
                scgi_temp_path scgi;
                uwsgi_temp_path uwsgi;
                server {
                    listen 127.0.0.1:{{port}};
                    location / { proxy_pass http://127.0.0.1:{{other.Port}}; }
                    {{recipe}}
                    {{recipe.Replace(Prefix, $"{BarePrefix}/")}}
                    {{recipe.Replace(Prefix, $"= {BarePrefix}")}}
                }
            }
            """);
        var nginx = new BackgroundProgram(
            [program, "-p", _folder.Path, "-c", "nginx.conf", "-e", "stderr"], _folder.Path);
        _programs.Push(nginx);

        // nginx writes the file once it listens.
        await Patience.UntilAsync(() => Task.FromResult(
            File.Exists(_folder.PathOf("nginx.pid")) ? null : $"no nginx:\n{nginx.Output}"));
        return (new Uri($"http://127.0.0.1:{port}{Prefix}"), other);
    }
}
