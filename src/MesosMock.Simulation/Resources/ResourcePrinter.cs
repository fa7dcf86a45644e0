using System.Globalization;
using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// Resources in the form Mesos prints them in logs and error texts
/// (src/common/resources.cpp, the output operators).
/// </summary>
internal static class ResourcePrinter
{
    /// <summary>Prints resources with <c>; </c> between them, or <c>{}</c> if there are
    /// none.</summary>
    public static string Print(ReadOnlySpan<ResourceItem> items, string? allocatedRole)
    {
        if (items.IsEmpty)
        {
            return "{}";
        }

        var text = new StringBuilder();
        foreach (ref readonly var item in items)
        {
            if (text.Length > 0)
            {
                text.Append("; ");
            }

            AppendKey(text, item.Key, allocatedRole);
            AppendValue(text, item);

            // A printed set of resources shows the number of copies of a shared resource; a single
            // resource does not.
            if (item.Key.Details.IsShared)
            {
                text.Append($"<{item.Copies}>");
            }
        }

        return text.ToString();
    }

    /// <summary>
    /// One resource as it came from the wire, whether valid or not. A reservation in the old
    /// format is not printed, since Mesos prints before it converts.
    /// </summary>
    public static string Print(Resource resource)
    {
        var item = WireResources.Read(resource with { Role = null, Reservation = null });
        var role = resource.AllocationInfo is { } allocation ? allocation.Role ?? "" : null;
        return Print(item, role);
    }

    /// <summary>Prints one resource without the number of shared copies that sets print.</summary>
    public static string Print(in ResourceItem item, string? allocatedRole)
    {
        var text = new StringBuilder();
        AppendKey(text, item.Key, allocatedRole);
        AppendValue(text, item);
        return text.ToString();
    }

    /// <summary>Labels as <c>{key: value, key}</c>; missing ones print like empty ones.</summary>
    public static string Print(Labels? labels)
    {
        var items = labels?.Items ?? [];
        return "{" + string.Join(", ", items.Select(PrintLabel)) + "}";
    }

    private static void AppendKey(StringBuilder text, ResourceKey key, string? allocatedRole)
    {
        text.Append(key.Name);
        if (allocatedRole is not null)
        {
            text.Append($"(allocated: {allocatedRole})");
        }

        if (!key.IsUnreserved)
        {
            text.Append("(reservations: [")
                .AppendJoin(',', key.Reservations.Select(PrintReservation))
                .Append("])");
        }

        if (key.Disk is not null)
        {
            text.Append($"[{PrintDisk(key.Disk)}]");
        }

        if (key.Details.IsRevocable)
        {
            text.Append("{REV}");
        }

        if (key.Details.IsShared)
        {
            text.Append("<SHARED>");
        }
    }

    private static void AppendValue(StringBuilder text, in ResourceItem item) =>
        text.Append(':').Append(item.Key.Kind switch
        {
            ValueKind.Ranges => item.Ranges!.ToString(),
            ValueKind.Set => item.Names!.ToString(),
            _ => FixedPoint.Print(item.Amount),
        });

    private static string PrintReservation(ResourceReservationInfo reservation)
    {
        var type = (reservation.Type ?? 0).ToString().ToUpperInvariant();
        var principal = reservation.Principal is null ? "" : $",{reservation.Principal}";
        var labels = reservation.Labels is null ? "" : $",{Print(reservation.Labels)}";
        return $"({type},{reservation.Role}{principal}{labels})";
    }

    private static string PrintLabel(Label label) =>
        label.Value is null ? label.Key : $"{label.Key}: {label.Value}";

    private static string PrintDisk(ResourceDiskInfo disk)
    {
        var source = disk.Source is null ? "" : PrintSource(disk.Source);
        var separator = disk.Source is null || disk.Persistence is null ? "" : ",";
        var volume = disk.Volume is null ? "" : ":" + PrintVolume(disk.Volume);
        return source + separator + disk.Persistence?.Id + volume;
    }

    private static string PrintSource(ResourceDiskInfoSource source)
    {
        var type = source.Type.ToString().ToUpperInvariant();
        if (source.Id is not null || source.Profile is not null)
        {
            return $"{type}({source.Vendor},{source.Id},{source.Profile})";
        }

        var root = source.Type switch
        {
            ResourceDiskInfoSourceType.Mount => source.Mount?.Root,
            ResourceDiskInfoSourceType.Path => source.Path?.Root,
            _ => null,
        };
        return root is null ? type : $"{type}:{root}";
    }

    private static string PrintVolume(Volume volume) => volume.HostPath is null
        ? volume.ContainerPath
        : $"{volume.HostPath}:{volume.ContainerPath}:{volume.Mode.ToString().ToLowerInvariant()}";
}

/// <summary>How resources are written for one framework and role.</summary>
/// <param name="AllocationRole">
/// The role for <c>allocation_info</c>, or null to leave it out: frameworks without MULTI_ROLE
/// never see it.
/// </param>
/// <param name="HasRefinement">
/// True for <c>reservations</c> (RESERVATION_REFINEMENT frameworks); false for <c>role</c> and
/// <c>reservation</c>, which cannot express refined reservations: these are withheld.
/// </param>
internal readonly record struct ResourceFormat(string? AllocationRole, bool HasRefinement)
{
    /// <summary>The wire format of resources with <c>reservations</c> and without
    /// <c>allocation_info</c>.</summary>
    public static ResourceFormat Unallocated => new(AllocationRole: null, HasRefinement: true);
}

/// <summary>
/// Doubles as a C++ output stream writes them without a fixed notation (printf's <c>%g</c>):
/// error texts of a master contain numbers in this form, such as <c>1e+17</c>.
/// </summary>
internal static class StreamNumber
{
    public const int DefaultPrecision = 6;

    public static string Format(double value, int precision = DefaultPrecision)
    {
        if (double.IsNaN(value))
        {
            return "nan";
        }

        if (double.IsInfinity(value))
        {
            return value > 0 ? "inf" : "-inf";
        }

        return value.ToString($"g{precision}", CultureInfo.InvariantCulture);
    }
}
