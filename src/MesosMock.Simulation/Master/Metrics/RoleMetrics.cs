using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// The allocator's metrics by role: shares, quotas and their consumption
/// (src/master/allocator/mesos/metrics.cpp, sorter/drf/metrics.cpp).
/// </summary>
internal sealed class RoleMetrics(Simulator simulator)
{
    private readonly RoleHoldings _holdings = simulator.Metrics.RoleHoldings;
    private readonly Dictionary<string, long> _capacity = new(StringComparer.Ordinal);

    private readonly SortedDictionary<string, SortedDictionary<string, long>> _consumed =
        new(StringComparer.Ordinal);

    public static IEnumerable<(string Name, double Value)> Of(Simulator simulator)
    {
        var metrics = new RoleMetrics(simulator);
        metrics.Gather();
        return metrics.Shares().Concat(metrics.Quotas()).Concat(metrics.Consumption());
    }

    private void Gather()
    {
        foreach (var agent in simulator.AgentTable.All)
        {
            if (!agent.IsRegistered)
            {
                continue;
            }

            foreach (ref readonly var item in agent.Total.Items)
            {
                if (item.Key.Kind != ValueKind.Scalar)
                {
                    continue;
                }

                var name = item.Key.Name;
                _capacity[name] = _capacity.GetValueOrDefault(name) + item.Amount;
                if (item.Key.ReservationRole is { } role)
                {
                    Consume(role, name, item.Amount);
                }
            }
        }

        foreach (var role in _holdings.Roles)
        {
            foreach (var (name, amount) in _holdings.ChargedTo(role))
            {
                Consume(role, name, amount);
            }
        }
    }

    /// <summary>Adds to the consumed quota of a role and of its parent roles.</summary>
    private void Consume(string role, string name, long amount)
    {
        for (var consumer = role; consumer.Length > 0; consumer = RoleNames.ParentOf(consumer))
        {
            if (!_consumed.TryGetValue(consumer, out var sums))
            {
                sums = new SortedDictionary<string, long>(StringComparer.Ordinal);
                _consumed.Add(consumer, sums);
            }

            sums[name] = sums.GetValueOrDefault(name) + amount;
        }
    }

    private IEnumerable<(string Name, double Value)> Shares()
    {
        var subscribedRoles = simulator.FrameworkTable.Known
            .SelectMany(framework => framework.Roles)
            .Select(subscription => subscription.Role);
        var roles = subscribedRoles.Concat(_holdings.Roles).Distinct(StringComparer.Ordinal);
        foreach (var role in roles)
        {
            yield return ($"allocator/mesos/roles/{role}/shares/dominant", ShareOf(role));
        }
    }

    private double ShareOf(string role)
    {
        var shares = _holdings.HeldBy(role)
            .Where(held => _capacity.GetValueOrDefault(held.Key) > 0)
            .Select(held => (double)held.Value / _capacity[held.Key]);
        var dominantShare = shares.DefaultIfEmpty(0).Max();
        return dominantShare / simulator.Roles.WeightOf(role);
    }

    private IEnumerable<(string Name, double Value)> Quotas()
    {
        foreach (var (role, quota) in simulator.Roles.Quotas)
        {
            foreach (var guarantee in quota.Guarantees.Items)
            {
                yield return Quantity(role, guarantee.Name, "guarantee", guarantee.Thousandths);
            }

            foreach (var limit in quota.Limits.Items)
            {
                yield return Quantity(role, limit.Name, "limit", limit.Thousandths);
            }

            var held = _holdings.HeldBy(role);
            var names = quota.Guarantees.Items.Concat(quota.Limits.Items)
                .Select(quantity => quantity.Name)
                .Distinct(StringComparer.Ordinal);
            foreach (var name in names)
            {
                yield return Quantity(
                    role, name, "offered_or_allocated", held.GetValueOrDefault(name));
            }
        }
    }

    // Consumed quota is reported for every role, whether or not it has a quota
    // (RoleTree::updateQuotaConsumedMetric).
    private IEnumerable<(string Name, double Value)> Consumption() =>
        from role in _consumed
        from sum in role.Value
        where sum.Value > 0
        select Quantity(role.Key, sum.Key, "consumed", sum.Value);

