namespace MesosMock.EndToEndTests.Lint;

/// <summary>Tests the SUBSCRIBE lint rules that depend on what only the web server sees: sockets,
/// and requests to other masters.</summary>
public sealed class SubscribeLintTests
{
    private const string Subscribe =
        $$$"""{"type":"SUBSCRIBE","subscribe":{"framework_info":{{{Subscriber.Info}}}}}""";

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Only_overlapping_subscriptions_trigger_the_SUB_FIGHT_lint_rule(
        bool closes, bool isFight)
    {
        await using var master = await OwnMaster.StartAsync();
        var framework = await Subscriber.SubscribeAsync(master.Port);
        var id = framework.FrameworkId;
        var info = Subscriber.Info.Replace("}", $$$""","id":{"value":"{{{id}}}"}}""");

        for (var i = 0; i < 200; i++)
        {
            using var old = framework;
            var connection = new RawConnection(master.Port);
            if (closes)
            {
                old.Dispose();
            }

            framework = await Subscriber.SubscribeAsync(master.Port, connection, info, id);
        }

        framework.Dispose();
        Assert.Equal(isFight, (await FindingsAsync(master)).ContainsKey("SUB-FIGHT"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task The_linter_reports_a_hot_subscribe_loop_while_there_is_no_leader(int masters)
    {
        await using var master = await StartAsync(masters, "fault add master.no-leader");

        await TryAsync(master.Ports[^1], times: 10, status: 503);

        Assert.EndsWith(
            $"; master {masters} answered 503", (await FindingsAsync(master))["SUB-HOT-LOOP"]);
    }

    [Fact]
    public async Task The_linter_counts_subscribing_to_each_master_in_turn_as_one_attempt()
    {
        await using var master = await StartAsync(3, "fault add master.no-leader");

        foreach (var port in master.Ports)
        {
            await TryAsync(port, times: 9, status: 503);
        }

        Assert.Empty(await FindingsAsync(master));
    }

    [Fact]
    public async Task The_linter_reports_a_hot_subscribe_loop_that_ignores_redirects()
    {
        await using var master = await StartAsync(3);

        await TryForSecondsAsync(master, master.Ports[1]);

        Assert.EndsWith("; master 2 answered 307", (await FindingsAsync(master))["SUB-HOT-LOOP"]);
    }

    [Fact]
    public async Task The_linter_does_not_count_followed_redirects_as_failed_subscriptions()
    {
        await using var master = await StartAsync(3);

        for (var i = 0; i < 5; i++)
        {
            // Simulates many frameworks with the same name that start together, which is not a
            // SUBSCRIBE loop.
            await TryAsync(master.Ports[1], times: 12, status: 307);
            using var framework = await Subscriber.SubscribeAsync(master.Port);
            master.Clock.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.DoesNotContain("SUB-HOT-LOOP", (await FindingsAsync(master)).Keys);
    }

    [Fact]
    public async Task The_linter_does_not_count_redirects_broken_by_a_fault_as_failed_subscribes()
    {
        await using var master = await StartAsync(3, "fault add master.bad-redirect");

        await TryForSecondsAsync(master, master.Ports[1]);

        Assert.Empty(await FindingsAsync(master));
    }

    private static async Task<OwnMaster> StartAsync(int masters, params string[] lines)
    {
        var master = await OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { FollowerPorts = [.. new int[masters - 1]] },
        });
        await master.Control.DoAsync(lines);
        return master;
    }

    private static async Task TryForSecondsAsync(OwnMaster master, int port)
    {
        for (var i = 0; i < 5; i++)
        {
            await TryAsync(port, times: 6, status: 307);
            master.Clock.Advance(TimeSpan.FromSeconds(1));
        }
    }

    private static async Task TryAsync(int port, int times, int status)
    {
        for (var i = 0; i < times; i++)
        {
            var answer = await RawConnection.AskAsync(
                port, "POST", Subscriber.Path, Subscribe, Subscriber.Json);
            Assert.Equal(status, answer.Status);
        }
    }

    /// <summary>One finding's message for each lint rule that has a finding.</summary>
    private static async Task<Dictionary<string, string>> FindingsAsync(OwnMaster master)
    {
        var (_, lint) = await master.Control.GetAsync("lint");
        return lint.GetProperty("findings").EnumerateArray()
            .DistinctBy(finding => $"{finding.GetProperty("rule")}")
            .ToDictionary(
                finding => $"{finding.GetProperty("rule")}",
                finding => $"{finding.GetProperty("message")}");
    }
}
