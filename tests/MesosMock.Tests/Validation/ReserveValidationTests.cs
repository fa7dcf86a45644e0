using MesosMock.Protocol.V1;
using static MesosMock.Tests.Validation.OperationFixture;

namespace MesosMock.Tests.Validation;

public sealed class ReserveValidationTests
{
    private static readonly Resource Static = Plain with
    {
        Reservations = [new() { Type = ResourceReservationInfoType.Static, Role = "eng" }],
    };

    public static IEnumerable<object?[]> ReserveMistakes => new TheoryData<Resource, string>
    {
        { Plain, "Resource disk(allocated: eng):64 is not dynamically reserved" },
        {
            Static,
            "Resource disk(allocated: eng)(reservations: [(STATIC,eng)]):64 is not dynamically"
                + " reserved"
        },
        {
            Reserved with { Revocable = new() },
            "Invalid resources: Invalid ReservationInfo: Dynamically reserved resource"
                + " disk(allocated: eng)(reservations: [(DYNAMIC,eng,p)]){REV}:64 cannot be created"
                + " from revocable resources"
        },
        {
            Reserved with { Reservations = [Reservation with { Principal = null }] },
            "A reserve operation was attempted by principal 'p', but there is a reserved resource"
                + " in the request with no principal set"
        },
        {
            Reserved with { Reservations = [Reservation with { Principal = "q" }] },
            "A reserve operation was attempted by authenticated principal 'p', which does not match"
                + " a reserved resource in the request with principal 'q'"
        },
        {
            Reserved with { Reservations = [Reservation with { Role = "ops" }] },
            "A reserve operation was attempted for a resource with role 'ops', but the resource was"
                + " allocated to role 'eng'"
        },
        {
            Reserved with
            {
                Reservations = [Reservation with { Role = "ops" }],
                AllocationInfo = new() { Role = "ops" },
            },
            "A reserve operation was attempted for a resource allocated to role 'ops', but the"
                + " framework only has roles '{ eng }'"
        },
    };

    [Theory]
    [MemberData(nameof(ReserveMistakes))]
    [Trait("Fact", "S-153")]
    internal void An_invalid_RESERVE_is_refused_with_the_reason(
        Resource resource, string expected) =>
        Assert.Equal(expected, OperationValidation.Validate(Reserve(resource), Context));

    [Fact]
    public void A_caller_without_a_principal_may_reserve_under_any_principal() => Assert.Null(
        OperationValidation.Validate(
            Reserve(Reserved with { Reservations = [Reservation with { Principal = "q" }] }),
            Context with { Principal = null }));

    [Fact]
    public void A_RESERVE_must_use_a_single_resource_provider()
    {
        var provided = Reserved with { ProviderId = new ResourceProviderId("rp") };

        Assert.Equal(
            "Invalid resources: Some resources have a resource provider and some do not",
            OperationValidation.Validate(Reserve(Reserved, provided), Context));
        Assert.Equal(
            "Invalid resources: The resources have multiple resource providers: ",
            OperationValidation.Validate(Reserve(), Context));
    }
}
