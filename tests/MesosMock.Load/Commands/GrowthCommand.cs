using MesosMock.Load.Growth;
using MesosMock.Load.Rows;

namespace MesosMock.Load.Commands;

/// <summary>Prints the cost of each feature at two sizes, of which the second is ten times the
/// first.</summary>
internal static class GrowthCommand
{
    private const int Factor = 10;
    private const int CostFactorMax = 12;

    // Linux counts processor time in such steps, so a cost may be this much above its figure.
    private const double CpuStepSeconds = 0.01;

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, "--server", "--rows", "--tasks");
        var server = arguments.Server;
        var groups = Features.Choose(arguments.Text("--rows", ""));
        var errors = new ErrorList();
        var table = new MarkdownTable("feature", "tasks", "CPU ms", "factor", "MB", "factor");
        foreach (var group in groups)
        {
            var tasks = arguments.Count("--tasks", group.Tasks);
            var small = await MeasureAsync(server, group, tasks, errors, ending);
            var large = await MeasureAsync(server, group, tasks * Factor, errors, ending);
            foreach (var (first, second) in small.Zip(large))
            {
                var name = $"{group.Name}: {first.Feature}";
                if (second.CpuSeconds > CostFactorMax * (first.CpuSeconds + CpuStepSeconds)
                    || second.Bytes > CostFactorMax * first.Bytes)
                {
                    errors.Add(name, $"the cost grows by more than a factor of {CostFactorMax}");
                }

                table.Add(
                [
                    name,
                    $"{tasks:N0}; {tasks * Factor:N0}",
                    .. Compare(first.CpuSeconds * 1e3, second.CpuSeconds * 1e3),
                    .. Compare(first.Bytes / 1e6, second.Bytes / 1e6),
                ]);
            }
        }

        return errors.Print();
    }

    private static async Task<IReadOnlyList<Cost>> MeasureAsync(
        string server, FeatureGroup group, int tasks, ErrorList errors, CancellationToken ending)
    {
        await using var trial = new Trial(server, tasks, ending);
        List<string> failures = [];
        try
        {
            await group.PlayAsync(trial);
        }
        catch (Exception error) when (error is IOException or TimeoutException)
        {
            // The other groups have mocks of their own.
            failures.Add(error.Message);
        }

        foreach (var problem in trial.Problems.Concat(failures))
        {
            errors.Add($"{group.Name} with {tasks:N0} tasks", problem);
        }

        return trial.Costs;
    }

    private static string[] Compare(double small, double large) =>
        [$"{small:N0}; {large:N0}", small > 0 ? $"{large / small:0.0}" : ""];
}
