using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

/// <summary>A fault that acts on task status updates on their way to the framework.</summary>
internal abstract class UpdateFault : Fault, IEventFault
{
    public EventVerdict OnEvent(Framework framework, Event message) =>
        message.Update is { } update
            ? OnUpdate(framework, message, update.Status)
            : EventVerdict.Pass(message);

    protected abstract EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status);

    /// <summary>The task of an update; null if the master does not know it.</summary>
    protected static ClusterTask? TaskOf(Framework framework, TaskStatusInfo status) =>
        framework.Tasks.Find(status.TaskId) ?? framework.UnreachableTasks.Find(status.TaskId);

    protected static FaultSubject SubjectOf(Framework framework, TaskStatusInfo status) =>
        FaultSubject.Of(framework, status.TaskId, TaskOf(framework, status));

    protected static Event ToEvent(TaskStatusInfo status) =>
        new() { Type = EventType.Update, Update = new() { Status = status } };
}
