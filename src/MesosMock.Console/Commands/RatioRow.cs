using MesosMock.Protocol.V1;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Console.Commands;

/// <summary>A row of the ratios pane.</summary>
/// <param name="Name">The row's name in the list.</param>
/// <param name="Key">The row's name in action lines; empty for the remaining ratio.</param>
/// <param name="Meaning">The meaning of the value, used as the title of its form.</param>
/// <param name="Effect">What the value does, in sentences.</param>
internal sealed record RatioRow(string Name, string Key, string Meaning, string Effect)
{
    private static readonly RatioRow AgentInterval = new(
        "agents fail every", "agent_interval", "time between two draws of agent failures",
        "After each such interval, the five ratios above decide which agents fail.");

    private static readonly RatioRow LossInterval = new(
        "resources lost every", "resources_interval", "time between two losses of resources",
        "After each such interval, the agents lose the share of free resources above.");

    private static readonly RatioRow[] AgentShares =
    [
        OfAgentFailure("agents killed", "agent_killed", "die", "They never return."),
        OfAgentFailure("agents partitioned", "agent_partitioned", "are partitioned",
            "Their tasks run on, out of the master's reach, until they return."),
        OfAgentFailure("agents restarted", "agent_restarted", "restart",
            "Their processes go away and come back."),
        OfAgentFailure("agents with a new id", "agent_new_id", "get a new id",
            "They return as new agents, without their tasks."),
        OfAgentFailure("agents gone", "agent_gone", "are marked gone",
            "Their tasks end, and they never return."),
    ];

    /// <summary>The six task outcome ratios that share 100%.</summary>
    public static IReadOnlyList<RatioRow> Shares { get; } =
    [
        OfTaskEnd("FAILED", "task_failed", TaskState.Failed),
        OfTaskEnd("DROPPED", "task_dropped", TaskState.Dropped) with
        {
            Effect = "This share of the launched tasks is DROPPED before it starts.",
        },
        OfTaskEnd("LOST", "task_lost", TaskState.Lost),
        OfTaskEnd("GONE", "task_gone", TaskState.Gone),
        OfTaskEnd("GONE_BY_OPERATOR", "task_gone_by_operator", TaskState.GoneByOperator),
        OfTaskEnd("UNREACHABLE", "task_unreachable", TaskState.Unreachable),
    ];

    /// <summary>The row of TASK_FINISHED, which gets what the other outcome ratios leave of
    /// 100%.</summary>
    public static RatioRow Rest { get; } = new(
        "= FINISHED", "", "share of tasks that finish",
        "The jobs that none of the ratios above fails end as FINISHED.")
    {
        State = TaskState.Finished,
    };

    /// <summary>Ratio of tasks that fail with TASK_ERROR at launch.</summary>
    public static RatioRow Error { get; } = new(
        "ERROR (at launch)", "task_error", "share of launches that end as ERROR",
        "The master refuses this share of the launches with TASK_ERROR.")
    {
        ShortName = "ERROR",
    };

    /// <summary>The rows by what they are about. In each group, ratios come before times.</summary>
    public static IReadOnlyList<RatioGroup> Groups { get; } =
    [
        new("tasks", [.. Shares, Rest, Error, .. OtherTaskRows()]),
        new("agents", [.. AgentShares, AgentInterval, .. AgentDelays()]),
        new("resources", ResourceRows()),
    ];

    public static IReadOnlyList<RatioRow> All { get; } = [.. Groups.SelectMany(one => one.Rows)];

    public RatioGroup Group => Groups.First(group => group.Rows.Contains(this));

    /// <summary>The name without its explanation.</summary>
    public string ShortName { get; private init; } = Name;

    /// <summary>The task state whose ratio this row shows; null for other rows.</summary>
    public TaskState? State { get; private init; }

    /// <summary>The row with the interval between this ratio's random draws; null for
    /// none.</summary>
    public RatioRow? Interval { get; private init; }

    /// <summary>The step by which an arrow key changes an amount.</summary>
    public int Step { get; private init; } = 1;

    public bool IsOfResources { get; } = EmulationSettings.Find(Key) is { IsOfResources: true };

    public bool IsShare => State is not null && this != Rest;

    public bool IsInterval => this == AgentInterval || this == LossInterval;

    /// <summary>The other ratios that share 100% with this ratio.</summary>
    public IEnumerable<RatioRow> CompetingRatios
    {
        get
        {
            var group = IsShare ? Shares : AgentShares;
            return group.Contains(this) ? group.Where(row => row != this) : [];
        }
    }

