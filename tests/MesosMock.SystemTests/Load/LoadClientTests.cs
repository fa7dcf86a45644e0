using System.Net;

namespace MesosMock.SystemTests.Load;

/// <summary>Short runs of the load client: everything that it counts must have happened.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class LoadClientTests
{
    private const int TasksEnough = 20;

    [Fact]
    public async Task The_load_test_client_runs_tasks_to_completion_without_an_error()
    {
        var tally = await RunAsync(
            new() { Frameworks = 2, TasksPerOffer = 2, InFlightMax = 4, Connections = 2 },
            seen => seen.Tasks >= TasksEnough);

        // Each task has four acknowledged updates: STAGING, STARTING, RUNNING and a terminal state.
        Assert.True(tally.Updates >= 4 * TasksEnough, $"{tally.Updates} updates");
        Assert.True(tally.Calls >= tally.Tasks, $"{tally.Calls} calls");
        Assert.True(tally.Errors == 0, tally.FirstError);
    }

    [Fact]
    public async Task In_a_load_test_a_stalled_subscriber_does_not_block_events_for_the_others()
    {
        var tally = await RunAsync(
            new() { OperatorSubscribers = 2, HasStalledReader = true },
            seen => seen.WatcherEvents >= 2 * TasksEnough);

        Assert.True(tally.Errors == 0, tally.FirstError);
    }

    [Fact]
    public async Task In_a_load_test_declined_resources_are_offered_again()
    {
        var tally = await RunAsync(new() { Declines = true }, seen => seen.Offers > TasksEnough);

        Assert.Equal(0, tally.Tasks);
        Assert.True(tally.Errors == 0, tally.FirstError);
    }

    [Fact]
    public async Task The_load_client_counts_a_400_response_as_an_error()
    {
        await using var master = await StartAsync();
        using var caller = new Caller(new(IPAddress.Loopback, master.Port));

        var body = await caller.CallAsync(
            MesosMock.Load.Http.Connection.Request("/api/v1/scheduler", "", "{}"), default);

        Assert.NotNull(body);
        Assert.Equal(1, caller.Tally.Errors);
        Assert.StartsWith("400 ", caller.Tally.FirstError, StringComparison.Ordinal);
    }

    private static async Task<Tally> RunAsync(LoadOptions load, Predicate<Tally> isEnough)
    {
        await using var master = await StartAsync();
        await using var session = await LoadSession.StartAsync(
            load, new(IPAddress.Loopback, master.Port));
        await Patience.UntilAsync(() => Task.FromResult(
            isEnough(session.Tally) ? null : "the load did not get that far"));
        return session.Tally;
    }

    private static Task<OwnMaster> StartAsync() =>
        OwnMaster.StartInRealTimeAsync(options => OwnMaster.WithShortLives(options with
        {
            Cluster = options.Cluster with { AllocationInterval = TimeSpan.FromMilliseconds(20) },
        }));
}
