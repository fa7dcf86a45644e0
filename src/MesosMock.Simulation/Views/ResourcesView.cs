using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>Resources of an agent, a task, an offer and so on. Immutable.</summary>
internal sealed class ResourcesView
{
    internal static readonly ResourcesView Empty = new(ResourceSet.Empty);

    private CachedWireForm? _cache;

    internal ResourcesView(ResourceSet set) => Set = set;

    /// <summary>Whether there are no resources.</summary>
    public bool IsEmpty => Set.IsEmpty;

    /// <summary>The number of CPUs, reserved or not.</summary>
    public double Cpus => Scalar(ResourceKey.CpusName);

    /// <summary>The number of GPUs, reserved or not.</summary>
    public double Gpus => Scalar(ResourceKey.GpusName);

    /// <summary>The memory in megabytes, reserved or not.</summary>
    public double Mem => Scalar(ResourceKey.MemName);

    /// <summary>The disk space in megabytes, reserved or not, including volumes.</summary>
    public double Disk => Scalar(ResourceKey.DiskName);

    /// <summary>The resources that no role has reserved.</summary>
    public ResourcesView Unreserved => new(Set.Unreserved);

    /// <summary>The resources that roles have reserved.</summary>
    public ResourcesView Reserved => new(Set.Reserved);

    /// <summary>The revocable resources, which the agent may take back from tasks.</summary>
    public ResourcesView Revocable => new(Set.Revocable);

    /// <summary>The non-revocable resources.</summary>
    public ResourcesView NonRevocable => new(Set.NonRevocable);

    /// <summary>The resources as a master prints them: <c>cpus:2; mem:1024;
    /// ports:[31000-32000]</c>.</summary>
    public string Text => field ??= Set.Print();

    /// <summary>The resources in the simulator's own form.</summary>
    internal ResourceSet Set { get; }

    /// <summary>Whether several tasks share this object, so that its wire form is worth
    /// caching.</summary>
    internal bool IsShared { get; set; }

    /// <summary>The amount of a scalar of that name; 0 without one.</summary>
    public double Scalar(string name) => FixedPoint.ToDouble(Set.Scalar(name) ?? 0);

    /// <summary>
    /// The resources as v1 messages with <c>reservations</c>, without <c>allocation_info</c> and
    /// without <c>role</c>.
    /// </summary>
    public Repeated<Resource> ToWire()
    {
        // A cached wire form that has a role was stored by AsSent, and cannot be used here.
        if (_cache is { Role: null } cached)
        {
            return cached.Resources;
        }

        var resources = Set.ToWire(new ResourceFormat(AllocationRole: null, HasRefinement: true));
        CacheIfShared(role: null, sent: [], resources);
        return resources;
    }

    /// <summary>
    /// The resources as v1 messages in the form of the answers to operators: with <c>role</c>,
    /// which is <c>*</c> for unreserved ones.
    /// </summary>
    /// <param name="allocatedRole">The role for <c>allocation_info</c>; null for none.</param>
    public Repeated<Resource> ToOperatorWire(string? allocatedRole = null) =>
        [.. WireResources.WriteForOperators(Set, allocatedRole)];

    /// <inheritdoc/>
    public override string ToString() => Text;

    /// <summary>
    /// The resources as their task asked for them: a master keeps those, not their sum
    /// (src/common/protobuf_utils.cpp, createTask).
    /// </summary>
    /// <param name="sent">The resources in the task's description; this is their sum.</param>
    /// <param name="role">The role that the resources are allocated to.</param>
    internal Repeated<Resource> AsSent(Repeated<Resource> sent, string role)
    {
        if (_cache is { } cached && cached.Role == role && cached.Sent == sent)
        {
            return cached.Resources;
        }

        var resources = WireResources.Upgrade(sent, role);
        CacheIfShared(role, sent, resources);
        return resources;
    }

    private void CacheIfShared(string? role, Repeated<Resource> sent, Repeated<Resource> resources)
    {
        // This cache and sums without dictionaries saved 40 % of the time of a large /state.
        // Any thread may read and write it; the worst is that the work is done twice.
        _cache = IsShared ? new CachedWireForm(role, sent, resources) : null;
    }

    private sealed record CachedWireForm(
        string? Role, Repeated<Resource> Sent, Repeated<Resource> Resources);
}
