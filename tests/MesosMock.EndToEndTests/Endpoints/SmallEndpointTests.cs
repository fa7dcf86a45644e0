using System.Text.Json;

namespace MesosMock.EndToEndTests.Endpoints;

/// <summary>Tests the endpoints that a master serves without reading its cluster's state.</summary>
public sealed class SmallEndpointTests(RunningMaster master) : IClassFixture<RunningMaster>
{
    private const string NotFound = "404 Not Found.";

    [Theory]
    [Trait("Fact", "E-001, E-003")]
    [InlineData("/flags")]
    [InlineData("/master/flags")]
    [InlineData("/flags/")]
    [InlineData("/master/flags/anything?unknown=key")]
    public async Task Every_spelling_of_the_flags_endpoint_path_gives_the_same_response(string path)
    {
        var expected = await AskAsync("GET", "/flags");

        var response = await AskAsync("GET", path);

        Assert.Equal(200, response.Status);
        Assert.Equal(expected.Body, response.Body);
    }

    [Theory]
    [Trait("Fact", "E-002, E-004, E-005")]
    [InlineData("/master/state.json")]
    [InlineData("/state.json")]
    [InlineData("/master/version")]
    [InlineData("/flags/../flags")]
    [InlineData("/flagsx")]
    [InlineData("/metrics/nothing")]
    public async Task Paths_that_a_master_does_not_have_are_404(string path)
    {
        var response = await AskAsync("GET", path);

        Assert.Equal(404, response.Status);
        Assert.Equal(NotFound, response.Body);
    }

    [Theory]
    [InlineData("/flags?jsonp=%zz")]
    [InlineData("/flags?a=%4")]
    public async Task A_query_with_a_broken_escape_is_400(string path) =>
        Assert.Equal(400, (await AskAsync("GET", path)).Status);

