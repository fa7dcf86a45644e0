namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests how the executable starts, stops and reports errors.</summary>
[Trait(Tier.Name, Tier.Races)]
[Trait(Tier.Name, Tier.Native)]
public sealed class ProcessTests
{
    [LinuxTheory(Linux.Processes)]
    [InlineData("TERM")]
    [InlineData("INT")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_signal_closes_streams_cleanly_and_ends_the_run_with_a_summary(string signal)
    {
        await using var mock = await MockProcess.StartAsync("--seed", "7");
        var frameworks = await Task.WhenAll(Enumerable.Range(0, 20).Select(number =>
            Subscriber.SubscribeAsync(mock.Port, Subscriber.IdleInfo)));
        using var idle = new RawConnection(mock.Port);
        idle.Send("GET", Subscriber.Path, "");
        await idle.ReadResponseAsync();
        using var half = new RawConnection(mock.Port);
        half.Send("POST /api/v1/scheduler HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n{");

        // The mock must not wait for a half-sent request, which would never complete.
        var (exitCode, _, errors) = await mock.StopAsync(signal);

        Assert.Equal(0, exitCode);
        Assert.Contains("seed 7", errors.Split('\n'));
        Assert.Contains("20 frameworks; tasks: 0 launched; 0 faults fired; seed 7", errors);
        foreach (var framework in frameworks)
        {
            var rest = await framework.Stream.ReadToEndAsync();
            Assert.EndsWith("HEARTBEAT\"}\r\n0\r\n\r\n", rest);
            framework.Dispose();
        }
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Shell_completion_scripts_of_earlier_versions_still_get_suggestions()
    {
        var (_, output, _) = await MockProcess.RunAsync("[suggest:19]", "mesosmock config ex");

        Assert.Contains("explain", output.Split('\n'));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_request_that_runs_out_of_memory_gives_one_line_and_exit_code_2()
    {
        // The limit is 48 MiB, in hexadecimal, and the body is larger.
        await using var mock =
            await MockProcess.StartUnderAsync(["DOTNET_GCHeapHardLimit=3000000"]);
        using var client = new HttpClient();
        using var body = new ByteArrayContent(new byte[60 << 20]);
        body.Headers.ContentType = new("application/json");
        var address = new Uri($"http://127.0.0.1:{mock.Port}{Subscriber.Path}");

        await Assert.ThrowsAsync<HttpRequestException>(() => client.PostAsync(address, body));

        var (exitCode, _, errors) = await mock.WaitAsync();
        Assert.Equal(2, exitCode);
        Assert.Single(errors.Split('\n'), line => line.Contains("out of memory or threads"));
        Assert.DoesNotContain("Exception", errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_port_in_use_gives_a_one_line_error_and_exit_code_2()
    {
        await using var first = await MockProcess.StartAsync();

        var (exitCode, _, errors) =
            await MockProcess.RunAsync("--port", $"{first.Port}");

        Assert.Equal(2, exitCode);
        Assert.StartsWith($"cannot listen on 127.0.0.1:{first.Port}: ", errors);
        Assert.Contains("--port 0 picks a free one", errors);
        Assert.Single(errors.TrimEnd().Split('\n'));
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_bad_configuration_gives_one_line_per_problem_and_exit_code_2()
    {
        using var file = new TemporaryFile(
            "prot = 1\n[emulation.task_state]\nratio_task_lost = 2\n");

        var (exitCode, _, errors) =
            await MockProcess.RunAsync($"-config={file.Path}", "--headless");

        Assert.Equal(2, exitCode);
        Assert.Collection(
            errors.TrimEnd().Split('\n'),
            line => Assert.EndsWith("did you mean \"port\"?", line),
            line => Assert.Contains(":3:19: emulation.task_state.ratio_task_lost: ", line));
    }
}
