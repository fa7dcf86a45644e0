using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Transfer;

/// <summary>Writes resources as messages that read back as the same set.</summary>
internal static class ResourceParts
{
    /// <summary>Writes resources; null stays null.</summary>
    public static Repeated<Resource>? Of(ResourcesView? resources) =>
        resources is null ? null : Write(resources.Set.Items);

    /// <summary>Reads what <see cref="Of"/> wrote.</summary>
    public static ResourcesView Read(Repeated<Resource> parts) => parts.IsEmpty
        ? ResourcesView.Empty
        : new(ResourceSet.Of(parts.Select(WireResources.Read)));

    private static Repeated<Resource> Write(ReadOnlySpan<ResourceItem> items)
    {
        var parts = new List<ResourceItem>(items.Length);
        foreach (ref readonly var item in items)
        {
            // A Resource message has no field for how often a shared volume is held.
            for (var copy = 0; copy < item.Copies; copy++)
            {
                parts.Add(item);
            }
        }

        var format = new ResourceFormat(AllocationRole: null, HasRefinement: true);
        return WireResources.Write([.. parts], format);
    }
}
