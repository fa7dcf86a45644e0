using MesosMock.Protocol.V1;
using static MesosMock.Tests.Validation.TaskFixture;

namespace MesosMock.Tests.Validation;

public sealed class OperationShapeValidationTests
{
    private const string Invalid = "Operation attempted with invalid resources: ";
    private const string Negative =
        "Resource 'cpus:-1' is invalid: Invalid scalar resource: value <= 0";

    private static readonly Resource Bad = Wire("cpus:1")[0] with { Scalar = new(-1) };

    [Theory]
    [InlineData(OfferOperationType.Launch,
        "A LAUNCH offer operation must have the Offer.Operation.launch field set.")]
    [InlineData(OfferOperationType.LaunchGroup,
        "A LAUNCH_GROUP offer operation must have the Offer.Operation.launch_group field set.")]
    [InlineData(OfferOperationType.Reserve, Invalid
        + "A RESERVE offer operation must have the Offer.Operation.reserve field set.")]
    [InlineData(OfferOperationType.Unreserve, Invalid
        + "An UNRESERVE offer operation must have the Offer.Operation.unreserve field set.")]
    [InlineData(OfferOperationType.Create, Invalid
        + "A CREATE offer operation must have the Offer.Operation.create field set.")]
    [InlineData(OfferOperationType.Destroy, Invalid
        + "A DESTROY offer operation must have the Offer.Operation.destroy field set.")]
    [InlineData(OfferOperationType.GrowVolume, Invalid
        + "A GROW_VOLUME operation must have the Offer.Operation.grow_volume field set")]
    [InlineData(OfferOperationType.ShrinkVolume, Invalid
        + "A SHRINK_VOLUME offer operation must have the Offer.Operation.shrink_volume field set")]
    [InlineData(OfferOperationType.CreateDisk, Invalid
        + "A CREATE_DISK offer operation must have the Offer.Operation.create_disk field set.")]
    [InlineData(OfferOperationType.DestroyDisk, Invalid
        + "A DESTROY_DISK offer operation must have the Offer.Operation.destroy_disk field set.")]
    [Trait("Fact", "S-149")]
    internal void An_offer_operation_without_the_body_for_its_type_is_refused(
        OfferOperationType type, string expected) =>
        Assert.Equal(expected, Validate(new() { Type = type, Id = new OperationId("o") }));

    [Fact]
    [Trait("Fact", "S-148")]
    public void One_invalid_task_or_executor_resource_makes_the_whole_LAUNCH_invalid()
    {
        OfferOperationLaunch bad = new() { TaskInfos = [Basic, Basic with { Resources = [Bad] }] };
        var executor = CustomExecutor with { Resources = [Bad] };
        OfferOperationLaunch badExecutor =
            new() { TaskInfos = [CustomTask with { Executor = executor }] };

        Assert.Equal(Negative, Validate(Launch(bad)));
        Assert.Equal(Negative, Validate(Launch(badExecutor)));
        Assert.Null(Validate(Launch(new() { TaskInfos = [Basic, CustomTask] })));
    }

    [Fact]
    public void A_LAUNCH_GROUP_whose_executor_has_invalid_resources_is_refused()
    {
        OfferOperation operation = new()
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = GroupExecutor with { Resources = [Bad] },
                TaskGroup = new() { Tasks = [GroupTask] },
            },
        };

        Assert.Equal(Negative, Validate(operation));
    }

    [Fact]
    public void The_scheduler_API_refuses_a_RESERVE_that_updates_an_existing_reservation()
    {
        OfferOperation operation = new()
        {
            Type = OfferOperationType.Reserve,
            Reserve = new() { Source = Wire("cpus:1"), Resources = Wire("cpus(eng):1") },
        };

        Assert.Equal(
            Invalid + "Reservation updates are not yet implemented for the scheduler API.",
            Validate(operation));
    }

    [Fact]
    [Trait("Fact", "S-156")]
    public void A_LAUNCH_or_LAUNCH_GROUP_with_an_operation_id_is_refused()
    {
        var launch = Launch(new() { TaskInfos = [Basic] }) with { Id = new OperationId("o") };
        OfferOperation group = new()
        {
            Type = OfferOperationType.LaunchGroup,
            Id = new OperationId("o"),
            LaunchGroup = new() { Executor = GroupExecutor, TaskGroup = new() },
        };

        Assert.Equal("The `id` field cannot be set on LAUNCH operations", Validate(launch));
        Assert.Equal("The `id` field cannot be set on LAUNCH_GROUP operations", Validate(group));
    }

    private static OfferOperation Launch(OfferOperationLaunch launch) =>
        new() { Type = OfferOperationType.Launch, Launch = launch };

    private static string? Validate(OfferOperation operation) =>
        OperationShapeValidation.Validate(operation);
}
