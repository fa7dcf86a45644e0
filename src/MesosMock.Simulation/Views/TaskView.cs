using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>
/// A snapshot of one task as the master knows it. Immutable. Snapshots of the cluster share the
/// same object as long as the task does not change.
/// </summary>
internal sealed class TaskView
{
    internal TaskView()
    {
    }

    [SetsRequiredMembers]
    internal TaskView(ClusterTask task)
    {
        Info = task.Info;
        FrameworkId = task.Framework.Id;
        AgentId = task.Agent.Id;
        ExecutorId = task.Executor?.Id;
        LaunchedAt = task.LaunchedAt;
        Role = task.Role;
        Resources = task.ResourcesView;
        User = task.User;
        State = task.State;
        Statuses = task.Statuses;
        FirstTimes = task.FirstTimes;
        Earlier = task.Earlier;
        StatusUpdateState = task.StatusUpdateState;
        StatusUpdateUuid = task.StatusUpdateUuid;
        HoldsResources = task.HoldsResources;
        Process = task.Process?.View;
        Replica = task.Replica;
        HasTwin = task.HasTwin;
    }

    internal required double[]? FirstTimes { get; init; }

    internal required IReadOnlyList<ReportedState> Earlier { get; init; }

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    internal required bool HasTwin { get; init; }

    internal TaskLabel Label => new(Id.Value, Info.Name, HasTwin);

    /// <summary>The number that the task shares with its replacements.</summary>
    internal required int Replica { get; init; }

    /// <summary>What the scheduler launched: name, labels, checks, container and so on.</summary>
    public required TaskInfo Info { get; init; }

    /// <summary>The task's id; unique among the live tasks of its framework.</summary>
    public TaskId Id => Info.TaskId;

    /// <summary>The framework that launched the task.</summary>
    public required FrameworkId FrameworkId { get; init; }

    /// <summary>The agent that the task was launched on.</summary>
    public required AgentId AgentId { get; init; }

    /// <summary>The task's custom or default executor; null for a command task.</summary>
    public required ExecutorId? ExecutorId { get; init; }

    /// <summary>When the task's framework launched it.</summary>
    public required Instant LaunchedAt { get; init; }

    /// <summary>The role that the task's resources are allocated to.</summary>
    public required string Role { get; init; }

    /// <summary>
    /// The task's resources; <see cref="HoldsResources"/> tells if they are in use.
    /// </summary>
    public required ResourcesView Resources { get; init; }

    /// <summary>The user in the task's command; null if there is none.</summary>
    public required string? User { get; init; }

    /// <summary>The newest state that the master knows.</summary>
    public required TaskState State { get; init; }

    /// <summary>The statuses that the master received, one per state, oldest first.</summary>
    public required Repeated<TaskStatusInfo> Statuses { get; init; }

    /// <summary>The state of the last forwarded update that had a uuid; null until there is
    /// one.</summary>
    public required TaskState? StatusUpdateState { get; init; }

    /// <summary>The uuid of the last forwarded update that had a uuid; null until there is
    /// one.</summary>
    public required Bytes? StatusUpdateUuid { get; init; }

    /// <summary>Whether the task's resources count as used.</summary>
    public required bool HoldsResources { get; init; }

    /// <summary>The process of the task or of its custom executor; null if it is simulated.
    /// </summary>
    internal required ProcessView? Process { get; init; }

    /// <summary>
    /// The task's states, oldest first, with those that the master has forgotten.
    /// </summary>
    internal IReadOnlyList<ReportedState> History
    {
        get
        {
            var current = Statuses.Select(
                (status, index) => new ReportedState(status, ReachedAt(index)));
            if (Earlier.Count == 0)
            {
                return [.. current];
            }

            // The task's earlier history and the master's statuses may overlap, so only statuses
            // after the end of that history are added.
            var lastEarlier = Earlier[^1];
            var later = current.Where(state => state.Follows(lastEarlier));
            return [.. Earlier, .. later];
        }
    }

    /// <summary>
    /// When the task reached the state of a status. The status itself may be a later one with the
    /// same state, such as the result of a health check.
    /// </summary>
    /// <param name="index">The index of the status.</param>
    public Instant ReachedAt(int index)
    {
        var seconds = FirstTimes?[index] ?? Statuses[index].Timestamp;
        return Instant.Epoch + TimeSpan.FromSeconds(seconds ?? 0);
    }

    /// <summary>
    /// The task as a v1 message, as in GET_TASKS and TASK_ADDED. Created at each use, since a
    /// hundred thousand of them are too many to keep.
    /// </summary>
    public TaskRecord Record => TaskMessage.Of(this);
}

/// <summary>A state of a task, and when the task reached it.</summary>
internal sealed record ReportedState(TaskStatusInfo Status, Instant Time)
{
    /// <summary>The tolerance for times of statuses, which are rounded to a double.</summary>
    public static readonly TimeSpan Rounding = TimeSpan.FromMilliseconds(1);

    /// <summary>Whether this task state differs from the other one and is not older, within the
    /// rounding tolerance.</summary>
    public bool Follows(ReportedState other) =>
        Time + Rounding > other.Time && Status.State != other.Status.State;
}

/// <summary>A custom or default executor that the master lists. Immutable.</summary>
internal sealed class ExecutorView
{
    internal ExecutorView()
    {
    }

    [SetsRequiredMembers]
    internal ExecutorView(Executor executor)
    {
        Info = executor.Info;
        FrameworkId = executor.Framework.Id;
        AgentId = executor.Agent.Id;
        Role = executor.Role;
        Resources = new(executor.Resources);
    }

    /// <summary>The ExecutorInfo that the scheduler launched the executor with.</summary>
    public required ExecutorInfo Info { get; init; }

    /// <summary>The executor's id.</summary>
    public ExecutorId Id => Info.ExecutorId;

    /// <summary>The executor's framework.</summary>
    public required FrameworkId FrameworkId { get; init; }

    /// <summary>The agent that the executor runs on.</summary>
    public required AgentId AgentId { get; init; }

    /// <summary>The role that the executor's resources are allocated to.</summary>
    public required string Role { get; init; }

    /// <summary>The executor's resources, without those of its tasks.</summary>
    public required ResourcesView Resources { get; init; }
}
