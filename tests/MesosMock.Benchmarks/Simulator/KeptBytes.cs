namespace MesosMock.Benchmarks.Simulator;

/// <summary>How much the heap of the simulator and the linter grows with each task.</summary>
internal static class KeptBytes
{
    private const int Agents = 1000;
    private const int Tasks = 200_000;

    public static void Run(TextWriter output)
    {
        output.WriteLine($"bytes per running task: {Measure(TimeSpan.FromDays(1)):0}");
        output.WriteLine($"bytes per ended task: {Measure(TimeSpan.Zero):0}");
    }

    private static double Measure(TimeSpan runTime)
    {
        var cluster = new BenchCluster(Agents, running: runTime, hasLinter: true);

        // Warm-up tasks fill the bounded lists, such as that of completed tasks, before memory is
        // measured.
        cluster.Fill(Tasks);
        var before = GC.GetTotalMemory(forceFullCollection: true);
        cluster.Fill(Tasks);
        var after = GC.GetTotalMemory(forceFullCollection: true);

        GC.KeepAlive(cluster);
        return (double)(after - before) / Tasks;
    }
}
