using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// Reads and writes the wire form of resources
/// (src/common/resources_utils.cpp, <c>convertResourceFormat</c>).
/// </summary>
internal static class WireResources
{
    private static readonly ResourceRevocableInfo RevocableInfo = new();
    private static readonly ResourceSharedInfo SharedInfo = new();

    /// <summary>
    /// Reads one resource as it is, including empty and invalid values. A missing value that its
    /// type requires reads as empty.
    /// </summary>
    public static ResourceItem Read(Resource resource)
    {
        var details = ResourceDetails.FromWire(resource);
        var kind = resource.Type is ValueKind.Ranges or ValueKind.Set
            ? resource.Type
            : ValueKind.Scalar;
        var key = ResourceKey.Of(resource.Name, kind, ReservationsOf(resource), details);
        return kind switch
        {
            ValueKind.Ranges =>
                ResourceItem.Of(key, RangeSet.Of((resource.Ranges?.Range ?? []).AsSpan())),
            ValueKind.Set => ResourceItem.Of(key, NameSet.Of(resource.Set?.Item ?? [])),
            _ => ResourceItem.Of(key, FixedPoint.FromDouble(resource.Scalar?.Value ?? 0)),
        };
    }

    /// <summary>Converts resources to their wire form, omitting those that the reservation format
    /// cannot express.</summary>
    public static Repeated<Resource> Write(ResourceItem[] items, ResourceFormat format)
    {
        var allocation = format.AllocationRole is { } role
            ? new ResourceAllocationInfo { Role = role }
            : null;
        var written = new List<Resource>(items.Length);
        foreach (ref readonly var item in items.AsSpan())
        {
            if (format.HasRefinement || item.Key.Reservations.Count <= 1)
            {
                written.Add(WriteItem(item, format) with { AllocationInfo = allocation });
            }
        }

        return written.ToRepeated();
    }

    /// <summary>
    /// Writes items as in answers to operators: with <c>reservations</c>, and with <c>role</c> and
    /// <c>reservation</c> wherever these can express it.
    /// </summary>
    public static IEnumerable<Resource> WriteForOperators(ResourceSet resources, string? role)
    {
        var allocation = role is null ? null : new ResourceAllocationInfo { Role = role };
        foreach (var item in resources.Items.ToArray())
        {
            var written = WriteItem(item, ResourceFormat.Unallocated);
            var withRole = item.Key.Reservations.Count > 1 ? written : WriteRole(written, item.Key);
            yield return withRole with { AllocationInfo = allocation };
        }
    }

    /// <summary>
    /// Resources as a master keeps those of a call: as sent, neither merged nor rounded, but with
    /// <c>reservations</c> and allocated (src/common/resources_utils.cpp, upgradeResources;
    /// src/common/protobuf_utils.cpp, injectAllocationInfo).
    /// </summary>
    /// <param name="sent">The resources of the call.</param>
    /// <param name="role">The role of the offers; null to allocate nothing.</param>
    public static Repeated<Resource> Upgrade(Repeated<Resource> sent, string? role)
    {
        var allocation = role is null ? null : new ResourceAllocationInfo { Role = role };
        var upgraded = new List<Resource>(sent.Count);
        foreach (var resource in sent)
        {
            upgraded.Add(resource with
            {
                Role = null,
                Reservation = null,
                Reservations = ReservationsOf(resource),
                AllocationInfo = resource.AllocationInfo ?? allocation,
            });
        }

        return upgraded.ToRepeated();
    }

    /// <summary>Converts the resources of an operation other than a launch to the post-refinement
    /// format, allocated to the role.</summary>
    public static OfferOperation Upgrade(OfferOperation sent, string role) => sent with
    {
        Reserve = sent.Reserve is { } reserve
            ? reserve with
            {
                Source = Upgrade(reserve.Source, role: null),
                Resources = Upgrade(reserve.Resources, role),
            }
            : null,
        Unreserve = sent.Unreserve is { } unreserve
            ? unreserve with { Resources = Upgrade(unreserve.Resources, role) }
            : null,
        Create = sent.Create is { } create
            ? create with { Volumes = Upgrade(create.Volumes, role) }
            : null,
        Destroy = sent.Destroy is { } destroy
            ? destroy with { Volumes = Upgrade(destroy.Volumes, role) }
            : null,
        GrowVolume = sent.GrowVolume is { } grow
            ? grow with
            {
                Volume = UpgradeOne(grow.Volume, role),
                Addition = UpgradeOne(grow.Addition, role),
            }
            : null,
        ShrinkVolume = sent.ShrinkVolume is { } shrink
            ? shrink with { Volume = UpgradeOne(shrink.Volume, role) }
            : null,
    };

    public static ValueRanges Write(RangeSet ranges)
    {
        var written = new ValueRange[ranges.RangeCount];
        for (var i = 0; i < written.Length; i++)
        {
            written[i] = new ValueRange(ranges.BeginOf(i), ranges.EndOf(i));
        }

        return new() { Range = [.. written] };
    }

    public static Resource Scalar(string name, long thousandths) => new()
    {
        Name = name,
        Type = ValueKind.Scalar,
        Scalar = new(FixedPoint.ToDouble(thousandths)),
    };

    private static Resource UpgradeOne(Resource sent, string role) => Upgrade([sent], role)[0];

    /// <summary>The reservations of a resource in either format.</summary>
    private static Repeated<ResourceReservationInfo> ReservationsOf(Resource resource)
    {
        if (resource.Reservations.Count > 0)
        {
            return resource.Reservations;
        }

        if (resource.Role is null or RoleNames.Star)
        {
            return [];
        }

        var type = resource.Reservation is null
            ? ResourceReservationInfoType.Static
            : ResourceReservationInfoType.Dynamic;
        var reservation = resource.Reservation ?? new ResourceReservationInfo();
        return [reservation with { Type = type, Role = resource.Role }];
    }

    private static Resource WriteItem(in ResourceItem item, ResourceFormat format)
    {
        var key = item.Key;
        var resource = new Resource
        {
            Name = key.Name,
            Type = key.Kind,
            ProviderId = key.Details.ProviderId,
            Disk = key.Disk,
            Revocable = key.Details.IsRevocable ? RevocableInfo : null,
            Shared = key.Details.IsShared ? SharedInfo : null,
        };
        resource = key.Kind switch
        {
            ValueKind.Ranges => resource with { Ranges = Write(item.Ranges!) },
            ValueKind.Set => resource with { Set = new() { Item = item.Names!.Items } },
            _ => resource with { Scalar = new(FixedPoint.ToDouble(item.Amount)) },
        };
        return format.HasRefinement
            ? resource with { Reservations = key.Reservations }
            : WriteRole(resource, key);
    }

    private static Resource WriteRole(Resource resource, ResourceKey key)
    {
        if (key.IsUnreserved)
        {
            return resource with { Role = RoleNames.Star };
        }

        var innermost = key.Reservations[^1];
        return resource with
        {
            Role = innermost.Role,
            Reservation = key.IsDynamicallyReserved
                ? innermost with { Type = null, Role = null }
                : null,
        };
    }
}
