using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Quota;

namespace MesosMock.Simulation.Views;

/// <summary>A snapshot of one role. Immutable.</summary>
internal sealed record RoleView
{
    /// <summary>The role's name; <c>a/b</c> is below <c>a</c>.</summary>
    public required string Name { get; init; }

    /// <summary>The frameworks that are subscribed to the role or still use it, oldest
    /// first.</summary>
    public required IReadOnlyList<FrameworkId> FrameworkIds { get; init; }

    /// <summary>The role's frameworks that suppress offers for it.</summary>
    public required IReadOnlyList<FrameworkId> SuppressedIds { get; init; }

    /// <summary>The role's weight in fair sharing.</summary>
    /// <value>Above 0. Default 1.</value>
    public required double Weight { get; init; }

    /// <summary>The role's quota: guarantees and limits.</summary>
    public required QuotaConfig Quota { get; init; }

    /// <summary>Resources used by the role and the roles below it.</summary>
    public required ResourcesView Used { get; init; }

    /// <summary>Resources offered to the role and the roles below it.</summary>
    public required ResourcesView Offered { get; init; }

    /// <summary>Resources reserved for the role and the roles below it, on registered
    /// agents.</summary>
    public required ResourcesView Reserved { get; init; }

    /// <summary>The reserved resources that no task or executor uses.</summary>
    public required ResourcesView ReservedIdle { get; init; }
}

/// <summary>Resources that are allocated to a role.</summary>
/// <param name="Role">The role.</param>
/// <param name="Resources">The resources, not empty.</param>
internal sealed record RoleResourcesView(string Role, ResourcesView Resources);

/// <summary>
/// Collects the roles of a cluster (src/master/master.cpp, Master::knownRoles): those that are
/// subscribed to, have resources, a weight or a quota, and all their parents. With
/// <c>--roles</c>, only these and their parents, used or not.
/// </summary>
internal sealed class RoleViews
{
    private readonly SortedDictionary<string, Role> _roles = new(StringComparer.Ordinal);

    private RoleViews()
    {
    }

    public static IReadOnlyList<RoleView> Of(ClusterView cluster)
    {
        var roles = new RoleViews();
        foreach (var framework in cluster.Frameworks)
        {
            roles.Add(framework);
        }

        foreach (var agent in cluster.Agents)
        {
            roles.Add(agent);
        }

        foreach (var name in cluster.Settings.Weights.Keys.Concat(cluster.Settings.Quotas.Keys))
        {
            roles.AddWithAncestors(name);
        }

        if (cluster.Options.Roles.Count > 0)
        {
            roles.KeepOnly([RoleNames.Star, .. cluster.Options.Roles]);
        }

        return
        [
            .. roles._roles.Select(role => role.Value.ToView(role.Key, cluster.Settings)),
        ];
    }

    private void KeepOnly(string[] listed)
    {
        HashSet<Role> kept = [];
        foreach (var name in listed)
        {
            ForRoleAndAncestors(name, role => kept.Add(role));
        }

        foreach (var (name, _) in _roles.Where(role => !kept.Contains(role.Value)).ToArray())
        {
            _roles.Remove(name);
        }
    }

    private void Add(FrameworkView framework)
    {
        foreach (var role in framework.Roles)
        {
            var subscribed = GetOrAdd(role.Role);
            subscribed.FrameworkIds.Add(framework.Id);
            if (role.IsSuppressed)
            {
                subscribed.SuppressedIds.Add(framework.Id);
            }
        }

        foreach (var used in framework.UsedByRole)
        {
            ForRoleAndAncestors(used.Role, role => role.Used.Add(used.Resources.Set));

            // src/master/framework.cpp, Framework::update and Framework::recoverResources: a
            // framework stays under a role that it left until it uses nothing there.
            if (!framework.Roles.Any(role => role.Role == used.Role))
            {
                GetOrAdd(used.Role).FrameworkIds.Add(framework.Id);
            }
        }

        foreach (var offered in framework.OfferedByRole)
        {
            ForRoleAndAncestors(offered.Role, role => role.Offered.Add(offered.Resources.Set));
        }
    }

