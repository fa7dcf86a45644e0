using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Lint;

/// <summary>
/// Operations on 100 MB of disk for the role <c>db</c>: <c>reserve</c>, <c>unreserve</c>,
/// <c>create:VOLUME</c>, <c>destroy:VOLUME</c>, and <c>launch:TASK</c>, which may end in
/// <c>:VOLUME</c> or <c>:reserved</c>.
/// </summary>
internal static class StoryOperations
{
    private static readonly Resource Disk =
        TestFramework.ResourcesOf("disk:100")[0] with { Role = "db", Reservation = new() };

    public static IEnumerable<OfferOperation> Of(string[] steps, Func<string, TaskInfo> taskOf) =>
        steps.Select(OfferOperation (step) => step.Split(':') switch
        {
            ["reserve"] =>
                new() { Type = OfferOperationType.Reserve, Reserve = new() { Resources = [Disk] } },
            ["unreserve"] => new()
            {
                Type = OfferOperationType.Unreserve,
                Unreserve = new() { Resources = [Disk] },
            },
            ["create", var id] => new()
            {
                Type = OfferOperationType.Create,
                Create = new() { Volumes = [VolumeOf(id)] },
            },
            ["destroy", var id] => new()
            {
                Type = OfferOperationType.Destroy,
                Destroy = new() { Volumes = [VolumeOf(id)] },
            },
            ["launch", var id] => TestFramework.LaunchOf(taskOf(id)),
            ["launch", var id, "reserved"] => LaunchOn(Disk, taskOf(id)),
            ["launch", var id, var volume] => LaunchOn(VolumeOf(volume), taskOf(id)),
            _ => throw new ArgumentException($"\"{step}\" is no operation"),
        });

    public static Resource VolumeOf(string id) => Disk with
    {
        Disk = new()
        {
            Persistence = new() { Id = id },
            Volume = new() { ContainerPath = "data", Mode = VolumeMode.Rw },
        },
    };

    private static OfferOperation LaunchOn(Resource disk, TaskInfo task) =>
        TestFramework.LaunchOf(task with { Resources = [.. task.Resources, disk] });
}
