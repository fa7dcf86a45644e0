namespace MesosMock.EndToEndTests.Control;

/// <summary>No client of the control API mistakes a failure for a success.</summary>
public sealed class FalseSuccessTests
{
    [Theory]
    [InlineData("//mesosmock/v1/state", 404)]
    [InlineData("//master/state", 404)]
    [InlineData("//state", 200)]
    [InlineData("/master//state", 200)]
    public async Task A_URL_path_with_a_double_slash_never_returns_the_HTML_root_page(
        string path, int status)
    {
        await using var master = await OwnMaster.StartAsync();

        var answer = await RawConnection.AskAsync(master.Port, "GET", path);

        Assert.Equal((status, status == 200), (answer.Status, answer.Body.StartsWith('{')));
    }

    [Fact]
    public async Task A_timed_out_control_API_wait_tells_the_client_not_to_retry_at_once()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();

        var answer = await RawConnection.AskAsync(
            master.Port,
            "POST",
            "/mesosmock/v1/wait",
            """{"expr":"event(ERROR)","timeout":"1ms"}""",
            Subscriber.Json);

        Assert.Equal((408, "1"), (answer.Status, answer.Header("Retry-After")));
    }

    [Fact]
    public async Task A_control_API_wait_refuses_a_string_value_for_a_boolean_option()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();

        var (status, _) =
            await master.Control.PostAsync("wait", """{"expr":"not call(KILL)","never":"yes"}""");

        Assert.Equal(400, status);
    }

    [Fact]
    public async Task A_timed_out_control_API_wait_returns_the_same_report_as_the_test_library()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();
        using var framework = await Subscriber.SubscribeAsync(master.Port, Subscriber.IdleInfo);
        await master.Control.DoAsync("agents add");

        var (_, body) =
            await master.Control.PostAsync("wait", """{"expr":"call(KILL)","timeout":"1ms"}""");

        Assert.Matches(
            @"(?s)^Expectation not met within 0.001 s .*seed \d+\).*expected: +call\(KILL\).*"
                + "actions: .*agents add.*story: .*frameworks: .* connected.*<- event +SUBSCRIBED",
            body.GetProperty("report").GetString());
    }

    [Theory]
    [InlineData("null")]
    [InlineData("\"last-action\"")]
    public async Task A_control_API_wait_counts_lint_findings_from_before_the_wait_began(
        string after)
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();
        using var framework = await Subscriber.SubscribeAsync(master.Port, Subscriber.IdleInfo);
        await framework.CallAsync("\"type\":\"REVIVE\"", Subscriber.Json);
        await master.Control.WaitAsync("lint(error)");
        await master.Control.DoAsync("agents add");

        var (found, _) = await master.Control.PostAsync(
            "wait", $$"""{"expr":"lint(CALL-STREAM-ID) == 1","timeout":"2m","after":{{after}}}""");
        var (clean, refusal) = await master.Control.PostAsync(
            "wait", $$"""{"expr":"not lint(error)","timeout":"50ms","after":{{after}}}""");

        Assert.Equal((200, 408), (found, clean));
        Assert.Matches("findings: .*CALL-STREAM-ID", refusal.GetProperty("report").GetString());
    }

    [Fact]
    public async Task With_control_port_0_the_control_API_does_not_share_the_port_of_the_master()
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { ControlPort = 0, ControlToken = "abc" });

        var port = master.ControlEndPoint?.Port ?? master.Port;
        var answer = await RawConnection.AskAsync(
            port, "GET", "/mesosmock/v1/faults", "", "Authorization: bearer abc");

        Assert.NotEqual(master.Port, port);
        Assert.Equal(200, answer.Status);
    }
}