    private void Add(AgentView agent)
    {
        var reserved = agent.Total.Set.Reserved;
        if (reserved.IsEmpty)
        {
            return;
        }

        foreach (var item in reserved.Items)
        {
            var part = ResourceSet.Of([item]);
            ForRoleAndAncestors(
                item.Key.ReservationRole!, // only reserved items come here
                role => role.Reserved.Add(part));
        }

        var idle = reserved.Subtract(agent.Used.Set.Reserved);
        foreach (var item in idle.Items)
        {
            var part = ResourceSet.Of([item]);
            ForRoleAndAncestors(
                item.Key.ReservationRole!, // as above
                role => role.ReservedIdle.Add(part));
        }
    }

    private void ForRoleAndAncestors(string name, Action<Role> act)
    {
        for (var ancestor = name; ancestor.Length > 0; ancestor = RoleNames.ParentOf(ancestor))
        {
            _roles.TryAdd(ancestor, new Role());
            act(_roles[ancestor]);
        }
    }

    private Role GetOrAdd(string name)
    {
        AddWithAncestors(name);
        return _roles[name];
    }

    private void AddWithAncestors(string name) => ForRoleAndAncestors(name, _ => { });

    private sealed class Role
    {
        public List<FrameworkId> FrameworkIds { get; } = [];

        public List<FrameworkId> SuppressedIds { get; } = [];

        public List<ResourceSet> Used { get; } = [];

        public List<ResourceSet> Offered { get; } = [];

        public List<ResourceSet> Reserved { get; } = [];

        public List<ResourceSet> ReservedIdle { get; } = [];

        public RoleView ToView(string name, RoleSettings settings) => new()
        {
            Name = name,
            FrameworkIds = FrameworkIds,
            SuppressedIds = SuppressedIds,
            Weight = settings.WeightOf(name),
            Quota = settings.QuotaOf(name).ToConfig(name),
            Used = new(ResourceSet.Sum(Used)),
            Offered = new(ResourceSet.Sum(Offered)),
            Reserved = new(ResourceSet.Sum(Reserved)),
            ReservedIdle = new(ResourceSet.Sum(ReservedIdle)),
        };
    }
}

/// <summary>Sums resources by the role that they are allocated to.</summary>
internal static class RoleSums
{
    /// <summary>The resources that tasks and executors use; roles that use none are
    /// omitted.</summary>
    public static IReadOnlyList<RoleResourcesView> Used(
        ViewList<TaskView> tasks, ViewList<ExecutorView> executors)
    {
        var usedByTasks = tasks
            .Where(task => task.HoldsResources)
            .Select(task => (task.Role, task.Resources));
        var usedByExecutors = executors.Select(executor => (executor.Role, executor.Resources));
        return SumByRole(usedByTasks.Concat(usedByExecutors));
    }

    public static IReadOnlyList<RoleResourcesView> Offered(ViewList<OfferView> offers) =>
        SumByRole(offers.Select(offer => (offer.Role, offer.Resources)));

    /// <summary>The resources of all roles as operator API answers show them, each with its
    /// allocation role.</summary>
    public static Repeated<Resource> ToOperatorWire(IReadOnlyList<RoleResourcesView> parts) =>
        [.. parts.SelectMany(
            part => WireResources.WriteForOperators(part.Resources.Set, part.Role))];

    /// <summary>The sum of the resources of the given roles.</summary>
    public static ResourcesView Total(IEnumerable<RoleResourcesView> parts) =>
        Sum(parts.Select(part => part.Resources));

    private static IReadOnlyList<RoleResourcesView> SumByRole(
        IEnumerable<(string Role, ResourcesView Resources)> parts) =>
    [
        .. parts.Where(part => !part.Resources.IsEmpty)
            .GroupBy(part => part.Role, part => part.Resources)
            .OrderBy(role => role.Key, StringComparer.Ordinal)
            .Select(role => new RoleResourcesView(role.Key, Sum(role))),
    ];

    private static ResourcesView Sum(IEnumerable<ResourcesView> parts) =>
        new(ResourceSet.Sum(parts.Select(part => part.Set)));
}