    private static RatioRow OfTaskEnd(string name, string key, TaskState state) => new(
        name, key, $"share of tasks that end as {name}",
        $"This share of the jobs ends as {name}; services only if you give an interval.")
    {
        State = state,
    };

    private static RatioRow OfAgentFailure(string name, string key, string verb, string effect) =>
        new(
            name, key, $"share of agents that {verb} in each interval",
            $"The share of the agents that {verb} in each interval. {effect}")
        {
            Interval = AgentInterval,
        };

    private static RatioRow[] OtherTaskRows() =>
    [
        new("recovery of LOST", "task_lost_recovered", "share of lost tasks that run again",
            "This share of the tasks that a ratio has made LOST reports RUNNING again later."),
        new("delay: staging", "delay_task_staging", "time from a launch to STAGING",
            "A launched task is STAGING after this time."),
        new("delay: starting", "delay_task_starting", "time from STAGING to STARTING",
            "A staging task is STARTING after this time."),
        new("delay: next state", "delay_task_next_state", "time to RUNNING, and then to the end",
            "A starting task is RUNNING after this time. It then runs as long again, unless a "
                + "task rule says how long."),
        new("delay: recovery", "delay_task_lost_recovered", "time until a lost task runs again",
            "A lost task that recovers is RUNNING again after this time."),
        new("send TASK_STAGING", "send_task_staging", "whether STAGING is sent as an update",
            "If this is on, frameworks get an update for STAGING. A real master sends none."),
        new("follow capabilities", "follow_capabilities",
            "whether a lack of PARTITION_AWARE means LOST",
            "If this is on, a framework without PARTITION_AWARE gets LOST in place of DROPPED, "
                + "GONE and UNREACHABLE, as from a real master."),
    ];

    private static RatioRow[] AgentDelays() =>
    [
        new("delay: agent missed", "delay_agent_detected", "time until the master misses an agent",
            "The master notices after this time that an agent has failed."),
        new("delay: agent back", "delay_agent_return", "time until a failed agent returns",
            "A failed agent that can return does so after this time."),
        new("delay: registration", "delay_agent_registration",
            "time until agents register, at the next start",
            "At the mock's next start, the agents register only after this time."),
    ];

    private static RatioRow[] ResourceRows() =>
    [
        new("resources lost", "resources_lost", "share of free resources lost in each interval",
            "This share of the free resources vanishes in each interval, for a while.")
        {
            Interval = LossInterval,
        },
        LossInterval,
        new("delay: resources back", "delay_resources_return", "time until resources are back",
            "Lost resources are offered again after this time."),
        new("competitors", "competitors", "number of frameworks that compete for offers",
            "This many simulated frameworks take offers away from yours."),
        new("competitor CPUs", "competitor_cpus", "CPUs that each competitor wants; 0 for all",
            "Each competitor wants this many CPUs; with 0, all that it is offered."),
        new("competitor memory", "competitor_mem", "MB that each competitor wants; 0 for all",
            "Each competitor wants this many MB; with 0, all that it is offered.")
        {
            Step = 128,
        },
    ];
}

internal sealed record RatioGroup(string Name, IReadOnlyList<RatioRow> Rows);

/// <summary>Ratios to set together: percentages of <see cref="RatioRow.Shares"/>, then of
/// ERROR.</summary>
internal sealed record RatioPreset(char Letter, string Name, int[] Percents)
{
    private const int NamedMax = 3;

    public static IReadOnlyList<RatioPreset> All { get; } =
    [
        new('c', "calm", [0, 0, 0, 0, 0, 0, 0]),
        new('f', "flaky", [5, 1, 1, 0, 0, 1, 1]),
        new('s', "storm", [20, 5, 10, 5, 5, 10, 5]),
    ];

    public IEnumerable<(RatioRow Row, int Value)> Values => RatioRow.Shares.Append(RatioRow.Error)
        .Zip(Percents, (row, percent) => (row, percent * RatioShares.Percent));

    public string Note
    {
        get
        {
            var count = Percents.Count(percent => percent > 0);
            if (count == 0)
            {
                return "every task finishes";
            }

            var largest = Values.OrderByDescending(share => share.Value)
                .Take(NamedMax)
                .Select(share => $"{share.Row.ShortName} {share.Value / RatioShares.Percent}%");
            return $"{string.Join(", ", largest)} and {count - NamedMax} more";
        }
    }
}
