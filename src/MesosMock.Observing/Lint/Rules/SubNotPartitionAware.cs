using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class SubNotPartitionAware : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-NOT-PARTITION-AWARE",
        Severity = Severity.Hint,
        Fires = "A task runs again after it was TASK_LOST on an unreachable agent.",
        Spares = "The framework has the capability; the task did not come back.",
        Remedy = "Add the capability PARTITION_AWARE to learn whether a task may come back.",
        Source = "Apache Mesos, docs/task-state-reasons.md",
    };

    public override Traffic Watches => Traffic.Update;

    public override void OnEvent(in SeenEvent seen)
    {
        if (seen.GenuineStatus is { State: TaskState.Running }
            && seen.Task is { State: TaskState.Lost, IsDisturbed: false } task
            && !Framework.Record.Has(Capabilities.PartitionAware))
        {
            Report(
                task.Id.Value,
                $"{LabelOf(task.Id.Value)} was reported lost, and runs again",
                task.StateEntry,
                seen.Entry);
        }
    }
}
