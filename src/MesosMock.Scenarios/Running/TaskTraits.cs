using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>The traits of a task by which checks and steps choose and name it.</summary>
internal static class TaskTraits
{
    public static string NameOf(ClusterTask task) =>
        ShortId.Words(task.Info.Name is "" ? task.Id.Value : task.Info.Name);

    public static bool IsInPod(ClusterTask task) =>
        task.Executor?.Info.Type == ExecutorInfoType.Default;

    public static bool HasCustomExecutor(ClusterTask task) => task.Executor is { IsDefault: false };

    public static bool HasVolume(ClusterTask task) =>
        task.Info.Resources.Any(resource => resource.Disk?.Persistence is not null);
}
