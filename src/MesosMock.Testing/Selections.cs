using System.ComponentModel;

namespace MesosMock.Testing;

/// <summary>
/// Selected targets. They are looked up when an action runs, not when they are selected.
/// </summary>
/// <typeparam name="TSelf">The kind of selection.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class Selection<TSelf>
    where TSelf : Selection<TSelf>
{
    private protected const string NoPrefix = "";

    private readonly ControlClient _control;

    private protected Selection(ControlClient control, string kind, string[] matches)
    {
        _control = control;
        var list = matches.Length == 0 ? "*" : string.Join(',', matches);
        Selector = $"{kind}({list})";
    }

    /// <summary>The selector in the action language, such as <c>agent(S1)</c>.</summary>
    public string Selector { get; }

    private protected string? Mode { get; private set; }

    /// <summary>Limits the selection to some targets, drawn at random from the seed.</summary>
    /// <param name="mode"><c>one</c>, a count <c>3</c>, a share <c>30%</c>, or <c>all</c>.</param>
    /// <returns>The smaller selection.</returns>
    public virtual TSelf Pick(string mode)
    {
        var picked = (TSelf)MemberwiseClone();
        picked.Mode = mode;
        return picked;
    }

    /// <inheritdoc/>
    public override string ToString() => Selector;

    private protected Task<ActionReport> ActAsync(
        string action, ActionParameters parameters, CancellationToken cancellationToken)
    {
        parameters.Add("mode", Mode);
        return _control.ActAsync(action, Selector, parameters, cancellationToken);
    }

    /// <summary>Runs an action that adds a fault rule.</summary>
    private protected Task<ActionReport> ArmAsync(
        string action,
        TimeSpan? lasting,
        int? max,
        Dictionary<string, string>? parameters,
        CancellationToken cancellationToken) =>
        ActAsync(
            action,
            new() { { "for", lasting }, { "max", max }, { NoPrefix, parameters } },
            cancellationToken);
}

/// <summary>Selected agents, and the actions on them.</summary>
public sealed class AgentSelection : Selection<AgentSelection>
{
    internal AgentSelection(ControlClient control, params string[] matches)
        : base(control, "agent", matches)
    {
    }

