using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Judging;

/// <summary>Works out from the journal's updates alone which work runs, and how long it did not.
/// </summary>
/// <param name="workOf">The work of each task id, as the test framework knows it.</param>
internal sealed class JournalGaps(IReadOnlyDictionary<string, string> workOf)
{
    private readonly HashSet<string> _running = [];
    private readonly HashSet<string> _killed = [];
    private readonly HashSet<string> _failed = [];
    private readonly Dictionary<string, (Instant Since, int Failures)> _gaps = [];
    private int _read;

    public int Running => _running.Count;

    public int Failures => _failed.Count;

    public int Recovered => Failures - _gaps.Values.Sum(gap => gap.Failures);

    public Instant? OldestGap => _gaps.Values.Min(gap => (Instant?)gap.Since);

    public TimeSpan? Longest { get; private set; }

    public void Read(List<JournalEntry> entries)
    {
        for (; _read < entries.Count; _read++)
        {
            var entry = entries[_read];
            if (entry is { Type: "KILL", Task: { } killed })
            {
                _killed.Add(killed);
            }
            else if (entry is { Kind: JournalKind.Event, Task: { } task, TaskState: { } state })
            {
                OnUpdate(task, state, entry.Time);
            }
        }
    }

    private void OnUpdate(string task, TaskState state, Instant time)
    {
        var work = workOf[task];
        if (state == TaskState.Running)
        {
            _running.Add(task);
            if (_gaps.Remove(work, out var closed))
            {
                Longest = Durations.Max(Longest.GetValueOrDefault(), time - closed.Since);
            }
        }
        else if (state.IsFailure())
        {
            _running.Remove(task);
            if (!_killed.Contains(task) && _failed.Add(task))
            {
                var (since, failures) = _gaps.GetValueOrDefault(work, (time, 0));
                _gaps[work] = (since, failures + 1);
            }
        }
    }
}
