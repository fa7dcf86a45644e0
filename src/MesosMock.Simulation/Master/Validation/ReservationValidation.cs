using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// The reservation fields of a resource: <c>role</c> and <c>reservation</c>, or
/// <c>reservations</c> (src/common/resources.cpp, <c>Resources::validate</c>, second half).
/// </summary>
internal static class ReservationValidation
{
    public static string? Validate(Resource resource)
    {
        if (resource.Reservations.IsEmpty)
        {
            return RoleValidation.Validate(resource.Role ?? RoleNames.Star)
                ?? ValidateOldFormat(resource);
        }

        return ResourceRules.First(resource.Reservations, Validate)
            ?? ValidateRefinement(resource.Reservations)
            ?? (resource.Reservations.Count == 1
                ? ValidateBothFormats(resource, resource.Reservations[0])
                : ValidateAbsenceOfOldFormat(resource));
    }

    private static string? ValidateOldFormat(Resource resource) => resource switch
    {
        { Reservation: null } => null,
        { Reservation.Type: not null } =>
            "'Resource.ReservationInfo.type' must not be set for the 'Resource.reservation' field",
        { Reservation.Role: not null } =>
            "'Resource.ReservationInfo.role' must not be set for the 'Resource.reservation' field",
        { Role: null or RoleNames.Star } =>
            "Invalid reservation: role \"*\" cannot be dynamically reserved",
        _ => null,
    };

    private static string? Validate(ResourceReservationInfo reservation) => reservation switch
    {
        { Type: null } =>
            "Invalid reservation: 'Resource.ReservationInfo.type' field must be set.",
        { Role: null } =>
            "Invalid reservation: 'Resource.ReservationInfo.role' field must be set.",
        { Role: RoleNames.Star } => "Invalid reservation: role \"*\" cannot be reserved",
        _ => RoleValidation.Validate(reservation.Role),
    };

    private static string? ValidateRefinement(Repeated<ResourceReservationInfo> reservations)
    {
        // Every role is set: that was checked before.
        var ancestor = reservations[0].Role!;
        for (var i = 1; i < reservations.Count; i++)
        {
            var descendant = reservations[i].Role!;
            if (reservations[i].Type == ResourceReservationInfoType.Static)
            {
                return "Invalid refined reservation: A refined reservation cannot be STATIC";
            }

            if (!RoleNames.IsStrictSubroleOf(descendant, ancestor))
            {
                return $"Invalid refined reservation: role '{descendant}'"
                    + $" is not a refinement of '{ancestor}'";
            }

            ancestor = descendant;
        }

        return null;
    }

    // One reservation may be given in both formats if they agree.
    private static string? ValidateBothFormats(
        Resource resource, ResourceReservationInfo reservation)
    {
        if (resource.Role is not null && resource.Role != reservation.Role)
        {
            return $"Invalid resource format: 'Resource.role' field with '{resource.Role}'"
                + $" does not match the role '{reservation.Role}' in 'Resource.reservations'";
        }

        return reservation.Type switch
        {
            ResourceReservationInfoType.Static => resource.Reservation is null
                ? null
                : "Invalid resource format: 'Resource.reservation' must not be set if the single"
                    + " reservation in 'Resource.reservations' is STATIC",
            ResourceReservationInfoType.Dynamic => ValidateBothDynamic(resource, reservation),
            _ => "Unsupported 'Resource.ReservationInfo.Type'",
        };
    }

    private static string? ValidateBothDynamic(
        Resource resource, ResourceReservationInfo reservation)
    {
        if (resource.Role is null != resource.Reservation is null)
        {
            return "Invalid resource format: 'Resource.role' and 'Resource.reservation' must"
                + " either be both set or both not set if the single reservation in"
                + " 'Resource.reservations' is DYNAMIC";
        }

        if (resource.Reservation is not { } old)
        {
            return null;
        }

        if ((old.Principal ?? "") != (reservation.Principal ?? ""))
        {
            return "Invalid resource format: 'Resource.reservation.principal' field with"
                + $" '{old.Principal}' does not match the principal '{reservation.Principal}'"
                + " in 'Resource.reservations'";
        }

        return ResourceIdentity.SameLabels(old.Labels, reservation.Labels)
            ? null
            : "Invalid resource format: 'Resource.reservation.labels' field with"
                + $" '{ResourcePrinter.Print(old.Labels)}' does not match the labels"
                + $" '{ResourcePrinter.Print(reservation.Labels)}' in 'Resource.reservations'";
    }

    private static string? ValidateAbsenceOfOldFormat(Resource resource)
    {
        if (resource.Role is not null)
        {
            return "Invalid resource format: 'Resource.role' must not be set if"
                + " there is more than one reservation in 'Resource.reservations'";
        }

        return resource.Reservation is null
            ? null
            : "Invalid resource format: 'Resource.reservation' must not be set if"
                + " there is more than one reservation in 'Resource.reservations'";
    }
}

