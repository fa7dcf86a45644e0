using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

internal sealed class TaskAction(ActionInfo info)
    : TargetedAction<ClusterTask>(info with { Targets = TargetKind.Task }, NameOf, NameOf)
{
    private const string Grace = "grace";
    private const string State = "state";
    private const string Reason = "reason";
    private const string Message = "message";
    private const string Illegal = "illegal";
    private const string Rate = "rate";
    private const string Text = "text";

    public static readonly TaskAction[] All =
    [
        new(new(
            "tasks force",
            "force state…",
            "Sends a status update with exactly this state. A terminal state ends the task.")
        {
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
            ],
            Danger = Danger.Lasting,
            Key = 'f',
            WhyNoUndo = "the state is told",
        })
        {
            Refuse = (task, context) =>
                RefuseIfOver(task) is { } over && !context.Arguments.Flag(Illegal)
                    ? $"{over}; another update breaks the protocol, which needs --illegal"
                    : context.Simulator.ForcedStates.Refuse(task, context.Arguments.State(State))
                        is { } reason
                        ? $"task {NameOf(task)}: {reason}"
                        : null,
            Forecast = ForecastForce,
            ActOnAll = Force,
        },
        new(new(
            "tasks kill",
            "kill",
            "Kills the task like a KILL call: SIGTERM, then SIGKILL after the grace period.")
        {
            Parameters =
                [new(Grace, ParameterType.Duration, "replaces the task's grace period")],
            Danger = Danger.Lasting,
            Key = 'k',
            WhyNoUndo = "the task was told to end",
        })
        {
            Refuse = (task, _) => RefuseIfOver(task)
                ?? (!task.Agent.IsReachable ? $"the agent of task {NameOf(task)} is away"
                    : task.Kill is not null ? $"task {NameOf(task)} is being killed already"
                    : task.Stage is TaskStage.Ended or TaskStage.TemporarilyLost
                        ? $"task {NameOf(task)} is not with its agent"
                        : null),
            Forecast = (tasks, _) => tasks.All(task => task.Plan?.KilledAs is null)
                ? $"ends {Names(tasks)} as {EnumNames<TaskState>.Name(TaskState.Killed)}"
                    + (Delay(tasks) is { Length: > 0 } delay ? $", told{delay}" : "")
                : null,
            Describe = (_, _) => "killed",
            Act = (task, context) => context.Simulator.TaskKills.KillWithin(
                task, context.Arguments.OptionalDuration(Grace) ?? KillGrace.Of(task, null)),
        },
        new(new(
            "tasks message",
            "message from the executor…",
            "Sends a MESSAGE event from the task's executor, which must be a custom executor.")
        {
            Parameters = [Required(Text, ParameterType.Text, "the data") with { IsRest = true }],
            Danger = Danger.None,
            Key = 'm',
            WhyNoUndo = "it is sent",
        })
        {
            Refuse = (task, _) => Executors.WhyNoMessage(task),
            Forecast = (tasks, _) => $"sends a message in the name of {Names(tasks)}",
            Describe = (_, _) => "sent a message",
            Act = (task, context) => context.Simulator.Executors.Deliver(new(
                task.Framework.Id,
                task.Agent.Id,
                task.AgentExecutorId,
                new(Encoding.UTF8.GetBytes(context.Arguments.Required(Text))))),
        },
    ];

    private static string? ForecastForce(IReadOnlyList<ClusterTask> tasks, ActionContext context)
    {
        var state = context.Arguments.State(State);
        var isToldByAgent = !TaskReasons.ComesFromMaster(
            state, context.Arguments.Reason(Reason));
        return context.Arguments.Has(Rate)
            || (isToldByAgent && tasks.Any(task => !task.Agent.IsReachable))
                ? null
                : $"tells that {Names(tasks)} {Counts.Verb(tasks, "is", "are")} "
                    + EnumNames<TaskState>.Name(state) + (isToldByAgent ? Delay(tasks) : "");
    }

    private static string Force(IReadOnlyList<ClusterTask> tasks, ActionContext context)
    {
        var given = context.Arguments;
        var (simulator, state) = (context.Simulator, given.State(State));
        var gap = given.Has(Rate) ? TimeSpan.FromSeconds(1 / given.Number(Rate)) : TimeSpan.Zero;
        var due = simulator.Now;
        foreach (var task in tasks)
        {
            var update = new ForcedState(task, state, given.Reason(Reason), given.Text(Message));
            if (due == simulator.Now)
            {
                update.Fire(simulator);
            }
            else
            {
                simulator.Timers.Set(update, due);
            }

            due += gap;
        }

        return $"forced to {EnumNames<TaskState>.Name(state)}"
            + (given.Text(Rate) is { } rate ? $" at {rate}" : "");
    }

    private static string NameOf(ClusterTask task) => task.Id.Value;

    private static string Names(IReadOnlyList<ClusterTask> tasks) =>
        Counts.Names(tasks, NameOf, "task");

    /// <summary>Why a task that is over is refused; null if it is not over.</summary>
    private static string? RefuseIfOver(ClusterTask task) => ForcedStates.IsOver(task)
        ? $"task {NameOf(task)} is over: "
            + EnumNames<TaskState>.Name(task.State.IsTerminal() ? task.State : task.AgentState)
        : null;

    /// <summary>
    /// What an agent has to wait for before it can send an update: its framework has not
    /// acknowledged the last one. Empty if there is nothing, or more than one task.
    /// </summary>
    private static string Delay(IReadOnlyList<ClusterTask> tasks) =>
        tasks is [{ Updates.InFlight: { } pending } task]
            ? $" once {task.Framework.Info.Name} has acknowledged "
                + EnumNames<TaskState>.Name(pending.State)
            : "";

    /// <summary>One update, now or later; none if the task is over by then.</summary>
    private sealed class ForcedState(
        ClusterTask task, TaskState state, TaskStatusReason? reason, string? message) : Timer
    {
        private readonly bool _wasOver = ForcedStates.IsOver(task);

        public override void Fire(Simulator simulator)
        {
            if (_wasOver || !ForcedStates.IsOver(task))
            {
                simulator.ForcedStates.Force(task, state, reason, message);
            }
        }
    }
}

