using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// Scalar amounts by name, regardless of reservations and disks, as fair sharing and quota count
/// them (src/common/resource_quantities.cpp). Sorted by name, no zeros. Immutable.
/// </summary>
internal sealed class ResourceQuantities : IEquatable<ResourceQuantities>
{
    public static readonly ResourceQuantities None = new([]);

    // With more names than this, binary search is used.
    private const int FewNames = 8;

    private readonly ResourceQuantity[] items;

    private ResourceQuantities(ResourceQuantity[] items) => this.items = items;

    /// <summary>The amounts, by name in ordinal order.</summary>
    public IReadOnlyList<ResourceQuantity> Items => items;

    public bool IsEmpty => items.Length == 0;

    /// <summary>The amount in thousandths; 0 if the name is missing.</summary>
    public long this[string name] => Find(items, name) ?? 0;

    /// <summary>The amount of a name in a sorted list; null if it is missing.</summary>
    public static long? Find(ReadOnlySpan<ResourceQuantity> sorted, string name)
    {
        while (sorted.Length > FewNames)
        {
            var half = sorted.Length / 2;
            var isInFirstHalf = string.CompareOrdinal(name, sorted[half].Name) < 0;
            sorted = isInFirstHalf ? sorted[..half] : sorted[half..];
        }

        foreach (var item in sorted)
        {
            if (item.Name == name)
            {
                return item.Thousandths;
            }
        }

        return null;
    }

    /// <summary>Adds up amounts of the same name; drops zero and negative sums.</summary>
    public static ResourceQuantities Of(IEnumerable<ResourceQuantity> amounts)
    {
        var sums = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach (var (name, thousandths) in amounts)
        {
            sums[name] = FixedPoint.Add(sums.GetValueOrDefault(name), thousandths);
        }

        var kept = sums.Where(sum => sum.Value > 0)
            .Select(sum => new ResourceQuantity(sum.Key, sum.Value))
            .ToArray();
        return kept.Length == 0 ? None : new ResourceQuantities(kept);
    }

    public static ResourceQuantities From(IEnumerable<ResourceItem> resources) => Of(
        from resource in resources
        where resource.Key.Kind == ValueKind.Scalar
        select new ResourceQuantity(resource.Key.Name, resource.Amount));

    /// <summary>The amounts of all resources; each number in RANGES and each item of a SET counts
    /// as one unit.</summary>
    public static ResourceQuantities CountOf(ResourceSet resources) => Of(
        resources.Items.ToArray()
            .Select(item => new ResourceQuantity(item.Key.Name, item.Quantity)));

    public ResourceQuantities Add(ResourceQuantities other) =>
        other.IsEmpty ? this : Of(items.Concat(other.items));

    /// <summary>Subtracts the amounts by resource name, and drops negative results.</summary>
    public ResourceQuantities Subtract(ResourceQuantities other)
    {
        if (other.IsEmpty)
        {
            return this;
        }

        var differences = items.Select(
            item => item with { Thousandths = item.Thousandths - other[item.Name] });
        return Of(differences);
    }

    public bool Contains(ResourceQuantities other) =>
        other.items.All(item => this[item.Name] >= item.Thousandths);

    public bool Equals(ResourceQuantities? other) =>
        other is not null && items.AsSpan().SequenceEqual(other.items);

    public override bool Equals(object? obj) => Equals(obj as ResourceQuantities);

    public override int GetHashCode()
    {
        var hash = StableHash.Seed;
        foreach (var item in items)
        {
            hash = StableHash.Add(hash, item.Name);
            hash = StableHash.Add(hash, item.Thousandths);
        }

        return hash;
    }

    /// <summary>The amounts as <c>cpus:1; mem:64</c>, or <c>{}</c>.</summary>
    public override string ToString() => IsEmpty
        ? "{}"
        : string.Join(
            "; ", items.Select(item => $"{item.Name}:{FixedPoint.Print(item.Thousandths)}"));
}

/// <summary>The name and amount of one scalar resource.</summary>
/// <param name="Name">The resource's name.</param>
/// <param name="Thousandths">The amount in thousandths of the resource's unit.</param>
internal readonly record struct ResourceQuantity(string Name, long Thousandths);
