namespace MesosMock.Simulation.Common;

/// <summary>
/// Counts the launches under each task id, so that a relaunched task gets new random draws. To
/// limit memory, the oldest ids are forgotten and start over.
/// </summary>
internal sealed class OccurrenceCounter
{
    private const int SubjectsMax = 100_000;

    private readonly Dictionary<ulong, long> _counts = [];
    private readonly Queue<ulong> _oldestFirst = new();

    /// <summary>How many launches of a task id there have been.</summary>
    public long Peek(ulong subject) => _counts.GetValueOrDefault(subject);

    /// <summary>Counts a launch of a task id, and returns how many launches of that id came
    /// before.</summary>
    public long Next(ulong subject)
    {
        if (_counts.TryGetValue(subject, out var count))
        {
            _counts[subject] = count + 1;
            return count;
        }

        if (_oldestFirst.Count == SubjectsMax)
        {
            _counts.Remove(_oldestFirst.Dequeue());
        }

        _oldestFirst.Enqueue(subject);
        _counts[subject] = 1;
        return 0;
    }
}