/// <summary>Describes what will happen to tasks.</summary>
internal static class TaskForecast
{
    /// <summary>With more tasks a forecast would delay the cluster, so there is none.</summary>
    public const int TasksMax = 10_000;

    private const int GroupsMax = 3;

    /// <summary>The tasks that a master lists as alive.</summary>
    public static IEnumerable<ClusterTask> Living(IEnumerable<Agent> agents) =>
        agents.SelectMany(agent => agent.Tasks)
            .Where(task => task.Place == TaskPlace.Tracked && !task.State.IsTerminal());

    /// <summary>
    /// For example <c>4 tasks of web become TASK_UNREACHABLE after 1 s</c>; null without tasks.
    /// </summary>
    /// <param name="tasks">Living tasks.</param>
    /// <param name="fate">The next state of each.</param>
    /// <param name="when">When that happens, such as <c>at once</c>.</param>
    public static string? Of(
        IEnumerable<ClusterTask> tasks, Func<ClusterTask, TaskState> fate, string when)
    {
        var fates = tasks.GroupBy(task => (task.Framework, State: fate(task))).ToArray();
        if (fates.Length == 0)
        {
            return null;
        }

        var parts = fates.Length <= GroupsMax
            ? fates.Select(group =>
                Part(group.Count(), $"of {group.Key.Framework.Info.Name}", group.Key.State))
            : fates.GroupBy(group => group.Key.State).Select(groups => Part(
                groups.Sum(group => group.Count()),
                $"of {Counts.Of(groups.Count(), "framework")}",
                groups.Key));
        return $"{string.Join(", ", parts)} {when}";
    }

    /// <summary><c>at once</c>, or <c>after 1 s</c>.</summary>
    public static string After(TimeSpan span) =>
        span == TimeSpan.Zero ? "at once" : $"after {SpanText.Exact(span)}";

    private static string Part(int count, string whose, TaskState state) =>
        $"{Counts.Of(count, "task")} {whose} {(count == 1 ? "becomes" : "become")} "
            + EnumNames<TaskState>.Name(state);
}
