namespace MesosMock.Simulation.Faults;

internal sealed class TaskResultLost : Fault, ITaskStageFault
{
    private static readonly TypedParameter<DurationDistribution> Down = Parameter.Duration(
        "down", "5s", "Time until the agent is back; after less than 1s the result is not lost.");

    public override FaultDefinition Definition => new()
    {
        Id = "task.result-lost",
        Rank = 73,
        Title = "A task ends while its agent restarts",
        Target = FaultTargetKind.Task,
        Does = "The agent restarts just as a command task ends, and the executor exits with the "
            + "result. A framework with checkpointing gets TASK_FAILED with "
            + "REASON_EXECUTOR_TERMINATED, although the task may have finished its work. With "
            + "http_command_executor that takes an agent that is down for a minute.",
        Must = "Make sure that work can run twice, or look for its result before running it again.",
        Heals = "Tasks end as usual. An agent that is down is back after its time.",
        Evidence = ["src/launcher/executor.cpp", "MESOS-4111"],
        Parameters = [Down],
    };

    public bool OnLeavingStage(ClusterTask task)
    {
        var subject = FaultSubject.Of(task);
        if (task is { Stage: TaskStage.Running, Executor: null, Agent.IsReachable: true }
            && Fires(subject))
        {
            Simulator.AgentOutages.Restart(task.Agent, Draw(Down, subject));
        }

        return false;
    }
}
