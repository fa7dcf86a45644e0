using MesosMock.Protocol.V1;
using MesosMock.Simulation.Resources;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Makes the resources of saved agents add up to their totals. A master hides the reservations of
/// roles that the reader may not view, but not the total (src/master/readonly_handler.cpp,
/// SlaveWriter).
/// </summary>
internal sealed class AgentTotals
{
    private static readonly ResourceFormat Format = new(AllocationRole: null, HasRefinement: true);

    // Each has one set for every agent that differs.
    private readonly List<ResourceSet> _unassigned = [];
    private readonly List<ResourceSet> _surplus = [];

    /// <summary>Returns the parts of an agent's resources, cut or filled up to a total. Resources
    /// that the total does not name stay.</summary>
    public List<Resource> Fit(List<Resource> parts, List<Resource> total) =>
        FillUp(Cut(parts, total), total);

    /// <summary>Adds what the parts lack of a total, as unreserved resources.</summary>
    public List<Resource> FillUp(List<Resource> parts, List<Resource> total)
    {
        var missing = SumOf(total).Subtract(SumOf(parts));
        if (missing.IsEmpty)
        {
            return parts;
        }

        _unassigned.Add(missing);

        // Invalid parts are in no sum, so the missing resources stand for them.
        var valid = parts.Where(part => ResourceValidation.Validate(part) is null);
        return [.. valid, .. missing.ToWire(Format)];
    }

    /// <summary>Notes how the resources of all agents so far differ from their totals.</summary>
    public void NoteDifferences(ImportNotes notes)
    {
        Note(_unassigned, "unreserved here, since the file gives them no role");
        Note(_surplus, "left out, since they exceed the total in the file");

        void Note(List<ResourceSet> differences, string text)
        {
            var amounts = ResourceSet.Sum(differences).ToWire(Format)
                .Select(resource => ResourceText.Write([resource]));
            notes.Add("agent", $"{string.Join(';', amounts)} are {text}", differences.Count);
        }
    }

    private List<Resource> Cut(List<Resource> parts, List<Resource> total)
    {
        var names = total.Select(resource => resource.Name).ToHashSet();
        var isCounted = parts.ToLookup(part => part.Revocable is null && names.Contains(part.Name));
        var counted = isCounted[true].ToList();
        var room = SumOf(total);
        var sum = SumOf(counted);
        if (room.Contains(sum))
        {
            return parts;
        }

        // Volumes and reservations come first, since tasks depend on them.
        var items = ResourceSet.FromWire([.. counted]).Items.ToArray()
            .OrderByDescending(item => item.Key.IsExclusive)
            .ThenBy(item => item.Key.IsUnreserved);
        List<ResourceItem> kept = [];
        foreach (var item in items)
        {
            var amount = ResourceSet.Of(AmountOf(item));
            var tooMuch = amount.Subtract(room);
            var fitting = amount.Subtract(tooMuch);
            if (fitting.Items is [var part] && (tooMuch.IsEmpty || !item.Key.IsExclusive))
            {
                kept.Add(part with { Key = item.Key });
                room = room.Subtract(fitting);
            }
        }

        _surplus.Add(sum.Subtract(ResourceSet.Of(kept.Select(AmountOf))));
        return [.. isCounted[false], .. ResourceSet.Of(kept).ToWire(Format)];
    }

    /// <summary>Sums resources by name, as a master does (src/common/http.cpp, json of Resources).
    /// </summary>
    private static ResourceSet SumOf(List<Resource> resources) => ResourceSet.Of(
        ResourceSet.FromWire([.. resources]).NonRevocable.Items.ToArray().Select(AmountOf));

    private static ResourceItem AmountOf(ResourceItem item) =>
        item with { Key = ResourceKey.Of(item.Key.Name, item.Key.Kind), Copies = 1 };
}
