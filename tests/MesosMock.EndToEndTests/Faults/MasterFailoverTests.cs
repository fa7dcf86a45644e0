namespace MesosMock.EndToEndTests.Faults;

/// <summary>Tests what clients see during a master failover, while there is no leader.</summary>
public sealed class MasterFailoverTests
{
    private const string OperatorPath = "/api/v1";

    [Fact]
    public async Task In_a_failover_streams_break_and_calls_get_503_until_the_master_recovers()
    {
        await using var master = await OwnMaster.StartAsync();
        using var framework = await Subscriber.SubscribeAsync(master.Port);
        await master.Control.DoAsync("master failover --gap 1h");
        await framework.Stream.ReadToEndAsync();

        var call = await framework.CallAsync("\"type\":\"REVIVE\"");
        var refused = await AskAsync(
            Subscriber.Path,
            $$$"""{"type":"SUBSCRIBE","subscribe":{"framework_info":{{{Subscriber.Info}}}}}""");
        var unanswered = await AskAsync(OperatorPath, """{"type":"GET_VERSION"}""");
        var unwatched = await AskAsync(OperatorPath, """{"type":"SUBSCRIBE"}""");
        var agents = (await RawConnection.AskAsync(master.Port, "GET", "/slaves")).Body;

        Assert.All([call, refused, unanswered, unwatched], reply => Assert.Equal(
            (503, "Master has not finished recovery"), (reply.Status, reply.Body)));
        Assert.StartsWith("{\"slaves\":[],\"recovered_slaves\":[{\"id\":", agents);

        Task<RawResponse> AskAsync(string path, string body) =>
            RawConnection.AskAsync(master.Port, "POST", path, body, Subscriber.Json);
    }
}
