using MesosMock.Protocol.V1;
using static MesosMock.Tests.Validation.OperationFixture;

namespace MesosMock.Tests.Resources;

public sealed class ResourceConversionTests
{
    private static readonly ResourceSet Offered =
        ResourceSet.FromWire([Plain with { Scalar = new(100) }]);

    [Fact]
    [Trait("Fact", "S-152")]
    public void RESERVE_and_CREATE_on_part_of_a_disk_leave_the_rest_unreserved()
    {
        var reserved = Apply(Offered, Reserve(Reserved));
        var created = Apply(reserved, Create(Persistent));

        Assert.Equal("disk:36; disk(reservations: [(DYNAMIC,eng,p)]):64", reserved.Print());
        Assert.Equal("disk:36; disk(reservations: [(DYNAMIC,eng,p)])[v1:data]:64", created.Print());
    }

    [Fact]
    public void DESTROY_and_UNRESERVE_restore_the_original_resources()
    {
        var created = Apply(Apply(Offered, Reserve(Reserved)), Create(Persistent));

        Assert.Equal(Offered, Apply(Apply(created, Destroy(Persistent)), Unreserve(Reserved)));
    }

    [Fact]
    public void Unreserving_a_refined_reservation_restores_the_parent_reservation()
    {
        var refined = Reserved with
        {
            Reservations = [Reservation, Reservation with { Role = "eng/web" }],
        };
        var reserved = Apply(Offered, Reserve(Reserved));

        Assert.Equal(reserved, Apply(Apply(reserved, Reserve(refined)), Unreserve(refined)));
    }

    [Fact]
    public void GROW_VOLUME_and_SHRINK_VOLUME_move_space_between_free_disk_and_the_volume()
    {
        var ten = Reserved with { Scalar = new(10) };
        var before = ResourceSet.FromWire([Persistent, ten]);

        var grown = Apply(before, Grow(Persistent, ten));
        var shrunk = Apply(grown, Shrink(Persistent with { Scalar = new(74) }, 10));

        Assert.Equal("disk(reservations: [(DYNAMIC,eng,p)])[v1:data]:74", grown.Print());
        Assert.Equal(before, shrunk);
    }

    [Fact]
    public void An_operation_on_resources_that_the_offer_lacks_fails_and_changes_nothing()
    {
        var (resources, error) = ResourceConversions.Apply(Offered, Unreserve(Reserved), "eng");

        Assert.Equal(
            "disk(allocated: eng):100 does not contain"
                + " disk(allocated: eng)(reservations: [(DYNAMIC,eng,p)]):64",
            error);
        Assert.Same(Offered, resources);
    }

    [Fact]
    public void A_shared_volume_is_not_destroyed_while_another_copy_exists()
    {
        var shared = Persistent with { Shared = new() };
        var twice = ResourceSet.FromWire([shared, shared]);

        var (resources, error) = ResourceConversions.Apply(twice, Destroy(shared), null);

        Assert.Equal(
            "Persistent volume disk(reservations: [(DYNAMIC,eng,p)])[v1:data]<SHARED>:64 cannot be"
                + " removed due to additional shared copies",
            error);
        Assert.Same(twice, resources);
    }

    [Fact]
    public void A_LAUNCH_operation_causes_no_resource_conversion() => Assert.Empty(
        ResourceConversions.Of(new() { Type = OfferOperationType.Launch, Launch = new() }));

    private static ResourceSet Apply(ResourceSet resources, OfferOperation operation)
    {
        var (result, error) = ResourceConversions.Apply(resources, operation, null);
        Assert.Null(error);
        return result;
    }
}