/// <summary>
/// RESERVE and UNRESERVE (src/master/validation.cpp, namespace <c>operation</c>).
/// </summary>
internal static class ReserveValidation
{
    public static string? Validate(
        OfferOperationReserve reserve, OperationValidationContext context)
    {
        var resources = RequestedResource.Read(reserve.Resources, context.OfferRole);
        if (ResourceRules.Validate(reserve.Resources, context.OfferRole) is { } error)
        {
            return $"Invalid resources: {error}";
        }

        if (ValidateSource(reserve, resources, context) is { } sourceError)
        {
            return sourceError;
        }

        if (ResourceRules.ValidateSingleProvider(resources) is { } providerError)
        {
            return $"Invalid resources: {providerError}";
        }

        var resourceError = ResourceRules.First(resources, resource => ValidateDynamic(resource)
            ?? ValidatePrincipal(resource, context.Principal)
            ?? ValidateRole(resource, context.Framework));
        if (resourceError is not null)
        {
            return resourceError;
        }

        return context.Framework is not null
            && ResourceRules.ValidateSingleRole(resources) is { } roleError
            ? $"Invalid reservation resources: {roleError}"
            : null;
    }

    /// <summary>Checks an UNRESERVE; every principal may undo every reservation.</summary>
    public static string? Validate(
        OfferOperationUnreserve unreserve, OperationValidationContext context)
    {
        var resources = RequestedResource.Read(unreserve.Resources, context.OfferRole);
        if ((ResourceRules.Validate(unreserve.Resources, context.OfferRole)
            ?? ResourceRules.ValidateSingleProvider(resources)) is { } error)
        {
            return $"Invalid resources: {error}";
        }

        return ResourceRules.First(resources, resource => ValidateDynamic(resource)
            ?? (resource.Key.IsPersistentVolume
                ? $"A dynamically reserved persistent volume {resource} cannot be unreserved"
                    + " directly. Please destroy the persistent volume first then unreserve the"
                    + " resource"
                : null));
    }

    /// <summary>Reserved resources may change their reservations in one step.</summary>
    private static string? ValidateSource(
        OfferOperationReserve reserve,
        IReadOnlyList<RequestedResource> target,
        OperationValidationContext context)
    {
        if (ResourceRules.Validate(reserve.Source, context.OfferRole) is { } error)
        {
            return $"Invalid source: {error}";
        }

        if (reserve.Source.IsEmpty)
        {
            return null;
        }

        var source = RequestedResource.Read(reserve.Source, context.OfferRole);
        if (ValidateSameReservations(source) is { } sourceError)
        {
            return $"Invalid source: {sourceError}";
        }

        if (ValidateSameReservations(target) is { } targetError)
        {
            return $"Invalid resources: {targetError}";
        }

        var from = ResourceSet.FromWire(reserve.Source).ToUnreserved();
        var to = ResourceSet.FromWire(reserve.Resources).ToUnreserved();
        return from.Equals(to)
            ? null
            : "Source and target resources should refer to identical resource quantities: "
                + $"{from.Print(context.OfferRole)} vs. {to.Print(context.OfferRole)}";
    }

    private static string? ValidateSameReservations(IReadOnlyList<RequestedResource> resources)
    {
        if (resources.Count == 0)
        {
            return "Resource cannot be empty";
        }

        var reservations = resources[0].Key.Reservations;
        return resources.All(resource => resource.Key.Reservations.Equals(reservations))
            ? null
            : $"Mixed reservations are not supported{string.Join("; ", resources)}";
    }

    private static string? ValidateDynamic(RequestedResource resource) =>
        resource.Key.IsDynamicallyReserved
            ? null
            : $"Resource {resource} is not dynamically reserved";

    private static string? ValidatePrincipal(RequestedResource resource, string? principal)
    {
        if (principal is null)
        {
            return null;
        }

        if (resource.Key.Reservations[^1].Principal is not { } reserver)
        {
            return $"A reserve operation was attempted by principal '{principal}', but there is a"
                + " reserved resource in the request with no principal set";
        }

        return reserver == principal
            ? null
            : $"A reserve operation was attempted by authenticated principal '{principal}', which"
                + $" does not match a reserved resource in the request with principal '{reserver}'";
    }

    private static string? ValidateRole(RequestedResource resource, FrameworkInfo? framework)
    {
        if (framework is null)
        {
            return resource is { Role: null, HasEmptyAllocation: false }
                ? null
                : "A reserve operation was attempted with an allocated resource, but the operator"
                    + " API only allows reservations to be made to unallocated resources";
        }

        if (resource is not { Role: { } allocated, HasEmptyAllocation: false })
        {
            return $"A reserve operation was attempted on unallocated resource {resource}, but"
                + " frameworks can only perform reservations on allocated resources";
        }

        var reserved = resource.Key.ReservationRole;
        if (allocated != reserved)
        {
            return $"A reserve operation was attempted for a resource with role '{reserved}', but"
                + $" the resource was allocated to role '{allocated}'";
        }

        // Both roles are the same here, so Mesos's last check of the reserved one cannot fail.
        var roles = FrameworkInfoValidation.RolesOf(framework);
        return roles.Contains(allocated)
            ? null
            : "A reserve operation was attempted for a resource allocated to role"
                + $" '{allocated}', but the framework only has roles '{SetText.Print(roles)}'";
    }
}
