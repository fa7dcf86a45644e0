using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>Why a master refuses a SUBSCRIBE or an UPDATE_FRAMEWORK, checked in its order
/// (src/master/master.cpp, Master::validateFramework and Master::subscribe).</summary>
internal static class SubscriptionRules
{
    /// <summary>The ERROR message for a framework id that the master has removed.</summary>
    public const string Removed = "Framework has been removed";

    /// <summary>The ERROR for a stream whose framework has subscribed on another one.</summary>
    public const string FailedOver = "Framework failed over";

    public static MasterRefusal? Refuse(
        Simulator simulator,
        FrameworkInfo info,
        Repeated<string> suppressed,
        OfferConstraints? constraints) =>
        RefuseInfo(simulator, info) ?? RefuseRoles(simulator, info, suppressed, constraints);

    public static MasterRefusal? RefuseInfo(Simulator simulator, FrameworkInfo info)
    {
        if (FrameworkInfoValidation.FindRefusal(info) is { } refusal)
        {
            return refusal;
        }

        var error = simulator.MissingCapabilities.RefuseRoles(info)
            ?? RefuseByFlags(simulator.Options, info);
        if (error is not null)
        {
            return MasterRefusal.FromError(error);
        }

        return info.Id is { } id && simulator.FrameworkTable.WasRemoved(id)
            ? MasterRefusal.FromError(Removed)
            : null;
    }

    public static MasterRefusal? RefuseRoles(
        Simulator simulator,
        FrameworkInfo info,
        Repeated<string> suppressed,
        OfferConstraints? constraints)
    {
        var roles = FrameworkInfoValidation.RolesOf(info);
        var roleError = FrameworkInfoValidation.ValidateSuppressedRoles(roles, suppressed);
        if (roleError is null && constraints is not null)
        {
            roleError = FrameworkInfoValidation.ValidateConstraintRoles(roles, constraints);
        }

        if (roleError is not null)
        {
            return new MasterRefusal(RefusalKind.RoleNotSubscribed, roleError);
        }

        var regexSizeMax = simulator.Options.RegexProgramSizeMax;
        return OfferConstraintsFilter.Validate(constraints, regexSizeMax) is { } malformed
            ? MasterRefusal.FromError($"Offer constraints are not valid: {malformed}")
            : null;
    }

    private static string? RefuseByFlags(ClusterOptions options, FrameworkInfo info)
    {
        var unknown = FrameworkInfoValidation.RolesOf(info)
            .Where(role => !RoleWhitelist.Contains(options, role))
            .ToArray();
        if (unknown.Length > 0)
        {
            return $"Roles {SetText.Print(unknown)} are not present in the master's --roles";
        }

        return info.User == "root" && !options.AllowRootSubmissions
            ? "User 'root' is not allowed to run frameworks without --root_submissions set"
            : null;
    }
}

/// <summary>
/// Updates the allocator's roles of a framework to match its latest call
/// (src/master/allocator/mesos/hierarchical.cpp, updateFramework).
/// </summary>
internal static class RoleSubscriptions
{
    public static void Apply(
        Simulator simulator, Framework framework, Repeated<string> suppressed,
        OfferConstraints? constraints)
    {
        var roles = FrameworkInfoValidation.RolesOf(framework.Info);
        framework.Constrain(constraints);
        var wantedRoles = roles.ToHashSet();
        var suppressedRoles = suppressed.ToHashSet();
        var droppedRoles = framework.Roles.Where(role => !wantedRoles.Contains(role.Role));
        foreach (var dropped in droppedRoles.ToArray())
        {
            RemoveRole(simulator, framework, dropped);
        }

        foreach (var role in roles)
        {
            var subscription = framework.FindRole(role) ?? AddRole(simulator, framework, role);
            UpdateRole(simulator, subscription, suppressedRoles.Contains(role));
        }

        // Answers to inverse offers are forgotten even if no role was revived (reviveRoles).
        simulator.Maintenance.InverseOffers.ClearFilters(framework);
    }

    private static void RemoveRole(
        Simulator simulator, Framework framework, RoleSubscription dropped)
    {
        var offers = framework.Offers.Where(offer => offer.Subscription == dropped).ToArray();
        foreach (var offer in offers)
        {
            simulator.Offers.Rescind(offer);
        }

        simulator.Allocator.Remove(dropped);
        framework.RemoveRole(dropped);
    }

    private static RoleSubscription AddRole(Simulator simulator, Framework framework, string role)
    {
        var subscription = new RoleSubscription(framework, role);
        framework.AddRole(subscription);
        simulator.Allocator.Add(subscription);
        return subscription;
    }

    private static void UpdateRole(
        Simulator simulator, RoleSubscription subscription, bool isSuppressed)
    {
        if (subscription.IsSuppressed && !isSuppressed)
        {
            subscription.Slots.ClearFilters();
        }

        subscription.IsSuppressed = isSuppressed;
        subscription.MinAllocatable = OfferFilterQuantities.Of(
            subscription.Framework.Info, subscription.Role);
        simulator.Allocator.Reconsider(subscription);
    }
}

internal static class OfferFilterQuantities
{
    /// <summary>A framework's min_allocatable_resources for a role, of which an offer must satisfy
    /// one; null if not set.</summary>
    public static IReadOnlyList<ResourceQuantities>? Of(FrameworkInfo info, string role)
    {
        foreach (var (name, filters) in info.OfferFilters)
        {
            if (name == role && filters.MinAllocatableResources is { } minimum)
            {
                return [.. minimum.Quantities.Select(Read)];
            }
        }

        return null;
    }

    private static ResourceQuantities Read(OfferFiltersResourceQuantities quantities) =>
        ResourceQuantities.Of(quantities.Quantities.Select(
            entry => new ResourceQuantity(entry.Key, FixedPoint.FromDouble(entry.Value.Value))));
}
