using MesosMock.Protocol.V1;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Console.Commands;

/// <summary>A row of the ratios pane.</summary>
/// <param name="Key">The row's name in action lines.</param>
/// <param name="Meaning">The meaning of the value, used as the title of its form.</param>
/// <param name="Effect">What the value does, in sentences.</param>
internal sealed record RatioRow(string Key, string Meaning, string Effect)
{
    private static readonly RatioRow AgentInterval = new(
        "agent_interval", "time between two draws of agent failures",
        "After each such interval, the five ratios of agents decide which agents fail.");

    private static readonly RatioRow LossInterval = new(
        "resources_interval", "time between two losses of resources",
        "After each such interval, the agents lose that share of their free resources.");

    private static readonly RatioRow[] AgentShares =
    [
        OfAgentFailure("are killed", "agent_killed", "They never return."),
        OfAgentFailure("are partitioned", "agent_partitioned",
            "Their tasks keep running, out of the master's reach, until they return."),
        OfAgentFailure("restart", "agent_restarted", "Their processes stop, and come back."),
        OfAgentFailure("get a new id", "agent_new_id",
            "They return as new agents, without their tasks."),
        OfAgentFailure("are marked gone", "agent_gone", "Their tasks end, and they never return."),
    ];

    /// <summary>The six task outcome ratios that share 100%.</summary>
    public static IReadOnlyList<RatioRow> Shares { get; } =
    [
        OfTaskEnd("task_failed", TaskState.Failed),
        OfTaskEnd("task_dropped", TaskState.Dropped) with { Whole = "launches" },
        OfTaskEnd("task_lost", TaskState.Lost),
        OfTaskEnd("task_gone", TaskState.Gone),
        OfTaskEnd("task_gone_by_operator", TaskState.GoneByOperator),
        OfTaskEnd("task_unreachable", TaskState.Unreachable),
    ];

    /// <summary>Ratio of tasks that fail with TASK_ERROR at launch.</summary>
    public static RatioRow Error { get; } = new(
        "task_error", "ratio of launches that get TASK_ERROR",
        "The master refuses this share of the launches with TASK_ERROR.")
    {
        ShortName = "ERROR",
        Whole = "launches",
    };

    /// <summary>The ratios of tasks and of agents, which are in sight together.</summary>
    public static IReadOnlyList<RatioRow> First { get; } =
    [
        .. Shares,
        Error,
        new("task_lost_recovered", "ratio of lost tasks that run again",
            "This share of the tasks that a ratio has made LOST reports RUNNING again later.")
        {
            Whole = "lost tasks",
        },
        .. AgentShares,
    ];

    public static IReadOnlyList<RatioRow> All { get; } =
        [.. First, .. AgentTimes(), .. TaskSettings(), .. ResourceRows()];

    /// <summary>The row's name in the list.</summary>
    public string Name => SettingText.LabelOf(Key);

    /// <summary>The name of the state alone, for a ratio of tasks.</summary>
    public string ShortName { get; private init; } = "";

    /// <summary>What a ratio is a part of, unless it also hits services; empty for other rows.
    /// </summary>
    public string Whole { get; private init; } = "";

    /// <summary>The task state whose ratio this row shows; null for other rows.</summary>
    public TaskState? State { get; private init; }

    /// <summary>The row with the interval between this ratio's random draws; null for
    /// none.</summary>
    public RatioRow? Interval { get; private init; }

    /// <summary>The step by which an arrow key changes an amount.</summary>
    public int Step { get; private init; } = 1;

    public bool IsOfResources { get; } = EmulationSettings.Find(Key) is { IsOfResources: true };

    public bool IsShare => State is not null;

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

    private static RatioRow OfTaskEnd(string key, TaskState state)
    {
        var name = TaskStateText.WordOf(state);
        var jobs = state == TaskState.Dropped ? "launches" : "jobs";
        return new(
            key, $"ratio of tasks that get TASK_{name}",
            $"This share of the {jobs} gets TASK_{name}. So does this share of the running "
                + "services, at once and every "
                + $"{DurationText.Format(ServiceDraws.DefaultInterval)}.")
        {
            State = state,
            ShortName = name,
            Whole = "jobs",
        };
    }

    private static RatioRow OfAgentFailure(string verb, string key, string effect) => new(
        key, $"ratio of agents that {verb} in each interval",
        $"The share of the agents that {verb} in each interval. {effect}")
    {
        Interval = AgentInterval,
        Whole = "agents",
    };

    private static RatioRow[] AgentTimes() =>
    [
        AgentInterval,
        new("delay_agent_detected",
            "time until a failed agent is unreachable",
            "The master notices after this time that an agent has failed."),
        new("delay_agent_return", "time until a failed agent returns",
            "A failed agent that can return does so after this time."),
        new("delay_agent_registration",
            "time until agents register, at the next start",
            "At the mock's next start, the agents register only after this time."),
    ];

    private static RatioRow[] TaskSettings() =>
    [
        new("delay_task_staging", "time from a launch to STAGING",
            "A launched task is STAGING after this time."),
        new("delay_task_starting", "time from STAGING to STARTING",
            "A staging task is STARTING after this time."),
        new("delay_task_next_state",
            "time to RUNNING, and then to the end",
            "A starting task is RUNNING after this time. It then runs as long again, unless a "
                + "task rule says how long."),
        new("delay_task_lost_recovered",
            "time until a lost task runs again",
            "A lost task that recovers is RUNNING again after this time."),
        new("send_task_staging", "whether STAGING is sent as an update",
            "If this is on, frameworks get an update for STAGING. A real master sends none."),
        new("follow_capabilities",
            "whether a lack of PARTITION_AWARE means LOST",
            "If this is on, a framework without PARTITION_AWARE gets LOST in place of DROPPED, "
                + "GONE and UNREACHABLE from ratios, as from a real master."),
    ];

    private static RatioRow[] ResourceRows() =>
    [
        new("resources_lost",
            "ratio of free resources lost in each interval",
            "This share of the free resources vanishes in each interval, for a while.")
        {
            Interval = LossInterval,
            Whole = "free resources",
        },
        LossInterval,
        new("delay_resources_return", "time until resources are back",
            "Lost resources are offered again after this time."),
        new("competitors", "number of frameworks that compete for offers",
            "This many simulated frameworks compete with yours for offers."),
        new("competitor_cpus",
            "CPUs that each competitor wants; 0 for all",
            "Each competitor wants this many CPUs; with 0, all that it is offered."),
        new("competitor_mem", "MB that each competitor wants; 0 for all",
            "Each competitor wants this many MB; with 0, all that it is offered.")
        {
            Step = 128,
        },
    ];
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
                return "no task fails";
            }

            var largest = Values.OrderByDescending(share => share.Value)
                .Take(NamedMax)
                .Select(share => $"{share.Row.ShortName} {share.Value / RatioShares.Percent}%");
            return $"{string.Join(", ", largest)} and {count - NamedMax} more";
        }
    }
}