    [Theory]
    [Trait("Fact", "E-014, E-015, E-016")]
    [InlineData("/version?jsonp=cb", "text/javascript", "cb({", "})")]
    [InlineData("/version?jsonp=a.b%5B0%5D", "text/javascript", "a.b[0]({", "})")]
    [InlineData("/version?jsonp=", "text/javascript", "({", "})")]
    [InlineData("/version?jsonp=a;jsonp=b", "text/javascript", "b({", "})")]
    [InlineData("/version?callback=cb", "application/json", "{", "}")]
    public async Task The_jsonp_parameter_wraps_the_response_in_a_callback(
        string path, string type, string start, string end)
    {
        var response = await AskAsync("GET", path, "Accept: text/html");

        Assert.Equal(type, response.Header("Content-Type"));
        Assert.StartsWith(start, response.Body, StringComparison.Ordinal);
        Assert.EndsWith(end, response.Body, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Fact", "E-008, E-009, E-010, E-011, E-012")]
    [InlineData("GET", "/master/teardown", "POST")]
    [InlineData("GET", "/reserve", "POST")]
    [InlineData("PUT", "/destroy-volumes", "POST")]
    [InlineData("GET", "/machine/down", "POST")]
    [InlineData("PUT", "/master/maintenance/schedule", "GET, POST")]
    [InlineData("POST", "/master/maintenance/status", "GET")]
    [InlineData("PUT", "/master/quota", "GET, POST, DELETE")]
    [InlineData("POST", "/master/weights", "GET, PUT")]
    public async Task A_disallowed_method_gets_the_list_of_allowed_methods(
        string method, string path, string allowed)
    {
        var response = await AskAsync(method, path);

        Assert.Equal(405, response.Status);
        Assert.Equal(allowed, response.Header("Allow"));
        Assert.Equal(
            $"405 Method Not Allowed. Expecting one of {{ '{allowed.Replace(", ", "', '")}' }}, "
                + $"but received '{method}'.",
            response.Body);
    }

    [Fact]
    [Trait("Fact", "E-017")]
    public async Task Long_responses_are_compressed_if_the_client_accepts_it()
    {
        var response = await AskAsync("GET", "/flags", "Accept-Encoding: gzip");
        var small = await AskAsync("GET", "/version", "Accept-Encoding: gzip");

        Assert.Equal("gzip", response.Header("Content-Encoding"));
        Assert.Null(small.Header("Content-Encoding"));
    }

    [Theory]
    [Trait("Fact", "E-023")]
    [InlineData("GET")]
    [InlineData("DELETE")]
    public async Task The_health_endpoint_returns_200_with_an_empty_body(string method)
    {
        var response = await AskAsync(method, "/health");

        Assert.Equal(200, response.Status);
        Assert.Equal("0", response.Header("Content-Length"));
    }

    [Fact]
    [Trait("Fact", "E-024, E-025")]
    public async Task The_redirect_endpoint_points_to_the_leader_with_a_URL_that_has_no_scheme()
    {
        var response = await AskAsync("GET", "/master/redirect");
        var longer = await AskAsync("GET", "/redirect/foo");

        Assert.Equal(307, response.Status);
        Assert.Equal($"//localhost:{master.Port}", response.Header("Location"));
        Assert.Equal(404, longer.Status);
    }

    [Theory]
    [Trait("Fact", "E-013, E-026, E-027")]
    [InlineData("GET")]
    [InlineData("POST")]
    public async Task The_flags_endpoint_maps_names_to_strings(string method)
    {
        var response = await AskAsync(method, "/flags");

        using var document = JsonDocument.Parse(response.Body);
        var flags = document.RootElement.GetProperty("flags");
        Assert.All(
            flags.EnumerateObject(),
            flag => Assert.Equal(JsonValueKind.String, flag.Value.ValueKind));
        Assert.Equal("15secs", flags.GetProperty("agent_ping_timeout").GetString());
        Assert.Equal("50", flags.GetProperty("max_completed_frameworks").GetString());
        Assert.Equal("1secs", flags.GetProperty("allocation_interval").GetString());
        Assert.Equal($"{master.Port}", flags.GetProperty("port").GetString());
        Assert.False(flags.TryGetProperty("external_log_file", out _));
    }

    [Fact]
    [Trait("Fact", "E-028")]
    public async Task The_version_endpoint_returns_its_four_JSON_keys_in_order()
    {
        var response = await AskAsync("GET", "/version");

        Assert.Equal(
            "{\"build_date\":\"2024-03-01 10:00:00\",\"build_time\":1709287200.0,"
                + "\"build_user\":\"mesosmock\",\"version\":\"1.11.0\"}",
            response.Body);
    }

    [Fact]
    [Trait("Fact", "E-029")]
    public async Task System_stats_report_the_load_CPUs_and_memory_of_the_host()
    {
        var response = await AskAsync("GET", "/system/stats.json");

        using var document = JsonDocument.Parse(response.Body);
        string[] names =
        [
            "avg_load_15min", "avg_load_1min", "avg_load_5min", "cpus_total", "mem_free_bytes",
            "mem_total_bytes",
        ];
        var seen = document.RootElement.EnumerateObject().Select(pair => pair.Name).ToArray();
        Assert.Equal(OperatingSystem.IsLinux() ? names : ["cpus_total"], seen);
        Assert.DoesNotContain("cpus_total\":0", response.Body, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Fact", "E-031")]
    [InlineData("level=1", "Expecting 'duration=value' in query.\n")]
    [InlineData("duration=1secs", "Expecting 'level=value' in query.\n")]
    [InlineData("level=-1&duration=1secs", "Invalid level '-1'.\n")]
    [InlineData("level=x&duration=1secs", "Failed to convert 'x' to number.\n")]
    [InlineData(
        "level=1&duration=1s",
        "Unknown duration unit 's'; supported units are 'ns', 'us', 'ms', 'secs', 'mins', 'hrs', "
        + "'days', and 'weeks'.\n")]
    [InlineData("level=1&duration=secs", "Failed to convert '' to number.\n")]
    [InlineData("level=1&duration=10", "Invalid duration '10'.\n")]
    public async Task An_invalid_logging_level_gets_400(string query, string text)
    {
        var response = await AskAsync("GET", $"/logging/toggle?{query}");

        Assert.Equal((400, text), (response.Status, response.Body));
    }

    [Fact]
    [Trait("Fact", "E-030")]
    public async Task The_logging_level_can_be_changed_temporarily()
    {
        await using var own = await OwnMaster.StartAsync();
        using var connection = new RawConnection(own.Port);

        connection.Send("GET", "/logging/toggle", "");
        var before = await connection.ReadResponseAsync();
        connection.Send("GET", "/logging/toggle?level=2&duration=1hrs", "");
        var set = await connection.ReadResponseAsync();
        connection.Send("GET", "/logging/toggle", "");
        var after = await connection.ReadResponseAsync();

        Assert.Equal(("0\n", "2\n"), (before.Body, after.Body));
        Assert.Equal((200, ""), (set.Status, set.Body));
        Assert.Equal("text/plain; charset=utf-8", before.Header("Content-Type"));
    }

    [Fact]
    public async Task The_root_page_loads_no_external_resources()
    {
        var response = await AskAsync("GET", "/");

        Assert.Equal("text/html; charset=utf-8", response.Header("Content-Type"));
        Assert.Contains("This is a mock", response.Body, StringComparison.Ordinal);
        Assert.Contains("<li><b>2</b>agents</li>", response.Body, StringComparison.Ordinal);
        Assert.DoesNotContain("src=", response.Body, StringComparison.Ordinal);
        Assert.DoesNotContain("https:", response.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_root_page_has_no_dead_links()
    {
        var response = await AskAsync("GET", "/");

        var links = response.Body.Split("<a href=\"")[1..].Select(text => text.Split('"')[0]);
        Assert.Contains("./master/state", links);
        foreach (var link in links.Select(relative => relative.TrimStart('.')))
        {
            // Accept 400, since some endpoints need a parameter.
            var status = (await AskAsync("GET", link)).Status;
            Assert.True(status is 200 or 307 or 400, $"{link}: {status}");
        }
    }

    [Fact]
    public async Task The_help_endpoint_lists_exactly_the_existing_endpoints()
    {
        var all = await AskAsync("GET", "/help?format=json");
        var one = await AskAsync("GET", "/help/master/flags", "User-Agent: curl/8");
        var page = await AskAsync("GET", "/help/master");
        var none = await AskAsync("GET", "/help/nobody/nothing");

        using var document = JsonDocument.Parse(all.Body);
        string[] paths =
        [
            .. from process in document.RootElement.GetProperty("processes").EnumerateArray()
               from endpoint in process.GetProperty("endpoints").EnumerateArray()
               select $"/{process.GetProperty("id")}{endpoint.GetProperty("name")}",
        ];
        Assert.Contains("/master/state", paths);
        foreach (var path in paths)
        {
            // Accept 400 and 405, since some endpoints need a parameter, and some a POST.
            var status = (await AskAsync("GET", path)).Status;
            Assert.True(status is 200 or 307 or 400 or 405, $"{path}: {status}");
        }

        Assert.Equal("text/x-markdown", one.Header("Content-Type"));
        Assert.Contains("/master/flags\n", one.Body, StringComparison.Ordinal);
        Assert.StartsWith("<!DOCTYPE html>", page.Body, StringComparison.Ordinal);
        Assert.Equal(
            (400, "No help available for '/nobody/nothing'.\n"), (none.Status, none.Body));
    }

    private Task<RawResponse> AskAsync(string method, string path, params string[] headers) =>
        RawConnection.AskAsync(master.Port, method, path, "", headers);
}
