using MesosMock.EndToEndTests.RealTasks;

namespace MesosMock.EndToEndTests.Faults;

/// <summary>The endpoints of agents can fail, and can ask for credentials.</summary>
public sealed class AgentEndpointFaultTests
{
    private const string GetState = """{"type":"GET_STATE"}""";

    [Fact]
    public async Task A_fault_on_the_HTTP_reads_of_one_agent_spares_other_agents_and_master()
    {
        await using var own = await StartAsync(new());
        var (first, second) = await PortsAsync(own);

        await own.Control.DoAsync("fault add read.refused agents=agent(S0)");

        var refused = await RawConnection.AskAsync(first, "GET", "/state");
        Assert.Equal((503, "Agent has not finished recovery"), (refused.Status, refused.Body));
        Assert.Equal(503, await StatusAsync(first, "/monitor/statistics"));
        Assert.Equal(503, (await CallAsync(first)).Status);
        Assert.Equal(200, await StatusAsync(second, "/state"));
        Assert.Equal(200, await StatusAsync(own.Port, "/state"));
    }

    [Fact]
    public async Task A_fault_that_refuses_HTTP_reads_on_the_master_does_not_affect_agents()
    {
        await using var own = await StartAsync(new());
        var (first, _) = await PortsAsync(own);

        await own.Control.DoAsync("fault add read.refused");

        Assert.Equal(200, await StatusAsync(first, "/metrics/snapshot"));
        Assert.Equal(503, await StatusAsync(own.Port, "/metrics/snapshot"));
    }

    [Fact]
    public async Task A_read_fault_can_target_agents_that_become_unreachable_later()
    {
        await using var own = await StartAsync(new());
        var (first, _) = await PortsAsync(own);
        await own.Control.DoAsync("fault add read.refused agents=agent(state=unreachable)");
        var before = await StatusAsync(first, "/state");

        await own.Control.DoAsync("agents partition agent:S0 --detect 0s");

        Assert.Equal((200, 503), (before, await StatusAsync(first, "/state")));
    }

    [Fact]
    public async Task Agent_endpoints_can_require_the_same_credentials_as_the_master()
    {
        const string Credential = "Authorization: Basic YTpi";
        await using var own = await StartAsync(
            new() { AuthenticatesAtAgents = true, Credentials = [new("a", "b")] });
        var (first, _) = await PortsAsync(own);

        var read = await RawConnection.AskAsync(first, "GET", "/state");
        var call = await CallAsync(first);

        Assert.Equal("Basic realm=\"mesos-agent-readonly\"", read.Header("WWW-Authenticate"));
        Assert.Equal("Basic realm=\"mesos-agent-readwrite\"", call.Header("WWW-Authenticate"));
        Assert.Equal(200, await StatusAsync(first, "/health"));
        Assert.Equal(200, await StatusAsync(first, "/state", Credential));
    }

    [Fact]
    public async Task A_Docker_container_has_no_statistics_before_it_has_started()
    {
        await using var own = await StartAsync(new());
        await using var scheduler = await RealScheduler.SubscribeAsync(own.Port, own.Control);
        await scheduler.LaunchAsync(
            """ "command":{"value":"x"},"container":{"type":"DOCKER","docker":{"image":"i"}} """);

        var young = await RawConnection.AskAsync(scheduler.AgentPort, "GET", "/containers");
        await own.Control.DoAsync("tasks force all RUNNING");
        var old = await RawConnection.AskAsync(scheduler.AgentPort, "GET", "/containers");

        Assert.Contains("container_id", young.Body);
        Assert.DoesNotContain("statistics", young.Body);
        Assert.Contains("statistics", old.Body);
    }

    private static Task<OwnMaster> StartAsync(AuthenticationOptions authentication) =>
        OwnMaster.StartAsync(options => options with
        {
            Authentication = authentication,
            Cluster = options.Cluster with { AgentPort = 0 },
        });

    private static async Task<(int First, int Second)> PortsAsync(OwnMaster own)
    {
        var response = await RawConnection.AskAsync(own.Port, "GET", "/slaves");
        var agents = System.Text.Json.JsonElement.Parse(response.Body).GetProperty("slaves");
        return (agents[0].GetProperty("port").GetInt32(), agents[1].GetProperty("port").GetInt32());
    }

    private static Task<RawResponse> CallAsync(int port) =>
        RawConnection.AskAsync(port, "POST", "/api/v1", GetState, Subscriber.Json);

    private static async Task<int> StatusAsync(int port, string path, params string[] headers) =>
        (await RawConnection.AskAsync(port, "GET", path, "", headers)).Status;
}
