using System.Text;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>One kind of resource and how much of it. Immutable.</summary>
/// <remarks>
/// A struct of 40 bytes, larger than usual here, because a set is then one array: an offer's
/// resources are added and subtracted for every agent in every allocation cycle.
/// </remarks>
/// <param name="Key">The kind of resource.</param>
/// <param name="Amount">Thousandths of a scalar; 0 for the other kinds.</param>
/// <param name="Ranges">The numbers of a RANGES resource, else null.</param>
/// <param name="Names">The names of a SET resource, else null.</param>
/// <param name="Copies">How often a shared resource is held; 1 for the others.</param>
internal readonly record struct ResourceItem(
    ResourceKey Key,
    long Amount,
    RangeSet? Ranges,
    NameSet? Names,
    int Copies)
{
    /// <summary>True if the resource item has no amount left; a negative amount counts as
    /// empty.</summary>
    public bool IsEmpty => Copies <= 0 || Key.Kind switch
    {
        ValueKind.Scalar => Amount <= 0,
        ValueKind.Ranges => Ranges!.IsEmpty, // Of() sets the value that the kind demands.
        _ => Names!.IsEmpty,
    };

    /// <summary>The resource amount in thousandths; each number in a range and each item of a set
    /// counts as one whole unit.</summary>
    public long Quantity => Key.Kind switch
    {
        ValueKind.Scalar => Amount,
        ValueKind.Ranges => unchecked((long)Ranges!.Count * FixedPoint.One),
        _ => Names!.Count * FixedPoint.One,
    };

    public static ResourceItem Of(ResourceKey key, long thousandths) =>
        new(key, thousandths, Ranges: null, Names: null, Copies: 1);

    public static ResourceItem Of(ResourceKey key, RangeSet ranges) =>
        new(key, Amount: 0, ranges, Names: null, Copies: 1);

    public static ResourceItem Of(ResourceKey key, NameSet names) =>
        new(key, Amount: 0, Ranges: null, names, Copies: 1);

    /// <summary>
    /// Whether one item can be subtracted from the other: both are the same kind, and exclusive
    /// items have the same amount, too (src/common/resources.cpp, <c>subtractable</c>).
    /// </summary>
    public bool IsLike(in ResourceItem other) =>
        Key.Equals(other.Key) && (!Key.IsExclusive || HasSameValue(other));

    /// <summary>The sum of this resource item and another of the same kind.</summary>
    public ResourceItem Add(in ResourceItem other)
    {
        if (Key.Details.IsShared)
        {
            return this with { Copies = Copies + other.Copies };
        }

        return Key.Kind switch
        {
            ValueKind.Scalar => this with { Amount = FixedPoint.Add(Amount, other.Amount) },
            ValueKind.Ranges => Of(Key, Ranges!.Add(other.Ranges!)),
            _ => Of(Key, Names!.Add(other.Names!)),
        };
    }

    /// <summary>The remainder after subtracting an item of the same kind; may be empty.</summary>
    public ResourceItem Subtract(in ResourceItem other)
    {
        if (Key.IsExclusive)
        {
            var removedCopies = Key.Details.IsShared ? other.Copies : 1;
            return this with { Copies = Copies - removedCopies };
        }

        return Key.Kind switch
        {
            ValueKind.Scalar => this with { Amount = Amount - other.Amount },
            ValueKind.Ranges => Of(Key, Ranges!.Subtract(other.Ranges!)),
            _ => Of(Key, Names!.Subtract(other.Names!)),
        };
    }

    /// <summary>True if this item contains another item of the same kind.</summary>
    public bool Contains(in ResourceItem other)
    {
        if (Key.IsExclusive)
        {
            return Copies >= other.Copies;
        }

        return Key.Kind switch
        {
            ValueKind.Scalar => Amount >= other.Amount,
            ValueKind.Ranges => Ranges!.Contains(other.Ranges!),
            _ => Names!.Contains(other.Names!),
        };
    }

    public bool IsSameAs(in ResourceItem other) =>
        Copies == other.Copies && Key.Equals(other.Key) && HasSameValue(other);

    /// <summary>A hash code that is the same in every process.</summary>
    public int StableHashCode()
    {
        var hash = StableHash.Add(StableHash.Seed, Key.GetHashCode());
        hash = StableHash.Add(hash, Amount);
        if (Ranges is not null)
        {
            hash = StableHash.Add(hash, Ranges.GetHashCode());
        }

        if (Names is not null)
        {
            hash = StableHash.Add(hash, Names.GetHashCode());
        }

        return hash;
    }

    private bool HasSameValue(in ResourceItem other) => Key.Kind switch
    {
        ValueKind.Scalar => Amount == other.Amount,
        ValueKind.Ranges => Ranges!.Equals(other.Ranges),
        _ => Names!.Equals(other.Names),
    };
}

