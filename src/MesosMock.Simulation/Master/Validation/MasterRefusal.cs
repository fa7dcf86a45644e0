using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Why the master refuses a launch or a subscription.</summary>
/// <param name="Kind">The cause, for code to branch on; it is never sent or recorded.</param>
/// <param name="Text">The error.</param>
internal sealed record MasterRefusal(RefusalKind Kind, ErrorText Text)
{
    /// <summary>Mesos's error text, for the framework.</summary>
    public string Message => Text.Sent;

    /// <summary>The duplicate task id for <see cref="RefusalKind.TaskIdInUse"/>; null for other
    /// kinds of refusal.</summary>
    public TaskId? IdInUse { get; private init; }

    /// <summary>The cause of the refusal in one line, if the master's error message is too long to
    /// show it; else null.</summary>
    public string? Summary { get; init; }

    /// <summary>Which amount is too large, for <see cref="RefusalKind.InsufficientResources"/>;
    /// null if no scalar is.</summary>
    public string? Shortfall { get; init; }

    /// <summary>The agent's resource that a misspelt one may mean; null for none.</summary>
    public string? NearestResource { get; init; }

    /// <summary>Wraps an error that has no kind of its own; null if there is no error.</summary>
    [return: NotNullIfNotNull(nameof(error))]
    public static MasterRefusal? FromError(ErrorText? error) =>
        error is null ? null : new(RefusalKind.Other, error);

    public static MasterRefusal DuplicateTaskId(TaskId id) =>
        new(RefusalKind.TaskIdInUse, $"Task has duplicate ID: {id.Value}") { IdInUse = id };

    public static MasterRefusal UnreachableTaskId(TaskId id) =>
        new(RefusalKind.TaskIdInUse, $"Task reuses the ID of an unreachable task: {id.Value}")
        {
            IdInUse = id,
        };
}

/// <summary>The causes of a refusal that the linter tells apart.</summary>
internal enum RefusalKind
{
    Other,

    // Causes for refusing a launch.
    TaskIdInUse,
    WrongAgent,
    NoResources,
    InsufficientResources,
    UnknownResource,
    RoleNotOffered,
    NeedsEitherCommandOrExecutor,
    ExecutorChanged,

    // Causes for refusing a subscription.
    NotAuthorized,
    RolesWithoutMultiRole,
    RoleWithMultiRole,
    RoleNotSubscribed,
    PrincipalChanged,
}
