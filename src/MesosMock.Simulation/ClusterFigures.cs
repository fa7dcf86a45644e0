using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation;

/// <summary>A snapshot of the mock's own monitoring metrics.</summary>
internal sealed record ClusterFigures
{
    /// <summary>The current simulated time.</summary>
    public required double UnixSeconds { get; init; }

    /// <summary>Simulated seconds per real second; 0 while time is paused.</summary>
    public required double Speed { get; init; }

    /// <summary>The number of scheduler calls since the start, by type.</summary>
    public required IReadOnlyList<KeyValuePair<CallType, long>> Calls { get; init; }

    /// <summary>The number of events sent to schedulers since the start, by type.</summary>
    public required IReadOnlyList<KeyValuePair<EventType, long>> Events { get; init; }

    /// <summary>
    /// Simulated time from the first sending of an update to its acknowledgement.
    /// </summary>
    public required LatencyFigures AcknowledgementLatency { get; init; }

    /// <summary>The number of active and unreachable tasks, by state.</summary>
    public required IReadOnlyList<KeyValuePair<TaskState, long>> Tasks { get; init; }

    /// <summary>The number of tasks that ended since the start, by terminal state.</summary>
    public required IReadOnlyList<KeyValuePair<TaskState, long>> TaskEnds { get; init; }

    /// <summary>The number of tasks launched since the start.</summary>
    public required long TasksLaunched { get; init; }

    /// <summary>The number of agents by their state in the master; state names are in lower
    /// case.</summary>
    public required IReadOnlyList<KeyValuePair<string, long>> Agents { get; init; }

    /// <summary>The number of frameworks with an open event stream.</summary>
    public required long FrameworksConnected { get; init; }

    /// <summary>The number of frameworks that the master knows and that have no open event
    /// stream.</summary>
    public required long FrameworksDisconnected { get; init; }

    /// <summary>The number of frameworks that ever subscribed.</summary>
    public required long FrameworksSeen { get; init; }

    /// <summary>The number of outstanding offers.</summary>
    public required long Offers { get; init; }

    /// <summary>How often faults fired; dry runs do not count.</summary>
    public required long FaultsFired { get; init; }

    /// <summary>How often each fault of the catalogue fired; dry runs do not count.</summary>
    public required IReadOnlyList<KeyValuePair<string, long>> FaultsFiredById { get; init; }

    /// <summary>The number of pending simulator timers.</summary>
    public required long Timers { get; init; }

    internal static ClusterFigures Of(Simulator simulator)
    {
        var connected = simulator.FrameworkTable.Known.Count(framework => framework.IsConnected);
        return new()
        {
            UnixSeconds = simulator.Now.UnixSeconds,
            Speed = simulator.Clock.IsPaused ? 0 : simulator.Clock.Speed,
            Calls = CountByType(simulator.Metrics.Calls, except: CallType.Unknown),
            Events = CountByType(simulator.Metrics.Events, except: EventType.Unknown),
            AcknowledgementLatency = simulator.Metrics.AcknowledgementLatency.Take(),
            Tasks = TasksOf(simulator),
            TaskEnds =
            [
                .. TaskStates.Terminal.Select(state => KeyValuePair.Create(
                    state, simulator.Metrics.TaskEnds.GetValueOrDefault(state))),
            ],
            TasksLaunched = simulator.Tasks.Ends.Launched,
            Agents = AgentsOf(simulator),
            FrameworksConnected = connected,
            FrameworksDisconnected = simulator.FrameworkTable.Known.Count - connected,
            FrameworksSeen = simulator.FrameworkTable.Seen,
            Offers = simulator.Offers.Count,
            FaultsFired = simulator.Faults.FiredTotal,
            FaultsFiredById =
            [
                .. FaultCatalogue.All.Select(fault => KeyValuePair.Create(
                    fault.Id, simulator.Faults.Fired.GetValueOrDefault(fault.Id))),
            ],
            Timers = simulator.Timers.Count,
        };
    }

    private static KeyValuePair<T, long>[] CountByType<T>(Func<T, long> count, T except)
        where T : struct, Enum =>
        [
            .. Enum.GetValues<T>()
                .Where(type => !EqualityComparer<T>.Default.Equals(type, except))
                .Select(type => KeyValuePair.Create(type, count(type))),
        ];

    private static KeyValuePair<TaskState, long>[] TasksOf(Simulator simulator)
    {
        var frameworks = simulator.FrameworkTable.Known;
        var counts = new List<KeyValuePair<TaskState, long>>();
        foreach (var state in TaskStates.Active.Where(state => state != TaskState.Unknown))
        {
            var count = frameworks.Sum(framework => (long)framework.TaskCounts.Tracked(state));
            counts.Add(KeyValuePair.Create(state, count));
        }

        var unreachable = frameworks.Sum(framework => (long)framework.TaskCounts.Unreachable);
        counts.Add(KeyValuePair.Create(TaskState.Unreachable, unreachable));
        return [.. counts];
    }

    private static KeyValuePair<string, long>[] AgentsOf(Simulator simulator)
    {
        var counts = Array.ConvertAll(
            Enum.GetValues<AgentStatus>(), simulator.Agents.Former.CountForgotten);
        foreach (var agent in simulator.AgentTable.All)
        {
            counts[(int)agent.Status]++;
        }

        return
        [
            .. Enum.GetValues<AgentStatus>().Select(status => KeyValuePair.Create(
                status.ToString().ToLowerInvariant(), (long)counts[(int)status])),
        ];
    }
}
