using System.Diagnostics;

namespace MesosMock.TestSupport;

/// <summary>Polling helpers with which tests wait for asynchronous conditions.</summary>
internal static class Patience
{
    /// <summary>The single timeout of all waits. It only turns a hang into a failure: no test uses
    /// it to assert how fast something is.</summary>
    public static readonly TimeSpan Max = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    // A poll may start a program, so a long wait polls less often.
    private static readonly TimeSpan LongWait = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Polls until a condition holds.</summary>
    /// <param name="missing">What is missing; null once nothing is.</param>
    /// <param name="isOver">Whether the condition can no longer become true, even before
    /// <see cref="Max"/>.</param>
    public static async Task UntilAsync(Func<Task<string?>> missing, Func<bool>? isOver = null)
    {
        using var timer = new PeriodicTimer(Interval);
        var start = Stopwatch.GetTimestamp();
        while (await missing() is { } what)
        {
            Assert.False(isOver?.Invoke() == true || Stopwatch.GetElapsedTime(start) > Max, what);
            if (Stopwatch.GetElapsedTime(start) > LongWait)
            {
                timer.Period = LongInterval;
            }

            await timer.WaitForNextTickAsync();
        }
    }
}