    /// <summary>Kills the agent process; it never returns by itself.</summary>
    /// <param name="detect">
    /// Time until the master marks the agent unreachable; null for the configured time.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> KillAsync(
        TimeSpan? detect = null, CancellationToken cancellationToken = default) =>
        ActAsync("agents kill", new() { { "detect", detect } }, cancellationToken);

    /// <summary>
    /// Partitions the agent: its messages are lost until it returns with its tasks.
    /// </summary>
    /// <param name="detect">
    /// Time until the master marks the agent unreachable; null for the configured time.
    /// </param>
    /// <param name="returnAfter">Time until the partition ends: null for 60 s,
    /// <see cref="Timeout.InfiniteTimeSpan"/> for never.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> PartitionAsync(
        TimeSpan? detect = null,
        TimeSpan? returnAfter = null,
        CancellationToken cancellationToken = default) =>
        ActAsync(
            "agents partition",
            new() { { "detect", detect }, { "return-after", returnAfter } },
            cancellationToken);

    /// <summary>Restarts the agent process before the master marks it unreachable.</summary>
    /// <param name="down">Time until it re-registers; null for 5 s.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> RestartAsync(
        TimeSpan? down = null, CancellationToken cancellationToken = default) =>
        ActAsync("agents restart", new() { { "down", down } }, cancellationToken);

    /// <summary>
    /// Restarts the agent with a new ID on the same host; its tasks are lost, and its reservations
    /// and volumes stay.
    /// </summary>
    /// <param name="down">Time until it registers; null for 5 s.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> NewIdAsync(
        TimeSpan? down = null, CancellationToken cancellationToken = default) =>
        ActAsync("agents new-id", new() { { "down", down } }, cancellationToken);

    /// <summary>
    /// Restarts the agent with other settings. As in Mesos it keeps its ID, gets a new one, or
    /// refuses to start.
    /// </summary>
    /// <param name="changes">What changes, and how it restarts.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ReconfigureAsync(
        AgentChanges changes, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(changes);
        return ActAsync(
            "agents reconfigure",
            new()
            {
                { "resources", changes.Resources },
                { "attributes", changes.Attributes },
                { "hostname", changes.Hostname },
                { "policy", changes.Policy },
                { "reboot", changes.Reboots },
                { "new-id", changes.ForgetsId },
                { "down", changes.Down },
            },
            cancellationToken);
    }

    /// <summary>Same as the operator call MARK_AGENT_GONE.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> GoneAsync(CancellationToken cancellationToken = default) =>
        ActAsync("agents gone", [], cancellationToken);

    /// <summary>Same as the operator call DRAIN_AGENT.</summary>
    /// <param name="grace">Upper limit for the tasks' kill grace period; null for none.</param>
    /// <param name="markGone">Whether the agent is marked gone after the drain.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> DrainAsync(
        TimeSpan? grace = null,
        bool markGone = false,
        CancellationToken cancellationToken = default) =>
        ActAsync(
            "agents drain",
            new() { { "grace", grace }, { "mark-gone", markGone } },
            cancellationToken);

    /// <summary>Schedules maintenance, and takes the machine down and up on time.</summary>
    /// <param name="after">Simulated time until it goes down; null for 1 min.</param>
    /// <param name="lasting">Simulated time that it stays down; null for 1 min.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> MaintenanceAsync(
        TimeSpan? after = null,
        TimeSpan? lasting = null,
        CancellationToken cancellationToken = default) =>
        ActAsync(
            "agents maintenance", new() { { "in", after }, { "for", lasting } }, cancellationToken);

    /// <summary>Same as the operator call DEACTIVATE_AGENT.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> DeactivateAsync(CancellationToken cancellationToken = default) =>
        ActAsync("agents deactivate", [], cancellationToken);

    /// <summary>Same as the operator call REACTIVATE_AGENT.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ReactivateAsync(CancellationToken cancellationToken = default) =>
        ActAsync("agents reactivate", [], cancellationToken);

    /// <summary>
    /// Gives the agent other revocable resources; tasks that no longer fit in are preempted.
    /// </summary>
    /// <param name="revocable">Such as <c>cpus:2;mem:1024</c>, or <c>none</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> OversubscribeAsync(
        string revocable, CancellationToken cancellationToken = default) =>
        ActAsync("agents oversubscribe", new() { { "revocable", revocable } }, cancellationToken);

    /// <summary>Shuts the agent down cleanly: it unregisters.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> RemoveAsync(CancellationToken cancellationToken = default) =>
        ActAsync("agents remove", [], cancellationToken);

    /// <summary>Ends every outage of the agent: it re-registers with its tasks.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> HealAsync(CancellationToken cancellationToken = default) =>
        ActAsync("agents heal", [], cancellationToken);

    /// <summary>Makes every launch on the agent fail at once.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> BlackHoleAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("agents black-hole", lasting, max, parameters, cancellationToken);

    /// <summary>Stops offers of the agent; outstanding offers stay.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> WithholdOffersAsync(CancellationToken cancellationToken = default) =>
        ActAsync("offers withhold", [], cancellationToken);

    /// <summary>Resumes offers of the agent after <see cref="WithholdOffersAsync"/>.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ReleaseOffersAsync(CancellationToken cancellationToken = default) =>
        ActAsync("offers release", [], cancellationToken);
}

/// <summary>How an agent restarts with other settings.</summary>
public sealed record AgentChanges
{
    /// <summary>Other resources, such as <c>cpus:8</c>; those that are not named stay.</summary>
    /// <value>Default null: no change.</value>
    public string? Resources { get; init; }

    /// <summary>All its attributes, such as <c>rack:r2;os:linux</c>.</summary>
    /// <value>Default null: no change.</value>
    public string? Attributes { get; init; }

    /// <summary>Its host name.</summary>
    /// <value>Default null: no change.</value>
    public string? Hostname { get; init; }

    /// <summary>Mesos flag <c>--reconfiguration_policy</c>: which changes keep its ID.</summary>
    /// <value><c>equal</c> or <c>additive</c>. Default null: equal.</value>
    public string? Policy { get; init; }

    /// <summary>Whether its host restarts, too, which ends its tasks.</summary>
    /// <value>Default false.</value>
    public bool Reboots { get; init; }

    /// <summary>Whether it forgets its ID, so that all changes are possible.</summary>
    /// <value>Default false.</value>
    public bool ForgetsId { get; init; }

    /// <summary>Time until it is back.</summary>
    /// <value>Default null: 5 s.</value>
    public TimeSpan? Down { get; init; }
}

/// <summary>Selected tasks, and the actions on them.</summary>
public sealed class TaskSelection : Selection<TaskSelection>
{
    private readonly Expectations _expectations;

    internal TaskSelection(
        ControlClient control, Expectations expectations, params string[] matches)
        : base(control, "task", matches) => _expectations = expectations;

