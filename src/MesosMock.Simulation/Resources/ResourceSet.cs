using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// Resources of one agent, offer, task or framework: each kind once (exclusive kinds as often as
/// they exist), nothing empty, in the order in which they came. Immutable; operations that change
/// nothing return the same object.
/// </summary>
/// <remarks>
/// Semantics of src/common/resources.cpp, the order included, except that the role to which
/// resources are allocated is not part of the set: the owner of the set knows the role.
/// </remarks>
internal sealed class ResourceSet : IEquatable<ResourceSet>
{
    public static readonly ResourceSet Empty = new([]);

    private const int NotFound = -1;

    // Above this number of items, a linear search for each is too slow.
    private const int SearchedMax = 32;

    // Each addition copies the ranges summed so far, so more resource sets than this are summed in
    // batches.
    private const int SummedAtOnceMax = 32;

    private readonly ResourceItem[] items;

    // The hash and some properties are computed on first use. A second computation gives the same
    // result, so concurrent readers of a published snapshot do no harm.
    private int hash;

    private ResourceSet(ResourceItem[] items) => this.items = items;

    public bool IsEmpty => items.Length == 0;

    /// <summary>The items in their order, without a copy.</summary>
    public ReadOnlySpan<ResourceItem> Items => items;

    public ResourceSet Unreserved => Where(static (key, _) => key.IsUnreserved);

    public ResourceSet Reserved => Where(static (key, _) => !key.IsUnreserved);

    public ResourceSet PersistentVolumes => Where(static (key, _) => key.IsPersistentVolume);

    public ResourceSet Revocable => Where(static (key, _) => key.Details.IsRevocable);

    public ResourceSet NonRevocable => Where(static (key, _) => !key.Details.IsRevocable);

    public ResourceSet Shared => Where(static (key, _) => key.Details.IsShared);

    public ResourceSet NonShared => Where(static (key, _) => !key.Details.IsShared);

    /// <summary>The part of an agent's resources that it checkpoints.</summary>
    public ResourceSet Checkpointed =>
        Where(static (key, _) => key.IsDynamicallyReserved || key.IsPersistentVolume);

    /// <summary>The resources with at most one reservation, which the pre-refinement format can
    /// express.</summary>
    public ResourceSet Unrefined => Where(static (key, _) => key.Reservations.Count < 2);

    /// <summary>The resources that stay limited even with infinite capacity: named ones such as
    /// ports, indivisible disks, and reservations.</summary>
    public ResourceSet Limited => field ??= Where(static (key, _) => IsLimited(key));

    /// <summary>The resources that infinite capacity makes unlimited: unreserved scalars.</summary>
    public ResourceSet Unlimited => Where(static (key, _) => !IsLimited(key));

    /// <summary>The resources in the order that an offer lists them: unreserved amounts last
    /// (src/master/allocator/mesos/hierarchical.cpp, <c>toOffer</c> in __generateOffers).</summary>
    public ResourceSet InOfferOrder => field ??= ToOfferOrder();

    /// <summary>Scalar amounts by name, over all items of that name.</summary>
    public ResourceQuantities Quantities => field ??= ResourceQuantities.From(items);

    /// <summary>Creates a resource set by adding the items in order; drops empty ones.</summary>
    public static ResourceSet Of(params IEnumerable<ResourceItem> items) =>
        Merge([.. items.Where(item => !item.IsEmpty)]);

    /// <summary>As <see cref="Add"/> for many sets, without a copy for each.</summary>
    public static ResourceSet Sum(IEnumerable<ResourceSet> sets)
    {
        ResourceItem[] merged = [];
        var count = 0;
        var setsInPart = 0;
        List<ResourceSet>? partialSums = null;
        foreach (var set in sets)
        {
            if (setsInPart == SummedAtOnceMax)
            {
                partialSums ??= [];
                partialSums.Add(new ResourceSet(merged[..count]));
                count = 0;
                setsInPart = 0;
            }

            if (count + set.items.Length > merged.Length)
            {
                Array.Resize(ref merged, 2 * (count + set.items.Length));
            }

            count = Append(set.items, merged, count);
            setsInPart++;
        }

        var lastPart = new ResourceSet(Trim(merged, count)).OrEmpty();
        if (partialSums is null)
        {
            return lastPart;
        }

        partialSums.Add(lastPart);
        return Sum(partialSums);
    }

