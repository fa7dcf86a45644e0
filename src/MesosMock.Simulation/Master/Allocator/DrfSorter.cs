namespace MesosMock.Simulation.Master;

/// <summary>
/// Dominant shares of roles and, within a role, of frameworks
/// (src/master/allocator/mesos/sorter/drf/sorter.cpp). Hierarchical roles form a tree; each node
/// competes as a whole with its siblings.
/// </summary>
/// <param name="excluded">Names of resources that do not count.</param>
internal sealed class DrfSorter(params IReadOnlyList<string> excluded)
{
    private readonly Totals _capacity = new();
    private readonly RoleNode _root = new(name: "", parent: null);

    // The cached order; null after each change. Without the cache, sorting 50 frameworks for each
    // of 40,000 agents stopped the simulator for 0.1 s.
    private List<RoleSubscription>? _sorted;

    public void AddCapacity(ResourceQuantities quantities) => ChangeCapacity(quantities, sign: 1);

    public void RemoveCapacity(ResourceQuantities quantities) =>
        ChangeCapacity(quantities, sign: -1);

    public void Add(RoleSubscription subscription) =>
        NodeToChange(subscription.Role).Clients.Add(new Client(subscription));

    public void Remove(RoleSubscription subscription)
    {
        var node = NodeToChange(subscription.Role);
        node.Clients.RemoveAll(client => ReferenceEquals(client.Subscription, subscription));
        Prune(node);
    }

    public void Charge(Framework framework, string role, ResourceQuantities quantities) =>
        ChangeAllocation(framework, role, quantities, sign: 1);

    public void Refund(Framework framework, string role, ResourceQuantities quantities) =>
        ChangeAllocation(framework, role, quantities, sign: -1);

    /// <summary>The number of roles in the DRF tree, including parent roles. Tests use it to detect
    /// leaks.</summary>
    public int RoleCount => Count(_root);

    /// <summary>Sets a role's DRF weight; a higher weight entitles it to a proportionally larger
    /// share.</summary>
    public void SetWeight(string role, double weight) => NodeToChange(role).Weight = weight;

    /// <summary>The DRF order at this moment, smallest share first; later changes do not affect the
    /// list.</summary>
    public IReadOnlyList<RoleSubscription> SmallestFirst()
    {
        if (_sorted is null)
        {
            _sorted = [];
            Collect(_root, _sorted);
        }

        return _sorted;
    }

    private static int Compare(ShareEntry left, ShareEntry right)
    {
        if (left == right)
        {
            return 0;
        }

        return left.Precedes(right) ? -1 : 1;
    }

    private static int Count(RoleNode node) =>
        node.Children.Sum(child => 1 + Count(child));

    private void ChangeCapacity(ResourceQuantities quantities, int sign)
    {
        _sorted = null;
        _capacity.Add(Counted(quantities), sign);
    }

    /// <summary>Removes the resources that are excluded from fair sharing. What is missing from the
    /// cluster's total counts towards no DRF share.</summary>
    private ResourceQuantities Counted(ResourceQuantities quantities) => excluded.Count == 0
        ? quantities
        : ResourceQuantities.Of(quantities.Items.Where(item => !excluded.Contains(item.Name)));

    private void Collect(RoleNode node, List<RoleSubscription> sorted)
    {
        // Differs from Mesos: there the frameworks of an inner role compete with its sub-roles as a
        // virtual leaf; here they come first.
        Order(node.Clients);
        foreach (var client in node.Clients)
        {
            sorted.Add(client.Subscription);
        }

        Order(node.Children);
        foreach (var child in node.Children)
        {
            Collect(child, sorted);
        }
    }

    private void Order<T>(List<T> entries)
        where T : ShareEntry
    {
        foreach (var entry in entries)
        {
            entry.Share = entry.Allocated.ShareOf(_capacity) / entry.Weight;
        }

        // Insertion sort, as long as the list proves nearly sorted: mostly only one share changed.
        var moves = 0;
        for (var index = 1; index < entries.Count; index++)
        {
            var isFarFromSorted = moves > 2 * entries.Count;
            if (isFarFromSorted)
            {
                entries.Sort(Compare);
                return;
            }

            var sortedIndex = MoveToSortedPlace(entries, index);
            moves += index - sortedIndex;
        }
    }

