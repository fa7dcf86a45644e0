using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>One authorization request for an operation on resources (src/master/authorization.cpp,
/// ActionObject).</summary>
/// <param name="Action">The requested action.</param>
/// <param name="Value">The role or principal; null for any.</param>
/// <param name="Resource">The resource that has this role or principal.</param>
internal sealed record OperationRequest(AclAction Action, string? Value, Resource? Resource)
{
    /// <summary>The authorization requests that a valid operation needs, in the order in which a
    /// master checks them.</summary>
    public static IEnumerable<OperationRequest> Of(OfferOperation operation) => operation switch
    {
        { Type: OfferOperationType.Reserve, Reserve: { Source.IsEmpty: false } move } =>
            Move(move.Source[0], move.Resources[0]),
        { Type: OfferOperationType.Reserve, Reserve: { } reserve } =>
            reserve.Resources.Select(resource => ByRole(AclAction.ReserveResources, resource)),
        { Type: OfferOperationType.Unreserve, Unreserve: { } unreserve } =>
            UnreserveInnermost(unreserve.Resources),
        { Type: OfferOperationType.Create, Create: { } create } => create.Volumes
            .Select(volume => ByRole(AclAction.CreateVolumes, volume))
            .DefaultIfEmpty(OnAnyObject(AclAction.CreateVolumes)),
        { Type: OfferOperationType.Destroy, Destroy: { } destroy } => destroy.Volumes
            .Select(DestroyVolume)
            .DefaultIfEmpty(OnAnyObject(AclAction.DestroyVolumes)),
        { Type: OfferOperationType.GrowVolume, GrowVolume: { } grow } =>
            [ByRole(AclAction.ResizeVolumes, grow.Volume)],
        { Type: OfferOperationType.ShrinkVolume, ShrinkVolume: { } shrink } =>
            [ByRole(AclAction.ResizeVolumes, shrink.Volume)],
        { Type: OfferOperationType.CreateDisk, CreateDisk: { } create } =>
            [ByRole(ActionToCreate(create.TargetType), create.Source)],
        { Type: OfferOperationType.DestroyDisk, DestroyDisk: { } destroy } =>
            [ByRole(ActionToDestroy(destroy.Source.Disk?.Source?.Type), destroy.Source)],
        _ => [],
    };

    /// <summary>Describes the authorization request as Mesos does in errors, with the resource in
    /// the master's internal format.</summary>
    public string Describe(string? offerRole)
    {
        if (Value is null || Resource is null)
        {
            return $"perform action {NameOf(Action)} on ANY object";
        }

        var allocation = Resource.AllocationInfo;
        if (allocation is null && offerRole is not null)
        {
            allocation = new ResourceAllocationInfo { Role = offerRole };
        }

        var resource = Resource with
        {
            Role = null,
            Reservation = null,
            Reservations = ReservationsOf(Resource),
            AllocationInfo = allocation,
        };

        var valueMember = ValueMemberJson(Value);
        var resourceMember = "\"resource\":" + WireCodec.ToJson(resource);
        var json = "{" + valueMember + "," + resourceMember + "}";
        return $"perform action {NameOf(Action)} on object {json}";
    }

    /// <summary>Writes <c>"value":"..."</c>: the JSON of any id, without its braces.</summary>
    private static string ValueMemberJson(string value)
    {
        var idInBraces = WireCodec.ToJson(new TaskId(value));
        return idInBraces[1..^1];
    }

    /// <summary>
    /// Changing a reservation needs the rights to unreserve the removed reservations and to reserve
    /// the added ones. One source and one target resource suffice, since the others are reserved
    /// alike.
    /// </summary>
    private static IEnumerable<OperationRequest> Move(Resource source, Resource target)
    {
        var from = ReservationsOf(source);
        var to = ReservationsOf(target);
        var commonCount = from.Zip(to).TakeWhile(pair => pair.First == pair.Second).Count();
        var removed = from.Skip(commonCount).Reverse();
        var added = to.Skip(commonCount);
        var unreserves = removed.Select(reservation => Unreserve(reservation, source));
        var reserves = added.Select(reservation =>
            new OperationRequest(AclAction.ReserveResources, reservation.Role, target));
        return unreserves.Concat(reserves);
    }

    /// <summary>The authorization requests of an UNRESERVE. Those for reservations that have no
    /// principal come last.</summary>
    private static IEnumerable<OperationRequest> UnreserveInnermost(Repeated<Resource> resources)
    {
        var requests = resources
            .Select(resource => Unreserve(ReservationsOf(resource)[^1], resource))
            .ToArray();
        var withPrincipal = requests.Where(request => request.Value is not null);
        var withoutPrincipal = requests.Where(request => request.Value is null);
        return withPrincipal.Concat(withoutPrincipal);
    }

    private static OperationRequest DestroyVolume(Resource volume) =>
        new(AclAction.DestroyVolumes, volume.Disk?.Persistence?.Principal ?? "", volume);

    private static OperationRequest OnAnyObject(AclAction action) =>
        new(action, Value: null, Resource: null);

    private static OperationRequest Unreserve(
        ResourceReservationInfo reservation, Resource resource) =>
        new(AclAction.UnreserveResources, reservation.Principal, resource);

    private static OperationRequest ByRole(AclAction action, Resource resource) =>
        new(action, WireResources.Read(resource).Key.ReservationRole ?? RoleNames.Star, resource);

    private static Repeated<ResourceReservationInfo> ReservationsOf(Resource resource) =>
        WireResources.Read(resource).Key.Reservations;

    private static AclAction ActionToCreate(ResourceDiskInfoSourceType? type) =>
        type == ResourceDiskInfoSourceType.Block
            ? AclAction.CreateBlockDisks
            : AclAction.CreateMountDisks;

    private static AclAction ActionToDestroy(ResourceDiskInfoSourceType? type) => type switch
    {
        ResourceDiskInfoSourceType.Block => AclAction.DestroyBlockDisks,
        ResourceDiskInfoSourceType.Mount => AclAction.DestroyMountDisks,
        _ => AclAction.DestroyRawDisks,
    };

    /// <summary>Mesos's name for an ACL action, with volumes and disks in the singular
    /// (authorizer.proto, Action).</summary>
    private static string NameOf(AclAction action)
    {
        var name = AclKey.Of(action).Name.ToUpperInvariant();
        var singular = name[..^1];
        var keepsPlural = action is AclAction.ReserveResources or AclAction.UnreserveResources;
        return keepsPlural ? name : singular;
    }
}
