using MesosMock.Protocol.V1;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Full resources in the format of a master's endpoints, which contains reservations in both the
/// old and the new form (src/common/resources_utils.cpp, convertResourceFormat with ENDPOINT).
/// </summary>
internal static class EndpointResources
{
    /// <summary>The role that reserved a resource, or null.</summary>
    public static string? RoleOf(Resource resource) =>
        resource.Reservations is { Count: > 0 } all ? all[^1].Role : null;

    /// <summary>The reserved resources by role, sorted. ACLs may hide some roles.</summary>
    public static SortedDictionary<string, List<Resource>> ReservedOf(
        ResourcesView resources, ViewRights? rights)
    {
        var roles = new SortedDictionary<string, List<Resource>>(StringComparer.Ordinal);
        foreach (var resource in resources.ToWire())
        {
            if (RoleOf(resource) is not { } role)
            {
                continue;
            }

            if (rights is null || rights.SeesRole(role))
            {
                Json.GetOrAdd(roles, role).Add(resource);
            }
        }

        return roles;
    }

    /// <summary>Used or offered resources, with their roles.</summary>
    public static Repeated<Resource> Convert(IEnumerable<RoleResourcesView> byRole) =>
        [.. byRole.SelectMany(ConvertAllocated)];

    public static Resource Convert(Resource resource)
    {
        if (resource.Reservations.IsEmpty)
        {
            return resource with { Role = "*" };
        }

        if (resource.Reservations.Count > 1)
        {
            // The old resource format cannot express a refined reservation, so the resource stays
            // unchanged.
            return resource;
        }

        var only = resource.Reservations[0];
        return resource with
        {
            Role = only.Role,
            Reservation = only.Type == ResourceReservationInfoType.Dynamic
                ? new() { Principal = only.Principal, Labels = only.Labels }
                : null,
        };
    }

    private static IEnumerable<Resource> ConvertAllocated(RoleResourcesView allocated) =>
        allocated.Resources.ToWire().Select(resource =>
            Convert(resource) with { AllocationInfo = new() { Role = allocated.Role } });
}
