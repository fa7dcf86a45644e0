using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>Validates the FrameworkInfo of SUBSCRIBE and UPDATE_FRAMEWORK
/// (src/master/validation.cpp, namespace <c>framework</c>).</summary>
internal static class FrameworkInfoValidation
{
    private const double NanosecondsPerSecond = 1e9;
    private const double NanosecondsLimit = 9223372036854775808.0;

    /// <summary>Checks roles, id, offer filters and failover timeout, in this order.</summary>
    public static MasterRefusal? FindRefusal(FrameworkInfo info)
    {
        if (ValidateRoles(info) is { } refusal)
        {
            return refusal;
        }

        var error = ValidateId(info)
            ?? Errors.First(info.OfferFilters, entry => ValidateFilters(entry.Value))
            ?? ValidateFailoverTimeout(info.FailoverTimeout);
        return MasterRefusal.FromError(error);
    }

    /// <summary>The roles a framework subscribes to; exactly one without MULTI_ROLE.</summary>
    public static IReadOnlyList<string> RolesOf(FrameworkInfo info) =>
        HasCapability(info, FrameworkInfoCapabilityType.MultiRole)
            ? info.Roles
            : [info.Role ?? RoleNames.Star];

    public static bool HasCapability(FrameworkInfo info, FrameworkInfoCapabilityType type) =>
        info.Capabilities.Any(capability => capability.Type == type);

    public static string? ValidateSuppressedRoles(
        IReadOnlyList<string> roles, IEnumerable<string> suppressedRoles)
    {
        var foreign = suppressedRoles.Except(roles).ToList();
        return foreign.Count == 0
            ? null
            : $"Suppressed roles {SetText.Print(foreign)} are not contained in the set of roles";
    }

    public static string? ValidateConstraintRoles(
        IReadOnlyList<string> roles, OfferConstraints constraints)
    {
        var foreign = constraints.RoleConstraints
            .Select(entry => entry.Key)
            .FirstOrDefault(role => !roles.Contains(role));

        // The error text lacks a space, as it does in Mesos.
        return foreign is null
            ? null
            : $"Offer constraints specify `role_constraints` for a role '{foreign}'"
                + "not contained in the set of roles";
    }

    private static string? ValidateId(FrameworkInfo info) =>
        info.Id is { Value.Length: > 0 } id ? IdValidation.Validate(id.Value) : null;

    private static MasterRefusal? ValidateRoles(FrameworkInfo info)
    {
        if (!HasCapability(info, FrameworkInfoCapabilityType.MultiRole))
        {
            if (!info.Roles.IsEmpty)
            {
                return new MasterRefusal(
                    RefusalKind.RolesWithoutMultiRole,
                    "'FrameworkInfo.roles' must not be set when the framework is not"
                        + " MULTI_ROLE capable");
            }

            return RoleValidation.Validate(info.Role ?? RoleNames.Star) is { } why
                ? MasterRefusal.FromError($"'FrameworkInfo.role' is not a valid role: {why}")
                : null;
        }

        if (info.Role is not null)
        {
            return new MasterRefusal(
                RefusalKind.RoleWithMultiRole,
                "'FrameworkInfo.role' must not be set when the framework is MULTI_ROLE capable");
        }

        return MasterRefusal.FromError(ValidateRoleList(info.Roles));
    }

    private static string? ValidateRoleList(Repeated<string> roles)
    {
        var duplicates = roles.GroupBy(role => role)
            .Where(group => group.Count() > 1)
            .Select(group => group.Key)
            .ToList();
        if (duplicates.Count > 0)
        {
            return "'FrameworkInfo.roles' contains duplicate items: " + SetText.Print(duplicates);
        }

        return Errors.First(roles, RoleValidation.Validate) is { } why
            ? $"'FrameworkInfo.roles' contains invalid role: {why}"
            : null;
    }

