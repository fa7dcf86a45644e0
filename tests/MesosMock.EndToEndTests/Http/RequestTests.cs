using System.Text;

namespace MesosMock.EndToEndTests.Http;

/// <summary>
/// What the endpoints of schedulers and of operators check on the wire, in which order, and in
/// which words they refuse.
/// </summary>
public sealed class RequestTests(RunningMaster master) : IClassFixture<RunningMaster>
{
    private const string Scheduler = Subscriber.Path;
    private const string Operator = "/api/v1";
    private const string Json = Subscriber.Json;
    private const string Protobuf = Subscriber.Protobuf;
    private const string Unsubscribable = """{"type":"SUBSCRIBE"}""";
    private const string NoSubscribe =
        "Failed to validate scheduler::Call: Expecting 'subscribe' to be present";

    private const string Health = """{"type":"GET_HEALTH"}""";
    private const string Healthy = """{"type":"GET_HEALTH","get_health":{"healthy":true}}""";

    private const string Valid =
        """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"n"}}}""";

    [Theory]
    [Trait("Fact", "S-001, S-002, S-032, O-003")]
    [InlineData(Scheduler, "GET")]
    [InlineData(Scheduler, "PUT")]
    [InlineData(Scheduler, "DELETE")]
    [InlineData(Operator, "GET")]
    [InlineData(Operator, "PUT")]
    public async Task A_v1_API_request_that_is_not_a_POST_gets_a_405_that_names_its_method(
        string path, string method)
    {
        var response = await AskAsync(method, path, "", "Content-Type: text/plain");

        AssertIs(
            response,
            405,
            $"405 Method Not Allowed. Expecting one of {{ 'POST' }}, but received '{method}'.");
        Assert.Equal("POST", response.Header("Allow"));
    }

    [Fact]
    public async Task Requests_without_a_Host_header_are_answered_one_after_the_other()
    {
        using var connection = new RawConnection(master.Port);
        var call = $"POST {Operator} HTTP/1.1\r\n{Json}\r\nContent-Length: {Health.Length}\r\n\r\n";

        connection.Send($"GET /health HTTP/1.1\r\n\r\n{call}{Health}{call[..9]}");
        var (first, second) =
            (await connection.ReadResponseAsync(), await connection.ReadResponseAsync());
        connection.Send(call[9..] + Health);
        var third = await connection.ReadResponseAsync();

        Assert.Equal((200, Healthy, Healthy), (first.Status, second.Body, third.Body));
    }

    [Theory]
    [Trait("Fact", "S-003, S-004")]
    [InlineData("/api/v1/scheduler")]
    [InlineData("/master/api/v1/scheduler")]
    [InlineData("/api/v1/scheduler/")]
    [InlineData("/api/v1/scheduler/whatever")]
    public async Task Every_spelling_of_the_scheduler_API_path_reaches_that_endpoint(string path) =>
        AssertIs(await AskAsync("POST", path, Unsubscribable, Json), 400, NoSubscribe);

    [Theory]
    [Trait("Fact", "O-001, O-002, O-026")]
    [InlineData("/api/v1")]
    [InlineData("/master/api/v1")]
    [InlineData("/api/v1/")]
    [InlineData("/api/v1/operator")]
    [InlineData("/master/api/v1/operator")]
    [InlineData("/api/v1?jsonp=callback")]
    [InlineData("/%6daster/api/v1")]
    public async Task Every_spelling_of_the_operator_API_path_reaches_that_endpoint(string path)
    {
        var response = await AskAsync("POST", path, Health, Json);

        AssertIs(response, 200, Healthy);
        Assert.Equal("application/json", response.Header("Content-Type"));
    }

    [Theory]
    [InlineData("/nowhere")]
    [InlineData("/api/v1/../v1/scheduler")]
    [InlineData("/%61pi/v1")]
    [InlineData("/master/api/%761")]
    [InlineData("/master%2Fapi/v1")]
    public async Task An_unknown_path_gets_404(string path) =>
        AssertIs(await AskAsync("POST", path, Unsubscribable, Json), 404, "404 Not Found.");

    [Theory]
    [Trait("Fact", "S-005, O-004")]
    [InlineData(Scheduler)]
    [InlineData(Operator)]
    public async Task A_request_without_content_type_is_400(string path) => AssertIs(
        await AskAsync("POST", path, Unsubscribable),
        400,
        "Expecting 'Content-Type' to be present");

    [Theory]
    [Trait("Fact", "S-006, S-007, S-008, S-009, O-005, O-006")]
    [InlineData(Scheduler, "text/plain")]
    [InlineData(Scheduler, "application/json; charset=utf-8")]
    [InlineData(Scheduler, "Application/JSON")]
    [InlineData(Scheduler, "application/recordio")]
    [InlineData(Operator, "text/plain")]
    [InlineData(Operator, "application/json; charset=utf-8")]
    [InlineData(Operator, "Application/JSON")]
    [InlineData(Operator, "application/x-www-form-urlencoded")]
    public async Task A_v1_API_call_gets_415_unless_its_content_type_matches_exactly(
        string path, string contentType) =>
        AssertIs(
            await AskAsync(
                "POST",
                path,
                Unsubscribable,
                $"Content-Type: {contentType}",
                "Message-Content-Type: application/json"),
            415,
            "Expecting 'Content-Type' of application/json or application/x-protobuf");

