using System.Diagnostics;

namespace MesosMock.TestSupport;

/// <summary>Waits for what comes about by itself.</summary>
internal static class Patience
{
    /// <summary>
    /// The one limit of all waits. It only turns a hang into a failure: no test says by it how fast
    /// something is.
    /// </summary>
    public static readonly TimeSpan Max = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    // A look may start a program, so a long wait looks less often.
    private static readonly TimeSpan LongWait = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Looks again and again.</summary>
    /// <param name="missing">What is missing; null once nothing is.</param>
    /// <param name="isOver">Whether it cannot come any more, also before <see cref="Max"/>.</param>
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
