using MesosMock.Protocol;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// The names of a SET resource, in the order in which they were given: <c>{c, a, b}</c>. Immutable.
/// </summary>
/// <remarks>Semantics of src/common/values.cpp (the operators on Value::Set).</remarks>
internal sealed class NameSet : IEquatable<NameSet>
{
    // Above this number of names, a linear search takes longer than a hash table.
    private const int FewNames = 8;

    private static readonly NameSet Empty = new([]);

    // A set of many names builds this table at its first lookup.
    private HashSet<string>? table;

    private NameSet(Repeated<string> items) => Items = items;

    public Repeated<string> Items { get; }

    public int Count => Items.Count;

    public bool IsEmpty => Items.IsEmpty;

    /// <summary>Creates a set from names without checking them; duplicates must have been refused
    /// before.</summary>
    public static NameSet Of(Repeated<string> names) => names.IsEmpty ? Empty : new(names);

    /// <summary>The union of two sets of names, with the new names after the existing
    /// ones.</summary>
    public NameSet Add(NameSet other)
    {
        var added = other.Items.Where(name => !Has(name)).ToArray();
        return added.Length == 0 ? this : new([.. Items, .. added]);
    }

    public NameSet Subtract(NameSet other)
    {
        var kept = Items.Where(name => !other.Has(name)).ToArray();
        return kept.Length == Count ? this : Of([.. kept]);
    }

    public bool Contains(NameSet other) => other.Count <= Count && other.Items.All(Has);

    /// <summary>Whether both sets have the same names, in any order.</summary>
    public bool Equals(NameSet? other)
    {
        if (ReferenceEquals(this, other))
        {
            return true;
        }

        return other is not null && other.Count == Count && Contains(other);
    }

    public override bool Equals(object? obj) => Equals(obj as NameSet);

    /// <summary>A hash that is the same in every process and for every order of the
    /// names.</summary>
    public override int GetHashCode()
    {
        var sum = Count;
        foreach (var name in Items)
        {
            sum = unchecked(sum + StableHash.Add(StableHash.Seed, name));
        }

        return sum;
    }

    public override string ToString() => "{" + string.Join(", ", Items) + "}";

    private bool Has(string name)
    {
        if (Count <= FewNames)
        {
            return Items.AsSpan().Contains(name);
        }

        table ??= new HashSet<string>(Items, StringComparer.Ordinal);
        return table.Contains(name);
    }
}
