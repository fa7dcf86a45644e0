using System.Globalization;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Measures how long a framework's processes were ready to run but got no processor, or
/// were suspended from outside. Only Linux reports that. The thread that has waited longest
/// counts.</summary>
/// <param name="root">The folder with the kernel's files of processes.</param>
internal sealed class StarvationMeter(string root = "/proc")
{
    // Beyond this many threads, further processes are ignored.
    private const int ThreadsMax = 1000;

    // Waiting for a processor extends a time limit only above this share of the time, since every
    // process on a busy computer waits a little.
    private const double ShareMin = 0.5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private Dictionary<string, long> _waits = [];
    private TimeSpan _sampledAt;
    private TimeSpan _statesReadAt;
    private long _ticks;

    /// <summary>Whether the framework's first process was suspended at the last sample.</summary>
    public bool IsSuspended { get; private set; }

    /// <summary>The time that the framework lost waiting for a processor since the last call of
    /// this method. Thread-safe.</summary>
    public TimeSpan Take() => new(Interlocked.Exchange(ref _ticks, 0));

    /// <param name="process">The framework's first process; null while it has none, and
    /// while the mock itself has paused it.</param>
    /// <param name="now">Real time.</param>
    public void Sample(int? process, TimeSpan now)
    {
        CountSuspension(process, now);
        var interval = now - _sampledAt;
        if (interval < Interval || process is null || !Directory.Exists(root))
        {
            return;
        }

        var waits = new Dictionary<string, long>();
        CollectWaits($"{process}", waits);
        var longest = waits.Select(WaitSinceLastSample).Append(0).Max();
        _waits = waits;
        _sampledAt = now;
        if (longest >= interval.Ticks * ShareMin)
        {
            Interlocked.Add(ref _ticks, longest);
        }
    }

    /// <summary>Counts the time since the last call if the framework's first process is suspended,
    /// as by SIGSTOP or a debugger.</summary>
    private void CountSuspension(int? process, TimeSpan now)
    {
        var interval = Durations.Min(now - _statesReadAt, Interval);
        _statesReadAt = now;
        IsSuspended = process is { } id && Directory.Exists(root)
            && ProcessTable.Read(id, root) is { IsStopped: true };
        if (IsSuspended)
        {
            Interlocked.Add(ref _ticks, interval.Ticks);
        }
    }

    /// <summary>A thread's wait for a processor since the last sample, in ticks; zero if that
    /// sample did not have the thread.</summary>
    private long WaitSinceLastSample(KeyValuePair<string, long> thread) =>
        _waits.TryGetValue(thread.Key, out var before) ? thread.Value - before : 0;

    private void CollectWaits(string process, Dictionary<string, long> waits)
    {
        try
        {
            foreach (var thread in Directory.GetDirectories($"{root}/{process}/task"))
            {
                // The second number is the time in the run queue, in nanoseconds.
                var waited = File.ReadAllText($"{thread}/schedstat").Split(' ')[1];
                var nanoseconds = long.Parse(waited, CultureInfo.InvariantCulture);
                waits[thread] = nanoseconds / TimeSpan.NanosecondsPerTick;
                foreach (var child in ChildrenOf(thread))
                {
                    if (waits.Count >= ThreadsMax)
                    {
                        break;
                    }

                    CollectWaits(child, waits);
                }
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended, or the kernel has no scheduler statistics. No time limit is
            // extended then.
        }
    }

    private static string[] ChildrenOf(string thread) => File.Exists($"{thread}/children")
        ? File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries)
        : [];
}
