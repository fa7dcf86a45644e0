using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Transfer;

/// <summary>Converts a resource set to Resource messages that deserialize to the same
/// set.</summary>
internal static class ResourceParts
{
    /// <summary>Converts resources to Resource messages for a remote console; null stays
    /// null.</summary>
    public static Repeated<Resource>? Of(ResourcesView? resources) =>
        resources is null ? null : Write(resources.Set.Items);

    /// <summary>Rebuilds a resource set from the Resource messages that <see cref="Of"/>
    /// wrote.</summary>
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
