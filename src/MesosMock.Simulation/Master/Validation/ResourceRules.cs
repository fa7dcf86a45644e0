using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Rules for resources of tasks, executors and operations beyond their shape
/// (src/master/validation.cpp, namespace <c>resource</c>). Each returns Mesos's error text, or null
/// if it holds.
/// </summary>
internal static class ResourceRules
{
    /// <summary>
    /// What is wrong with a single amount (src/common/resource_quantities.cpp and
    /// src/master/quota.cpp); null if it is valid.
    /// </summary>
    public static string? ValidateAmount(double amount) => amount switch
    {
        _ when double.IsInfinity(amount) => "Infinite values not supported",
        _ when double.IsNaN(amount) => "NaN not supported",
        _ when double.IsSubnormal(amount) => "Subnormal values not supported",
        < 0 => "Negative values not supported",
        _ => null,
    };

    /// <summary>Validates the shape of resources, then gpus, disks and reservations, in this
    /// order.</summary>
    public static string? Validate(Repeated<Resource> resources, string? offerRole)
    {
        if (ResourceValidation.Validate(resources) is { } error)
        {
            return $"Invalid resources: {error}";
        }

        var requested = RequestedResource.Read(resources, offerRole);
        return ValidateContent(requested, ResourceSet.FromWire(resources));
    }

    /// <summary>Validates the resources of a task or an executor by itself.</summary>
    /// <param name="resources">The resources.</param>
    /// <param name="role">The role of the accepted offers.</param>
    /// <param name="user"><c>Task</c> or <c>Executor</c>.</param>
    public static string? ValidateUse(Repeated<Resource> resources, string role, string user)
    {
        if (ResourceValidation.Validate(resources) is { } shapeError)
        {
            return $"{user} uses invalid resources: Invalid resources: {shapeError}";
        }

        var requested = RequestedResource.Read(resources, role);
        var set = ResourceSet.FromWire(resources);
        if (ValidateContent(requested, set) is { } error)
        {
            return $"{user} uses invalid resources: {error}";
        }

        if (ValidateUniquePersistenceIds(set) is { } duplicate)
        {
            return $"{user} uses duplicate persistence ID: {duplicate}";
        }

        if (ValidateSingleRole(requested) is { } roleError)
        {
            return $"Invalid {user.ToLowerInvariant()} resources: {roleError}";
        }

        return ValidateRevocableMix(set) is { } mix
            ? $"{user} mixes revocable and non-revocable resources: {mix}"
            : null;
    }

    /// <summary>Validates the resources of tasks and their executor together.</summary>
    /// <param name="total">The sum.</param>
    /// <param name="users">Who uses the resources, such as <c>Task and its executor</c>.</param>
    public static string? ValidateTotal(ResourceSet total, string users)
    {
        if (ValidateUniquePersistenceIds(total) is { } duplicate)
        {
            return $"{users} use duplicate persistence ID: {duplicate}";
        }

        return ValidateRevocableMix(total) is { } mix
            ? $"{users} mix revocable and non-revocable resources: {mix}"
            : null;
    }

    /// <summary>Each persistence id may occur only once per role.</summary>
    public static string? ValidateUniquePersistenceIds(ResourceSet resources)
    {
        var volumes = resources.PersistentVolumes;
        if (volumes.IsEmpty)
        {
            return null;
        }

        var seen = new HashSet<(string? Role, string Id)>();
        foreach (ref readonly var volume in volumes.Items)
        {
            // PersistentVolumes has only items with a persistence.
            var id = volume.Key.Disk!.Persistence!.Id;
            if (!seen.Add((volume.Key.ReservationRole, id)))
            {
                return $"Persistence ID '{id}' is not unique";
            }
        }

        return null;
    }

    /// <summary>No resource name may occur as both revocable and non-revocable.</summary>
    public static string? ValidateRevocableMix(ResourceSet resources)
    {
        var revocable = resources.Revocable;
        if (revocable.IsEmpty)
        {
            return null;
        }

        var mixedNames = NamesOf(revocable).Intersect(NamesOf(resources.NonRevocable));

        // Of the resource names that are both revocable and non-revocable, Mesos reports the
        // alphabetically first.
        var mixed = mixedNames.Order(StringComparer.Ordinal).FirstOrDefault();
        return mixed is null
            ? null
            : $"Cannot use both revocable and non-revocable '{mixed}' at the same time";
    }

