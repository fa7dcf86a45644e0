using System.Collections.Immutable;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Quota;

namespace MesosMock.Simulation.Master;

internal sealed record Quota(ResourceQuantities Guarantees, ResourceLimits Limits)
{
    public static readonly Quota Default = new(ResourceQuantities.None, ResourceLimits.None);

    public bool IsDefault => Guarantees.IsEmpty && Limits.IsEmpty;

    public static Quota Of(QuotaConfig config) => new(
        ResourceQuantities.Of(config.Guarantees.Select(
            entry => QuantityOf(entry.Key, entry.Value))),
        ResourceLimits.Of(config.Limits.Select(entry => QuantityOf(entry.Key, entry.Value))));

    /// <summary>The older kind of quota: the guarantee is also the limit.</summary>
    public static Quota Of(ResourceQuantities guarantee) =>
        new(guarantee, ResourceLimits.Of(guarantee.Items));

    public QuotaInfo ToInfo(string role) => new()
    {
        Role = role,
        Guarantee =
            [.. Guarantees.Items.Select(item => WireResources.Scalar(item.Name, item.Thousandths))],
    };

    public QuotaConfig ToConfig(string role) => new()
    {
        Role = role,
        Guarantees =
        [
            .. Guarantees.Items.Select(
                item => new QuotaConfigGuaranteesEntry(item.Name, ScalarOf(item))),
        ],
        Limits =
        [
            .. Limits.Items.Select(item => new QuotaConfigLimitsEntry(item.Name, ScalarOf(item))),
        ],
    };

    private static ResourceQuantity QuantityOf(string name, ValueScalar value) =>
        new(name, FixedPoint.FromDouble(value.Value));

    private static ValueScalar ScalarOf(ResourceQuantity quantity) =>
        new(FixedPoint.ToDouble(quantity.Thousandths));
}

/// <summary>
/// Upper limits by name, 0 included; a name without one is unlimited
/// (src/common/resource_quantities.cpp, ResourceLimits). Sorted by name. Immutable.
/// </summary>
internal sealed class ResourceLimits
{
    public static readonly ResourceLimits None = new([]);

    private readonly ResourceQuantity[] _items;

    private ResourceLimits(ResourceQuantity[] items) => _items = items;

    public IReadOnlyList<ResourceQuantity> Items => _items;

    public bool IsEmpty => _items.Length == 0;

    /// <summary>Creates quota limits; each resource name must occur only once.</summary>
    public static ResourceLimits Of(IEnumerable<ResourceQuantity> limits) =>
        new([.. limits.OrderBy(limit => limit.Name, StringComparer.Ordinal)]);

    public long? Find(string name) => ResourceQuantities.Find(_items, name);

    public bool Contains(ResourceQuantities amounts) =>
        amounts.Items.All(amount => amount.Thousandths <= (Find(amount.Name) ?? long.MaxValue));

    /// <summary>What is left of the quota limits after subtracting some amounts; never below
    /// 0.</summary>
    public ResourceLimits Subtract(ResourceQuantities amounts)
    {
        return new ResourceLimits([.. _items.Select(Reduce)]);

        ResourceQuantity Reduce(ResourceQuantity limit)
        {
            var remaining = limit.Thousandths - amounts[limit.Name];
            return limit with { Thousandths = Math.Max(remaining, 0) };
        }
    }

    /// <summary>The limits as <c>cpus:1; mem:64</c>, or <c>{}</c>.</summary>
    public override string ToString() => IsEmpty
        ? "{}"
        : string.Join(
            "; ", _items.Select(item => $"{item.Name}:{FixedPoint.Print(item.Thousandths)}"));
}

/// <summary>The weights and quotas that operators have set, by role. Immutable.</summary>
internal sealed record RoleSettings
{
    public const double DefaultWeight = 1;

    public static readonly RoleSettings None = new();

    /// <summary>The role weights that operators have set, including those set to the default
    /// value.</summary>
    public ImmutableSortedDictionary<string, double> Weights { get; private init; } =
        ImmutableSortedDictionary.Create<string, double>(StringComparer.Ordinal);

    /// <summary>The quotas that operators have set, including those set to the default
    /// value.</summary>
    public ImmutableSortedDictionary<string, Quota> Quotas { get; private init; } =
        ImmutableSortedDictionary.Create<string, Quota>(StringComparer.Ordinal);

    public bool HasQuota => Quotas.Values.Any(quota => !quota.IsDefault);

    public double WeightOf(string role) => Weights.GetValueOrDefault(role, DefaultWeight);

    public Quota QuotaOf(string role) => Quotas.GetValueOrDefault(role, Quota.Default);

    public RoleSettings With(string role, double weight) =>
        this with { Weights = Weights.SetItem(role, weight) };

    public RoleSettings With(string role, Quota quota) =>
        this with { Quotas = Quotas.SetItem(role, quota) };

    public RoleSettings WithoutQuota(string role) => this with { Quotas = Quotas.Remove(role) };
}

/// <summary>The resources that a role and its sub-roles use (src/master/master.cpp,
/// Master::RoleResourceBreakdown).</summary>
internal sealed class RoleUsage(Simulator simulator, string role)
{
    private IEnumerable<Agent> Agents =>
        simulator.AgentTable.All.Where(agent => agent.IsRegistered);

    /// <summary>The resources that tasks and executors use, plus unused reservations.</summary>
    public ResourceQuantities ConsumedQuota => Sum(Agents.SelectMany(Consumed));

    public ResourceQuantities Offered => Sum(
        from agent in Agents
        from offer in agent.Offers
        where Includes(offer.Role)
        select offer.Resources);

    /// <summary>Whether a role is this one or one of its sub-roles.</summary>
    public bool Includes(string other) =>
        other == role || RoleNames.IsStrictSubroleOf(other, role);

    private IEnumerable<ResourceSet> Consumed(Agent agent)
    {
        var unusedReservations = ReservedIn(agent.Total);
        foreach (var (allocatedRole, resources) in agent.UsedByRole)
        {
            unusedReservations = unusedReservations.Subtract(ReservedIn(resources));
            if (Includes(allocatedRole))
            {
                yield return resources;
            }
        }

        yield return unusedReservations;
    }

    private ResourceSet ReservedIn(ResourceSet resources) => ResourceSet.Of(
        resources.Items.ToArray()
            .Where(item => item.Key.ReservationRole is { } holder && Includes(holder)));

    private static ResourceQuantities Sum(IEnumerable<ResourceSet> sets) =>
        sets.Aggregate(
            ResourceQuantities.None, (sum, set) => sum.Add(ResourceQuantities.CountOf(set)));
}
