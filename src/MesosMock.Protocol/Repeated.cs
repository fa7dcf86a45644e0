using System.Collections;
using System.Runtime.CompilerServices;

namespace MesosMock.Protocol;

/// <summary>
/// The value of a repeated field: immutable, in wire order, compared item by item. The default
/// is empty, so a field that was never set is never null.
/// </summary>
/// <typeparam name="T">The type of one item.</typeparam>
[CollectionBuilder(typeof(RepeatedExtensions), nameof(RepeatedExtensions.Create))]
internal readonly struct Repeated<T> : IReadOnlyList<T>, IEquatable<Repeated<T>>
{
    private readonly T[]? items;

    internal Repeated(T[]? items, int count)
    {
        this.items = items;
        Count = count;
    }

    /// <inheritdoc/>
    public int Count { get; }

    /// <summary>Whether there are no items.</summary>
    public bool IsEmpty => Count == 0;

    /// <inheritdoc/>
    public T this[int index] => AsSpan()[index];

    /// <summary>Compares item by item.</summary>
    public static bool operator ==(Repeated<T> left, Repeated<T> right) => left.Equals(right);

    /// <summary>Compares item by item.</summary>
    public static bool operator !=(Repeated<T> left, Repeated<T> right) => !left.Equals(right);

    /// <summary>The items, without a copy.</summary>
    /// <returns>A span that stays valid as long as this value does.</returns>
    public ReadOnlySpan<T> AsSpan() => new(items, 0, Count);

    /// <summary>A copy with one more item at the end.</summary>
    /// <param name="item">The item to add.</param>
    /// <returns>The longer list; this one does not change.</returns>
    public Repeated<T> Add(T item) => [.. AsSpan(), item];

    /// <summary>Converts each item. Unlike LINQ, this allocates only the result.</summary>
    public Repeated<TResult> ConvertAll<TResult>(Func<T, TResult> convert)
    {
        var results = new TResult[Count];
        for (var i = 0; i < Count; i++)
        {
            results[i] = convert(this[i]);
        }

        return new(results, Count);
    }

    /// <summary>Enumerates the items without allocating.</summary>
    /// <returns>An enumerator over the items in place.</returns>
    public ReadOnlySpan<T>.Enumerator GetEnumerator() => AsSpan().GetEnumerator();

    /// <inheritdoc/>
    public bool Equals(Repeated<T> other) => AsSpan().SequenceEqual(other.AsSpan(), comparer: null);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is Repeated<T> other && Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = new HashCode();
        foreach (var item in this)
        {
            hash.Add(item);
        }

        return hash.ToHashCode();
    }

    /// <summary>The items between square brackets, for logs and failing tests.</summary>
    /// <returns>For example <c>[a, b]</c>.</returns>
    public override string ToString() => $"[{string.Join(", ", (IEnumerable<T>)this)}]";

    IEnumerator<T> IEnumerable<T>.GetEnumerator()
    {
        for (var i = 0; i < Count; i++)
        {
            yield return this[i];
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => ((IEnumerable<T>)this).GetEnumerator();
}

/// <summary>Collects the items of a repeated field while it is read.</summary>
/// <typeparam name="T">The type of one item.</typeparam>
internal struct RepeatedBuilder<T>
{
    private const int FirstCapacity = 4;

    private T[]? items;
    private int count;

    public void Add(T item)
    {
        if (items is null)
        {
            items = new T[FirstCapacity];
        }
        else if (count == items.Length)
        {
            Array.Resize(ref items, count * 2);
        }

        items[count++] = item;
    }

    /// <summary>The items so far, without a copy.</summary>
    public readonly Span<T> AsSpan() => new(items, 0, count);

    /// <summary>Returns the collected items without a copy; the builder must not be used
    /// again.</summary>
    public readonly Repeated<T> Build() => new(items, count);
}

/// <summary>Creates repeated values, also for collection expressions.</summary>
internal static class RepeatedExtensions
{
    /// <summary>Copies the items.</summary>
    /// <typeparam name="T">The type of one item.</typeparam>
    /// <param name="items">The items in wire order.</param>
    /// <returns>The immutable list.</returns>
    public static Repeated<T> Create<T>(ReadOnlySpan<T> items) =>
        items.IsEmpty ? default : new Repeated<T>(items.ToArray(), items.Length);

    /// <summary>Copies the items of any sequence.</summary>
    /// <typeparam name="T">The type of one item.</typeparam>
    /// <param name="items">The items in wire order.</param>
    /// <returns>The immutable list.</returns>
    public static Repeated<T> ToRepeated<T>(this IEnumerable<T> items) => Create<T>([.. items]);
}

/// <summary>
/// Collects the entries of a map while it is read. Maps have no order on the wire. Here they are
/// sorted by key, so that equal maps are equal records. The last value of a key wins.
/// </summary>
/// <typeparam name="T">The type of one entry.</typeparam>
internal struct MapBuilder<T>
    where T : struct, IMapEntry
{
    private RepeatedBuilder<T> entries;
    private bool isUnordered;

    public void Set(T entry)
    {
        var before = entries.AsSpan();
        if (!before.IsEmpty && string.CompareOrdinal(before[^1].Key, entry.Key) >= 0)
        {
            isUnordered = true;
        }

        entries.Add(entry);
    }

    /// <summary>Returns the collected map entries; the builder must not be used again.</summary>
    public readonly Repeated<T> Build() => isUnordered ? Order() : entries.Build();

    private readonly Repeated<T> Order()
    {
        var byKey = new SortedDictionary<string, T>(StringComparer.Ordinal);
        foreach (var entry in entries.AsSpan())
        {
            byKey[entry.Key] = entry;
        }

        return byKey.Values.ToRepeated();
    }
}

internal interface IMapEntry
{
    string Key { get; }
}
