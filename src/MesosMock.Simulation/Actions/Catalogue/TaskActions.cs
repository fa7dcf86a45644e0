using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

internal sealed class TaskAction(ActionInfo info)
    : TargetedAction<ClusterTask>(info with { Targets = TargetKind.Task }, NameOf, NameOf)
{
    public const string ForceName = "tasks force";
    public const string State = "state";
    public const string Illegal = "illegal";
    public const string FollowCapabilities = "follow-capabilities";
    public const string Rate = "rate";
    public const string After = "after";

    private const string Grace = "grace";
    private const string Reason = "reason";
    private const string Message = "message";
    private const string Text = "text";

    public static readonly TaskAction[] All =
    [
        new(new ActionInfo(
            ForceName,
            "fail or drop task…",
            "Sends a status update with the state that you choose. A terminal state ends the task.")
        {
            Role = ActionRole.Failure,
            Parameters =
            [
                Required(State, ParameterType.State, "the state, with or without TASK_") with
                {
                    Range = string.Join('|', EnumNames<TaskState>.All),
                },
                new(Reason, ParameterType.Reason, "the reason; it sets source and message"),
                new(Message, ParameterType.Text, "replaces the usual message"),
                new(
                    Illegal,
                    ParameterType.Flag,
                    "also for ended tasks, which breaks the protocol"),
                new(Rate, ParameterType.Rate, "updates per second; default: all at once"),
                new(After, ParameterType.Duration, "a delay, at most until a job's own end"),
                new(
                    FollowCapabilities,
                    ParameterType.Flag,
                    "as in Mesos, TASK_LOST without PARTITION_AWARE; false sends any state")
                {
                    Default = "true",
                },
            ],
            Danger = Danger.Lasting,
            Key = 'f',
            WhyNoUndo = "the update was sent",
            Keywords = "task failure, fail, crash, end",
            Example = "FAILED",
            Cases =
            [
                new("FAILED --reason CONTAINER_LIMITATION_MEMORY", "out of memory, OOM killed"),
                new("FAILED --reason CONTAINER_LIMITATION_DISK", "disk full, no space, ENOSPC"),
                new("FINISHED", "exit 0, exit code 0, exited with status 0, success"),
                new("DROPPED", "drop, drop task"),
            ],
        })
        {
            Refuse = RefuseForce,
            Ends = given => given.State(State).IsFailure() && !given.Flag(Illegal),
            Forecast = ForecastForce,
            ActOnAll = Force,
        },
        new(new ActionInfo(
            "tasks kill",
            "kill task",
            "Kills the task like a KILL call: SIGTERM, then SIGKILL after the grace period.")
        {
            Role = ActionRole.Failure,
            Parameters =
                [new(Grace, ParameterType.Duration, "replaces the task's grace period")],
            Danger = Danger.Lasting,
            Key = 'k',
            WhyNoUndo = "the task was told to end",
            Keywords = "stop, end, terminate, SIGTERM",
        })
        {
            Refuse = (task, _) => RefuseIfOver(task) ?? RefuseIfAwaited(task) ?? RefuseKill(task),
            Ends = _ => true,
            Forecast = (tasks, _) => ForecastKill(tasks),
            Act = (task, context) => context.Simulator.TaskKills.KillWithin(
                task,
                context.Arguments.OptionalDuration(Grace) ?? KillGrace.Of(task, policy: null)),
        },
        new(new ActionInfo(
            "tasks message",
            "send executor message…",
            "Sends a MESSAGE event from the task's executor, which must be a custom executor.")
        {
            Role = ActionRole.Adjustment,
            IsRare = true,
            Parameters = [Required(Text, ParameterType.Text, "the data") with { IsRest = true }],
            Danger = Danger.None,
            Key = 'm',
            WhyNoUndo = "it is sent",
            Keywords = "executor data",
        })
        {
            Refuse = (task, _) => RefuseIfAwaited(task) ?? RefuseMessage(task),
            Forecast = (tasks, _) => Around("sends a message in the name of ", tasks, ""),
            Act = SendMessage,
        },
    ];

    /// <inheritdoc cref="ParsedAction.EndsTasks"/>
    public Predicate<ActionArguments> Ends { get; init; } = _ => false;

    /// <summary>Whether the action ends a custom executor, and so all its tasks.</summary>
    public bool EndsExecutor { get; init; }

    /// <summary>The tasks that the action takes along with its targets.</summary>
    public IEnumerable<ClusterTask> FindTakenAlong(IEnumerable<ClusterTask> targets) => targets
        .Select(task => task.Executor)
        .OfType<Executor>()
        .Where(executor => EndsExecutor && executor is { IsDefault: false, LiveTasks.Count: > 1 })
        .Distinct()
        .SelectMany(executor => executor.LiveTasks);

    protected override ActionFacts Identify(
        ActionFacts facts, IReadOnlyList<ClusterTask> targets, ActionContext context)
    {
        var takenAlong = FindTakenAlong(targets).ToList();
        var all = facts.WithTargets([.. targets.Union(takenAlong)], context.Simulator);
        var dependsOnPlacement = takenAlong is not [] || context.Line.EndsTasksOfAgents;
        return dependsOnPlacement ? all.WithAgentsOfTasks() : all;
    }

    private static ActionSentence? RefuseForce(ClusterTask task, ActionContext context)
    {
        if (RefuseIfOver(task) is { } over && !context.Arguments.Flag(Illegal))
        {
            var hint = $"; another update breaks the protocol, which needs --{Illegal}";
            return over.WithHint(hint) with { Remedy = Remedy.AllowEndedTasks };
        }

        var state = context.Arguments.State(State);
        if (state == TaskState.Killing && context.Arguments.Flag(FollowCapabilities)
            && StateCapabilities.Explain([task.Framework], state, isFollowed: true) is { } unsent)
        {
            var hint = $"; --{FollowCapabilities}=false sends it all the same";
            return new ActionSentence(unsent).WithHint(hint);
        }

        if (TaskReasons.ComesFromMaster(state, context.Arguments.Reason(Reason))
            && RefuseIfAwaited(task) is { } awaited)
        {
            return awaited;
        }

        var reason = context.Simulator.ForcedStates.Refuse(task, state);
        return reason is null ? null : $"task {task.Label.Text}: {reason}";
    }

    private static string? ForecastForce(
        IReadOnlyList<ClusterTask> tasks, ActionContext context)
    {
        var state = context.Arguments.State(State);
        var reason = context.Arguments.Reason(Reason);
        var comesFromAgent = !TaskReasons.ComesFromMaster(state, reason);
        var waitsForAgent = comesFromAgent && tasks.Any(task => !task.Agent.IsReachable);
        if (context.Arguments.Has(Rate) || context.Arguments.Has(After) || waitsForAgent)
        {
            return null;
        }

        var delay = comesFromAgent ? DescribeDelay(tasks) : "";
        return Around("reports ", tasks, $" as {DescribeState(tasks, context.Arguments)}{delay}");
    }

    private static string DescribeState(IReadOnlyList<ClusterTask> tasks, ActionArguments given) =>
        given.Flag(FollowCapabilities)
            ? StateCapabilities.DescribeSent(FrameworksOf(tasks), given.State(State))
            : EnumNames<TaskState>.Name(given.State(State));

    private static IEnumerable<Framework> FrameworksOf(IReadOnlyList<ClusterTask> tasks) =>
        tasks.Select(task => task.Framework);

    private static void Force(IReadOnlyList<ClusterTask> tasks, ActionContext context)
    {
        var given = context.Arguments;
        var simulator = context.Simulator;
        var state = given.State(State);
        var gap = given.Has(Rate) ? TimeSpan.FromSeconds(1 / given.Number(Rate)) : TimeSpan.Zero;
        var delay = given.OptionalDuration(After);
        var due = simulator.Now + (delay ?? TimeSpan.Zero);
        var follows = given.Flag(FollowCapabilities);
        context.Details.State = DescribeState(tasks, given);
        context.Details.StoryNote = StateCapabilities.Explain(FrameworksOf(tasks), state, follows);
        foreach (var task in tasks)
        {
            var update =
                new ForcedState(task, state, given.Reason(Reason), given.Text(Message), follows);
            task.HasForcedEnd |= delay is not null && state.IsTerminal();
            var endsSooner = delay is not null
                && task is { Stage: TaskStage.Running, StageTimer.IsWaiting: true }
                && task.StageTimer.Due <= due;
            var time = endsSooner ? task.StageTimer.Due + TimeSpan.FromTicks(-1) : due;
            if (time <= simulator.Now)
            {
                update.Fire(simulator);
            }
            else
            {
                simulator.Timers.Set(update, time);
            }

            due += gap;
        }
    }

    private static ActionSentence? RefuseKill(ClusterTask task)
    {
        if (!task.Agent.IsReachable)
        {
            return RefuseAway(task);
        }

        if (task.Kill is not null)
        {
            return ActionSentence.Of(task.Label, "is being killed already");
        }

        return task.Stage is TaskStage.Ended or TaskStage.TemporarilyLost
            ? ActionSentence.Of(task.Label, "is not with its agent")
            : null;
    }

    private static string? ForecastKill(IReadOnlyList<ClusterTask> tasks)
    {
        if (tasks.Any(task => task.Plan is { KilledAs: not TaskState.Killed }))
        {
            return null;
        }

        var end = $" as {EnumNames<TaskState>.Name(TaskState.Killed)}";
        var delay = DescribeDelay(tasks);
        return Around("ends ", tasks, delay.Length > 0 ? $"{end}, told{delay}" : end);
    }

    private static ActionSentence? RefuseMessage(ClusterTask task)
    {
        if (task.Executor is not { IsDefault: false } executor)
        {
            return ActionSentence.Of(
                task.Label, "has an executor of Mesos, which sends no messages");
        }

        if (!executor.HadTask || executor.IsClosed)
        {
            return $"executor {executor.Id.Value} does not run";
        }

        if (!task.Agent.IsReachable)
        {
            return RefuseAway(task);
        }

        if (!task.Framework.IsConnected)
        {
            return $"framework {task.Framework.Info.Name} is not connected, so it would be lost";
        }

        return null;
    }

    private static void SendMessage(ClusterTask task, ActionContext context)
    {
        var data = new Protocol.Bytes(Encoding.UTF8.GetBytes(context.Arguments.Required(Text)));
        context.Simulator.Executors.Deliver(new Command.ExecutorMessage(
            task.Framework.Id, task.Agent.Id, task.AgentExecutorId, data));
    }

    private static string NameOf(ClusterTask task) => task.Id.Value;

    /// <summary>A sentence that names one task, or counts several.</summary>
    private static string Around(string before, IReadOnlyList<ClusterTask> tasks, string after) =>
        before + Counts.Names(tasks, task => task.Label.Text, "task") + after;

    private static ActionSentence RefuseAway(ClusterTask task) =>
        $"the agent of task {task.Label.Text} cannot be reached";

    /// <summary>The reason for refusing an action on a task that has ended; null if it has not
    /// ended.</summary>
    private static ActionSentence? RefuseIfOver(ClusterTask task)
    {
        if (!ForcedStates.IsOver(task))
        {
            return null;
        }

        var state = task.State.IsTerminal() ? task.State : task.AgentState;
        var ending = $"has ended as {EnumNames<TaskState>.ShortName(state)}";
        return ActionSentence.Of(task.Label, ending);
    }

    private static ActionSentence? RefuseIfAwaited(ClusterTask task) =>
        task is { Place: TaskPlace.Completed, Agent.Status: AgentStatus.Awaited }
            ? $"this needs the master, and the agent of task {task.Label.Text} has not registered "
                + "again since the master failover"
            : null;

    /// <summary>The note that a task's new update is delayed until the framework acknowledges the
    /// previous one. Empty without such a delay, or for several tasks.</summary>
    private static string DescribeDelay(IReadOnlyList<ClusterTask> tasks)
    {
        if (tasks is not [var task] || task.Updates?.InFlight is not { } pending)
        {
            return "";
        }

        var state = EnumNames<TaskState>.Name(pending.State);
        return $" once {task.Framework.Info.Name} has acknowledged {state}";
    }

    /// <summary>Forces a task into a state with one status update, now or after a delay, unless the
    /// task has ended by then.</summary>
    private sealed class ForcedState(
        ClusterTask task,
        TaskState state,
        TaskStatusReason? reason,
        string? message,
        bool followsCapabilities) : Timer
    {
        private readonly bool _wasOver = ForcedStates.IsOver(task);

        public override void Fire(Simulator simulator)
        {
            var hasEndedMeanwhile = !_wasOver && ForcedStates.IsOver(task);
            if (!hasEndedMeanwhile)
            {
                simulator.ForcedStates.Force(task, state, reason, message, followsCapabilities);
            }
        }
    }
}

