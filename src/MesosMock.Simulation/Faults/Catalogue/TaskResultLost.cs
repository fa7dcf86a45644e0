namespace MesosMock.Simulation.Faults;

internal sealed class TaskResultLost : Fault, ITaskStageFault
{
    private static readonly TypedParameter<DurationDistribution> Down = Parameter.Duration(
        "down", "5s", "Time until the agent is back; below 1s, the result is not lost.");

    // Reported in MESOS-4111.
    public override FaultDefinition Definition => new()
    {
        Id = "task.result-lost",
        Rank = 73,
        Title = "A task ends while its agent restarts",
        Keywords = "lost exit code, unknown outcome",
        Target = FaultTargetKind.Task,
        Does = "The agent restarts just as a command task ends, and the executor exits before it "
            + "can report the result. A framework with checkpointing gets TASK_FAILED with "
            + "REASON_EXECUTOR_TERMINATED, although the task may have succeeded. With "
            + "http_command_executor, the agent must be down for a minute.",
        Must = "Make tasks safe to run twice, or look for a task's result before you run it again.",
        Heals = "An agent that is down returns as scheduled.",
        Evidence = ["src/launcher/executor.cpp"],
        Parameters = [Down],
    };

    public override Blocks BlocksWhenFiring => Blocks.Running;

    public bool OnLeavingStage(ClusterTask task)
    {
        var subject = FaultSubject.Of(task);
        var isCommandTaskEnding = task.Stage == TaskStage.Running && task.Executor is null;
        if (isCommandTaskEnding && task.Agent.IsReachable && TryFire(subject))
        {
            Simulator.AgentOutages.Restart(task.Agent, Draw(Down, subject));
        }

        return false;
    }
}