/// <summary>
/// Everything about a resource except how much of it there is: two resources with equal keys are
/// the same kind of thing and can be counted together. Immutable.
/// </summary>
/// <remarks>
/// Equality is Mesos's (src/common/resources.cpp, <c>compareResourceMetadata</c>): of a disk only
/// source and persistence id count, because the volume says how a task uses it. The allocation role
/// is not part of the key: the simulator knows whose resources it holds.
/// </remarks>
internal sealed class ResourceKey : IEquatable<ResourceKey>
{
    /// <summary>The name of the CPU resource; its unit is one CPU.</summary>
    public const string CpusName = "cpus";

    /// <summary>The name of the memory resource; its unit is a megabyte.</summary>
    public const string MemName = "mem";

    /// <summary>The name of the disk resource; its unit is a megabyte.</summary>
    public const string DiskName = "disk";

    /// <summary>The name of the network ports resource, whose values are ranges.</summary>
    public const string PortsName = "ports";

    /// <summary>The name of the GPU resource, whose amounts are whole numbers.</summary>
    public const string GpusName = "gpus";

    // Most resources are plain and have one of these names. They share one key object per name.
    private static readonly string[] WellKnownNames =
        [CpusName, MemName, DiskName, PortsName, GpusName];

    private static readonly ResourceKey[] WellKnownKeys =
        [.. WellKnownNames.Select(Plain)];

    private readonly int hash;

    // Everything besides name and kind in one comparable text; empty for a plain resource.
    private readonly string identity;

    private ResourceKey(
        string name, ValueKind kind, Repeated<ResourceReservationInfo> reservations,
        ResourceDetails details)
    {
        Name = name;
        Kind = kind;
        Reservations = reservations;
        Details = details;
        identity = ResourceIdentity.Of(reservations, details);
        hash = StableHash.Add(StableHash.Seed, name);
        hash = StableHash.Add(hash, (int)kind);
        hash = StableHash.Add(hash, identity);
    }

    public string Name { get; }

    public ValueKind Kind { get; }

    /// <summary>The reservations, outermost role first; empty when unreserved.</summary>
    public Repeated<ResourceReservationInfo> Reservations { get; }

    public ResourceDetails Details { get; }

    /// <summary>The disk, or null when the resource names none.</summary>
    public ResourceDiskInfo? Disk => Details.Disk;

    public bool IsUnreserved => Reservations.Count == 0;

    /// <summary>The role of the innermost reservation, or null when unreserved.</summary>
    public string? ReservationRole => IsUnreserved ? null : Reservations[^1].Role ?? "";

    /// <summary>True if the innermost reservation can be undone with UNRESERVE.</summary>
    public bool IsDynamicallyReserved =>
        !IsUnreserved && Reservations[^1].Type == ResourceReservationInfoType.Dynamic;

    public bool IsPersistentVolume => Disk?.Persistence is not null;

    /// <summary>
    /// True if resources of this kind never merge and are only taken whole: persistent volumes,
    /// mount and block disks, raw disks with an id, and shared resources (src/common/resources.cpp,
    /// <c>addable</c> and <c>subtractable</c>).
    /// </summary>
    public bool IsExclusive => Details.IsShared || IsPersistentVolume || IsExclusiveDisk(Disk);

    /// <summary>The key of a resource without reservation, disk, provider or flags.</summary>
    public static ResourceKey Of(string name, ValueKind kind)
    {
        var rank = Array.IndexOf(WellKnownNames, name);
        return rank >= 0 && WellKnownKeys[rank].Kind == kind
            ? WellKnownKeys[rank]
            : new ResourceKey(name, kind, [], ResourceDetails.None);
    }

    public static ResourceKey Of(
        string name, ValueKind kind, Repeated<ResourceReservationInfo> reservations,
        ResourceDetails details) =>
        reservations.Count == 0 && details.IsNone
            ? Of(name, kind)
            : new ResourceKey(name, kind, reservations, details);

    public ResourceKey With(Repeated<ResourceReservationInfo> reservations) =>
        Of(Name, Kind, reservations, Details);

    public ResourceKey With(ResourceDetails details) => Of(Name, Kind, Reservations, details);

    /// <summary>True if a framework in the role may be given the resource: it is unreserved, or
    /// reserved to the role or to one of its ancestors.</summary>
    public bool IsAllocatableTo(string role)
    {
        if (ReservationRole is not { } reserved)
        {
            return true;
        }

        return role == reserved || RoleNames.IsStrictSubroleOf(role, reserved);
    }

    public bool Equals(ResourceKey? other)
    {
        if (ReferenceEquals(this, other))
        {
            return true;
        }

        return other is not null
            && hash == other.hash
            && Kind == other.Kind
            && Name == other.Name
            && identity == other.identity;
    }

