using System.Diagnostics;

namespace MesosMock.Benchmarks.Simulator;

/// <summary>Runs a simulated day of tasks without a server, to see whether the simulator's memory
/// grows over time.</summary>
internal static class SimulatedDay
{
    private const int Agents = 1000;
    private const int TasksPerSecond = 10;
    private const int SecondsPerHour = 3600;
    private const int Hours = 24;
    private const int JournalEntries = 100_000;

    public static void Run(TextWriter output)
    {
        var cluster = new BenchCluster(
            Agents, new JournalStore(JournalEntries, null, TimeProvider.System));
        output.WriteLine("| hour | tasks ended | MB in use | us per task |");
        output.WriteLine("| --- | --- | --- | --- |");
        for (var hour = 1; hour <= Hours; hour++)
        {
            var watch = Stopwatch.StartNew();
            for (var second = 0; second < SecondsPerHour; second++)
            {
                cluster.NextRound();
                for (var i = 0; i < TasksPerSecond; i++)
                {
                    cluster.Launch(1);
                }
            }

            var each = watch.Elapsed.TotalMicroseconds / (SecondsPerHour * TasksPerSecond);
            var bytes = GC.GetTotalMemory(forceFullCollection: true);
            output.WriteLine($"| {hour} | {cluster.Ended} | {bytes / 1e6:0.0} | {each:0.0} |");
        }

        if (cluster.Ended != cluster.Launched)
        {
            throw new InvalidOperationException($"only {cluster.Ended} tasks ended");
        }
    }
}