    [Theory]
    [Trait("Fact", "S-010, S-011, S-013, S-031, S-042")]
    [Trait("Fact", "O-007, O-009, O-010, O-011, O-012, O-015, O-020, O-021")]
    [InlineData(
        Scheduler, "bar", "Failed to parse body into JSON: syntax error at line 1 near: bar")]
    [InlineData(Scheduler, "", "Failed to parse body into JSON: syntax error at line 1 near: ")]
    [InlineData(
        Scheduler, "[]", "Failed to convert JSON into Call protobuf: Expecting a JSON object")]
    [InlineData(
        Operator, "bar", "Failed to parse body into JSON: syntax error at line 1 near: bar")]
    [InlineData(Operator, "", "Failed to parse body into JSON: syntax error at line 1 near: ")]
    [InlineData(
        Operator, "{}", "Failed to validate master::Call: Expecting 'type' to be present")]
    [InlineData(
        Operator,
        """{"type":"NO_SUCH_CALL"}""",
        "Failed to validate master::Call: Expecting 'type' to be present")]
    [InlineData(
        Operator,
        """{"type":1}""",
        "Failed to convert JSON into Call protobuf: Not expecting a JSON number for field 'type'")]
    [InlineData(
        Operator, "[]", "Failed to convert JSON into Call protobuf: Expecting a JSON object")]
    [InlineData(
        Operator,
        """{"type":"TEARDOWN","teardown":{}}""",
        "Failed to convert JSON into Call protobuf: Missing required fields: "
            + "teardown.framework_id")]
    [InlineData(
        Operator,
        """{"type":"TEARDOWN"}""",
        "Failed to validate master::Call: Expecting 'teardown' to be present")]
    public async Task An_unparsable_call_gets_400_before_the_Accept_header_is_checked(
        string path, string body, string text)
    {
        var response = await AskAsync("POST", path, body, Json, "Accept: text/html");

        AssertIs(response, 400, text);
        Assert.Equal("text/plain; charset=utf-8", response.Header("Content-Type"));
        Assert.NotNull(response.Header("Date"));
        Assert.Null(response.Header("Server"));
    }

    [Theory]
    [Trait("Fact", "S-012, O-008")]
    [InlineData(Scheduler)]
    [InlineData(Operator)]
    public async Task A_call_with_an_unparsable_protobuf_body_gets_400(string path) => AssertIs(
        await AskAsync("POST", path, "garbage", Protobuf),
        400,
        "Failed to parse body into Call protobuf");

    [Theory]
    [Trait("Fact", "S-014, S-016, O-019")]
    [InlineData(Scheduler, Valid)]
    [InlineData(
        Scheduler,
        """
        {"type":"RECONCILE_OPERATIONS","framework_id":{"value":"f"},"reconcile_operations":{}}
        """)]
    [InlineData(Operator, Health)]
    public async Task A_call_whose_Accept_header_allows_neither_JSON_nor_protobuf_gets_406(
        string path, string body) =>
        AssertIs(
            await AskAsync("POST", path, body, Json, "Accept: text/html"),
            406,
            "Expecting 'Accept' to allow 'application/x-protobuf' or 'application/json'");

    [Fact]
    [Trait("Fact", "S-019")]
    public async Task SUBSCRIBE_with_a_stream_id_is_400() => AssertIs(
        await AskAsync("POST", Scheduler, Valid, Json, "Mesos-Stream-Id: x"),
        400,
        "Subscribe calls should not include the 'Mesos-Stream-Id' header");

    [Theory]
    [Trait("Fact", "S-028, S-040, S-056")]
    [InlineData("REVIVE", "", "Framework cannot be found")]
    [InlineData("UNKNOWN", "", "Framework cannot be found")]
    [InlineData("KILL", ""","kill":{"task_id":{"value":"t"}} """, "Framework cannot be found")]
    [InlineData(
        "KILL", "", "Failed to validate scheduler::Call: Expecting 'kill' to be present")]
    public async Task A_call_for_an_unknown_framework_reports_its_validation_errors_first(
        string type, string rest, string error)
    {
        var call = $$$"""{"type":"{{{type}}}","framework_id":{"value":"nobody"}{{{rest}}}}""";

        AssertIs(await AskAsync("POST", Scheduler, call, Json, "Mesos-Stream-Id: x"), 400, error);
    }

    [Fact]
    [Trait("Fact", "O-013")]
    public async Task An_operator_call_of_type_UNKNOWN_gets_501() => AssertIs(
        await AskAsync("POST", Operator, """{"type":"UNKNOWN"}""", Json),
        501,
        "501 Not Implemented.");