    /// <summary>
    /// Sends a status update with the given state; a terminal state ends the task.
    /// </summary>
    /// <param name="state">The state.</param>
    /// <param name="reason">
    /// Reason, such as <c>REASON_EXECUTOR_TERMINATED</c>; null for the usual one.
    /// </param>
    /// <param name="message">Message of the update; null for the usual one.</param>
    /// <param name="illegal">Whether to include completed tasks, against the protocol.</param>
    /// <param name="rate">Updates per second; null for all at once.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ForceAsync(
        TaskState state,
        string? reason = null,
        string? message = null,
        bool illegal = false,
        double? rate = null,
        CancellationToken cancellationToken = default) =>
        ActAsync(
            "tasks force",
            new()
            {
                { "state", EnumNames<TaskState>.Name(state) },
                { "reason", reason },
                { "message", message },
                { "illegal", illegal },
                { "rate", rate },
            },
            cancellationToken);

    /// <summary>Kills the task, like a KILL call of its framework.</summary>
    /// <param name="grace">Kill grace period; null for the task's own.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> KillAsync(
        TimeSpan? grace = null, CancellationToken cancellationToken = default) =>
        ActAsync("tasks kill", new() { { "grace", grace } }, cancellationToken);

    /// <summary>
    /// Lets the task's executor send a MESSAGE event to its framework. Only executors of the
    /// framework's own do that.
    /// </summary>
    /// <param name="text">The data, sent in UTF-8; not empty.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> MessageAsync(
        string text, CancellationToken cancellationToken = default) =>
        ActAsync("tasks message", new() { { "text", text } }, cancellationToken);

    /// <summary>Sends SIGKILL to the task's process, or to that of its custom executor.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> CrashAsync(CancellationToken cancellationToken = default) =>
        ActAsync("tasks crash", [], cancellationToken);

    /// <summary>Makes a simulated task, or its custom executor, exit with a status.</summary>
    /// <param name="exitStatus">1 to 255.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ExitAsync(
        int exitStatus, CancellationToken cancellationToken = default) =>
        ActAsync("tasks crash", new() { { "exit-status", exitStatus } }, cancellationToken);

    /// <summary>Fails the <c>check</c> of a simulated task, which keeps running.</summary>
    /// <param name="lasting">Simulated time until it passes again; null for never.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> UnreadyAsync(
        TimeSpan? lasting = null, CancellationToken cancellationToken = default) =>
        ActAsync("tasks unready", new() { { "for", lasting } }, cancellationToken);

    /// <summary>Lets the failing <c>check</c> of a simulated task pass.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ReadyAsync(CancellationToken cancellationToken = default) =>
        ActAsync("tasks ready", [], cancellationToken);

    /// <summary>Sends SIGSTOP to the processes of a real task, or of its executor.</summary>
    /// <param name="lasting">Simulated time until they are resumed; null for never.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> PauseAsync(
        TimeSpan? lasting = null, CancellationToken cancellationToken = default) =>
        ActAsync("tasks pause", new() { { "for", lasting } }, cancellationToken);

    /// <summary>Sends SIGCONT to paused processes.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ResumeAsync(CancellationToken cancellationToken = default) =>
        ActAsync("tasks resume", [], cancellationToken);

    /// <summary>Ends the stream of the task's real custom executor.</summary>
    /// <param name="error">The text of an ERROR that is sent first; null for none.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> DisconnectAsync(
        string? error = null, CancellationToken cancellationToken = default) =>
        ActAsync("tasks disconnect", new() { { "error", error } }, cancellationToken);

    /// <summary>Sends status updates more than once.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> DuplicateAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("tasks duplicate", lasting, max, parameters, cancellationToken);

    /// <summary>Keeps the task in TASK_STAGING.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> StickAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("tasks stick", lasting, max, parameters, cancellationToken);

    /// <summary>Loses the next launch, KILL or update on the network.</summary>
    /// <param name="next"><c>launch</c>, <c>kill</c> or <c>update</c>; null for a launch.</param>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for one.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> DropAsync(
        string? next = null,
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ActAsync(
            "tasks drop",
            new()
            {
                { "next", next },
                { "for", lasting },
                { "max", max },
                { NoPrefix, parameters },
            },
            cancellationToken);

    /// <summary>Loses KILL calls on the network.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> IgnoreKillAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("tasks ignore-kill", lasting, max, parameters, cancellationToken);

    /// <summary>Delays status updates until later ones have passed.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> HoldAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("tasks hold", lasting, max, parameters, cancellationToken);

    /// <summary>Makes the task fail soon after it runs.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> CrashLoopAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("tasks crash-loop", lasting, max, parameters, cancellationToken);

    /// <summary>Switches the task's health back and forth.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> FlapHealthAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("tasks flap-health", lasting, max, parameters, cancellationToken);

    /// <summary>Expects that enough selected tasks are in a state at the same time.</summary>
    /// <param name="state">The state.</param>
    /// <param name="count">Minimum number of tasks.</param>
    /// <param name="within">Timeout in real time; null for the cluster's default.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>Number of the newest journal entry when they were.</returns>
    /// <exception cref="ExpectationException">They were not in time.</exception>
    /// <exception cref="InvalidOperationException">
    /// The selection comes from <see cref="Selection{TSelf}.Pick"/>, which works for actions only.
    /// </exception>
    public Task<long> ExpectAsync(
        TaskState state,
        int count = 1,
        TimeSpan? within = null,
        CancellationToken cancellationToken = default)
    {
        if (Mode is not null)
        {
            throw new InvalidOperationException(
                $"Pick(\"{Mode}\") works for actions only; expect a state of {Selector}");
        }

        // The state goes before the selector's closing parenthesis.
        var withState = $"{Selector[..^1]},state={EnumNames<TaskState>.Name(state)})";
        return _expectations.HoldsAsync(
            $"count({withState}) >= {count}", within, after: null, cancellationToken);
    }
}

