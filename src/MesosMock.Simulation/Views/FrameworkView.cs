using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Views;

/// <summary>
/// A snapshot of one framework and everything it has. Immutable. Snapshots of the cluster share the
/// same object as long as nothing of it changes. Its lists have a defined order, oldest first.
/// </summary>
internal sealed class FrameworkView : HolderView
{
    internal FrameworkView()
    {
    }

    [SetsRequiredMembers]
    internal FrameworkView(Framework framework)
    {
        Id = framework.Id;
        Info = framework.Info;
        StreamId = framework.StreamId;
        IsRecovered = framework.IsRecovered;
        RegisteredAt = framework.RegisteredAt;
        ReregisteredAt = framework.ReregisteredAt;
        UnregisteredAt = framework.UnregisteredAt;
        DisconnectedAt = framework.IsConnected ? null : framework.DisconnectedAt;
        ExpiresAt = framework.FailoverTimer is { IsWaiting: true } timer ? timer.Due : null;
        IsPhantom = framework.IsPhantom;
        IsCopied = framework.IsCopied;
        IsStarved = framework.IsStarved;
        OfferConstraints = framework.OfferConstraints;
        Roles = [.. framework.Roles.Select(
            role => new FrameworkRoleView(role.Role, role.IsSuppressed))];
        Tasks = framework.Tasks.Views;
        LivingTasks = framework.TaskCounts.Living;
        RunningTasks = framework.TaskCounts.Tracked(TaskState.Running);
        UnreachableTasks = framework.UnreachableTasks.Views;
        CompletedTasks = framework.CompletedTasks.Views;
        Executors = ViewList<ExecutorView>.Of(
            framework.Executors, static executor => executor.View);
        Operations = ViewList<OperationView>.Of(
            framework.Operations, static operation => operation.View);
        Offers = framework.Offers.Views;
        InverseOffers = ViewList<InverseOfferView>.Of(
            framework.InverseOffers, static offer => offer.View);
    }

    /// <summary>The framework's id.</summary>
    public required FrameworkId Id { get; init; }

    /// <summary>What the framework subscribed with: name, user, roles, and so on.</summary>
    public required FrameworkInfo Info { get; init; }

    /// <summary>The <c>Mesos-Stream-Id</c> of the framework's stream; null while it has
    /// none.</summary>
    public required string? StreamId { get; init; }

    /// <summary>Whether the framework's scheduler is connected.</summary>
    public bool IsConnected => StreamId is not null;

    /// <summary>
    /// Whether the framework gets offers: without v0 schedulers the same as connected.
    /// </summary>
    public bool IsActive => IsConnected;

    /// <summary>Whether offers to the framework were stopped on purpose.</summary>
    public required bool IsStarved { get; init; }

    /// <summary>Whether a new master knows the framework only from the agents.</summary>
    public required bool IsRecovered { get; init; }

    /// <summary>When the framework first subscribed with this master; the Unix epoch until
    /// then.</summary>
    public required Instant RegisteredAt { get; init; }

    /// <summary>When the framework last subscribed; the time of its first subscription if there was
    /// no other.</summary>
    public required Instant ReregisteredAt { get; init; }

    /// <summary>When the framework was removed; null while it is known.</summary>
    public required Instant? UnregisteredAt { get; init; }

    /// <summary>When the framework's scheduler disconnected; null while it is connected.</summary>
    public required Instant? DisconnectedAt { get; init; }

    /// <summary>
    /// When the framework is removed unless it subscribes again: its failover timeout. Null while
    /// it is connected, and after a master failover, since the new master has no such limit.
    /// </summary>
    public required Instant? ExpiresAt { get; init; }

    /// <summary>Whether the framework is a background framework of the mock.</summary>
    public required bool IsPhantom { get; init; }

    /// <summary>
    /// The framework's constraints on agents in offers; null if it never set any.
    /// </summary>
    public required OfferConstraints? OfferConstraints { get; init; }

    /// <summary>The roles that the framework is subscribed to, in its own order.</summary>
    public required IReadOnlyList<FrameworkRoleView> Roles { get; init; }

    /// <summary>How many of <see cref="HolderView.Tasks"/> have not ended.</summary>
    public required int LivingTasks { get; init; }

    /// <summary>How many of the framework's tasks are in TASK_RUNNING.</summary>
    internal required int RunningTasks { get; init; }

    /// <summary>Tasks that became unreachable with their agent; limited in number.</summary>
    public required ViewList<TaskView> UnreachableTasks { get; init; }

    /// <summary>Tasks that ended; limited in number.</summary>
    public required ViewList<TaskView> CompletedTasks { get; init; }

    /// <inheritdoc cref="Framework.IsCopied"/>
    internal required bool IsCopied { get; init; }

    /// <inheritdoc cref="Framework.HasSubscribed"/>
    internal bool HasSubscribed => !IsPhantom && !IsCopied;

    internal bool HadLeftBefore(Instant time) => UnregisteredAt < time || DisconnectedAt < time;
}

/// <summary>One role of one framework.</summary>
/// <param name="Role">The role.</param>
/// <param name="IsSuppressed">Whether the framework suppresses offers for it.</param>
internal sealed record FrameworkRoleView(string Role, bool IsSuppressed);
