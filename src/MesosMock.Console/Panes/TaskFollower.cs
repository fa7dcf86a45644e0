using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Console.Panes;

/// <summary>Moves the cursor to the replacement when the selected task ends. A user who selects an
/// already ended task wants to look at it, so in that case the cursor stays.</summary>
internal sealed class TaskFollower
{
    private TargetKey? _followed;
    private Instant _lastSeenAlive;
    private Instant _lastSnapshot;

    /// <summary>Called for each snapshot; returns the task that the cursor should move to, or null
    /// to stay.</summary>
    /// <param name="selected">The selected task before this snapshot; null for none.</param>
    /// <param name="view">The new snapshot.</param>
    public TaskView? Follow(TaskView? selected, ClusterView view)
    {
        var previousSnapshot = _lastSnapshot;
        _lastSnapshot = view.Now;
        if (selected is null)
        {
            _followed = null;
            return null;
        }

        var key = TaskRows.KeyOf(selected);
        if (key != _followed)
        {
            _followed = IsAlive(selected) ? key : null;
            _lastSeenAlive = previousSnapshot;
        }

        var agent = view.FindAgent(selected.AgentId);
        var onAgent = agent?.Tasks ?? default;
        if (onAgent.Any(task => TaskRows.KeyOf(task) == key && IsAlive(task)))
        {
            _lastSeenAlive = view.Now;
            return null;
        }

        // A new master learns of a running task only when its agent re-registers.
        var mayStillRun = IsAlive(selected) && agent is { Status: AgentStatus.Awaited };
        return _followed is null || mayStillRun ? null : FindReplacement(selected, view);
    }

    private static bool IsAlive(TaskView task) =>
        !task.State.IsTerminal() && task.State != TaskState.Unreachable;

    private TaskView? FindReplacement(TaskView ended, ClusterView view)
    {
        var tasks = view.FindFramework(ended.FrameworkId)?.Tasks ?? default;
        var name = LastingNameOf(ended);
        return tasks
            .Where(task => task.LaunchedAt >= _lastSeenAlive && task.LaunchedAt > ended.LaunchedAt)
            .FirstOrDefault(task => IsAlive(task) && LastingNameOf(task) == name);
    }

    /// <summary>A task's name without its per-launch suffix, which a task has if its name equals
    /// its ID.</summary>
    private static string LastingNameOf(TaskView task)
    {
        var name = task.Info.Name;
        var suffix = name.LastIndexOfAny(['.', '-', '_']);
        return name == task.Id.Value && suffix > 0 ? name[..suffix] : name;
    }
}
