using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// What operations do to resources: RESERVE, UNRESERVE, CREATE, DESTROY, GROW_VOLUME and
/// SHRINK_VOLUME (src/common/resources_utils.cpp, <c>getResourceConversions</c>). The operations
/// must be validated before.
/// </summary>
internal static class ResourceConversions
{
    /// <summary>The resource conversions that an offer operation consists of, in order.</summary>
    /// <returns>Nothing for operations that convert no resources, such as launches.</returns>
    public static IReadOnlyList<ResourceConversion> Of(OfferOperation operation) =>
        operation.Type switch
        {
            OfferOperationType.Reserve when operation.Reserve is { Source.IsEmpty: false } move =>
                [Move(move.Source, move.Resources)],
            OfferOperationType.Reserve => Reserve(operation.Reserve?.Resources ?? []),
            OfferOperationType.Unreserve => Unreserve(operation.Unreserve?.Resources ?? []),
            OfferOperationType.Create => Create(operation.Create?.Volumes ?? []),
            OfferOperationType.Destroy => Destroy(operation.Destroy?.Volumes ?? []),
            OfferOperationType.GrowVolume when operation.GrowVolume is { } grow =>
                [Grow(grow.Volume, grow.Addition)],
            OfferOperationType.ShrinkVolume when operation.ShrinkVolume is { } shrink =>
                [Shrink(shrink.Volume, FixedPoint.FromDouble(shrink.Subtract.Value))],
            _ => [],
        };

    /// <summary>Applies all resource conversions of an offer operation, or none of them.</summary>
    /// <param name="resources">The available resources.</param>
    /// <param name="operation">The validated operation.</param>
    /// <param name="allocatedRole">The role to print as allocated, or null for none.</param>
    /// <returns>The resources afterwards and null, or the same resources and the error.</returns>
    public static (ResourceSet Resources, string? Error) Apply(
        ResourceSet resources, OfferOperation operation, string? allocatedRole)
    {
        var result = resources;
        foreach (var conversion in Of(operation))
        {
            var (converted, error) = conversion.Apply(result, allocatedRole);
            if (error is not null)
            {
                return (resources, error);
            }

            result = converted;
        }

        return (result, null);
    }

    /// <summary>RESERVE: one conversion that adds the innermost reservation to all
    /// resources.</summary>
    public static IReadOnlyList<ResourceConversion> Reserve(Repeated<Resource> resources)
    {
        var reserved = ResourceSet.FromWire(resources);
        return [new(reserved.PopReservation(), reserved)];
    }

    /// <summary>RESERVE with a source: one conversion that replaces some reservations with
    /// others.</summary>
    public static ResourceConversion Move(Repeated<Resource> source, Repeated<Resource> target) =>
        new(ResourceSet.FromWire(source), ResourceSet.FromWire(target));

    /// <summary>UNRESERVE: one conversion for each resource, which removes its innermost
    /// reservation.</summary>
    public static IReadOnlyList<ResourceConversion> Unreserve(Repeated<Resource> resources)
    {
        var sets = OneSetEach(resources);
        return [.. sets.Select(set => new ResourceConversion(set, set.PopReservation()))];
    }

    /// <summary>CREATE: one conversion from disk space for each persistent volume.</summary>
    public static IReadOnlyList<ResourceConversion> Create(Repeated<Resource> volumes) =>
        [.. OneSetEach(volumes).Select(set => new ResourceConversion(set.WithoutVolumes(), set))];

    /// <summary>DESTROY: one conversion to disk space for each persistent volume.</summary>
    public static IReadOnlyList<ResourceConversion> Destroy(Repeated<Resource> volumes)
    {
        var steps = OneSetEach(volumes).Select(
            set => new ResourceConversion(set, set.WithoutVolumes(), DestroysVolume: true));
        return [.. steps];
    }

    /// <summary>A volume and disk space become a larger volume.</summary>
    public static ResourceConversion Grow(Resource volume, Resource addition)
    {
        var original = WireResources.Read(volume);
        var more = WireResources.Read(addition);
        var grown = original with { Amount = FixedPoint.Add(original.Amount, more.Amount) };
        return new(ResourceSet.Of(original, more), ResourceSet.Of(grown));
    }

    /// <summary>A volume becomes a smaller volume and disk space.</summary>
    public static ResourceConversion Shrink(Resource volume, long thousandths)
    {
        var original = WireResources.Read(volume);
        var freed = ResourceSet.Of(original with { Amount = thousandths }).WithoutVolumes();
        var shrunk = ResourceSet.Of(original with { Amount = original.Amount - thousandths });
        return new(ResourceSet.Of(original), shrunk.Add(freed));
    }

    private static IEnumerable<ResourceSet> OneSetEach(Repeated<Resource> resources) =>
        resources.Select(resource => ResourceSet.FromWire([resource]))
            .Where(set => !set.IsEmpty);
}

/// <summary>
/// One step of an operation: some resources become others
/// (include/mesos/resources.hpp, <c>ResourceConversion</c>).
/// </summary>
/// <param name="Consumed">The resources that are required and removed.</param>
/// <param name="Converted">The resources that replace the consumed resources.</param>
/// <param name="DestroysVolume">
/// True if the consumed volume must be gone afterwards: no other copy of a shared one may stay.
/// </param>
internal sealed record ResourceConversion(
    ResourceSet Consumed, ResourceSet Converted, bool DestroysVolume = false)
{
    /// <summary>Applies the conversion to some resources.</summary>
    /// <param name="resources">The available resources.</param>
    /// <param name="allocatedRole">The role to print as allocated, or null for none.</param>
    /// <returns>
    /// The resources afterwards and null, or the same resources and <c>&lt;resources&gt; does not
    /// contain &lt;consumed&gt;</c>.
    /// </returns>
    public (ResourceSet Resources, string? Error) Apply(
        ResourceSet resources, string? allocatedRole)
    {
        if (!resources.Contains(Consumed))
        {
            return (resources, $"{resources.Print(allocatedRole)} does not contain"
                + $" {Consumed.Print(allocatedRole)}");
        }

        var result = resources.Subtract(Consumed).Add(Converted);
        if (DestroysVolume && result.Contains(Consumed))
        {
            // A volume to destroy is always one resource.
            var volume = ResourcePrinter.Print(Consumed.Items[0], allocatedRole);
            var error = $"Persistent volume {volume} cannot be removed due"
                + " to additional shared copies";
            return (resources, error);
        }

        return (result, null);
    }
}