    public override bool Equals(object? obj) => Equals(obj as ResourceKey);

    public override int GetHashCode() => hash;

    private static ResourceKey Plain(string name)
    {
        var kind = name == PortsName ? ValueKind.Ranges : ValueKind.Scalar;
        return new ResourceKey(name, kind, [], ResourceDetails.None);
    }

    private static bool IsExclusiveDisk(ResourceDiskInfo? disk) => disk?.Source?.Type switch
    {
        ResourceDiskInfoSourceType.Mount or ResourceDiskInfoSourceType.Block => true,
        ResourceDiskInfoSourceType.Raw => disk.Source.Id is not null,
        _ => false,
    };
}

/// <summary>Properties that few resources have: a disk, a provider, a flag.</summary>
/// <param name="Disk">The disk, or null when the resource names none.</param>
/// <param name="ProviderId">The resource provider, or null for the agent's own resources.</param>
/// <param name="IsRevocable">True if the agent may revoke the resource at any time.</param>
/// <param name="IsShared">True if several tasks may use the resource at once.</param>
internal sealed record ResourceDetails(
    ResourceDiskInfo? Disk, ResourceProviderId? ProviderId, bool IsRevocable, bool IsShared)
{
    public static readonly ResourceDetails None =
        new(Disk: null, ProviderId: null, IsRevocable: false, IsShared: false);

    public bool IsNone => Disk is null && ProviderId is null && !IsRevocable && !IsShared;

    public static ResourceDetails FromWire(Resource resource)
    {
        if (resource is { Disk: null, ProviderId: null, Revocable: null, Shared: null })
        {
            return None;
        }

        return new ResourceDetails(
            resource.Disk,
            resource.ProviderId,
            IsRevocable: resource.Revocable is not null,
            IsShared: resource.Shared is not null);
    }

    /// <summary>
    /// What is left of a persistent volume when the volume is destroyed: the disk it was made
    /// from (src/common/resources_utils.cpp, <c>getResourceConversions</c>).
    /// </summary>
    public ResourceDetails WithoutVolume() => this with
    {
        Disk = Disk?.Source is null ? null : Disk with { Persistence = null, Volume = null },
        IsShared = false,
    };
}

/// <summary>
/// Encodes everything except name and kind as one text, so that keys are compared as strings.
/// Each part includes its length: different resources never have the same text.
/// </summary>
internal static class ResourceIdentity
{
    /// <summary>The text by which resource keys are compared; empty for an unreserved resource
    /// without details.</summary>
    public static string Of(
        Repeated<ResourceReservationInfo> reservations, ResourceDetails details)
    {
        if (reservations.Count == 0 && details.IsNone)
        {
            return "";
        }

        var text = new StringBuilder();
        foreach (var reservation in reservations)
        {
            text.Append('R').Append((int)(reservation.Type ?? 0));
            text.Append(Part(reservation.Role));
            text.Append(Part(reservation.Principal));
            text.Append(Part(reservation.Labels));
        }

        AppendDisk(text, details.Disk);
        if (details.IsRevocable)
        {
            text.Append('V');
        }

        if (details.IsShared)
        {
            text.Append('S');
        }

        text.Append('P');
        text.Append(Part(details.ProviderId?.Value));
        return text.ToString();
    }

    /// <summary>True if labels are the same in any order; missing ones equal empty ones.</summary>
    public static bool SameLabels(Labels? left, Labels? right) =>
        Part(left ?? new Labels()) == Part(right ?? new Labels());

    private static void AppendDisk(StringBuilder text, ResourceDiskInfo? disk)
    {
        if (disk is null)
        {
            return;
        }

        text.Append('D');
        text.Append(Part(disk.Persistence?.Id));
        if (disk.Source is not { } source)
        {
            return;
        }

        text.Append('T').Append((int)source.Type);

        // The letter distinguishes a disk source with no path or mount field from one whose field
        // has no root.
        text.Append(source.Path is null ? 'a' : 'b');
        text.Append(Part(source.Path?.Root));
        text.Append(source.Mount is null ? 'a' : 'b');
        text.Append(Part(source.Mount?.Root));
        text.Append(Part(source.Vendor));
        text.Append(Part(source.Id));
        text.Append(Part(source.Profile));
        text.Append(Part(source.Metadata));
    }

    // The order of labels means nothing (src/common/type_utils.cpp, operator== of Labels).
    private static string Part(Labels? labels) => labels is null
        ? "-"
        : Part(string.Concat(labels.Items.Select(Part).Order(StringComparer.Ordinal)));

    private static string Part(Label label) => Part(label.Key) + Part(label.Value);

    /// <summary>A text after its length, so that no two lists of texts look alike.</summary>
    private static string Part(string? text) => text is null ? "-" : $"{text.Length}:{text}";
}
