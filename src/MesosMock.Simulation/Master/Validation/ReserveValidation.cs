using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Validates RESERVE and UNRESERVE (src/master/validation.cpp, namespace
/// <c>operation</c>).</summary>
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

        var resourceError = Errors.First(resources, resource => ValidateDynamic(resource)
            ?? ValidatePrincipal(resource, context.Principal)
            ?? ValidateRole(resource, context.Framework));
        if (resourceError is not null || context.Framework is null)
        {
            return resourceError;
        }

        var roleError = ResourceRules.ValidateSingleRole(resources);
        return roleError is null ? null : $"Invalid reservation resources: {roleError}";
    }

    /// <summary>Checks an UNRESERVE; every principal may undo every reservation.</summary>
    public static string? Validate(
        OfferOperationUnreserve unreserve, OperationValidationContext context)
    {
        var resources = RequestedResource.Read(unreserve.Resources, context.OfferRole);
        var error = ResourceRules.Validate(unreserve.Resources, context.OfferRole)
            ?? ResourceRules.ValidateSingleProvider(resources);
        if (error is not null)
        {
            return $"Invalid resources: {error}";
        }

        return Errors.First(
            resources, resource => ValidateDynamic(resource) ?? ValidateNoVolume(resource));
    }

    /// <summary>Validates the source of a RESERVE, which replaces existing reservations in one
    /// operation.</summary>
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

    private static string? ValidateNoVolume(RequestedResource resource)
    {
        if (!resource.Key.IsPersistentVolume)
        {
            return null;
        }

        return $"A dynamically reserved persistent volume {resource} cannot be unreserved"
            + " directly. Please destroy the persistent volume first then unreserve the"
            + " resource";
    }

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

        var allocated = resource.Role;
        if (allocated is null || resource.HasEmptyAllocation)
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

        // The allocation role equals the reservation role here, so Mesos's last check of the
        // reservation role cannot fail.
        var roles = FrameworkInfoValidation.RolesOf(framework);
        return roles.Contains(allocated)
            ? null
            : "A reserve operation was attempted for a resource allocated to role"
                + $" '{allocated}', but the framework only has roles '{SetText.Print(roles)}'";
    }
}