    /// <summary>One step of the insertion sort: moves an entry forward to its place in the DRF
    /// order.</summary>
    /// <returns>The entry's new index.</returns>
    private static int MoveToSortedPlace<T>(List<T> entries, int index)
        where T : ShareEntry
    {
        var entry = entries[index];
        var target = index;
        while (target > 0 && entry.Precedes(entries[target - 1]))
        {
            entries[target] = entries[target - 1];
            target--;
        }

        entries[target] = entry;
        return target;
    }

    private void ChangeAllocation(
        Framework framework, string role, ResourceQuantities quantities, int sign)
    {
        var leaf = NodeToChange(role);
        for (var node = leaf; node is not null; node = node.Parent)
        {
            node.ChangeAllocation(quantities, sign);
        }

        foreach (var client in leaf.Clients)
        {
            if (ReferenceEquals(client.Subscription.Framework, framework))
            {
                client.ChangeAllocation(quantities, sign);
            }
        }

        Prune(leaf);
    }

    /// <summary>
    /// Forgets a role without frameworks, resources and weight, and its parents, because new role
    /// names may appear again and again.
    /// </summary>
    private static void Prune(RoleNode node)
    {
        while (node.Parent is { } parent && node.IsUnused)
        {
            parent.Remove(node);
            node = parent;
        }
    }

    /// <summary>Finds or adds the node of a role, and drops the cached order.</summary>
    private RoleNode NodeToChange(string role)
    {
        _sorted = null;
        var node = _root;
        foreach (var part in role.Split('/'))
        {
            node = node.GetOrAddChild(part);
        }

        return node;
    }

    private abstract class ShareEntry(string name)
    {
        public string Name { get; } = name;

        public Totals Allocated { get; } = new();

        public long Allocations { get; set; }

        public double Weight { get; set; } = RoleSettings.DefaultWeight;

        public double Share { get; set; }

        public void ChangeAllocation(ResourceQuantities quantities, int sign)
        {
            Allocated.Add(quantities, sign);
            if (sign > 0)
            {
                Allocations++;
            }
        }

        public bool Precedes(ShareEntry other)
        {
            if (Share != other.Share)
            {
                return Share < other.Share;
            }

            if (Allocations != other.Allocations)
            {
                return Allocations < other.Allocations;
            }

            return string.CompareOrdinal(Name, other.Name) < 0;
        }
    }

    private sealed class Client(RoleSubscription subscription)
        : ShareEntry(subscription.Framework.Id.Value)
    {
        public RoleSubscription Subscription { get; } = subscription;
    }

    private sealed class RoleNode(string name, RoleNode? parent) : ShareEntry(name)
    {
        private readonly Dictionary<string, RoleNode> _byName = [];

        public RoleNode? Parent { get; } = parent;

        public List<RoleNode> Children { get; } = [];

        public List<Client> Clients { get; } = [];

        public bool IsUnused =>
            Clients.Count == 0
            && Children.Count == 0
            && Weight == RoleSettings.DefaultWeight
            && Allocated.IsZero;

        public RoleNode GetOrAddChild(string part)
        {
            if (!_byName.TryGetValue(part, out var child))
            {
                child = new RoleNode(part, this);
                _byName[part] = child;
                Children.Add(child);
            }

            return child;
        }

        public void Remove(RoleNode child)
        {
            _byName.Remove(child.Name);
            Children.Remove(child);
        }
    }

    private sealed class Totals
    {
        private readonly List<(string Name, long Thousandths)> _amounts = [];

        public bool IsZero => _amounts.TrueForAll(amount => amount.Thousandths == 0);

        public void Add(ResourceQuantities quantities, int sign)
        {
            foreach (var (name, thousandths) in quantities.Items)
            {
                Add(name, sign * thousandths);
            }
        }

        /// <summary>The dominant share: the largest fraction of the cluster's total over all kinds
        /// of resources.</summary>
        public double ShareOf(Totals whole)
        {
            var share = 0.0;
            foreach (var (name, thousandths) in _amounts)
            {
                var total = whole.AmountOf(name);
                if (total > 0)
                {
                    share = Math.Max(share, (double)thousandths / total);
                }
            }

            return share;
        }

        private long AmountOf(string name)
        {
            foreach (var amount in _amounts)
            {
                if (amount.Name == name)
                {
                    return amount.Thousandths;
                }
            }

            return 0;
        }

        private void Add(string name, long thousandths)
        {
            for (var index = 0; index < _amounts.Count; index++)
            {
                if (_amounts[index].Name == name)
                {
                    _amounts[index] = (name, _amounts[index].Thousandths + thousandths);
                    return;
                }
            }

            _amounts.Add((name, thousandths));
        }
    }
}
