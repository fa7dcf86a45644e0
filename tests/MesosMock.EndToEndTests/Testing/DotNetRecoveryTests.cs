using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>The .NET test library gives the same recovery verdicts on a sample framework as the
/// other language bindings.</summary>
[Trait(Tier.Name, Tier.Races)]
public sealed class DotNetRecoveryTests(EditedSample sample)
    : IClassFixture<EditedSample>, IDisposable
{
    private const string Partition =
        "agents partition agent(framework=*) --mode one --detect 1s --return-after 8s";

    private static readonly string Stated =
        File.ReadAllText(Path.Combine(Checkout.Root, "bindings", "stated.toml"));

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task ExpectRecovery_passes_once_the_sample_framework_kills_a_duplicate_task()
    {
        await using var cluster = await StartAsync(Stated);

        await cluster.ExpectRecoveryAsync(Partition, Patience.Max);

        await cluster.ExpectCallAsync("KILL", within: TimeSpan.Zero);
    }

    [Fact]
    public async Task ExpectRecovery_times_out_as_configured_if_a_duplicate_task_is_never_killed()
    {
        await File.WriteAllTextAsync(_folder.PathOf(EditedSample.KeepsCopies), "");
        await using var cluster = await StartAsync(Stated);

        var error = await Assert.ThrowsAsync<ExpectationException>(
            () => cluster.ExpectRecoveryAsync(Partition));

        Assert.Contains("not met within 4 s", error.Message);
        Assert.Contains("run for the same work", error.Message);
        Assert.Matches("story: +partition agent", error.Message);
    }

    [Fact]
    public async Task ExpectRecovery_fails_at_once_if_the_process_of_the_framework_has_crashed()
    {
        await using var cluster = await StartAsync(Stated);
        await cluster.ExpectSteadyAsync(Patience.Max);
        await File.WriteAllTextAsync(_folder.PathOf(EditedSample.Crashes), "");

        var error = await Assert.ThrowsAsync<ExpectationException>(
            () => cluster.ExpectRecoveryAsync("tasks kill task(web-0)", Patience.Max));

        Assert.Contains("because the framework exited with code 7", error.Message);
    }

    [Fact]
    public async Task A_test_may_change_the_workload_between_two_ExpectRecovery_calls()
    {
        await using var cluster = await StartAsync("framework.calm_time = '1s'");
        await cluster.ExpectRecoveryAsync("tasks kill task(web-0)");

        await File.WriteAllTextAsync(_folder.PathOf(EditedSample.ScalesUp), "");
        await cluster.WaitForAsync("count(task(state=RUNNING)) == 4", Patience.Max);
        await cluster.ExpectRecoveryAsync("tasks kill task(web-3)");

        await cluster.WaitForAsync("count(task(web-3.2,state=RUNNING)) == 1", TimeSpan.Zero);
    }

    public void Dispose() => _folder.Dispose();

    private async Task<MockCluster> StartAsync(string configuration)
    {
        var file = _folder.PathOf("cluster.toml");
        await File.WriteAllTextAsync(file, configuration);
        var cluster = await MockCluster.StartAsync(
            new() { ConfigFile = file, Agents = 3, LikeMesos = true });
        cluster.StartFramework("dotnet", sample.Program, "{url}", _folder.Path);
        return cluster;
    }
}
