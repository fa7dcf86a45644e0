using System.Runtime.CompilerServices;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Views;

/// <summary>
/// What the ACLs let one reader see (src/common/http.hpp, ObjectApprovers). Immutable. A list is
/// passed on unchanged if no ACL restricts its kind of item.
/// </summary>
internal sealed class ViewRights
{
    // Operator events do not say whose task they are about. If there are ACLs, this table keeps the
    // task's users for as long as the event lives.
    private static readonly ConditionalWeakTable<Event, TaskUsers> UsersOfEvents = [];

    private readonly Authorizer? _authorizer;
    private readonly string? _principal;

    private ViewRights(Authorizer? authorizer, string? principal)
    {
        _authorizer = authorizer;
        _principal = principal;
    }

    /// <summary>The rights to see everything.</summary>
    public static ViewRights All { get; } = new(authorizer: null, principal: null);

    /// <summary>Whether the ACLs let the reader see the master's flags.</summary>
    public bool SeesFlags => Allows(AclAction.ViewFlags, value: null);

    /// <summary>What the ACLs let one caller see.</summary>
    /// <param name="authorizer">The master's authorizer; null if it has none.</param>
    /// <param name="principal">The reader's principal; null for an anonymous reader.</param>
    public static ViewRights Of(Authorizer? authorizer, string? principal) =>
        authorizer is null ? All : new(authorizer, principal);

    /// <summary>Whether the ACLs let the reader see a role.</summary>
    public bool SeesRole(string role) => Allows(AclAction.ViewRoles, role);

    /// <summary>Whether the ACLs let the reader see an executor of a framework.</summary>
    public bool Sees(ExecutorView executor, FrameworkView framework)
    {
        return Allows(AclAction.ViewExecutors, executor.Info.Command?.User ?? framework.Info.User);
    }

    /// <summary>The frameworks that the ACLs let the reader see; their user counts, not their
    /// principal.</summary>
    public IEnumerable<FrameworkView> Filter(IEnumerable<FrameworkView> frameworks) =>
        Restricts(AclAction.ViewFrameworks)
            ? frameworks.Where(framework => Sees(framework.Info))
            : frameworks;

    /// <summary>The tasks of a framework that the ACLs let the reader see.</summary>
    public IEnumerable<TaskView> Filter(IEnumerable<TaskView> tasks, FrameworkView framework) =>
        Restricts(AclAction.ViewTasks) ? VisibleTasks(tasks, framework) : tasks;

    /// <summary>The roles that the ACLs let the reader see.</summary>
    public IEnumerable<RoleView> Filter(IEnumerable<RoleView> roles) =>
        Restricts(AclAction.ViewRoles) ? roles.Where(role => SeesRole(role.Name)) : roles;

    /// <summary>The resources that are reserved and allocated only to roles that the ACLs let the
    /// reader see.</summary>
    public Repeated<Resource> Filter(Repeated<Resource> resources) =>
        Restricts(AclAction.ViewRoles) ? [.. resources.Where(Sees)] : resources;

    /// <summary>An operator event, filtered by the ACLs for this subscriber (src/master/master.cpp,
    /// Subscribers::Subscriber::send).</summary>
    /// <returns>The same event, a filtered copy, or null if the event is hidden.</returns>
    public Event? Filter(Event message)
    {
        if (_authorizer is null)
        {
            return message;
        }

        if (message.AgentAdded is { Agent: var agent } && Restricts(AclAction.ViewRoles))
        {
            var shown = agent with { TotalResources = Filter(agent.TotalResources) };
            return message with { AgentAdded = new() { Agent = shown } };
        }

        var isShown = message switch
        {
            { FrameworkAdded: { } added } => Sees(added.Framework.FrameworkInfo),
            { FrameworkUpdated: { } updated } => Sees(updated.Framework.FrameworkInfo),
            { FrameworkRemoved: { } removed } => Sees(removed.FrameworkInfo),
            _ => SeesTaskOf(message),
        };
        return isShown ? message : null;
    }

    /// <summary>Remembers which task an event is about, for <see cref="Filter(Event)"/>.</summary>
    internal static void Attribute(Event message, ClusterTask task)
    {
        var frameworkUser = task.Framework.Info.User;
        UsersOfEvents.Add(message, new TaskUsers(frameworkUser, task.User ?? frameworkUser));
    }

    internal bool Sees(FrameworkInfo info) => Allows(AclAction.ViewFrameworks, info.User);

    /// <summary>The ACLs let a reader see an operation if the reader may see all its
    /// resources.</summary>
    internal bool Sees(OperationView operation)
    {
        if (!Restricts(AclAction.ViewRoles))
        {
            return true;
        }

        var resources = OperationRequest.Of(operation.Info).Select(request => request.Resource);
        return resources.OfType<Resource>().All(Sees);
    }

    private bool Sees(Resource resource)
    {
        if (resource.Role is { } role && role != RoleNames.Star && !SeesRole(role))
        {
            return false;
        }

        if (resource.Reservations.Any(reservation => !SeesRole(reservation.Role ?? "")))
        {
            return false;
        }

        var allocatedRole = resource.AllocationInfo?.Role;
        return allocatedRole is null || SeesRole(allocatedRole);
    }

    /// <summary>Whether the ACLs let the subscriber see the task of an operator event; true for
    /// events that are not about a task.</summary>
    private bool SeesTaskOf(Event message)
    {
        if (!UsersOfEvents.TryGetValue(message, out var users))
        {
            return true;
        }

        return Allows(AclAction.ViewFrameworks, users.Framework)
            && Allows(AclAction.ViewTasks, users.Task);
    }

    private IEnumerable<TaskView> VisibleTasks(
        IEnumerable<TaskView> tasks, FrameworkView framework) =>
        tasks.Where(task => Allows(AclAction.ViewTasks, task.User ?? framework.Info.User));

    private bool Restricts(AclAction action) => _authorizer?.Restricts(action) ?? false;

    private bool Allows(AclAction action, string? value) =>
        _authorizer?.Allows(_principal, action, value) ?? true;

    private sealed record TaskUsers(string Framework, string Task);
}
