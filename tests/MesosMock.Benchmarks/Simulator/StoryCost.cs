using System.Diagnostics;

namespace MesosMock.Benchmarks.Simulator;

/// <summary>
/// Benchmarks the overhead per task of recording an action's story. Two clusters alternate in short
/// runs in one process, since the difference is far below the noise between two servers.
/// </summary>
internal static class StoryCost
{
    private const int Agents = 1000;
    private const int JournalEntries = 100_000;
    private const int WarmUpTurns = 200;
    private const int Turns = 1000;

    // Few enough tasks for one round of offers, so that the story is recorded during the whole
    // measurement.
    private const int Tasks = 1000;

    public static void Run(TextWriter output)
    {
        var (plain, told) = (Create(), Create());
        List<(double Plain, double Told)> times = [];
        for (var turn = -WarmUpTurns; turn < Turns; turn++)
        {
            // This action changes nothing in the cluster, but starts the recording of a story.
            told.Act("heal");
            var isPlainFirst = turn % 2 == 0;
            var first = Measure(isPlainFirst ? plain : told);
            var second = Measure(isPlainFirst ? told : plain);
            if (turn >= 0)
            {
                times.Add(isPlainFirst ? (first, second) : (second, first));
            }
        }

        var added = times.ConvertAll(turn => turn.Told - turn.Plain);
        var mean = added.Average();
        var error = Math.Sqrt(added.Sum(cost => Math.Pow(cost - mean, 2)) / (Turns - 1) / Turns);
        output.WriteLine($"us per task without a story: {times.Average(turn => turn.Plain):0.00}");
        output.WriteLine($"us that a story adds: {mean:0.00} ± {error:0.00}");
    }

    private static BenchCluster Create() =>
        new(Agents, new JournalStore(JournalEntries, null, TimeProvider.System));

    private static double Measure(BenchCluster cluster)
    {
        var start = Stopwatch.GetTimestamp();
        for (var i = 0; i < Tasks; i++)
        {
            cluster.Launch(1);
        }

        return Stopwatch.GetElapsedTime(start).TotalMicroseconds / Tasks;
    }
}
