using System.Text.Json.Nodes;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests the executable with the flags of a real master.</summary>
public sealed class FlagsFromTests
{
    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Imported_Mesos_master_flags_show_in_the_state_and_state_summary_endpoints()
    {
        using var flags = new TemporaryFile("MESOS_CLUSTER=prod\nMESOS_MAX_SLAVE_PING_TIMEOUTS=3");
        await using var mock = await MockProcess.StartAsync("--flags-from", flags.Path);
        using var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{mock.Port}") };

        var state = JsonNode.Parse(await http.GetStringAsync("/state"));
        var summary = JsonNode.Parse(await http.GetStringAsync("/state-summary"));

        Assert.Equal("prod", (string?)state?["cluster"]);
        Assert.Equal("prod", (string?)summary?["cluster"]);
        Assert.Equal("3", (string?)state?["flags"]?["max_agent_ping_timeouts"]);
    }
}
