namespace MesosMock.Observing.Timelines;

/// <summary>The timeline of a scenario, or of a running cluster. Times are simulated seconds since
/// its start.</summary>
/// <param name="Seconds">How long it ran.</param>
/// <param name="Lanes">The stream, the agents that were disturbed, and the tasks.</param>
/// <param name="Marks">The moments at which failures were injected and healed.</param>
/// <param name="Messages">The types of the framework's calls, and its OFFERS.</param>
/// <param name="IsIncomplete">Whether there was too much data to keep.</param>
internal sealed record Timeline(
    double Seconds,
    IReadOnlyList<Lane> Lanes,
    IReadOnlyList<Moment> Marks,
    IReadOnlyList<Moment> Messages,
    bool IsIncomplete)
{
    public const string Offers = "OFFERS";

    public static Timeline Empty { get; } = new(0, [], [], [], IsIncomplete: false);

    /// <summary>How many further tasks run without a lane, since nothing has happened to them.
    /// </summary>
    public int QuietTasks { get; init; }

    /// <summary>The last time for which a running cluster's timeline lacks lanes; null for none.
    /// </summary>
    public double? IncompleteUntil { get; init; }

    /// <summary>When faults have lost launches, which have no lanes; only a running cluster's
    /// timeline says so.</summary>
    public IReadOnlyList<double> LostLaunches { get; init; } = [];

    /// <summary>Whether calls were recorded. A running cluster has them in its journal.</summary>
    public bool HasMessages { get; init; } = true;

    /// <summary>The tasks that were launched after the first action.</summary>
    public IEnumerable<Lane> Launches =>
        Lanes.Where(lane => lane.IsLaunch && lane.Stretches[0].From >= FirstMark);

    /// <summary>The first injected failure in the timeline; null if there was none.</summary>
    public Moment? FirstFailure => Marks.FirstOrDefault(mark => !mark.GivesWork);

    /// <summary>The new tasks that were killed while an older task for the same work keeps
    /// running.</summary>
    public IEnumerable<Lane> WithdrawnCopies =>
        Lanes.Where(lane => lane.WasKilled && HasOlderCopy(lane));

    public bool HasSeveralStreams => Lanes.Count(lane => lane.Kind == LaneKind.Stream) > 1;

    private double FirstMark => Marks is [var first, ..] ? first.At : double.MaxValue;

    /// <summary>How many calls or events of a type there were after the scenario's first
    /// action.</summary>
    public int Count(string type) =>
        Messages.Count(call => call.At >= FirstMark && call.Text == type);

    /// <summary>Marks the lanes that show a framework's problem.</summary>
    public void MarkDamage(Problem problem)
    {
        var damaged = Lanes.Where(lane => ShowsProblem(lane, problem));
        if (problem.Damage == Damage.Lost)
        {
            // Only the newest task of each piece of work shows that the work is missing.
            damaged = damaged.GroupBy(lane => lane.Work).Select(work => work.Last());
        }

        foreach (var lane in damaged)
        {
            lane.Damage = problem.Damage;
        }
    }

    /// <summary>A copy of what lies within a window, with times from the window's start.</summary>
    public Timeline Crop(TimeWindow window)
    {
        var part = window with { To = Math.Min(window.To, Seconds) };
        var marks = Marks.Where(mark => part.Contains(mark.At))
            .Select(mark => mark with { At = mark.At - part.From });
        return this with
        {
            Seconds = part.Length,
            Lanes = [.. Lanes.Select(lane => Crop(lane, part)).Where(IsWorthShowing)],
            Marks = [.. marks],
            IsIncomplete = IncompleteUntil >= part.From,
        };
    }

    private bool ShowsProblem(Lane lane, Problem problem) => problem switch
    {
        { Damage: Damage.Dead } =>
            lane.Kind == LaneKind.Stream && (!HasSeveralStreams || lane.Name == problem.Framework),
        { Kind: ProblemKind.CallFlood } =>
            lane is { Kind: LaneKind.Stream, Stretches: [.., { Phase: Phase.Changing }] },
        _ when lane.Owner is not "" && lane.Owner != TimelineHistory.Clip(problem.Framework) =>
            false,
        _ => problem.Tasks.Contains(lane.Name) || problem.Tasks.Contains(lane.Work)
            || problem.Labels.Any(task => task.IsCalled(lane.Work)),
    };

    private static Lane Crop(Lane lane, TimeWindow part)
    {
        var first = Math.Max(0, lane.Stretches.FindLastIndex(one => one.From <= part.From));
        var stretches = lane.Stretches.Skip(first).Where(one => one.From <= part.To)
            .Select(one => one with { From = Math.Max(0, one.From - part.From) });
        return lane with { Stretches = [.. stretches] };
    }

    private static bool IsWorthShowing(Lane lane) => lane switch
    {
        { Stretches: [] or [{ Phase: Phase.Ended, From: 0 }] } => false,
        { Kind: LaneKind.Agent, Stretches: [{ Phase: Phase.Well }] } => false,
        _ => true,
    };

    private bool HasOlderCopy(Lane task) => Lanes.Any(other =>
        other is { Kind: LaneKind.Task, HasEnded: false }
        && other.Work == task.Work
        && other.Stretches[0].From < task.Stretches[0].From);
}

