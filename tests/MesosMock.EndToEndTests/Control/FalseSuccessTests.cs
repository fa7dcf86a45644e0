namespace MesosMock.EndToEndTests.Control;

/// <summary>No client of the control API mistakes a failure for a success.</summary>
public sealed class FalseSuccessTests
{
    [Theory]
    [InlineData("//mesosmock/v1/state", 404)]
    [InlineData("//master/state", 404)]
    [InlineData("//state", 200)]
    [InlineData("/master//state", 200)]
    public async Task A_path_with_two_slashes_is_never_the_web_page(string path, int status)
    {
        await using var master = await OwnMaster.StartAsync();

        var answer = await RawConnection.AskAsync(master.Port, "GET", path);

        Assert.Equal((status, status == 200), (answer.Status, answer.Body.StartsWith('{')));
    }

    [Fact]
    public async Task A_wait_that_ran_out_tells_a_client_not_to_repeat_it_at_once()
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
    public async Task A_switch_of_a_wait_that_is_no_boolean_is_refused()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();

        var (status, _) =
            await master.Control.PostAsync("wait", """{"expr":"not call(KILL)","never":"yes"}""");

        Assert.Equal(400, status);
    }

    [Fact]
    public async Task A_wait_that_ran_out_has_the_report_of_the_test_library()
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
    public async Task A_wait_counts_the_findings_from_before_its_start(string after)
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
    public async Task A_free_port_for_the_control_api_is_not_that_of_the_master()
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
