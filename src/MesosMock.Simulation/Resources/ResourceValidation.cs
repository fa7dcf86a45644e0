using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>Validates the shape of single resources, in either reservation format
/// (src/common/resources.cpp, <c>Resources::validate</c>).</summary>
internal static class ResourceValidation
{
    /// <summary>Validates resources in order, and reports the first invalid one.</summary>
    /// <returns><c>Resource '&lt;r&gt;' is invalid: &lt;why&gt;</c>, or null.</returns>
    public static string? Validate(Repeated<Resource> resources)
    {
        foreach (var resource in resources)
        {
            if (Validate(resource) is { } why)
            {
                return $"Resource '{ResourcePrinter.Print(resource)}' is invalid: {why}";
            }
        }

        return null;
    }

    public static string? Validate(Resource resource)
    {
        if (resource.Name.Length == 0)
        {
            return "Empty resource name";
        }

        return ValidateValue(resource)
            ?? ValidateDisk(resource)
            ?? ReservationValidation.Validate(resource)
            ?? ValidateShared(resource);
    }

    private static string? ValidateValue(Resource resource) => resource.Type switch
    {
        ValueKind.Scalar => resource is { Scalar: { } scalar, Ranges: null, Set: null }
            ? ValidateScalar(scalar.Value)
            : "Invalid scalar resource",
        ValueKind.Ranges => resource is { Scalar: null, Ranges: { } ranges, Set: null }
            ? ValidateRanges(ranges.Range)
            : "Invalid ranges resource",
        ValueKind.Set => resource is { Scalar: null, Ranges: null, Set: { } set }
            ? ValidateSet(set.Item)
            : "Invalid set resource",
        _ => Enum.IsDefined(resource.Type) ? "Unsupported resource type" : "Invalid resource type",
    };

    // A scalar of zero is valid: it is dropped wherever resources are counted.
    private static string? ValidateScalar(double value) =>
        value != 0 && FixedPoint.FromDouble(value) <= 0
            ? "Invalid scalar resource: value <= 0"
            : null;

    private static string? ValidateRanges(Repeated<ValueRange> ranges)
    {
        // Ascending ranges are the common case and need no search for overlaps.
        if (IsAscending(ranges))
        {
            return null;
        }

        // Mesos sees an overlap only if a later range begins inside an earlier one, and reports the
        // first range that is wrong. So this goes backwards, and keeps the last error.
        string? error = null;
        var laterBegins = new SortedSet<ulong>();
        for (var i = ranges.Count - 1; i >= 0; i--)
        {
            var begin = ranges[i].Begin;
            var end = ranges[i].End;
            if (begin > end)
            {
                error = "Invalid ranges resource: begin > end";
            }
            else if (HasAny(laterBegins, begin, end))
            {
                error = "Invalid ranges resource: overlapping ranges";
            }

            laterBegins.Add(begin);
        }

        return error;
    }

    // Avoids Count and Any(), which would visit all numbers in the SortedSet's view.
    private static bool HasAny(SortedSet<ulong> numbers, ulong begin, ulong end)
    {
        using var between = numbers.GetViewBetween(begin, end).GetEnumerator();
        return between.MoveNext();
    }

    private static bool IsAscending(Repeated<ValueRange> ranges)
    {
        for (var i = 0; i < ranges.Count; i++)
        {
            var isInverted = ranges[i].Begin > ranges[i].End;
            var beginsTooEarly = i > 0 && ranges[i].Begin <= ranges[i - 1].End;
            if (isInverted || beginsTooEarly)
            {
                return false;
            }
        }

        return true;
    }

    private static string? ValidateSet(Repeated<string> elements) =>
        elements.Distinct().Count() == elements.Count
            ? null
            : "Invalid set resource: duplicated elements";

    private static string? ValidateDisk(Resource resource)
    {
        if (resource.Disk is null)
        {
            return null;
        }

        if (resource.Name != ResourceKey.DiskName)
        {
            return $"DiskInfo should not be set for {resource.Name} resource";
        }

        if (resource.Disk.Source is not { } source)
        {
            return null;
        }

        return source.Type switch
        {
            ResourceDiskInfoSourceType.Path or ResourceDiskInfoSourceType.Mount => null,
            ResourceDiskInfoSourceType.Block or ResourceDiskInfoSourceType.Raw =>
                ValidateDevice(source),
            _ => "Unsupported 'DiskInfo.Source.Type' in 'UNKNOWN'",
        };
    }

    private static string? ValidateDevice(ResourceDiskInfoSource source) => source switch
    {
        { Mount: not null } => $"Mount should not be set for {TypeOf(source)} disk source",
        { Path: not null } => $"Path should not be set for {TypeOf(source)} disk source",
        _ => null,
    };

    private static string TypeOf(ResourceDiskInfoSource source) =>
        EnumNames<ResourceDiskInfoSourceType>.Name(source.Type);

    // Only persistent volumes can be shared.
    private static string? ValidateShared(Resource resource)
    {
        if (resource.Shared is null)
        {
            return null;
        }

        if (resource.Name != ResourceKey.DiskName)
        {
            return $"Resource {resource.Name} cannot be shared";
        }

        return resource.Disk?.Persistence is null ? "Only persistent volumes can be shared" : null;
    }
}