    /// <summary>
    /// Reads wire resources in either reservation format; allocation roles are ignored, invalid
    /// and empty resources skipped, as <c>Resources</c> does.
    /// </summary>
    public static ResourceSet FromWire(Repeated<Resource> resources)
    {
        if (resources.IsEmpty)
        {
            return Empty;
        }

        var read = new ResourceItem[resources.Count];
        var count = 0;
        foreach (var resource in resources)
        {
            if (ResourceValidation.Validate(resource) is null
                && WireResources.Read(resource) is { IsEmpty: false } item)
            {
                read[count++] = item;
            }
        }

        return Merge(Trim(read, count));
    }

    public Repeated<Resource> ToWire(ResourceFormat format) => WireResources.Write(items, format);

    /// <summary>The resources that a framework in the role may be given.</summary>
    public ResourceSet AllocatableTo(string role) =>
        Where(static (key, name) => key.IsAllocatableTo(name), role);

    public ResourceSet Named(string name) =>
        Where(static (key, wanted) => key.Name == wanted, name);

    /// <summary>
    /// The amount of a scalar over all items, or null when there is none of that name.
    /// </summary>
    /// <returns>Thousandths of the resource's unit.</returns>
    public long? Scalar(string name)
    {
        long? total = null;
        foreach (ref readonly var item in Items)
        {
            if (item.Key.Kind == ValueKind.Scalar && item.Key.Name == name)
            {
                total = FixedPoint.Add(total ?? 0, item.Amount);
            }
        }

        return total;
    }

    /// <summary>The sum of two resource sets; resources that only the other set has come
    /// last.</summary>
    public ResourceSet Add(ResourceSet other)
    {
        if (IsEmpty)
        {
            return other;
        }

        if (other.IsEmpty)
        {
            return this;
        }

        var merged = new ResourceItem[items.Length + other.items.Length];
        items.CopyTo(merged, 0);
        var count = Append(other.items, merged, items.Length);
        return new ResourceSet(Trim(merged, count));
    }

    /// <summary>
    /// Subtracts the other set. Ignores resources that this set does not have, and drops items that
    /// would become negative. As in Mesos, the last item moves to the position of an item that is
    /// used up.
    /// </summary>
    public ResourceSet Subtract(ResourceSet other)
    {
        if (IsEmpty || other.IsEmpty)
        {
            return this;
        }

        if (ReferenceEquals(this, other))
        {
            return Empty;
        }

        var kept = items.AsSpan().ToArray();
        var count = kept.Length;
        var expectedPlace = 0;
        foreach (ref readonly var item in other.Items)
        {
            var place = Find(kept.AsSpan(0, count), item, expectedPlace);
            if (place == NotFound)
            {
                continue;
            }

            kept[place] = kept[place].Subtract(item);
            if (kept[place].IsEmpty)
            {
                var lastItem = kept[count - 1];
                kept[place] = lastItem;
                count--;
            }

            expectedPlace = place;
        }

        return new ResourceSet(Trim(kept, count)).OrEmpty();
    }

    public bool Contains(ResourceSet other)
    {
        if (ReferenceEquals(this, other))
        {
            return true;
        }

        return other.items.Length <= items.Length
            && Covers(other, static (in mine, in wanted) => mine.Contains(wanted));
    }

    /// <summary>Whether the two sets have any resource in common.</summary>
    public bool Overlaps(ResourceSet other) => !Subtract(other).Equals(this);

    /// <summary>Reorders the resources to match another set; those that it lacks come
    /// last.</summary>
    public ResourceSet InOrderOf(ResourceSet example)
    {
        if (ReferenceEquals(this, example) || IsOrderedAs(example))
        {
            return this;
        }

        var ordered = new List<ResourceItem>(items.Length);
        var unmatched = items.ToList();
        foreach (var wanted in example.items)
        {
            var place = unmatched.FindIndex(item => item.IsLike(wanted));
            if (place >= 0)
            {
                ordered.Add(unmatched[place]);
                unmatched.RemoveAt(place);
            }
        }

        return new([.. ordered, .. unmatched]);
    }