    [Fact]
    [Trait("Fact", "O-014")]
    public async Task Unknown_JSON_keys_in_an_operator_call_are_ignored() => AssertIs(
        await AskAsync(
            "POST", Operator, """{"extra":[1],"type":"GET_HEALTH","get_agents":{}}""", Json),
        200,
        Healthy);

    [Theory]
    [Trait("Fact", "O-016, O-018")]
    [InlineData()]
    [InlineData("Accept: */*")]
    [InlineData("Accept: application/*")]
    [InlineData("Accept: application/x-protobuf, application/json")]
    [InlineData("Accept: application/x-protobuf;q=1, application/json;q=0.1")]
    public async Task The_response_is_JSON_whenever_the_client_accepts_JSON(
        params string[] accept) =>
        AssertIs(await AskAsync("POST", Operator, Health, [Json, .. accept]), 200, Healthy);

    [Fact]
    [Trait("Fact", "O-017")]
    public async Task The_response_is_protobuf_if_the_client_accepts_nothing_else()
    {
        // Call.type = GET_HEALTH, and Response.type = GET_HEALTH with get_health.healthy = true.
        var response = await AskAsync(
            "POST", Operator, "\u0008\u0001", Protobuf, Subscriber.AcceptsProtobuf);

        AssertIs(response, 200, "\u0008\u0001\u0012\u0002\u0008\u0001");
        Assert.Equal("application/x-protobuf", response.Header("Content-Type"));
    }

    [Fact]
    [Trait("Fact", "O-022")]
    public async Task An_operator_API_response_without_a_body_has_no_content_type()
    {
        var response = await AskAsync(
            "POST",
            Operator,
            """
            {"type":"SET_LOGGING_LEVEL",
             "set_logging_level":{"level":1,"duration":{"nanoseconds":1}}}
            """,
            Json);

        Assert.Equal((200, "0"), (response.Status, response.Header("Content-Length")));
        Assert.Null(response.Header("Content-Type"));
    }

    [Fact]
    [Trait("Fact", "O-027")]
    public async Task A_long_response_is_compressed_if_the_client_accepts_it()
    {
        using var client = new HttpClient { BaseAddress = master.Url };
        using var content = new StringContent("""{"type":"GET_FLAGS"}""");
        content.Headers.ContentType = new("application/json");
        client.DefaultRequestHeaders.Add("Accept-Encoding", "gzip");

        using var response = await client.PostAsync(Operator, content);

        Assert.Equal(["gzip"], response.Content.Headers.ContentEncoding);
    }

    [Fact]
    [Trait("Fact", "S-043")]
    public async Task A_gzipped_scheduler_call_is_decompressed_before_it_is_parsed()
    {
        using var connection = new RawConnection(master.Port);
        var body = Packed.Gzip(Encoding.UTF8.GetBytes(Unsubscribable));
        connection.Send("POST", Scheduler, body, Json, "Content-Encoding: gzip");

        AssertIs(
            await connection.ReadResponseAsync(),
            400,
            NoSubscribe);
    }

    [Fact]
    public async Task A_body_above_the_limit_is_413()
    {
        await using var small = await OwnMaster.StartAsync(
            options => options with { BodyBytesMax = 100 });

        var response = await RawConnection.AskAsync(
            small.Port, "POST", Scheduler, new string(' ', 101), Json);

        Assert.Equal(413, response.Status);
    }

    [Theory]
    [InlineData(Json, Json, 200)]
    [InlineData("Content-Type: text/plain", Json, 200)]
    [InlineData(Json, "Content-Type: text/plain", 415)]
    [InlineData("Accept: text/html", "Accept: application/json", 200)]
    [InlineData("Accept: application/json", "Accept: text/html", 406)]
    public async Task The_last_value_of_a_repeated_header_wins(
        string first, string last, int expected)
    {
        var response = await AskAsync("POST", Operator, Health, Json, first, last);

        Assert.Equal(expected, response.Status);
    }

    [Theory]
    [InlineData("GET", "/files/browse?path=x", "")]
    [InlineData("GET", "/files/read?path=x", "")]
    [InlineData("POST", Operator, """{"type":"LIST_FILES","list_files":{"path":"x"}}""")]
    public async Task A_404_response_without_its_own_error_text_still_has_a_content_type(
        string method, string path, string body)
    {
        var response = await AskAsync(method, path, body, Json);

        Assert.Equal(
            (404, "text/plain; charset=utf-8"), (response.Status, response.Header("Content-Type")));
    }

    [Fact]
    public async Task Pipelined_requests_are_answered_in_order()
    {
        using var connection = new RawConnection(master.Port);
        connection.Send("GET", Scheduler, "");
        connection.Send("POST", Scheduler, "[]", Json);

        var first = await connection.ReadResponseAsync();
        var second = await connection.ReadResponseAsync();

        Assert.Equal((405, 400), (first.Status, second.Status));
    }

    private static void AssertIs(RawResponse response, int status, string body) =>
        Assert.Equal((status, body), (response.Status, response.Body));

    private Task<RawResponse> AskAsync(
        string method, string path, string body, params string[] headers) =>
        RawConnection.AskAsync(master.Port, method, path, body, headers);
}
