using MesosMock.Protocol.V1;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Grading;

/// <summary>The operations by which a <see cref="FlawedFramework"/> launches its work.</summary>
internal sealed class TaskDesign(FrameworkTraits traits)
{
    private const string Role = "db";

    public IReadOnlyList<string>? Roles =>
        traits.Design is Design.Database or Design.Reserving ? [Role] : null;

    public static Resource Disk =>
        TestFramework.ResourcesOf("disk:100")[0] with { Role = Role, Reservation = new() };

    public Design Of(WorkSlot slot) =>
        (traits.OddWork ?? slot.Name) == slot.Name ? traits.Design : Design.Task;

    /// <summary>The id of the second container of a pod.</summary>
    public static TaskId SidecarOf(WorkSlot slot) => new($"sidecar-{slot.Task?.Value}");

    /// <summary>Whether an offer suits a work slot. A database waits for the agent that has its
    /// data, or on which its volume may have been created.</summary>
    public bool Fits(WorkSlot slot, WireOffer offer) => traits switch
    {
        { Bug: not Bug.IgnoresOfferSize } when IsTooSmall(offer) => false,
        { Design: Design.Daemon } => slot.Agent == offer.AgentId,
        _ when Of(slot) != Design.Database => true,
        { Bug: Bug.MovesToEmptyVolume } => !slot.HasData || FindVolume(slot, offer) is null,
        _ when FindVolume(slot, offer) is not null => true,
        { Patience: > 0 } when slot.UnreachableId is not null => true,
        _ when slot.HasData => false,
        _ => slot.Agent is null || slot.HasLostVolume || slot.Agent == offer.AgentId,
    };

    public OfferOperation[] OperationsOf(
        WorkSlot slot, WireOffer offer, TaskInfo task, FrameworkId framework) =>
        Of(slot) switch
        {
            Design.Pod => [PodOf(slot, task, framework)],
            Design.Database => WithVolume(slot, offer, task),
            Design.Executor => [TestFramework.LaunchOf(OnExecutor(task))],
            _ => [TestFramework.LaunchOf(task)],
        };

    private static TaskInfo OnExecutor(TaskInfo task) => task with
    {
        Command = null,
        Executor = new() { ExecutorId = new("own"), Command = new() { Value = "executor" } },
    };

    private static OfferOperation PodOf(WorkSlot slot, TaskInfo task, FrameworkId framework) =>
        new()
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = new()
                {
                    Type = ExecutorInfoType.Default,
                    ExecutorId = new(task.TaskId.Value),
                    FrameworkId = framework,
                    Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
                },
                TaskGroup = new()
                {
                    Tasks =
                    [
                        task, task with { Name = $"sidecar-{task.Name}", TaskId = SidecarOf(slot) },
                    ],
                },
            },
        };

    private static Resource? FindVolume(WorkSlot slot, WireOffer offer) =>
        offer.Resources.FirstOrDefault(resource => resource.Disk?.Persistence?.Id == slot.Name);

    private OfferOperation[] WithVolume(WorkSlot slot, WireOffer offer, TaskInfo task)
    {
        var disk = Disk;
        var known = FindVolume(slot, offer);
        var volume = known ?? disk with
        {
            Disk = new()
            {
                Persistence = new() { Id = slot.Name },
                Volume = new() { ContainerPath = "data", Mode = VolumeMode.Rw },
            },
        };
        OfferOperation reserve =
            new() { Type = OfferOperationType.Reserve, Reserve = new() { Resources = [disk] } };
        OfferOperation create =
            new() { Type = OfferOperationType.Create, Create = new() { Volumes = [volume] } };
        var launch = TestFramework.LaunchOf(task with { Resources = [.. task.Resources, volume] });
        slot.HasLostVolume = false;
        if (known is null)
        {
            return [reserve, create, launch];
        }

        return traits.Bug == Bug.LeaksReservations ? [reserve, launch] : [launch];
    }

    private static bool IsTooSmall(WireOffer offer) => offer.Resources
        .Where(resource => resource.Name == "cpus")
        .Sum(resource => resource.Scalar?.Value) < 0.5;
}
