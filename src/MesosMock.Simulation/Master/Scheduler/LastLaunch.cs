using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Lets a task share equal parts with the task that its framework launched before: most tasks come
/// in series that differ only in their ids. This saves a fifth of the memory of 100,000 such tasks.
/// </summary>
internal sealed class LastLaunch
{
    private TaskInfo? _lastTask;
    private ResourcesView _lastResources = ResourcesView.Empty;

    /// <summary>Remembers a valid task as its framework's latest launch, so that the next task can
    /// share its equal fields.</summary>
    /// <returns>An equal TaskInfo, and its resources.</returns>
    public (TaskInfo Info, ResourcesView Resources) Deduplicate(TaskInfo info, Agent agent)
    {
        // The first task has no predecessor, and is compared with itself.
        var previous = _lastTask ?? info;
        var hasSameResources = _lastTask is not null && _lastTask.Resources == info.Resources;
        if (hasSameResources)
        {
            _lastResources.IsShared = true;
        }
        else
        {
            _lastResources = new(ResourceSet.FromWire(info.Resources));
        }

        _lastTask = info with
        {
            AgentId = ReuseIfEqual(agent.Id, info.AgentId),
            Name = ReuseIfEqual(previous.Name, info.Name),
            Resources = hasSameResources ? previous.Resources : info.Resources,
            Command = ReuseIfEqual(previous.Command, info.Command),
            Container = ReuseIfEqual(previous.Container, info.Container),
            HealthCheck = ReuseIfEqual(previous.HealthCheck, info.HealthCheck),
            Labels = ReuseIfEqual(previous.Labels, info.Labels),
        };
        return (_lastTask, _lastResources);
    }

    private static T ReuseIfEqual<T>(T existing, T given) =>
        EqualityComparer<T>.Default.Equals(existing, given) ? existing : given;
}
