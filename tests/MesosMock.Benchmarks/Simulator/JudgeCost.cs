using System.Diagnostics;
using MesosMock.Observing.Waits;

namespace MesosMock.Benchmarks.Simulator;

/// <summary>Benchmarks the judges of a large cluster while a story and a wait for <c>steady</c> are
/// open. The framework never replaces its failed task, so both stay open.</summary>
internal static class JudgeCost
{
    private const int Agents = 2_000;
    private const int Tasks = 200_000;
    private const int Rounds = 5;
    private const int SecondsPerRound = 10;
    private const int TurnsPerSecond = 20;

    public static void Run(TextWriter output)
    {
        var cluster = new BenchCluster(Agents, running: TimeSpan.FromDays(1));
        cluster.Fill(Tasks);
        var wait = WaitExpression.Of(new SteadyQuestion());
        output.WriteLine($"ms a second without a judge: {Measure(cluster, wait: null):0.0}");

        // A framework's baseline is learned from 10 s without a change.
        Measure(cluster, wait);
        var start = Stopwatch.GetTimestamp();
        cluster.Act("tasks force task(task-0) FAILED");
        var action = Stopwatch.GetElapsedTime(start);
        output.WriteLine($"ms of the action: {action.TotalMilliseconds:0}");

        wait = WaitExpression.Of(new SteadyQuestion());
        output.WriteLine($"ms a second with a story and a wait: {Measure(cluster, wait):0.0}");
    }

    /// <returns>The median processor time for one second of the cluster, in milliseconds.</returns>
    private static double Measure(BenchCluster cluster, WaitExpression? wait)
    {
        var times = new List<double>();
        for (var round = 0; round < Rounds; round++)
        {
            var start = Environment.CpuUsage.TotalTime;
            for (var turn = 0; turn < SecondsPerRound * TurnsPerSecond; turn++)
            {
                cluster.Turn(TimeSpan.FromSeconds(1.0 / TurnsPerSecond), wait);
            }

            times.Add((Environment.CpuUsage.TotalTime - start).TotalMilliseconds / SecondsPerRound);
        }

        return times.Order().ElementAt(Rounds / 2);
    }
}
