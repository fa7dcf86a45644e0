using System.Diagnostics.CodeAnalysis;

namespace MesosMock.Simulation.Common;

/// <summary>A timer that fires once at a set time, unless it is cancelled before.</summary>
internal abstract class Timer
{
    internal const int NotInQueue = -1;

    /// <summary>The timer's index in the timer queue's heap; negative while the timer is not
    /// set.</summary>
    internal int Position { get; set; } = NotInQueue;

    /// <summary>Orders timers that are due at the same time.</summary>
    internal long Sequence { get; set; }

    public Instant Due { get; internal set; }

    /// <summary>Whether the timer is set and has not fired yet.</summary>
    public bool IsWaiting => Position >= 0;

    /// <summary>The number of the journal entry that caused the timer to be set; 0 for
    /// none.</summary>
    internal long Cause { get; set; }

    /// <summary>Whether the timer is periodic; such a timer has no cause in the journal.</summary>
    public virtual bool IsRegular => false;

    public abstract void Fire(Simulator simulator);
}

/// <summary>
/// The timers that are set, ordered by (due, sequence). A heap with four children per node: half as
/// deep as a binary one. Cancelling is as cheap as adding, because a timer knows its position.
/// </summary>
internal sealed class TimerQueue
{
    private const int Arity = 4;
    private const long NoCause = 0;

    private readonly List<Timer> _heap = [];
    private long _sequence;

    /// <summary>The number of the journal entry that causes what happens now; 0 for none.</summary>
    public long Cause { get; set; }

    public int Count => _heap.Count;

    public Instant? NextDue => _heap.Count == 0 ? null : _heap[0].Due;

    /// <summary>
    /// When the next timer that is not periodic is due; null for none. Scans all timers.
    /// </summary>
    public Instant? FindNextEvent() =>
        _heap.Where(timer => !timer.IsRegular).Min(timer => (Instant?)timer.Due);

    /// <summary>Sets a timer; one that is already set is moved.</summary>
    public void Set(Timer timer, Instant due)
    {
        Cancel(timer);
        timer.Due = due;
        timer.Cause = timer.IsRegular ? NoCause : Cause;
        timer.Sequence = _sequence++;
        timer.Position = _heap.Count;
        _heap.Add(timer);
        SiftUp(timer);
    }

    /// <summary>Moves a pending timer to an earlier time, keeping the journal entry that caused
    /// it.</summary>
    public void BringForward(Timer timer, Instant due)
    {
        Invariant.Holds(timer.IsWaiting && due <= timer.Due);
        timer.Due = due;
        SiftUp(timer);
    }

    /// <summary>Cancels a timer; has no effect on one that is not set.</summary>
    public void Cancel(Timer? timer)
    {
        if (timer is not { IsWaiting: true })
        {
            return;
        }

        var freedPosition = timer.Position;
        var lastInHeap = _heap[^1];
        _heap.RemoveAt(_heap.Count - 1);
        timer.Position = Timer.NotInQueue;
        if (ReferenceEquals(lastInHeap, timer))
        {
            return;
        }

        Put(lastInHeap, freedPosition);
        SiftUp(lastInHeap);
        SiftDown(lastInHeap);
    }

    /// <summary>Removes and returns the first timer that is due at or before
    /// <paramref name="now"/>.</summary>
    public bool TryTakeDue(Instant now, [NotNullWhen(true)] out Timer? timer)
    {
        if (_heap.Count == 0 || _heap[0].Due > now)
        {
            timer = null;
            return false;
        }

        timer = _heap[0];
        Cancel(timer);
        return true;
    }

    private static bool Precedes(Timer left, Timer right) =>
        left.Due.Ticks != right.Due.Ticks
            ? left.Due.Ticks < right.Due.Ticks
            : left.Sequence < right.Sequence;

    private void Put(Timer timer, int position)
    {
        _heap[position] = timer;
        timer.Position = position;
    }

    private void SiftUp(Timer timer)
    {
        var position = timer.Position;
        while (position > 0)
        {
            var parent = (position - 1) / Arity;
            if (!Precedes(timer, _heap[parent]))
            {
                break;
            }

            Put(_heap[parent], position);
            position = parent;
        }

        Put(timer, position);
    }

    private void SiftDown(Timer timer)
    {
        var position = timer.Position;
        while (true)
        {
            var firstChild = (position * Arity) + 1;
            if (firstChild >= _heap.Count)
            {
                break;
            }

            var earliest = EarliestChild(firstChild);
            if (!Precedes(_heap[earliest], timer))
            {
                break;
            }

            Put(_heap[earliest], position);
            position = earliest;
        }

        Put(timer, position);
    }

    private int EarliestChild(int firstChild)
    {
        var earliest = firstChild;
        var end = Math.Min(firstChild + Arity, _heap.Count);
        for (var child = firstChild + 1; child < end; child++)
        {
            if (Precedes(_heap[child], _heap[earliest]))
            {
                earliest = child;
            }
        }

        return earliest;
    }
}
