namespace MesosMock.Scenarios.Running;

/// <summary>What happened in a scenario. Times are seconds of the cluster since it began.</summary>
/// <param name="Seconds">How long it ran.</param>
/// <param name="Lanes">The stream, the agents that were disturbed, and the tasks.</param>
/// <param name="Marks">What was broken and healed.</param>
/// <param name="Messages">The types of the framework's calls, and its OFFERS.</param>
/// <param name="IsIncomplete">Whether there was too much to keep.</param>
internal sealed record Timeline(
    double Seconds,
    IReadOnlyList<Lane> Lanes,
    IReadOnlyList<Moment> Marks,
    IReadOnlyList<Moment> Messages,
    bool IsIncomplete)
{
    public const string Offers = "OFFERS";

    public static Timeline Empty { get; } = new(0, [], [], [], IsIncomplete: false);

    /// <summary>The tasks that were launched after the first action.</summary>
    public IEnumerable<Lane> Launches =>
        Lanes.Where(lane => lane.IsLaunch && lane.Stretches[0].From >= FirstMark);

    /// <summary>Null if nothing was broken.</summary>
    public Moment? FirstFailure => Marks.FirstOrDefault(mark => !mark.GivesWork);

    /// <summary>The new tasks that were killed, while an older one for their work runs on.
    /// </summary>
    public IEnumerable<Lane> WithdrawnCopies =>
        Lanes.Where(lane => lane.WasKilled && HasOlderCopy(lane));

    private double FirstMark => Marks is [var first, ..] ? first.At : double.MaxValue;

    /// <summary>How many messages of a type there were after the first action.</summary>
    public int Count(string type) =>
        Messages.Count(call => call.At >= FirstMark && call.Text == type);

    private bool HasOlderCopy(Lane task) => Lanes.Any(other =>
        other is { Kind: LaneKind.Task, HasEnded: false }
        && other.Work == task.Work
        && other.Stretches[0].From < task.Stretches[0].From);
}

/// <summary>The states of one stream, agent or task.</summary>
/// <param name="Kind">Which of them.</param>
/// <param name="Name">Its id.</param>
/// <param name="Work">The piece of work of a task; else empty.</param>
internal sealed record Lane(LaneKind Kind, string Name, string Work)
{
    /// <summary>The short id of a task's agent; else empty.</summary>
    public string Agent { get; init; } = "";

    /// <summary>Whether it is a task that was not there at the start.</summary>
    public bool IsLaunch { get; init; }

    /// <summary>Each lasts until the next one.</summary>
    public List<Stretch> Stretches { get; } = [];

    public bool HasEnded { get; set; }

    /// <summary>The damage that its last stretch shows; null for none.</summary>
    public Damage? Damage { get; set; }

    /// <summary>Whether the master has ever given a task up with its agent.</summary>
    public bool WasLost { get; set; }

    /// <summary>Whether its framework has ended a task by a KILL.</summary>
    public bool WasKilled { get; set; }

    /// <summary>Whether a KILL came before a task's end. It may still have finished.</summary>
    public bool GotKillWhileLive { get; set; }
}

internal enum LaneKind
{
    Stream,
    Agent,
    Task,
}

/// <summary>A time in one state.</summary>
/// <param name="From">When it began.</param>
/// <param name="Phase">What the state means.</param>
/// <param name="State">The state in Mesos's word.</param>
internal sealed record Stretch(double From, Phase Phase, string State);

internal enum Phase
{
    /// <summary>Connected, registered or running.</summary>
    Well,

    /// <summary>Starting, or being killed.</summary>
    Changing,

    /// <summary>Out of reach, or out of service.</summary>
    Away,
    Ended,
}

/// <summary>Something that took no time.</summary>
internal sealed record Moment(double At, string Text)
{
    /// <summary>Whether it is the command of <c>--work</c>, which breaks nothing.</summary>
    public bool GivesWork { get; init; }
}
