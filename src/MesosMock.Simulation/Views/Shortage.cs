using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>A share of each agent's unreserved resources is not offered. Tasks keep their
/// resources, which the shortage takes when the tasks end.</summary>
/// <param name="Share">Above 0, and at most 1.</param>
/// <param name="Until">When the shortage ends by itself.</param>
internal sealed record Shortage(double Share, Instant Until)
{
    /// <summary>The shortage's share of the resources as text, such as <c>90%</c>.</summary>
    public string Percent => string.Create(CultureInfo.InvariantCulture, $"{Share * 100:0.###}%");

    /// <summary>The resources that the shortage takes from an agent without tasks. Only a total
    /// shortage takes indivisible resources, such as ports and whole disks.</summary>
    public ResourceSet ClaimOn(ResourceSet total)
    {
        var unreserved = total.Unreserved.NonShared;
        if (Share >= 1)
        {
            return unreserved;
        }

        var claim = new List<ResourceItem>();
        foreach (ref readonly var item in unreserved.Items)
        {
            var part = (long)Math.Round(item.Amount * Share);
            if (item.Key.Name == ResourceKey.GpusName)
            {
                part -= part % FixedPoint.One;
            }

            if (item.Key is { Kind: ValueKind.Scalar, IsExclusive: false } && part > 0)
            {
                claim.Add(item with { Amount = part });
            }
        }

        return ResourceSet.Of(claim);
    }

    /// <summary>The resources that an agent can still offer.</summary>
    public ResourceSet LeftOf(ResourceSet unallocated, ResourceSet total) =>
        unallocated.Subtract(ClaimOn(total));

    /// <summary>The resources that the shortage currently withholds on an agent.</summary>
    public ResourceSet TakenOf(ResourceSet unallocated, ResourceSet total) =>
        unallocated.Subtract(LeftOf(unallocated, total));
}

/// <summary>The resources that an agent has lost through <c>ratio_lost</c>.</summary>
/// <param name="Resources">The sum of the lost resources.</param>
/// <param name="Until">When the last of the lost resources returns.</param>
internal sealed record ResourceLoss(ResourcesView Resources, Instant Until)
{
    public ResourceLoss Add(ResourceSet lost, Instant back) =>
        new(new(Resources.Set.Add(lost)), back > Until ? back : Until);

    /// <returns>Null if everything is back.</returns>
    public ResourceLoss? Subtract(ResourceSet found)
    {
        var rest = Resources.Set.Subtract(found);
        return rest.IsEmpty ? null : new(new(rest), Until);
    }
}
