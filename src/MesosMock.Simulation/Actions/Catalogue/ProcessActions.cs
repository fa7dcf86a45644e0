namespace MesosMock.Simulation.Actions;

/// <summary>Actions on the process of a task, which is that of its custom executor if it has one.
/// </summary>
internal static class ProcessActions
{
    public const string Resume = "tasks resume";

    private const string For = "for";
    private const string Error = "error";
    private const string ExitStatus = "exit-status";

    public static readonly TaskAction[] All =
    [
        new(new ActionInfo(
            "tasks crash",
            "crash task's process",
            "Sends SIGKILL to the task's process, or to that of its custom executor. A simulated "
            + "task ends in the same way.")
        {
            Role = ActionRole.Failure,
            Parameters =
            [
                new(ExitStatus, ParameterType.Integer, "a simulated process exits with it instead")
                {
                    Range = "1..255",
                },
            ],
            Danger = Danger.Lasting,
            Key = '9',
            WhyNoUndo = "the process is gone",
            Keywords = "segfault, SIGKILL, exit code, executor crash",
        })
        {
            Refuse = RefuseCrash,
            Ends = _ => true,
            EndsExecutor = true,
            Act = (task, context) =>
                Crash(task, context.Arguments.OptionalInteger(ExitStatus), context.Simulator),
        },
        new(new ActionInfo(
            "tasks pause",
            "pause task's process",
            "Sends SIGSTOP to the processes of a real task, or of its custom executor.")
        {
            Role = ActionRole.Failure,
            Parameters = [new(For, ParameterType.Duration, "time until they are resumed")],
            Key = 'p',
            Undo = UndoKind.Healing,
            Keywords = "freeze, hang, SIGSTOP",
            Needs = RunFeature.RealTasks,
        })
        {
            Refuse = (task, context) =>
                RefuseUnlessRunning(task, context) ?? RefuseIfPaused(task),
            ActOnAll = (tasks, context) => ForEachProcess(
                tasks,
                context,
                (host, process) => host.Pause(process, context.Arguments.OptionalDuration(For))),
            Begins = (task, _) => new PausedTask(task),
        },
        new(new ActionInfo(
            Resume, "resume task's process", "Sends SIGCONT to paused processes.")
        {
            Role = ActionRole.Adjustment,
            Danger = Danger.None,
            Key = 'r',
            Needs = RunFeature.RealTasks,
        })
        {
            Refuse = (task, context) =>
                RefuseUnlessRunning(task, context) ?? RefuseUnlessPaused(task),
            ActOnAll = (tasks, context) =>
                ForEachProcess(tasks, context, (host, process) => host.Resume(process)),
        },
        new(new ActionInfo(
            "tasks disconnect",
            "end executor's stream",
            "Ends the stream of a real custom executor. Its events are lost until it subscribes "
            + "again.")
        {
            Role = ActionRole.Failure,
            Parameters = [new(Error, ParameterType.Text, "sends an ERROR with this text first")],
            Key = 'x',
            WhyNoUndo = "the executor has to subscribe again",
            Keywords = "executor connection loss",
            Needs = RunFeature.RealTasks,
        })
        {
            Refuse = (task, context) =>
                RefuseUnlessRunning(task, context) ?? RefuseUnlessSubscribed(task),
            ActOnAll = (tasks, context) => ForEachProcess(
                tasks,
                context,
                (_, process) => Disconnect(process, context.Arguments.Text(Error))),
        },
    ];

    private static ActionSentence? RefuseCrash(ClusterTask task, ActionContext context)
    {
        if (task.Process is not null)
        {
            return context.Arguments.Has(ExitStatus)
                ? ActionSentence.Of(task.Label, "is real, so its process sets its exit status")
                : RefuseUnlessRunning(task, context);
        }

        var hasSimulatedProcess = task.Stage is TaskStage.Starting or TaskStage.Running;
        return hasSimulatedProcess ? null : ActionSentence.Of(task.Label, "has no process");
    }

    private static ActionSentence? RefuseIfPaused(ClusterTask task) =>
        task.Process is { IsPaused: true }
            ? ActionSentence.Of(task.Label, "is paused").OfActiveFailure()
            : null;

    private static ActionSentence? RefuseUnlessPaused(ClusterTask task) =>
        task.Process is { IsPaused: true }
            ? null
            : ActionSentence.Of(task.Label, "is not paused");

    private static ActionSentence? RefuseUnlessSubscribed(ClusterTask task) =>
        task.Process?.Connection?.StreamId is null
            ? ActionSentence.Of(task.Label, "has no custom executor that is subscribed")
            : null;

    private static ActionSentence? RefuseUnlessRunning(ClusterTask task, ActionContext context)
    {
        if (task.Process is not { } process)
        {
            return context.Simulator.Options.RunsTasks
                ? ActionSentence.Of(task.Label, "is simulated, so it has no process")
                : ActionSentence.Of(task.Label, "is simulated; real tasks need --run-tasks");
        }

        var isRunning = process.IsRunning && process.Id is not null && !ForcedStates.IsOver(task);
        return isRunning ? null : ActionSentence.Of(task.Label, "has no process");
    }

    /// <summary>Applies an action once to each real process of the given tasks; tasks of one
    /// executor share a process.</summary>
    private static void ForEachProcess(
        IReadOnlyList<ClusterTask> tasks,
        ActionContext context,
        Action<HostProcesses, RealProcess> act)
    {
        foreach (var process in tasks.Select(task => task.Process).OfType<RealProcess>().Distinct())
        {
            act(context.Simulator.RealTasks!.Host, process); // a task has a process
        }
    }

    private static void Crash(ClusterTask task, int? exitStatus, Simulator simulator)
    {
        if (task.Process is { } process)
        {
            simulator.RealTasks?.Host.Signal(process, ProcessSignal.Kill);
        }
        else if (task.Stage == TaskStage.Ended)
        {
            // Skip this task: it already ended when the action ended the executor that it shares
            // with an earlier target.
            return;
        }
        else if (task.Executor is { IsDefault: false } executor)
        {
            // A wait status has the exit status in its second byte.
            simulator.Executors.End(executor, (exitStatus << 8) ?? WaitStatus.Killed);
        }
        else if (exitStatus is { } code)
        {
            simulator.TaskLifecycle.Finish(task, simulator.Statuses.Exited(task, code));
        }
        else
        {
            var status = simulator.Statuses.Terminated(
                task, Protocol.V1.TaskState.Failed, TaskStatusFactory.Killed);
            simulator.TaskLifecycle.Finish(task, status);
        }
    }

    private static void Disconnect(RealProcess process, string? error)
    {
        if (error is not null)
        {
            process.Connection?.SendError(error);
        }

        process.Connection?.Disconnect();
    }
}