    private static (string Name, double Value) Quantity(
        string role, string name, string kind, long thousandths) =>
        ($"allocator/mesos/quota/roles/{role}/resources/{name}/{kind}",
            FixedPoint.ToDouble(thousandths));
}

/// <summary>
/// Scalars that roles use or are offered. Kept up to date, so that reading them visits no tasks.
/// Roles that hold nothing are forgotten.
/// </summary>
internal sealed class RoleHoldings
{
    private readonly SortedDictionary<string, Holding> _roles = new(StringComparer.Ordinal);

    public IEnumerable<string> Roles => _roles.Keys;

    /// <summary>A role's used and offered amounts in thousandths, by resource name, without its
    /// sub-roles.</summary>
    public IReadOnlyDictionary<string, long> HeldBy(string role) =>
        _roles.TryGetValue(role, out var holding) ? holding.Held : Holding.None;

    /// <summary>The resources that a role uses and that are neither reserved nor revocable. They
    /// count as consumed quota, besides reservations.</summary>
    public IReadOnlyDictionary<string, long> ChargedTo(string role) =>
        _roles.TryGetValue(role, out var holding) ? holding.Charged : Holding.None;

    public void Use(string role, ResourceSet resources, int sign) =>
        Add(role, resources, sign, isUsed: true);

    /// <summary>Records that a number of equal offers is made or, if the number is negative,
    /// ends.</summary>
    public void Offer(string role, ResourceSet resources, int offers) =>
        Add(role, resources, offers, isUsed: false);

    private void Add(string role, ResourceSet resources, int times, bool isUsed)
    {
        if (!_roles.TryGetValue(role, out var holding))
        {
            holding = new Holding();
            _roles.Add(role, holding);
        }

        foreach (ref readonly var item in resources.Items)
        {
            if (item.Key.Kind != ValueKind.Scalar)
            {
                continue;
            }

            Holding.Add(holding.Held, item, times);
            if (isUsed && item.Key.IsUnreserved && !item.Key.Details.IsRevocable)
            {
                Holding.Add(holding.Charged, item, times);
            }
        }

        holding.Holders += times;
        if (holding.Holders == 0)
        {
            _roles.Remove(role);
        }
    }

    private sealed class Holding
    {
        public static readonly Dictionary<string, long> None = [];

        public Dictionary<string, long> Held { get; } = new(StringComparer.Ordinal);

        public Dictionary<string, long> Charged { get; } = new(StringComparer.Ordinal);

        public int Holders { get; set; }

        public static void Add(Dictionary<string, long> sums, in ResourceItem item, int times) =>
            sums[item.Key.Name] = sums.GetValueOrDefault(item.Key.Name) + (times * item.Amount);
    }
}

/// <summary>
/// Sums of the four kinds of resources in a master's metrics; revocable ones are separate.
/// </summary>
internal sealed class ResourceTotals
{
    /// <summary>The kinds of resources in the order of a master's metrics.</summary>
    public static readonly string[] Names = ["cpus", "gpus", "mem", "disk"];

    private readonly long[] _plain = new long[Names.Length];
    private readonly long[] _revocable = new long[Names.Length];

    /// <summary>Adds or subtracts resources.</summary>
    /// <param name="resources">The resources.</param>
    /// <param name="times">How often the resources are added or, if negative, subtracted.</param>
    public void Add(ResourceSet resources, int times)
    {
        foreach (ref readonly var item in resources.Items)
        {
            if (item.Key.Kind != ValueKind.Scalar)
            {
                continue;
            }

            var index = Array.IndexOf(Names, item.Key.Name);
            if (index >= 0)
            {
                var sums = item.Key.Details.IsRevocable ? _revocable : _plain;
                sums[index] += times * item.Amount;
            }
        }
    }

    /// <summary>The sum of one kind of resource, plain and revocable.</summary>
    /// <param name="name">One of <see cref="Names"/>.</param>
    public double Of(string name)
    {
        var index = Array.IndexOf(Names, name);
        return Of(index, isRevocable: false) + Of(index, isRevocable: true);
    }

    public double Of(int index, bool isRevocable)
    {
        var thousandths = isRevocable ? _revocable[index] : _plain[index];
        return thousandths / 1000.0;
    }
}
