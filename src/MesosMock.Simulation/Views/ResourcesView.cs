using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>Resources of an agent, a task, an offer and so on. Immutable.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ResourcesView
{
    internal static readonly ResourcesView Empty = new(ResourceSet.Empty);

    private Written? _written;

    internal ResourcesView(ResourceSet set) => Set = set;

    /// <summary>Whether there are no resources.</summary>
    public bool IsEmpty => Set.IsEmpty;

    /// <summary>CPUs, over all reservations.</summary>
    public double Cpus => Scalar(ResourceKey.CpusName);

    /// <summary>GPUs, over all reservations.</summary>
    public double Gpus => Scalar(ResourceKey.GpusName);

    /// <summary>Memory in megabytes, over all reservations.</summary>
    public double Mem => Scalar(ResourceKey.MemName);

    /// <summary>Disk in megabytes, over all reservations and volumes.</summary>
    public double Disk => Scalar(ResourceKey.DiskName);

    /// <summary>The part that no role has reserved.</summary>
    public ResourcesView Unreserved => new(Set.Unreserved);

    /// <summary>The part that roles have reserved.</summary>
    public ResourcesView Reserved => new(Set.Reserved);

    /// <summary>The part that the agent may take back from tasks.</summary>
    public ResourcesView Revocable => new(Set.Revocable);

    /// <summary>The part that tasks keep.</summary>
    public ResourcesView NonRevocable => new(Set.NonRevocable);

    /// <summary>As a master writes them: <c>cpus:2; mem:1024; ports:[31000-32000]</c>.</summary>
    public string Text => field ??= Set.Print();

    /// <summary>The simulator's own form.</summary>
    internal ResourceSet Set { get; }

    /// <summary>Whether several tasks have it, so that it pays to keep its wire form.</summary>
    internal bool IsShared { get; set; }

    /// <summary>The amount of a scalar of that name; 0 without one.</summary>
    public double Scalar(string name) => FixedPoint.ToDouble(Set.Scalar(name) ?? 0);

    /// <summary>
    /// The resources as v1 messages with <c>reservations</c>, without <c>allocation_info</c> and
    /// without <c>role</c>.
    /// </summary>
    public Repeated<Resource> ToWire() => _written is { Role: null } written
        ? written.Resources
        : Keep(null, [], Set.ToWire(new(null, HasRefinement: true)));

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
    /// <param name="role">The role that they are allocated to.</param>
    internal Repeated<Resource> AsSent(Repeated<Resource> sent, string role) =>
        _written is { } written && written.Role == role && written.Sent == sent
            ? written.Resources
            : Keep(role, sent, WireResources.Upgrade(sent, role));

    private Repeated<Resource> Keep(
        string? role, Repeated<Resource> sent, Repeated<Resource> resources)
    {
        // With sums that need no dictionaries, it saved 40 % of the time of a large /state.
        // Any thread may read and write it; the worst is that the work is done twice.
        _written = IsShared ? new(role, sent, resources) : null;
        return resources;
    }

    private sealed record Written(
        string? Role, Repeated<Resource> Sent, Repeated<Resource> Resources);
}