/// <summary>Predicts, as text, what an action will do to tasks.</summary>
internal static class TaskForecast
{
    /// <summary>The most tasks for which an action's effect is predicted; predicting more would
    /// delay the cluster.</summary>
    public const int TasksMax = 10_000;

    private const int GroupsMax = 3;

    /// <summary>The tasks that a master lists as alive.</summary>
    public static IEnumerable<ClusterTask> Living(IEnumerable<Agent> agents) =>
        agents.SelectMany(agent => agent.Tasks)
            .Where(task => task.Place == TaskPlace.Tracked && !task.State.IsTerminal());

    /// <summary>Predicts an action's effect on tasks, such as <c>4 tasks of web become
    /// TASK_UNREACHABLE after 1 s</c>; null without tasks.</summary>
    /// <param name="tasks">Living tasks.</param>
    /// <param name="nextState">The next state of each task.</param>
    /// <param name="when">When the state changes, such as <c>at once</c>.</param>
    public static string? Of(
        IEnumerable<ClusterTask> tasks, Func<ClusterTask, TaskState> nextState, string when)
    {
        var groups = tasks.GroupBy(task => (task.Framework, State: nextState(task))).ToArray();
        if (groups.Length == 0)
        {
            return null;
        }

        var parts = new List<string>();
        if (groups.Length <= GroupsMax)
        {
            parts.AddRange(groups.Select(
                group => Describe(group.Count(), group.Key.Framework.Info.Name, group.Key.State)));
        }
        else
        {
            foreach (var sameState in groups.GroupBy(group => group.Key.State))
            {
                var taskCount = sameState.Sum(group => group.Count());
                var frameworks = Counts.Of(sameState.Count(), "framework");
                parts.Add(Describe(taskCount, frameworks, sameState.Key));
            }
        }

        return $"{string.Join(", ", parts)} {when}";
    }

    /// <summary>Formats a delay as <c>at once</c> or <c>after 1 s</c>.</summary>
    public static string After(TimeSpan span) =>
        span == TimeSpan.Zero ? "at once" : $"after {SpanText.Exact(span)}";

    private static string Describe(int count, string owner, TaskState state)
    {
        var verb = count == 1 ? "becomes" : "become";
        return $"{Counts.Of(count, "task")} of {owner} {verb} {EnumNames<TaskState>.Name(state)}";
    }
}
