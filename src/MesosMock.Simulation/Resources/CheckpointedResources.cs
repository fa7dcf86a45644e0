using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// The state that an agent checkpoints, apart from its id: dynamic reservations and persistent
/// volumes (src/common/resources_utils.cpp, needCheckpointing and applyCheckpointedResources).
/// </summary>
internal static class CheckpointedResources
{
    /// <summary>Replaces plain resources with the reservations and volumes made of them.</summary>
    /// <param name="resources">The resources with which the agent was started.</param>
    /// <param name="kept">The checkpointed resources that the agent finds on its disk.</param>
    /// <param name="ownedOf">Returns the resources that the agent has only once: with infinite
    /// capacity a reservation takes nothing away.</param>
    /// <returns>All of the agent's resources and null, or the unchanged resources and the
    /// error.</returns>
    public static (ResourceSet Total, string? Error) Apply(
        ResourceSet resources, ResourceSet kept, Func<ResourceSet, ResourceSet> ownedOf)
    {
        var total = resources;
        foreach (ref readonly var item in kept.Items)
        {
            var source = SourceOfItem(item);
            if (!total.Contains(source))
            {
                return (resources, $"{total} does not contain {source}");
            }

            total = total.Subtract(ownedOf(source)).Add(ResourceSet.Of(item));
        }

        return (total, null);
    }

    /// <summary>The resources that the checkpointed resources were made from.</summary>
    public static ResourceSet SourceOf(ResourceSet kept) =>
        ResourceSet.Sum(kept.Items.ToArray().Select(item => SourceOfItem(item)));

    /// <summary>The resource that a checkpointed one was made from. It keeps only static
    /// reservations, since an agent starts with no others.</summary>
    private static ResourceSet SourceOfItem(in ResourceItem item)
    {
        var key = item.Key;
        if (key.IsDynamicallyReserved)
        {
            var first = key.Reservations[0];
            var isStatic = first.Type == ResourceReservationInfoType.Static;
            key = isStatic ? key.With([first]) : key.With([]);
        }

        return ResourceSet.Of(item with { Key = key.With(key.Details.WithoutVolume()) });
    }
}
