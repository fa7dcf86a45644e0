using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

internal sealed class LaunchDuplicateId : Fault, ILaunchFault
{
    /// <summary>The most task ids that the fault remembers; the oldest are dropped.</summary>
    private const int IdsMax = 1_000_000;

    private static readonly TypedParameter<DuplicateKind> OnDuplicate = Parameter.Choice(
        "on_duplicate", DuplicateKind.Error, "Whether the launch is refused or lost.");

    private readonly HashSet<(FrameworkId, TaskId)> _used = [];
    private readonly Queue<(FrameworkId, TaskId)> _oldestFirst = new();

    // Reported in mesos/storm#106 and mesos/chronos#722.
    public override FaultDefinition Definition => new()
    {
        Id = "launch.duplicate-id",
        Rank = 25,
        Title = "A reused task id is refused",
        Keywords = "id reuse, id collision, name conflict",
        Target = FaultTargetKind.Task,
        Does = "A launch with any task id that was used before gets TASK_ERROR 'Task has duplicate "
            + "ID'; Mesos refuses only the id of a live task. Or the task is soon TASK_LOST, as "
            + "when a recovering agent finds both tasks.",
        Must = "Use a new task id for each launch.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [OnDuplicate],
    };

    private enum DuplicateKind
    {
        Error,
        AcceptThenLost,
    }

    public string? Refuse(Framework framework, TaskInfo task)
    {
        if (Value(OnDuplicate) != DuplicateKind.Error)
        {
            return null;
        }

        var isRefused = WasUsed(framework, task.TaskId)
            && TryFire(FaultSubject.Of(framework, task.TaskId, task: null));
        Remember(framework, task.TaskId);
        return isRefused ? $"Task has duplicate ID: {task.TaskId.Value}" : null;
    }

    public bool OnLaunched(ClusterTask task)
    {
        if (Value(OnDuplicate) == DuplicateKind.Error)
        {
            return false;
        }

        var isLost = WasUsed(task.Framework, task.Id) && TryFire(FaultSubject.Of(task));
        Remember(task.Framework, task.Id);
        if (isLost)
        {
            Simulator.TaskLifecycle.EndEarly(
                task,
                TimeSpan.FromSeconds(1),
                () => Simulator.Reasons.StatusOf(
                    task, TaskState.Lost, TaskStatusReason.AgentRestarted));
        }

        return isLost;
    }

    private bool WasUsed(Framework framework, TaskId id) =>
        _used.Contains((framework.Id, id))
        || framework.CompletedTasks.Any(task => task.Id == id);

    private void Remember(Framework framework, TaskId id)
    {
        if (_used.Add((framework.Id, id)))
        {
            _oldestFirst.Enqueue((framework.Id, id));
            if (_oldestFirst.Count > IdsMax)
            {
                _used.Remove(_oldestFirst.Dequeue());
            }
        }
    }
}
