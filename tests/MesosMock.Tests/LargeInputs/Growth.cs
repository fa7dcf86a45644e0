namespace MesosMock.Tests.LargeInputs;

/// <summary>Distinguishes linear from quadratic cost by measuring allocated bytes.</summary>
internal static class Growth
{
    private const int Factor = 10;
    private const int CostFactorMax = 25;

    // The tolerance in allocated bytes, since pooled buffers and caches vary between measurements.
    private const int NoiseBytes = 2_000_000;

    // Processor time of all tests that run meanwhile. A busy machine may stall them for minutes.
    private static readonly TimeSpan HangTime = TimeSpan.FromMinutes(10);

    /// <param name="count">The smaller of the two sizes.</param>
    /// <param name="prepare">Makes an input of a size, and returns the work on it.</param>
    /// <returns>The two costs if ten times the input costs far more; else null.</returns>
    public static string? FindExcess(int count, Func<int, Action> prepare)
    {
        var small = BytesOf(prepare(count));
        var large = BytesOf(prepare(count * Factor));
        return large > (small * CostFactorMax) + NoiseBytes ? $"{small}, then {large} bytes" : null;
    }

    public static long BytesOf(Action work)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        work();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    /// <summary>Runs a lazy search for inputs whose cost grows too fast, and turns a hang into a
    /// failure.</summary>
    public static async Task AssertNoneAsync(IEnumerable<string> excesses)
    {
        var start = Environment.CpuUsage.TotalTime;
        var search = Task.Run(() => string.Join('\n', excesses));
        while (!search.IsCompleted)
        {
            Assert.True(Environment.CpuUsage.TotalTime - start < HangTime, "the work does not end");
            Task limited = search.WaitAsync(Patience.Max);
            await limited.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        var found = await search;
        Assert.True(found is "", found);
    }
}

/// <summary>A text that grows by the repetition of its middle.</summary>
internal sealed record GrowingText(string Start, string Middle, string End)
{
    /// <summary>Makes a growing test input by choosing a random part of a text to repeat, and often
    /// corrupts the text's end.</summary>
    public static GrowingText From(string text, int middleMax, Random random)
    {
        var start = random.Next(4) == 0 ? 0 : random.Next(text.Length);
        var length = random.Next(3) == 0 ? 1 : 1 + random.Next(middleMax);
        var end = Math.Min(text.Length, start + length);
        string[] ends = [text[end..], text[end..], "", "!"];
        return new(text[..start], text[start..end], ends[random.Next(ends.Length)]);
    }

    public string Of(int count) => Start + string.Concat(Enumerable.Repeat(Middle, count)) + End;
}
