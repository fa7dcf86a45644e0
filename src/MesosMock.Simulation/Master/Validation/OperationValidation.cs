using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Validates well-formed offer operations other than launches (src/master/validation.cpp,
/// namespace <c>operation</c>).</summary>
internal static class OperationValidation
{
    public static string? Validate(
        OfferOperation operation, OperationValidationContext context) => operation switch
        {
            { Type: OfferOperationType.Reserve, Reserve: { } reserve } =>
                ReserveValidation.Validate(reserve, context),
            { Type: OfferOperationType.Unreserve, Unreserve: { } unreserve } =>
                ReserveValidation.Validate(unreserve, context),
            { Type: OfferOperationType.Create, Create: { } create } =>
                VolumeValidation.Validate(create, context),
            { Type: OfferOperationType.Destroy, Destroy: { } destroy } =>
                VolumeValidation.Validate(destroy, context),
            { Type: OfferOperationType.GrowVolume, GrowVolume: { } grow } =>
                VolumeResizeValidation.Validate(grow, context),
            { Type: OfferOperationType.ShrinkVolume, ShrinkVolume: { } shrink } =>
                VolumeResizeValidation.Validate(shrink, context),
            { Type: OfferOperationType.CreateDisk, CreateDisk: { } createDisk } =>
                DiskValidation.Validate(createDisk, context),
            { Type: OfferOperationType.DestroyDisk, DestroyDisk: { } destroyDisk } =>
                DiskValidation.Validate(destroyDisk, context),
            _ => "Unknown offer operation",
        };
}

/// <summary>
/// What the simulator knows when an operation is applied to an agent's resources.
/// </summary>
internal sealed record OperationValidationContext
{
    /// <summary>The framework that requests the operation; null for an operator.</summary>
    public FrameworkInfo? Framework { get; init; }

    /// <summary>
    /// The principal of the request. Null (a framework without principal, an operator without
    /// authentication) is never compared.
    /// </summary>
    public string? Principal { get; init; }

    public string? OfferRole { get; init; }

    /// <summary>The agent's dynamic reservations and volumes.</summary>
    public ResourceSet Checkpointed { get; init; } = ResourceSet.Empty;

    /// <summary>The resources that tasks and executors use on the agent, one set for each
    /// framework.</summary>
    public IReadOnlyList<ResourceSet> Used { get; init; } = [];
}

/// <summary>
/// What each operation of an ACCEPT must have before any of them is applied: its body, resources of
/// valid shape, and an <c>id</c> only where feedback is possible (src/common/resources_utils.cpp,
/// <c>validateAndUpgradeResources</c>; src/master/master.cpp, <c>Master::accept</c>).
/// </summary>
internal static class OperationShapeValidation
{
    /// <summary>Validates an operation's body and resources, then its <c>id</c>.</summary>
    /// <returns>
    /// The message for the TASK_ERROR updates of all tasks (LAUNCH, LAUNCH_GROUP) or for the
    /// OPERATION_ERROR (all others), or null if the operation is valid.
    /// </returns>
    public static string? Validate(OfferOperation operation)
    {
        var error = ValidateBody(operation);
        if (operation.Type is OfferOperationType.Launch or OfferOperationType.LaunchGroup)
        {
            return error ?? ValidateNoId(operation, operation.Type.Value);
        }

        if (operation.Type == OfferOperationType.Reserve)
        {
            error ??= ValidateSource(operation.Reserve);
        }

        return error is null ? null : $"Operation attempted with invalid resources: {error}";
    }

    /// <summary>Checks that the body exists and its resources have a valid shape.</summary>
    public static string? ValidateBody(OfferOperation operation) => operation.Type switch
    {
        OfferOperationType.Launch => operation.Launch is { } launch
            ? Errors.First(launch.TaskInfos, ValidateTask)
            : Missing("A LAUNCH offer", "launch"),
        OfferOperationType.LaunchGroup => operation.LaunchGroup is { } group
            ? ValidateGroup(group)
            : Missing("A LAUNCH_GROUP offer", "launch_group"),
        OfferOperationType.Reserve => operation.Reserve is { } reserve
            ? ValidateReserve(reserve)
            : Missing("A RESERVE offer", "reserve"),
        OfferOperationType.Unreserve => operation.Unreserve is { } unreserve
            ? ResourceValidation.Validate(unreserve.Resources)
            : Missing("An UNRESERVE offer", "unreserve"),
        OfferOperationType.Create => operation.Create is { } create
            ? ResourceValidation.Validate(create.Volumes)
            : Missing("A CREATE offer", "create"),
        OfferOperationType.Destroy => operation.Destroy is { } destroy
            ? ResourceValidation.Validate(destroy.Volumes)
            : Missing("A DESTROY offer", "destroy"),

        // As in Mesos, the errors for GROW_VOLUME and SHRINK_VOLUME have no final period, and the
        // one for GROW_VOLUME lacks the word "offer".
        OfferOperationType.GrowVolume => operation.GrowVolume is { } grow
            ? ResourceValidation.Validate(grow.Volume) ?? ResourceValidation.Validate(grow.Addition)
            : Missing("A GROW_VOLUME", "grow_volume", end: ""),
        OfferOperationType.ShrinkVolume => operation.ShrinkVolume is { } shrink
            ? ResourceValidation.Validate(shrink.Volume)
            : Missing("A SHRINK_VOLUME offer", "shrink_volume", end: ""),
        OfferOperationType.CreateDisk => operation.CreateDisk is { } createDisk
            ? ResourceValidation.Validate(createDisk.Source)
            : Missing("A CREATE_DISK offer", "create_disk"),
        OfferOperationType.DestroyDisk => operation.DestroyDisk is { } destroyDisk
            ? ResourceValidation.Validate(destroyDisk.Source)
            : Missing("A DESTROY_DISK offer", "destroy_disk"),
        _ => "Unknown offer operation",
    };

    private static string? ValidateNoId(OfferOperation operation, OfferOperationType type)
    {
        if (operation.Id is null)
        {
            return null;
        }

        var name = EnumNames<OfferOperationType>.Name(type);
        return $"The `id` field cannot be set on {name} operations";
    }

    private static string? ValidateGroup(OfferOperationLaunchGroup group) =>
        ResourceValidation.Validate(group.Executor.Resources)
        ?? Errors.First(group.TaskGroup.Tasks, ValidateTask);

    private static string? ValidateTask(TaskInfo task) =>
        ResourceValidation.Validate(task.Resources)
        ?? ResourceValidation.Validate(task.Executor?.Resources ?? []);

    private static string? ValidateReserve(OfferOperationReserve reserve) =>
        ResourceValidation.Validate(reserve.Resources)
        ?? ResourceValidation.Validate(reserve.Source);

    // Only operators may set the source of a RESERVE, which replaces one reservation with another.
    private static string? ValidateSource(OfferOperationReserve? reserve) =>
        reserve is null or { Source.IsEmpty: true }
            ? null
            : "Reservation updates are not yet implemented for the scheduler API.";

    private static string Missing(string operation, string field, string end = ".") =>
        $"{operation} operation must have the Offer.Operation.{field} field set{end}";
}

/// <summary>
/// Sums up what tasks and executors need, separately for each allocation role that they name: only
/// resources allocated to the offer's role can be available.
/// </summary>
internal sealed class NeededResources(ITaskValidationContext context)
{
    private const int NameLengthMax = 60;

    private ResourceSet inOfferRole = ResourceSet.Empty;

    // The needed resources that are allocated to roles other than the offer's, ordered by role.
    private readonly SortedDictionary<string, ResourceSet> inOtherRoles =
        new(StringComparer.Ordinal);

    public bool IsAvailable => inOtherRoles.Count == 0 && context.Available.Contains(inOfferRole);

    public NeededResources Add(Repeated<Resource> resources)
    {
        var set = ResourceSet.FromWire(resources);
        if (set.IsEmpty)
        {
            return this;
        }

        // The list is not empty and all its resources have the same allocation role, so the first
        // one gives the role.
        var role = resources[0].AllocationInfo?.Role ?? context.Role;
        if (role == context.Role)
        {
            inOfferRole = inOfferRole.Add(set);
        }
        else
        {
            inOtherRoles[role] = inOtherRoles.GetValueOrDefault(role, ResourceSet.Empty).Add(set);
        }

        return this;
    }

    /// <returns>Null if there is enough of each scalar resource.</returns>
    public static string? DescribeShortfall(ResourceSet needed, ResourceSet available)
    {
        foreach (var name in NamesOf(needed))
        {
            var left = available.Scalar(name) ?? 0;
            if (needed.Scalar(name) is { } wanted && wanted > left)
            {
                var needs = FixedPoint.ToDouble(wanted);
                var has = FixedPoint.ToDouble(left);
                return FormattableString.Invariant(
                    $"it needs {needs} {name}, and the offer has {has} left");
            }
        }

        return null;
    }

    /// <param name="message">Mesos's text, which hides a wrong role in two long lists.</param>
    public MasterRefusal Refuse(string message)
    {
        if (DescribeWrongRole() is { } wrongRole)
        {
            return new(RefusalKind.RoleNotOffered, message) { Summary = wrongRole };
        }

        return RefuseUnknownName(message) ?? new(RefusalKind.InsufficientResources, message)
        {
            Shortfall = DescribeShortfall(inOfferRole, context.Available),
        };
    }

    public override string ToString()
    {
        if (inOtherRoles.Count == 0)
        {
            return inOfferRole.Print(context.Role);
        }

        var parts = inOtherRoles.Select(pair => pair.Value.Print(pair.Key));
        if (!inOfferRole.IsEmpty)
        {
            parts = parts.Prepend(inOfferRole.Print(context.Role));
        }

        return string.Join("; ", parts);
    }

    private static string[] NamesOf(ResourceSet resources) =>
        [.. resources.Items.ToArray().Select(item => item.Key.Name).Distinct()];

    /// <returns>Null if the agent has some of each resource that is needed.</returns>
    private MasterRefusal? RefuseUnknownName(string message)
    {
        var known = NamesOf(context.AgentTotal.Add(context.Available));
        if (NamesOf(inOfferRole).Except(known).FirstOrDefault() is not { } name)
        {
            return null;
        }

        // "gpus" is one letter away from "cpus", but is a valid name, so nothing is suggested.
        var nearest = name is "cpus" or "gpus" or "mem" or "disk" or "ports"
            ? null
            : NearestName.Find(name, known)
                ?? Array.Find(known, one => name.StartsWith(one, StringComparison.Ordinal));
        var shown = TextLengths.Clip(name, NameLengthMax);
        return new(RefusalKind.UnknownResource, message)
        {
            Summary = $"the agent has no resource '{shown}'",
            NearestResource = nearest,
        };
    }

    private string? DescribeWrongRole()
    {
        if (inOtherRoles.Count > 0)
        {
            return $"its allocation_info names the role '{inOtherRoles.Keys.First()}', "
                + $"but the offer is for '{context.Role}'";
        }

        var offered = context.Available.Items.ToArray().Select(item => item.Key).ToArray();
        var names = offered.Select(key => key.Name).ToHashSet();
        var reservations = offered.Select(key => (key.Name, key.ReservationRole)).ToHashSet();
        foreach (var item in inOfferRole.Items)
        {
            var name = item.Key.Name;
            var role = item.Key.ReservationRole;
            if (names.Contains(name) && !reservations.Contains((name, role)))
            {
                var wanted = role is null ? $"unreserved {name}" : $"{name} of the role '{role}'";
                return $"it asks for {wanted}, and the offer has none left";
            }
        }

        return null;
    }
}

/// <summary>One resource of a task or operation and the role it is allocated to.</summary>
/// <param name="Item">The requested resource, as sent; it may be empty.</param>
/// <param name="Role">
/// The allocation role, or null for an operator's request, which takes unallocated resources.
/// </param>
internal sealed record RequestedResource(ResourceItem Item, string? Role)
{
    public ResourceKey Key => Item.Key;

    /// <summary>
    /// Whether the resource came with an <c>allocation_info</c> without a role, which a master does
    /// not fill in (src/common/protobuf_utils.cpp, injectAllocationInfo).
    /// </summary>
    public bool HasEmptyAllocation { get; private init; }

    /// <summary>
    /// Reads resources in their order; those without allocation get the offer's role
    /// (src/master/master.cpp, <c>Master::accept</c>, injectAllocationInfo).
    /// </summary>
    public static IReadOnlyList<RequestedResource> Read(
        Repeated<Resource> resources, string? offerRole)
    {
        var read = new RequestedResource[resources.Count];
        for (var i = 0; i < read.Length; i++)
        {
            read[i] = Read(resources[i], offerRole);
        }

        return read;
    }

    public static RequestedResource Read(Resource resource, string? offerRole) =>
        new(WireResources.Read(resource), resource.AllocationInfo?.Role ?? offerRole)
        {
            HasEmptyAllocation = resource.AllocationInfo is { Role: null },
        };

    public override string ToString() =>
        ResourcePrinter.Print(Item, HasEmptyAllocation ? "" : Role);
}
