using System.Globalization;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Stories;

/// <summary>Counts the failures from an ongoing cause, and how fast the framework recovered from
/// them.</summary>
internal sealed class FailureCount
{
    // Beyond this number of open failures, the oldest counts as never repaired.
    private const int OpenMax = 1000;

    private readonly LinkedDictionary<Victim, Failure> _open = new();
    private int _mended;
    private TimeSpan _shortest = TimeSpan.MaxValue;
    private TimeSpan _longest;

    public int Count { get; private set; }

    /// <summary>The longest time to a recovery; null without one.</summary>
    public TimeSpan? Longest => _mended > 0 ? _longest : null;

    public string Summary => $"{Counts.Of(Count, "failure")}, {_mended:N0} mended";

    /// <summary>The failure count as text, such as <c>6 failures, 6 mended, after 0.6 to 8.0
    /// s</c>.</summary>
    public string Text
    {
        get
        {
            var shortest = Seconds(_shortest);
            var longest = Seconds(_longest);
            var range = shortest == longest ? shortest : $"{shortest} to {longest}";
            return _mended == 0 ? Summary : $"{Summary}, after {range} s";
        }
    }

    /// <summary>Updates the failure count for a journal entry that the ongoing fault or ratio has
    /// caused.</summary>
    public void OnEffect(in JournalEntry entry)
    {
        var isOfStream = entry.Kind == JournalKind.End;
        var isOfTask = entry is { Kind: JournalKind.Event, Task: not null, TaskState: { } state }
            && state.IsFailure();
        if (!isOfStream && !isOfTask)
        {
            return;
        }

        Add(entry.Framework, isOfTask ? entry.Task : null, entry.Time);
    }

    /// <summary>Counts the failure of a task, or without a task that of a stream, once.</summary>
    public void Add(string? framework, string? task, Instant time)
    {
        var victim = new Victim(framework, task);
        if (!_open.TryAdd(victim, new(victim, time)))
        {
            return;
        }

        Count++;
        if (_open.Count > OpenMax && _open.First is { } oldest)
        {
            _open.Remove(oldest.Victim);
        }
    }

    /// <summary>Checks whether a journal entry ends a counted failure, because a stream or a lost
    /// task is back.</summary>
    public void Observe(in JournalEntry entry)
    {
        if (_open.Count == 0 || entry.Kind != JournalKind.Event)
        {
            return;
        }

        if (entry.TaskState == TaskState.Running || entry.EventType == EventType.Subscribed)
        {
            MarkRecovered(new(entry.Framework, entry.Task), entry.Time);
        }
    }

    /// <summary>Counts a relaunch as the recovery from its task's failure.</summary>
    public void OnLaunch(ClusterTask task)
    {
        if (task.Replaces is { } old)
        {
            MarkRecovered(new(task.Framework.Info.Name, old.Id.Value), task.LaunchedAt);
        }
    }

    private static string Seconds(TimeSpan span) =>
        span.TotalSeconds.ToString("0.0", CultureInfo.InvariantCulture);

    private void MarkRecovered(Victim victim, Instant time)
    {
        if (_open.Find(victim) is not { } failure)
        {
            return;
        }

        var delay = time - failure.Time;
        _open.Remove(victim);
        _mended++;
        if (delay < _shortest)
        {
            _shortest = delay;
        }

        if (delay > _longest)
        {
            _longest = delay;
        }
    }

    /// <param name="Framework">The name of the affected framework.</param>
    /// <param name="Task">The id of the task; null for the end of a stream.</param>
    private readonly record struct Victim(string? Framework, string? Task);

    private sealed record Failure(Victim Victim, Instant Time);
}
