using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// What an agent refuses in its flag <c>--resources</c>, although it is valid elsewhere
/// (src/common/resources.cpp, <c>validateCommandLineResources</c>; src/slave/slave.cpp,
/// <c>Slave::initialize</c>).
/// </summary>
internal sealed class FlagRules
{
    private readonly Dictionary<string, ValueKind> types = new(StringComparer.Ordinal);

    /// <summary>Validates the next resource of an agent's flag <c>--resources</c>.</summary>
    /// <returns>Mesos's error text; null if the resource is valid.</returns>
    public string? Validate(Resource resource)
    {
        var key = WireResources.Read(resource).Key;
        if (key.IsPersistentVolume)
        {
            return "Persistent volumes cannot be specified at the command line";
        }

        if (key.Details.IsRevocable)
        {
            return "Revocable resources cannot be specified at the command line; do not include a"
                + " 'revocable' key in the resources JSON";
        }

        if (key.IsDynamicallyReserved)
        {
            return "Dynamic reservations cannot be specified at the command line; do not include a"
                + " reservation with DYNAMIC type in the resources JSON";
        }

        types.TryAdd(resource.Name, resource.Type);
        if (types[resource.Name] != resource.Type)
        {
            return $"Resources with the same name ('{resource.Name}') but different types are not"
                + " allowed";
        }

        return resource.Disk?.Source is { } source ? Validate(source, resource) : null;
    }

    /// <summary>What is wrong with the source of a disk; null if nothing is.</summary>
    public static string? Validate(ResourceDiskInfoSource source, Resource resource) =>
        source.Type switch
        {
            ResourceDiskInfoSourceType.Path when source.Path?.Root is null =>
                $"PATH disk root directory is not specified '{ResourcePrinter.Print(resource)}'",
            ResourceDiskInfoSourceType.Mount when source.Mount?.Root is null =>
                $"MOUNT disk root directory is not specified '{ResourcePrinter.Print(resource)}'",
            ResourceDiskInfoSourceType.Path or ResourceDiskInfoSourceType.Mount => null,
            _ => $"Unsupported 'DiskInfo.Source.Type' in '{ResourcePrinter.Print(resource)}'",
        };
}
