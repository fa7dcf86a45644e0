using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>The tasks that one story's failure has hit, and when their work ran again. The judge
/// cannot tell that: it also sees the failures of a ratio, and of overlapping stories.</summary>
internal sealed class HitWork
{
    // Further tasks are only counted.
    private const int TasksMax = 20_000;

    private readonly HashSet<(TaskId Id, Instant LaunchedAt)> _hit = [];

    // The pieces of work that do not run.
    private readonly HashSet<(FrameworkId Framework, int Replica)> _open = [];

    private readonly HashSet<string> _frameworks = [];

    public int Tasks { get; private set; }

    /// <summary>When the last piece of work ran again; null while one does not, and without a hit.
    /// </summary>
    public Instant? BackAt { get; private set; }

    /// <summary>An unreachable task that is then gone counts once.</summary>
    public void OnHit(ClusterTask task)
    {
        if (_hit.Count == TasksMax)
        {
            Tasks++;
        }
        else if (_hit.Add((task.Id, task.LaunchedAt)))
        {
            Tasks++;
            BackAt = null;
            _frameworks.Add(task.Framework.Info.Name);
            _open.Add((task.Framework.Id, task.Replica));
        }
    }

    /// <summary>Whether the failure has hit only the tasks of other frameworks.</summary>
    public bool HasSpared(Framework framework) =>
        Tasks > 0 && !_frameworks.Contains(framework.Info.Name);

    public void OnRunning(ClusterTask task, Instant now)
    {
        if (_open.Remove((task.Framework.Id, task.Replica)) && _open.Count == 0)
        {
            BackAt = now;
        }
    }
}