    /// <summary>
    /// True if for each name there is at least the amount; numbers and names of RANGES and SET
    /// resources count one each (src/common/resources.cpp, <c>Resources::contains</c>).
    /// </summary>
    public bool Contains(ResourceQuantities amounts)
    {
        foreach (var wanted in amounts.Items)
        {
            var remaining = wanted.Thousandths;
            foreach (ref readonly var item in Items)
            {
                if (item.Key.Name == wanted.Name)
                {
                    remaining -= item.Quantity;
                }
            }

            if (remaining > 0)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Takes the innermost reservation off each item; unreserved items stay.</summary>
    public ResourceSet PopReservation() =>
        MapKeys(key => key.With([.. key.Reservations.SkipLast(1)]));

    public ResourceSet ToUnreserved() =>
        Reserved.IsEmpty ? this : MapKeys(key => key.With([]));

    public ResourceSet ToRevocable() =>
        MapKeys(key => key.With(key.Details with { IsRevocable = true }));

    /// <summary>Replaces each persistent volume with the disk it was made from; other resources
    /// stay.</summary>
    public ResourceSet WithoutVolumes()
    {
        if (PersistentVolumes.IsEmpty)
        {
            return this;
        }

        return MapKeys(key => key.IsPersistentVolume ? key.With(key.Details.WithoutVolume()) : key);
    }

    /// <summary>
    /// Limits each scalar to an amount; names without a limit stay as they are. Drops what is too
    /// large and cannot be divided (src/common/resources_utils.cpp, shrinkResources).
    /// </summary>
    public ResourceSet ShrinkTo(Func<string, long?> limitOf)
    {
        var allowanceByName = new Dictionary<string, long>(StringComparer.Ordinal);
        var kept = new List<ResourceItem>(items.Length);
        foreach (ref readonly var item in Items)
        {
            if (limitOf(item.Key.Name) is not { } limit)
            {
                kept.Add(item);
                continue;
            }

            var allowance = allowanceByName.GetValueOrDefault(item.Key.Name, limit);
            var isTooLarge = item.Amount > allowance;
            if (isTooLarge && item.Key.IsExclusive)
            {
                continue;
            }

            var shrunk = isTooLarge ? item with { Amount = allowance } : item;
            if (!shrunk.IsEmpty)
            {
                allowanceByName[item.Key.Name] = allowance - shrunk.Amount;
                kept.Add(shrunk);
            }
        }

        return Of(kept);
    }

    /// <summary>
    /// The print form of Mesos's logs and error texts: <c>cpus(allocated: eng):2; mem…:128</c>,
    /// <c>{}</c> when empty.
    /// </summary>
    /// <param name="allocatedRole">The role to print as allocated, or null for none.</param>
    public string Print(string? allocatedRole = null) =>
        ResourcePrinter.Print(items, allocatedRole);

    /// <summary>Whether both sets have the same resources, in any order.</summary>
    public bool Equals(ResourceSet? other)
    {
        if (ReferenceEquals(this, other))
        {
            return true;
        }

        return other is not null
            && items.Length == other.items.Length
            && Covers(other, static (in mine, in wanted) => mine.IsSameAs(wanted));
    }

    public override bool Equals(object? obj) => Equals(obj as ResourceSet);

    /// <summary>A hash that is the same in every process and for every order of the
    /// resources.</summary>
    public override int GetHashCode()
    {
        if (hash == 0)
        {
            var sum = StableHash.Seed;
            foreach (ref readonly var item in Items)
            {
                sum = unchecked(sum + item.StableHashCode());
            }

            hash = sum;
        }

        return hash;
    }

    public override string ToString() => Print();

    private static ResourceSet Merge(ResourceItem[] given)
    {
        if (given.Length <= 1)
        {
            return new ResourceSet(given).OrEmpty();
        }

        if (given.Length > SummedAtOnceMax)
        {
            // Each addition copies the ranges summed so far, so each half of the resources is
            // summed separately first.
            var half = given.Length / 2;
            return Merge(given[..half]).Add(Merge(given[half..]));
        }

        // Merges the array in place: the first item stays, and the others are appended to it.
        var count = Append(added: given.AsSpan(1), merged: given, count: 1);
        return new ResourceSet(Trim(given, count));
    }

    /// <summary>
    /// Merges items into a buffer that holds <paramref name="count"/> items so far
    /// (src/common/resources.cpp, <c>Resources::add</c>).
    /// </summary>
    /// <returns>The number of items in the buffer afterwards.</returns>
    private static int Append(ReadOnlySpan<ResourceItem> added, ResourceItem[] merged, int count)
    {
        // For many items, an index of the keys saves the searches that cannot find anything.
        HashSet<ResourceKey>? keyIndex = null;
        if (added.Length > SearchedMax)
        {
            keyIndex = [.. merged.Take(count).Select(item => item.Key)];
        }

        var expectedPlace = 0;
        foreach (ref readonly var item in added)
        {
            var isAddable = !item.Key.IsExclusive || item.Key.Details.IsShared;
            var mayBePresent = keyIndex is null || keyIndex.Contains(item.Key);
            var place = NotFound;
            if (isAddable && mayBePresent)
            {
                place = Find(merged.AsSpan(0, count), item, expectedPlace);
            }

            if (place == NotFound)
            {
                merged[count++] = item;
                keyIndex?.Add(item.Key);
            }
            else
            {
                merged[place] = merged[place].Add(item);
                expectedPlace = place + 1;
            }
        }

        return count;
    }

    /// <summary>The index of an item of the same kind, or NotFound. The search begins at the
    /// expected index, since most sets have the same order.</summary>
    private static int Find(ReadOnlySpan<ResourceItem> among, in ResourceItem wanted, int start)
    {
        for (var i = start; i < among.Length; i++)
        {
            if (among[i].IsLike(wanted))
            {
                return i;
            }
        }

        var skippedCount = Math.Min(start, among.Length);
        for (var i = skippedCount - 1; i >= 0; i--)
        {
            if (among[i].IsLike(wanted))
            {
                return i;
            }
        }

        return NotFound;
    }

    // Whether each item of the other set is satisfied by a separate item of this set.
    private bool Covers(ResourceSet other, ItemTest isEnough)
    {
        // Equal whole disks or volumes may occur several times, and each needs its own match.
        HashSet<int>? taken = null;
        var expectedPlace = 0;
        foreach (ref readonly var wanted in other.Items)
        {
            var place = Find(items, wanted, expectedPlace);
            if (place != NotFound && wanted.Key.IsExclusive)
            {
                taken ??= [];
                if (!taken.Add(place))
                {
                    place = TakeAnotherMatch(wanted, taken);
                }
            }

            if (place == NotFound || !isEnough(items[place], wanted))
            {
                return false;
            }

            expectedPlace = place + 1;
        }

        return true;
    }

    private int TakeAnotherMatch(in ResourceItem wanted, HashSet<int> taken)
    {
        for (var i = 0; i < items.Length; i++)
        {
            if (items[i].IsLike(wanted) && taken.Add(i))
            {
                return i;
            }
        }

        return NotFound;
    }

    private bool IsOrderedAs(ResourceSet example)
    {
        var position = 0;
        foreach (ref readonly var item in Items)
        {
            while (position < example.items.Length && !example.items[position].IsLike(item))
            {
                position++;
            }

            if (position >= example.items.Length)
            {
                return false;
            }

            position++;
        }

        return true;
    }

    private static ResourceItem[] Trim(ResourceItem[] buffer, int count) =>
        count == buffer.Length ? buffer : buffer[..count];

    private ResourceSet MapKeys(Func<ResourceKey, ResourceKey> change) =>
        Of(items.Select(item => item with { Key = change(item.Key) }));

    // The predicate gets the argument as its second parameter, so that it needs no closure.
    private ResourceSet Where(Func<ResourceKey, string, bool> isWanted, string argument = "")
    {
        var count = 0;
        foreach (ref readonly var item in Items)
        {
            if (isWanted(item.Key, argument))
            {
                count++;
            }
        }

        if (count == 0)
        {
            return Empty;
        }

        if (count == items.Length)
        {
            return this;
        }

        var wanted = new ResourceItem[count];
        count = 0;
        foreach (ref readonly var item in Items)
        {
            if (isWanted(item.Key, argument))
            {
                wanted[count++] = item;
            }
        }

        return new ResourceSet(wanted);
    }

    private ResourceSet ToOfferOrder()
    {
        var offeredLast = Where(static (key, _) => !IsOfferedFirst(key));
        var ordered = Where(static (key, _) => IsOfferedFirst(key)).Add(offeredLast);
        return ordered.IsOrderedAs(this) ? this : ordered;
    }

    private static bool IsLimited(ResourceKey key) =>
        key.Kind != ValueKind.Scalar || !key.IsUnreserved || key.IsExclusive;

    private static bool IsOfferedFirst(ResourceKey key) =>
        key.Kind != ValueKind.Scalar || !key.IsUnreserved || key.Details.IsRevocable;

    private ResourceSet OrEmpty() => IsEmpty ? Empty : this;

    private delegate bool ItemTest(in ResourceItem mine, in ResourceItem wanted);
}
