using System.Diagnostics;
using System.Numerics;

namespace MesosMock.Load.Clients;

/// <summary>The launch times and observed updates of a framework's newest tasks. Memory use does
/// not grow with a run's length.</summary>
internal sealed class TaskTimes
{
    private const int SpareFactor = 4;
    private const int SizeMin = 1024;

    private readonly Entry[] _entries;

    /// <param name="inFlightMax">The maximum number of unfinished tasks at a time.</param>
    public TaskTimes(int inFlightMax) => _entries = new Entry[
        BitOperations.RoundUpToPowerOf2((uint)Math.Max(SizeMin, SpareFactor * inFlightMax))];

    /// <summary>Notes that an ACCEPT is about to be sent.</summary>
    public void Launch(long first, int count)
    {
        var now = Stopwatch.GetTimestamp();
        for (var task = first; task < first + count; task++)
        {
            ref var entry = ref At(task);
            entry.LaunchedAt = now;
            entry.IsBegun = false;
            entry.IsEnded = false;
            Volatile.Write(ref entry.Task, task);
        }
    }

    /// <summary>Says whether this is a task's first update, and how long it took.</summary>
    public bool TryBegin(long task, out TimeSpan time) =>
        TryMark(task, ref At(task).IsBegun, out time);

    /// <summary>Says whether a task's final update comes for the first time, and how long after the
    /// launch.</summary>
    public bool TryEnd(long task, out TimeSpan time) =>
        TryMark(task, ref At(task).IsEnded, out time);

    private bool TryMark(long task, ref bool mark, out TimeSpan time)
    {
        ref var entry = ref At(task);
        time = Stopwatch.GetElapsedTime(entry.LaunchedAt);
        var isNew = Volatile.Read(ref entry.Task) == task && !mark;
        mark |= isNew;
        return isNew;
    }

    private ref Entry At(long task) => ref _entries[task & (_entries.Length - 1)];

    private struct Entry
    {
        public long Task;
        public long LaunchedAt;
        public bool IsBegun;
        public bool IsEnded;
    }
}
