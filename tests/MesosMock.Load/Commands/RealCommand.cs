using MesosMock.Load.Clients;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Times commands that run as processes, from their ACCEPT to an update.</summary>
internal static class RealCommand
{
    private const int Runs = 5;
    private const int OneByOne = 50;
    private const int AtOnce = 200;

    private const string Configuration = """
        [master]
        allocation_interval = "10ms"
        """;

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, "--server");
        await using var mock = await TargetProcess.StartWithFileAsync(
            arguments.Server, Configuration, ["--run-tasks", "--config"]);
        using var framework = new SequentialFramework(new($"http://{mock.EndPoint}"), ending);
        await framework.SubscribeAsync();
        var table = new MarkdownTable("real tasks", "ms: median (range)");
        List<double> single = [];
        for (var i = 0; i < OneByOne; i++)
        {
            single.Add(await framework.LaunchAsync(1));
            await framework.KillAsync();
        }

        table.Add("one command, from ACCEPT to TASK_RUNNING", $"{Spread.Of(single)}");
        List<double> starts = [], kills = [];
        for (var i = 0; i < Runs; i++)
        {
            starts.Add(await framework.LaunchAsync(AtOnce));
            kills.Add(await framework.KillAsync());
        }

        table.Add($"{AtOnce} commands in one ACCEPT, until all run", $"{Spread.Of(starts)}");
        table.Add($"the same {AtOnce}, from the first KILL until all ended", $"{Spread.Of(kills)}");
        return 0;
    }
}