    /// <summary>All resources must be allocated, and to the same role.</summary>
    public static string? ValidateSingleRole(IReadOnlyList<RequestedResource> resources)
    {
        string? role = null;
        foreach (var resource in resources)
        {
            if (resource.Item.IsEmpty)
            {
                continue;
            }

            if (resource.Role is null || resource.HasEmptyAllocation)
            {
                return "The resources are not allocated to a role";
            }

            role ??= resource.Role;
            if (resource.Role != role)
            {
                return "The resources have multiple allocation roles"
                    + $" ('{resource.Role}' and '{role}') but only one allocation role is allowed";
            }
        }

        return null;
    }

    /// <summary>All resources must be writable persistent volumes.</summary>
    public static string? ValidatePersistentVolumes(IReadOnlyList<RequestedResource> resources) =>
        Errors.First(resources, resource => resource.Key.Disk switch
        {
            null => $"Resource {resource} does not have DiskInfo",
            { Persistence: null } => "'persistence' is not set in DiskInfo",
            { Volume: null } => "Expecting 'volume' to be set for persistent volume",
            { Volume.Mode: VolumeMode.Ro } => "Read-only persistent volume not supported",
            _ => null,
        });

    /// <summary>All resources must be from one provider, or all from the agent itself.</summary>
    public static string? ValidateSingleProvider(IReadOnlyList<RequestedResource> resources)
    {
        var providers = resources
            .Select(resource => resource.Key.Details.ProviderId?.Value)
            .Distinct()
            .ToList();
        if (providers.Count == 1)
        {
            return null;
        }

        // As in Mesos, an empty list of resources gets the "multiple resource providers" error,
        // with no provider listed.
        return providers.Contains(null)
            ? "Some resources have a resource provider and some do not"
            : "The resources have multiple resource providers: "
                + string.Join(", ", providers.Order(StringComparer.Ordinal));
    }

    /// <summary>
    /// True if ranges or sets overlap: then their sum is smaller than all of them counted
    /// separately.
    /// </summary>
    public static bool HaveOverlap(IReadOnlyList<ResourceSet> sets)
    {
        var together = ResourceSet.Sum(sets);
        var countedSeparately = sets.Aggregate(0L, (sum, set) => FixedPoint.Add(sum, Count(set)));
        return countedSeparately != Count(together);
    }

    /// <summary>Validates the gpus, disks and reservations of well-shaped resources.</summary>
    private static string? ValidateContent(
        IReadOnlyList<RequestedResource> resources, ResourceSet sum)
    {
        var gpus = sum.Scalar(ResourceKey.GpusName);
        if (gpus is { } thousandths && thousandths % FixedPoint.One != 0)
        {
            return "Invalid 'gpus' resource: The 'gpus' resource must be an unsigned integer";
        }

        if (Errors.First(resources, ValidateDisk) is { } diskError)
        {
            return $"Invalid DiskInfo: {diskError}";
        }

        return Errors.First(resources, ValidateReservation) is { } error
            ? $"Invalid ReservationInfo: {error}"
            : null;
    }

    private static long Count(ResourceSet set)
    {
        var count = 0L;
        foreach (ref readonly var item in set.Items)
        {
            count = FixedPoint.Add(count, item.Quantity);
        }

        return count;
    }

    private static string? ValidateDisk(RequestedResource resource) => resource.Key.Disk switch
    {
        null => null,
        { Persistence: { } persistence } => ValidatePersistence(resource.Key, persistence.Id),
        { Volume: not null } => "Non-persistent volume not supported",
        { Source: null } => "DiskInfo is set but empty",
        _ => null,
    };

    private static string? ValidatePersistence(ResourceKey key, string id) => key switch
    {
        { Details.IsRevocable: true } =>
            "Persistent volumes cannot be created from revocable resources",
        { IsUnreserved: true } => "Persistent volumes cannot be created from unreserved resources",
        { Disk.Volume: null } => "Expecting 'volume' to be set for persistent volume",
        { Disk.Volume.HostPath: not null } =>
            "Expecting 'host_path' to be unset for persistent volume",
        _ when IdValidation.Validate(id) is { } error =>
            $"Invalid persistence ID for persistent volume: {error}",
        _ => null,
    };

    private static string? ValidateReservation(RequestedResource resource) =>
        resource.Key.IsDynamicallyReserved && resource.Key.Details.IsRevocable
            ? $"Dynamically reserved resource {resource} cannot be created from revocable resources"
            : null;

    private static IEnumerable<string> NamesOf(ResourceSet resources) =>
        resources.Items.ToArray().Select(item => item.Key.Name);
}
