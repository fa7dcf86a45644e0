using MesosMock.Testing;

namespace MesosMock.SystemTests.Bindings;

/// <summary>The .NET test library gives the same recovery verdicts on the Python sample as the
/// other language bindings.</summary>
public sealed class DotNetRecoveryTests : IDisposable
{
    private const string Partition =
        "agents partition agent(framework=*) --mode one --detect 1s --return-after 8s";

    private static readonly string Sample = Recipe.TextOf("samples/python/framework.py");
    private static readonly string Stated = Recipe.TextOf("bindings/stated.toml");

    private readonly TemporaryFolder _folder = new();

    [FactWith("python3")]
    public async Task ExpectRecovery_passes_once_the_sample_framework_kills_a_duplicate_task()
    {
        await using var cluster = await StartAsync(Sample, Stated);

        await cluster.ExpectRecoveryAsync(Partition, Patience.Max);

        await cluster.ExpectCallAsync("KILL", within: TimeSpan.Zero);
    }

    [FactWith("python3")]
    public async Task ExpectRecovery_times_out_as_configured_if_a_duplicate_task_is_never_killed()
    {
        var broken = Sample.ReplaceOnce("if now() >= due]", "if False]");
        await using var cluster = await StartAsync(broken, Stated);

        var error = await Assert.ThrowsAsync<ExpectationException>(
            () => cluster.ExpectRecoveryAsync(Partition));

        Assert.Contains("not met within 4 s", error.Message);
        Assert.Contains("run for the same work", error.Message);
    }

    [FactWith("python3")]
    public async Task A_test_may_change_the_workload_between_two_ExpectRecovery_calls()
    {
        const string Method = "def do_what_is_due(self):";
        var scaling = Sample.ReplaceOnce(Method, $"""
            {Method}
                    if len(self.slots) == 3 and os.path.exists("{_folder.PathOf("more")}"):
                        self.slots.append(Slot("web-3"))
            """);
        await using var cluster = await StartAsync(scaling, "framework.calm_time = '1s'");
        await cluster.ExpectRecoveryAsync("tasks kill task(web-0)");

        await File.WriteAllTextAsync(_folder.PathOf("more"), "");
        await cluster.WaitForAsync("count(task(state=RUNNING)) == 4", Patience.Max);
        await cluster.ExpectRecoveryAsync("tasks kill task(web-3)");

        await cluster.WaitForAsync("count(task(web-3.2,state=RUNNING)) == 1", TimeSpan.Zero);
    }

    public void Dispose() => _folder.Dispose();

    private async Task<MockCluster> StartAsync(string sample, string configuration)
    {
        var program = _folder.PathOf("framework.py");
        var file = _folder.PathOf("cluster.toml");
        await File.WriteAllTextAsync(program, sample);
        await File.WriteAllTextAsync(file, configuration);
        var cluster = await MockCluster.StartAsync(
            new() { ConfigFile = file, Agents = 3, LikeMesos = true });
        cluster.StartFramework("python3", program, "{url}");
        return cluster;
    }
}
