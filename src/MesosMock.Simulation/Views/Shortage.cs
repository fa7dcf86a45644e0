using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>A share of each agent's unreserved resources is not offered. Tasks keep what they use,
/// and the shortage takes that when they end.</summary>
/// <param name="Share">Above 0, and at most 1.</param>
/// <param name="Until">When it ends by itself.</param>
internal sealed record Shortage(double Share, Instant Until)
{
    /// <summary>Such as <c>90%</c>.</summary>
    public string Percent => string.Create(CultureInfo.InvariantCulture, $"{Share * 100:0.###}%");

    /// <summary>What it takes from an agent without tasks. Only a total shortage takes what has no
    /// share, such as ports and whole disks.</summary>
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

    /// <summary>What an agent can still offer.</summary>
    public ResourceSet LeftOf(ResourceSet unallocated, ResourceSet total) =>
        unallocated.Subtract(ClaimOn(total));

    /// <summary>What it holds of an agent now.</summary>
    public ResourceSet TakenOf(ResourceSet unallocated, ResourceSet total) =>
        unallocated.Subtract(LeftOf(unallocated, total));
}

/// <summary>What an agent has lost by <c>ratio_lost</c>.</summary>
/// <param name="Resources">The sum of its losses.</param>
/// <param name="Until">When the last of them is back.</param>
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
