using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>Moves the cursor to the replacement when the selected task ends. A user who selects an
/// already ended task wants to look at it, so in that case the cursor stays.</summary>
internal sealed class TaskFollower
{
    private TargetKey? _followed;

    /// <summary>Called for each snapshot; returns the task that the cursor should move to, or null
    /// to stay.</summary>
    /// <param name="selected">The selected task before this snapshot; null for none.</param>
    /// <param name="view">The new snapshot.</param>
    public TaskView? Follow(TaskView? selected, ObservedView view)
    {
        if (selected is null)
        {
            _followed = null;
            return null;
        }

        var key = TaskRows.KeyOf(selected);
        if (key != _followed)
        {
            _followed = IsAlive(selected) ? key : null;
        }

        var agent = view.FindAgent(selected.AgentId);
        var onAgent = agent?.Tasks ?? default;
        if (onAgent.Any(task => TaskRows.KeyOf(task) == key && IsAlive(task)))
        {
            return null;
        }

        // A new master learns of a running task only when its agent re-registers.
        var mayStillRun = IsAlive(selected) && agent is { Status: AgentStatus.Awaited };
        return _followed is null || mayStillRun ? null : FindReplacement(selected, view);
    }

    private static bool IsAlive(TaskView task) =>
        !task.State.IsTerminal() && task.State != TaskState.Unreachable;

    /// <summary>Finds a later live task of the same replica.</summary>
    private static TaskView? FindReplacement(TaskView ended, ObservedView view) =>
        (view.FindFramework(ended.FrameworkId)?.Tasks ?? default).FirstOrDefault(task =>
            task.Replica == ended.Replica && task.LaunchedAt > ended.LaunchedAt && IsAlive(task));
}
