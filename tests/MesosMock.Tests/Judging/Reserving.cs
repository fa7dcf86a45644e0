using MesosMock.Protocol.V1;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Judging;

/// <summary>The operations of a test framework with state, in the role <c>db</c>.</summary>
internal static class Reserving
{
    /// <summary>A volume, and a processor whose reservation has a label.</summary>
    public static Repeated<Resource> ResourcesOf(string volume, string reservation)
    {
        var disk = Reserve("disk:100", volume) with
        {
            Disk = new()
            {
                Persistence = new() { Id = volume },
                Volume = new() { ContainerPath = "data", Mode = VolumeMode.Rw },
            },
        };
        return [.. TestFramework.ResourcesOf("mem:32"), Reserve("cpus:0.1", reservation), disk];

        static Resource Reserve(string size, string id) => TestFramework.ResourcesOf(size)[0] with
        {
            Role = "db",
            Reservation = new()
            {
                Labels = new() { Items = [new() { Key = "id", Value = UuidOf(id) }] },
            },
        };

        static string UuidOf(string label) => JobDesign.UuidOf(label.Sum(letter => letter));
    }

    /// <summary>Reserves and creates what a task needs, and an offer lacks.</summary>
    public static OfferOperation[] Prepare(TaskInfo task, WireOffer offer)
    {
        var offered = ResourceSet.FromWire(offer.Resources);
        var (plain, volumes) = Split(task.Resources.Where(
            one => one.Reservation is not null && !offered.Contains(ResourceSet.FromWire([one]))));
        OfferOperation[] both =
        [
            new() { Type = OfferOperationType.Reserve, Reserve = new() { Resources = plain } },
            new() { Type = OfferOperationType.Create, Create = new() { Volumes = volumes } },
        ];
        return both[..(plain.IsEmpty ? 0 : volumes.IsEmpty ? 1 : 2)];
    }

    /// <summary>Destroys the volumes of an offer, and gives up its reservations.</summary>
    public static OfferOperation[] Release(WireOffer offer)
    {
        var (plain, volumes) = Split(offer.Resources.Where(one => one.Reservation is not null));
        OfferOperation[] both =
        [
            new() { Type = OfferOperationType.Destroy, Destroy = new() { Volumes = volumes } },
            new() { Type = OfferOperationType.Unreserve, Unreserve = new() { Resources = plain } },
        ];
        return both[(plain.IsEmpty ? 2 : volumes.IsEmpty ? 1 : 0)..];
    }

    private static (Repeated<Resource> Plain, Repeated<Resource> Volumes) Split(
        IEnumerable<Resource> reserved) =>
        ([.. reserved.Select(one => one with { Disk = null })],
            [.. reserved.Where(one => one.Disk?.Persistence is not null)]);
}