/// <summary>Selected frameworks, and the actions on them.</summary>
public sealed class FrameworkSelection : Selection<FrameworkSelection>
{
    internal FrameworkSelection(ControlClient control, params string[] matches)
        : base(control, "framework", matches)
    {
    }

    /// <summary>Ends the event stream cleanly; the failover timeout starts.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> DisconnectAsync(CancellationToken cancellationToken = default) =>
        ActAsync("frameworks disconnect", [], cancellationToken);

    /// <summary>Resets the connection of the event stream.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ResetAsync(CancellationToken cancellationToken = default) =>
        ActAsync("frameworks reset", [], cancellationToken);

    /// <summary>Stops offers to the framework; outstanding offers stay.</summary>
    /// <param name="lasting">Time until offers resume; null for never.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> NoOffersAsync(
        TimeSpan? lasting = null, CancellationToken cancellationToken = default) =>
        ActAsync("frameworks no-offers", new() { { "for", lasting } }, cancellationToken);

    /// <summary>Sends an ERROR event and ends the stream.</summary>
    /// <param name="text">Message of the event.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ErrorAsync(
        string text, CancellationToken cancellationToken = default) =>
        ActAsync("frameworks error", new() { { "text", text } }, cancellationToken);

    /// <summary>Expires the failover timeout at once: the framework is removed.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ExpireAsync(CancellationToken cancellationToken = default) =>
        ActAsync("frameworks expire", [], cancellationToken);

    /// <summary>Same as the operator call TEARDOWN.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> RemoveAsync(CancellationToken cancellationToken = default) =>
        ActAsync("frameworks remove", [], cancellationToken);

    /// <summary>Ends everything that blocks offers, events or bytes to the framework.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> HealAsync(CancellationToken cancellationToken = default) =>
        ActAsync("frameworks heal", [], cancellationToken);

    /// <summary>Slows the event stream down.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ThrottleAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("frameworks throttle", lasting, max, parameters, cancellationToken);

    /// <summary>Keeps the event stream open, but sends nothing more.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see docs/FAULTS.md.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SilenceAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("frameworks silence", lasting, max, parameters, cancellationToken);

    /// <summary>
    /// Holds events for the framework and its calls, until <see cref="MockCluster.Messages"/> sends
    /// them on.
    /// </summary>
    /// <param name="type">Types to hold, such as <c>UPDATE,KILL</c>; null for all.</param>
    /// <param name="task">Only about these tasks, such as <c>web-*</c>; null for any.</param>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of held messages; null for no limit.</param>
    /// <param name="parameters">Other parameters of <c>fault add</c>, such as <c>skip</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> HoldMessagesAsync(
        string? type = null,
        string? task = null,
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ActAsync(
            "messages hold",
            new()
            {
                { "type", type },
                { "task", task },
                { "for", lasting },
                { "max", max },
                { NoPrefix, parameters },
            },
            cancellationToken);
}

/// <summary>Selected outstanding offers, and the actions on them.</summary>
public sealed class OfferSelection : Selection<OfferSelection>
{
    internal OfferSelection(ControlClient control, params string[] matches)
        : base(control, "offer", matches)
    {
    }

    /// <summary>Rescinds the offer.</summary>
    /// <param name="silent">Whether the framework gets no RESCIND event.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> RescindAsync(
        bool silent = false, CancellationToken cancellationToken = default) =>
        ActAsync("offers rescind", new() { { "silent", silent } }, cancellationToken);

    /// <summary>Rescinds the offer later, unless the framework uses it first.</summary>
    /// <param name="after">Time until then; null for at once.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ExpireAsync(
        TimeSpan? after = null, CancellationToken cancellationToken = default) =>
        ActAsync("offers expire", new() { { "after", after } }, cancellationToken);
}
