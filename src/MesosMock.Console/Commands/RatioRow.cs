using MesosMock.Protocol.V1;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Console.Commands;

/// <summary>A row of the ratios pane.</summary>
/// <param name="Name">The row's name in the list.</param>
/// <param name="Key">The row's name in action lines; empty for the remaining ratio.</param>
/// <param name="Meaning">The meaning of the value, used as the title of its form.</param>
internal sealed record RatioRow(string Name, string Key, string Meaning)
{
    private static readonly RatioRow AgentInterval =
        new("agents fail every", "agent_interval", "time between two draws of agent failures");

    private static readonly RatioRow LossInterval =
        new("resources lost every", "resources_interval", "time between two losses of resources");

    private static readonly RatioRow[] AgentShares =
    [
        OfAgents("agents killed", "agent_killed", "die"),
        OfAgents("agents partitioned", "agent_partitioned", "are partitioned"),
        OfAgents("agents restarted", "agent_restarted", "restart"),
        OfAgents("agents with a new id", "agent_new_id", "get a new id"),
        OfAgents("agents gone", "agent_gone", "are marked gone"),
    ];

    /// <summary>The six task outcome ratios that share 100%.</summary>
    public static IReadOnlyList<RatioRow> Shares { get; } =
    [
        OfTasks("FAILED", "task_failed", TaskState.Failed),
        OfTasks("DROPPED", "task_dropped", TaskState.Dropped),
        OfTasks("LOST", "task_lost", TaskState.Lost),
        OfTasks("GONE", "task_gone", TaskState.Gone),
        OfTasks("GONE_BY_OPERATOR", "task_gone_by_operator", TaskState.GoneByOperator),
        OfTasks("UNREACHABLE", "task_unreachable", TaskState.Unreachable),
    ];

    /// <summary>The row of TASK_FINISHED, which gets what the other outcome ratios leave of
    /// 100%.</summary>
    public static RatioRow Rest { get; } =
        new("= FINISHED", "", "share of tasks that finish") { State = TaskState.Finished };

    /// <summary>Ratio of tasks that fail with TASK_ERROR at launch.</summary>
    public static RatioRow Error { get; } =
        new("ERROR (at launch)", "task_error", "share of launches that end as ERROR")
        {
            ShortName = "ERROR",
        };

    /// <summary>Ratios come first, so that a terminal of 24 lines shows those of tasks, resources
    /// and agents.</summary>
    public static IReadOnlyList<RatioRow> All { get; } =
    [
        .. Shares, Rest, Error,
        new("recovery of LOST", "task_lost_recovered", "share of lost tasks that run again"),
        new("resources lost", "resources_lost", "share of free resources lost in each interval")
        {
            Interval = LossInterval,
        },
        new("competitors", "competitors", "number of frameworks that compete for offers"),
        .. AgentShares,
        new("competitor CPUs", "competitor_cpus", "CPUs that each competitor wants; 0 for all"),
        new("competitor memory", "competitor_mem", "MB that each competitor wants; 0 for all")
        {
            Step = 128,
        },
        LossInterval,
        new("delay: resources back", "delay_resources_return", "time until resources are back"),
        AgentInterval,
        new("delay: agent missed", "delay_agent_detected", "time until the master misses an agent"),
        new("delay: agent back", "delay_agent_return", "time until a failed agent returns"),
        new(
            "delay: registration",
            "delay_agent_registration",
            "time until agents register, at the next start"),
        new("delay: staging", "delay_task_staging", "time from a launch to STAGING"),
        new("delay: starting", "delay_task_starting", "time from STAGING to STARTING"),
        new("delay: next state", "delay_task_next_state", "time to RUNNING, and then to the end"),
        new("delay: recovery", "delay_task_lost_recovered", "time until a lost task runs again"),
        new("send TASK_STAGING", "send_task_staging", "whether STAGING is sent as an update"),
        new(
            "follow capabilities",
            "follow_capabilities",
            "whether a lack of PARTITION_AWARE means LOST"),
    ];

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

    private static RatioRow OfTasks(string name, string key, TaskState state) =>
        new(name, key, $"share of tasks that end as {name}") { State = state };

    private static RatioRow OfAgents(string name, string key, string verb) =>
        new(name, key, $"share of agents that {verb} in each interval")
        {
            Interval = AgentInterval,
        };
}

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
