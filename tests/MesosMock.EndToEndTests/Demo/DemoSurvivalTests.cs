namespace MesosMock.EndToEndTests.Demo;

/// <summary>Tests that the demo framework survives the highest-ranked faults of the
/// catalogue.</summary>
public sealed class DemoSurvivalTests
{
    /// <summary>The faults up to this rank are those of the first tier.</summary>
    private const int LastRankOfTheFirstTier = 20;

    private const string Reset = "frameworks reset all";

    // Resource scarcity causes no event by itself; this fault parameter gives the test one to wait
    // for.
    private static readonly Dictionary<string, string> Parameters = new()
    {
        ["offer.hoard-pressure"] = "offer_timeout=5s",
    };

    private static readonly TimeSpan Suffering = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan SufferingMax = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan BetweenNudges = TimeSpan.FromSeconds(10);

    public static TheoryData<string> FirstTier =>
    [
        .. FaultCatalogue.All
            .Where(fault => fault.Rank <= LastRankOfTheFirstTier)
            .Select(fault => fault.Id),
    ];

    [Theory]
    [Trait(Tier.Name, Tier.Races)]
    [MemberData(nameof(FirstTier))]
    public async Task After_each_tier_1_fault_the_demo_framework_runs_one_copy_of_every_task(
        string fault)
    {
        await using var world = await DemoWorld.StartAsync();
        await world.RecoverAsync(world.MissingAsync);

        await world.Control.DoAsync($"fault add {fault} {Parameters.GetValueOrDefault(fault)}");
        await SufferAsync(world);
        await world.Control.DoAsync("fault heal 1");

        await world.RecoverAsync(world.MissingAsync);
        Assert.Equal(world.Launched.Count, world.Launched.Distinct().Count());
    }

    [Fact]
    public async Task The_stream_tap_of_the_demo_tests_finds_a_heartbeat_split_over_two_reads()
    {
        var record = """{"type":"HEARTBEAT"}"""u8.ToArray();
        await using var stream = new TappedStream(new MemoryStream(record));
        var heard = stream.ExpectHeartbeatAsync();
        var buffer = new byte[14];

        Assert.Equal(14, await stream.ReadAsync(buffer));
        Assert.Equal(6, await stream.ReadAsync(buffer));
        Assert.Equal(0, await stream.ReadAsync(buffer));

        await heard.WaitAsync(Patience.Max);
    }

    /// <summary>Exposes the demo framework to the fault. Tasks are restarted and the stream is
    /// reset until the fault has fired, so that every kind of fault gets an opportunity.</summary>
    private static async Task SufferAsync(DemoWorld world)
    {
        var start = world.Now;
        var services = DemoOptions.ServicesDefault;
        var hasFired = false;
        for (var nudges = 0; !hasFired || world.Now < start + Suffering; nudges++)
        {
            Assert.True(world.Now < start + SufferingMax, $"it has not fired\n{world.Notes}");
            world.Framework.Restart(services[nudges % services.Count]);
            if (!hasFired && nudges > 0)
            {
                await world.Control.ActAsync(Reset);
            }

            var next = world.Now + BetweenNudges;
            while (world.Now < next)
            {
                await world.StepAsync();
            }

            hasFired = await HasFiredAsync(world);
        }
    }

    private static async Task<bool> HasFiredAsync(DemoWorld world) =>
        (await world.StateAsync("faults")).GetProperty("faults")[0]
            .GetProperty("fired").GetInt64() > 0;
}
