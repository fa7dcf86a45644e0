using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>The traits of a task that decide which checks fit its framework.</summary>
internal static class TaskTraits
{
    public static bool IsInPod(ClusterTask task) =>
        task.Executor?.Info.Type == ExecutorInfoType.Default;

    public static bool HasCustomExecutor(ClusterTask task) => task.Executor is { IsDefault: false };

    public static bool HasVolume(ClusterTask task) =>
        task.Info.Resources.Any(resource => resource.Disk?.Persistence is not null);
}