    // src/common/validation.cpp, validateOfferFilters.
    private static string? ValidateFilters(OfferFilters filters) =>
        Errors.First(filters.MinAllocatableResources?.Quantities ?? [], ValidateQuantities);

    private static string? ValidateQuantities(OfferFiltersResourceQuantities alternative) =>
        alternative.Quantities.IsEmpty
            ? "Resource quantities must contain at least one quantity"
            : Errors.First(alternative.Quantities, ValidateQuantity);

    private static string? ValidateQuantity(OfferFiltersResourceQuantitiesQuantitiesEntry entry) =>
        ResourceRules.ValidateAmount(entry.Value.Value) is { } why
            ? $"Invalid resource quantity for '{entry.Key}': {why}"
            : null;

    // stout duration.hpp, Duration::create: nanoseconds have to fit into 64 bits.
    private static string? ValidateFailoverTimeout(double seconds)
    {
        var nanoseconds = seconds * NanosecondsPerSecond;
        return nanoseconds is > NanosecondsLimit or < -NanosecondsLimit
            ? $"The framework failover_timeout ({StreamNumber.Format(seconds)}) is invalid"
            : null;
    }
}

/// <summary>
/// What a known framework may change in its FrameworkInfo (src/master/validation.cpp,
/// <c>framework::validateUpdate</c> and <c>framework::preserveImmutableFields</c>).
/// </summary>
internal static class FrameworkUpdateValidation
{
    /// <summary>Checks that a known framework's SUBSCRIBE does not change its principal.</summary>
    public static string? ValidatePrincipal(FrameworkInfo current, FrameworkInfo wanted) =>
        current.Principal == wanted.Principal
            ? null
            : "Changing framework's principal is not allowed.";

    /// <summary>Checks that an UPDATE_FRAMEWORK does not change the principal, user or checkpoint
    /// flag.</summary>
    public static string? Validate(FrameworkInfo current, FrameworkInfo wanted)
    {
        if (ValidatePrincipal(current, wanted) is { } error)
        {
            return error;
        }

        if (current.User != wanted.User)
        {
            return "Updating 'FrameworkInfo.user' is unsupported; attempted to update from"
                + $" '{current.User}' to '{wanted.User}'";
        }

        return current.Checkpoint == wanted.Checkpoint
            ? null
            : "Updating 'FrameworkInfo.checkpoint' is unsupported; attempted to update from"
                + $" '{Print(current.Checkpoint)}' to '{Print(wanted.Checkpoint)}'";
    }

    /// <summary>
    /// The info after a re-SUBSCRIBE: user and checkpoint silently keep their values.
    /// </summary>
    public static FrameworkInfo PreserveImmutableFields(
        FrameworkInfo current, FrameworkInfo wanted) =>
        wanted with { User = current.User, Checkpoint = current.Checkpoint };

    /// <summary>
    /// Whether an update of a FrameworkInfo changes nothing; roles and capabilities may come in
    /// another order (src/common/type_utils_differencers.hpp, createFrameworkInfoDifferencer).
    /// </summary>
    public static bool AreSame(FrameworkInfo current, FrameworkInfo wanted)
    {
        if (current == wanted)
        {
            return true;
        }

        return WithoutUnorderedLists(current) == WithoutUnorderedLists(wanted)
            && SortedRoles(current).SequenceEqual(SortedRoles(wanted))
            && SortedCapabilities(current).SequenceEqual(SortedCapabilities(wanted));
    }

    private static FrameworkInfo WithoutUnorderedLists(FrameworkInfo info) =>
        info with { Roles = [], Capabilities = [] };

    private static string[] SortedRoles(FrameworkInfo info) =>
        [.. info.Roles.Order(StringComparer.Ordinal)];

    private static List<FrameworkInfoCapabilityType?> SortedCapabilities(FrameworkInfo info) =>
        [.. info.Capabilities.Select(capability => capability.Type).Order()];

    private static string Print(bool value) => value ? "true" : "false";
}
