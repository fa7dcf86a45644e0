using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Resources;

internal static class Reservations
{
    /// <summary>Adds an innermost reservation to each resource: the opposite of
    /// <see cref="ResourceSet.PopReservation"/>.</summary>
    public static ResourceSet PushReservation(
        this ResourceSet resources, ResourceReservationInfo reservation) =>
        ResourceSet.Of(resources.Items.ToArray().Select(
            item => item with { Key = item.Key.With(item.Key.Reservations.Add(reservation)) }));
}
