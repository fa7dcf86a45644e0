using System.Text.Json;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>Tests the control API's route <c>recovery</c> with the demo framework.</summary>
[LongTests]
public sealed class RecoveryTests
{
    [Theory]
    [InlineData("""{"action":7}""", "must be a text")]
    [InlineData("""{"action":""}""", "action")]
    [InlineData("""{"acton":"heal"}""", "did you mean")]
    [InlineData("""{"timeout":"soon"}""", "not a valid timeout")]
    [InlineData("""{"timeout":-1}""", "not a valid timeout")]
    [InlineData("""{"timeout":"50d"}""", "too long")]
    [InlineData("""{"after":"x"}""", "the number of a journal entry")]
    [InlineData("""{"action":"master failovr"}""", "failover")]
    [InlineData("""{"action":"master failover --gab 1s"}""", "gap")]
    [InlineData("""{"action":"fault add conn.refusd"}""", "conn.refused")]
    [InlineData("""{"action":"fault add conn.refused lasst=1s"}""", "lasts")]
    public async Task The_recovery_endpoint_refuses_an_invalid_request_before_it_waits(
        string request, string reason)
    {
        // The master's clock is stopped, and it has no framework, so a wait would never end.
        await using var master = await OwnMaster.StartAsync();

        var (status, body) = await master.Control.PostAsync("recovery", request);

        Assert.Equal(400, status);
        Assert.Contains(reason, body.GetProperty("error").GetString());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Races)]
    public async Task A_failover_gap_longer_than_the_timeout_is_not_blamed_on_the_framework()
    {
        await using var cluster = await StartAsync();
        using var control = new RawControl(cluster.Url.Port);

        // The failover's time without a leader takes 12 s of real time.
        var request = new { action = "master failover --gap 2m", timeout = "4s" };
        var (status, body) = await control.PostAsync("recovery", JsonSerializer.Serialize(request));

        Assert.True(status == 200, $"{body}");
        var clause = Assert.Single(body.GetProperty("unverified").EnumerateArray());
        Assert.Equal("that it can still launch", clause.GetString());
    }

    [Fact]
    public async Task ExpectRecovery_skips_the_rest_of_a_partition_once_the_framework_is_steady()
    {
        await using var cluster = await StartAsync();

        await cluster.ExpectRecoveryAsync("fault add agent.partition-return --target agent(S0)");

        var journal = await cluster.Control.GetJournalAsync(limit: 10_000);
        var later = journal.SkipWhile(entry => entry.Type != "skip of idle time");
        Assert.Contains(later, entry => entry.Type == "KILL");
    }

    [Fact]
    public async Task ExpectRecovery_fails_with_a_report_if_its_action_affects_no_framework()
    {
        await using var cluster = await StartAsync();
        await cluster.ExpectSteadyAsync(Patience.Max);
        await cluster.AddAgentsAsync();

        var error = await Assert.ThrowsAsync<ExpectationException>(
            () => cluster.ExpectRecoveryAsync("agents kill agent(S2)"));

        Assert.Contains("not met because the action has hit nothing", error.Message);
        Assert.Matches(@"started: +demo(?s:.*)journal: .*\.jsonl", error.Message);
        Assert.NotEmpty(error.Journal);
    }

    [Fact]
    public async Task ExpectRecovery_refuses_an_action_whose_selector_matches_no_agent()
    {
        await using var cluster = await StartAsync();

        var error = await Assert.ThrowsAsync<ControlException>(
            () => cluster.ExpectRecoveryAsync("agents kill agent(S9)"));

        Assert.Contains("knows no agent S9", error.Message);
    }

    [Fact]
    public async Task ExpectRecovery_gets_its_verdict_although_a_fault_refuses_connections()
    {
        await using var cluster = await StartAsync();

        await cluster.ExpectRecoveryAsync("fault add conn.refused");

        Assert.Equal(1, Assert.Single(await cluster.Control.GetFaultsAsync()).Fired);
    }

    /// <summary>Starts a cluster and the demo framework, with a <c>[framework]</c> setting that
    /// defines when it is healthy.</summary>
    internal static async Task<MockCluster> StartAsync(string statement = "replicas = 3")
    {
        using var file = new TemporaryFile($"[framework]\ncalm_time = '1s'\n{statement}");
        var cluster = await MockCluster.StartAsync(
            new() { ConfigFile = file.Path, Speed = 10, LikeMesos = true });
        cluster.StartDemoFramework();
        return cluster;
    }
}
