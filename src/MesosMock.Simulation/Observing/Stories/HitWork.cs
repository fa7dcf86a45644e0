using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>The tasks that one story's failure has hit, and when their work ran again. The judge
/// cannot tell that: it also sees the failures of a ratio, and of overlapping stories.</summary>
internal sealed class HitWork
{
    // Of more pieces of work, only the number of tasks is kept.
    private const int OpenMax = 20_000;

    // The id of the last task that was hit, for each piece of work that does not run.
    private readonly Dictionary<(FrameworkId Framework, int Replica), TaskId> _open = [];

    public int Tasks { get; private set; }

    /// <summary>When the last piece of work ran again; null while one does not, and without a hit.
    /// </summary>
    public Instant? BackAt { get; private set; }

    /// <summary>An unreachable task that is then gone counts once.</summary>
    public void OnHit(ClusterTask task)
    {
        var work = (task.Framework.Id, task.Replica);
        if (_open.TryGetValue(work, out var earlier) && earlier == task.Id)
        {
            return;
        }

        Tasks++;
        BackAt = null;
        if (_open.Count < OpenMax)
        {
            _open[work] = task.Id;
        }
    }

    public void OnRunning(ClusterTask task, Instant now)
    {
        if (_open.Remove((task.Framework.Id, task.Replica)) && _open.Count == 0)
        {
            BackAt = now;
        }
    }
}
