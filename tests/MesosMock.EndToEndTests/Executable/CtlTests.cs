namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests <c>mesosmock ctl</c> and <c>console</c> against the executable.</summary>
[Trait(Tier.Name, Tier.Fast)]
[Trait(Tier.Name, Tier.Native)]
public sealed class CtlTests
{
    [LinuxFact(Linux.Processes)]
    public async Task The_ctl_command_prints_each_result_and_sets_its_exit_code()
    {
        await using var mock = await MockProcess.StartAsync("--seed", "7");
        var url = $"--url=http://127.0.0.1:{mock.Port}";
        await mock.Control.DoAsync("time pause");

        var (good, output, _) = await MockCommand.RunAsync(
            "ctl", url, "agents", "partition", "agent:S1", "--return-after", "60s");
        var (table, agents, _) = await MockCommand.RunAsync(
            "ctl", "--port", $"{mock.Port}", "state", "--only", "agents");
        var (json, raw, _) = await MockCommand.RunAsync("ctl", url, "--json", "undo");
        var (_, stories, _) = await MockCommand.RunAsync("ctl", url, "stories");
        var (refused, _, _) = await MockCommand.RunAsync("ctl", url, "agents kill agent:S9");
        var (senseless, _, error) = await MockCommand.RunAsync("ctl", url, "agents kil all");
        var (late, _, misses) = await MockCommand.RunAsync(
            "ctl", url, "wait", "count(task(*)) == 1", "--timeout", "1ms");
        var (usage, _, _) = await MockCommand.RunAsync("ctl", url);

        Assert.Equal(
            (0, 0, 0, 1, 1, 2, 2), (good, table, json, refused, late, senseless, usage));
        Assert.Contains(": agent S1 partitioned, back in 1m", output);
        Assert.Contains("to undo: agents heal agent:S1", output);
        Assert.Contains("mesos-agent-1", agents);
        Assert.StartsWith("{\"seq\":", raw);
        Assert.Matches(@"(?s)^#\d+ partition agent S1.*\n +\+0.0s +undo", stories);
        Assert.Matches(@"\n    (pending|pass|unclear): ", stories);
        Assert.Contains("did you mean \"kill\"?", error);
        Assert.Contains("count(task:*) is 0, not == 1", misses);
    }

    [LinuxFact(Linux.Processes)]
    public async Task An_unreachable_mock_makes_ctl_exit_with_3()
    {
        var (exitCode, _, error) = await MockCommand.RunAsync(
            "ctl", "--url", "http://127.0.0.1:1", "heal");

        Assert.Equal(3, exitCode);
        Assert.Contains("cannot reach ", error);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Opening_the_console_without_a_terminal_gives_a_one_line_error()
    {
        var (exitCode, output, error) = await MockProcess.RunAsync(
            "console", "--url", "http://127.0.0.1:1");

        Assert.Equal((2, ""), (exitCode, output));
        Assert.Equal(
            "mesosmock: cannot open a console: there is no terminal; "
                + "mesosmock ctl works without one",
            error.TrimEnd());
    }
}