/// <summary>A row of the timeline: the states of one event stream, agent or task over
/// time.</summary>
/// <param name="Kind">Whether the lane is for a stream, an agent or a task.</param>
/// <param name="Name">The ID of the stream, agent or task.</param>
/// <param name="Work">The piece of work of a task; else empty.</param>
internal sealed record Lane(LaneKind Kind, string Name, string Work)
{
    /// <summary>The short id of a task's agent; else empty.</summary>
    public string Agent { get; init; } = "";

    /// <summary>A task's name; else empty.</summary>
    public string TaskName { get; init; } = "";

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    public bool TaskHasTwin { get; init; }

    /// <summary>The name of a task's framework, if a running cluster has several; else empty.
    /// </summary>
    public string Owner { get; init; } = "";

    /// <summary>What the rows of a picture call the piece of work.</summary>
    public string WorkTitle => Owner is "" ? Work : Owners.After(Work, Owner);

    public TaskLabel Label => new(Name, TaskName, TaskHasTwin);

    /// <summary>Whether this timeline row is for a task that did not exist at the start.</summary>
    public bool IsLaunch { get; init; }

    /// <summary>The periods that this timeline row spent in each state. Each lasts until the next
    /// begins.</summary>
    public List<Stretch> Stretches { get; init; } = [];

    /// <summary>Whether the task is meant to keep running; only a running cluster's timeline says
    /// so.</summary>
    public bool IsService { get; init; }

    /// <summary>When the task was launched, even if its oldest periods were dropped; only a running
    /// cluster's timeline says so.</summary>
    public double LaunchedAt { get; init; }

    public bool HasEnded { get; set; }

    /// <summary>The damage shown by the last state of this timeline row; null for none.</summary>
    public Damage? Damage { get; set; }

    /// <summary>Whether the master has ever given up on the task along with its agent.</summary>
    public bool WasLost { get; set; }

    /// <summary>Whether the framework ended the task with a KILL.</summary>
    public bool WasKilled { get; set; }

    /// <summary>Whether a KILL arrived before the task ended. The task may still have
    /// finished.</summary>
    public bool GotKillWhileLive { get; set; }
}

internal enum LaneKind
{
    Stream,
    Agent,
    Task,
}

/// <summary>A period that a task, agent or event stream spent in one state.</summary>
/// <param name="From">When the period began.</param>
/// <param name="Phase">What the state means.</param>
/// <param name="State">The state's name in Mesos.</param>
internal sealed record Stretch(double From, Phase Phase, string State);

internal enum Phase
{
    /// <summary>The timeline phase of a connected stream, a registered agent or a running
    /// task.</summary>
    Well,

    /// <summary>The timeline phase of a task that is starting or being killed.</summary>
    Changing,

    /// <summary>The timeline phase of something that is unreachable or out of service.</summary>
    Away,
    Ended,
}

/// <summary>An instantaneous event in a timeline.</summary>
internal sealed record Moment(double At, string Text)
{
    /// <summary>Whether the event is the command of <c>--work</c>, which breaks nothing.</summary>
    public bool GivesWork { get; init; }

    /// <summary>Whether a ratio, a rule or a fault has hit. Such marks give way to actions.
    /// </summary>
    public bool IsRepeated { get; init; }
}
