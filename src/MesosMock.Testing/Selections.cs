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
    /// <param name="down">Time until the agent re-registers; null for 5 s.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> RestartAsync(
        TimeSpan? down = null, CancellationToken cancellationToken = default) =>
        ActAsync("agents restart", new() { { "down", down } }, cancellationToken);

    /// <summary>
    /// Restarts the agent with a new ID on the same host; its tasks are lost, and its reservations
    /// and volumes stay.
    /// </summary>
    /// <param name="down">Time until the agent registers; null for 5 s.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> NewIdAsync(
        TimeSpan? down = null, CancellationToken cancellationToken = default) =>
        ActAsync("agents new-id", new() { { "down", down } }, cancellationToken);

    /// <summary>
    /// Restarts the agent with other settings. As in Mesos it keeps its ID, gets a new one, or
    /// refuses to start.
    /// </summary>
    /// <param name="changes">The changed settings, and how the agent restarts.</param>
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
    /// <param name="after">Simulated time until the machine goes down; null for 1 min.</param>
    /// <param name="lasting">Simulated time that the machine stays down; null for 1 min.</param>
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

    /// <summary>Changes the agent's revocable resources; tasks that no longer fit are
    /// preempted.</summary>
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
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> BlackHoleAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("agents black-hole", lasting, max, parameters, cancellationToken);

    /// <summary>Stops offering the agent's resources; outstanding offers stay.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> WithholdOffersAsync(CancellationToken cancellationToken = default) =>
        ActAsync("offers withhold", [], cancellationToken);

    /// <summary>Offers the agent's resources again after
    /// <see cref="WithholdOffersAsync"/>.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ReleaseOffersAsync(CancellationToken cancellationToken = default) =>
        ActAsync("offers release", [], cancellationToken);
}

/// <summary>How an agent restarts with other settings.</summary>
public sealed record AgentChanges
{
    /// <summary>New resources, such as <c>cpus:8</c>; resources that are not named stay
    /// unchanged.</summary>
    /// <value>Default null: no change.</value>
    public string? Resources { get; init; }

    /// <summary>All of the agent's attributes, such as <c>rack:r2;os:linux</c>.</summary>
    /// <value>Default null: no change.</value>
    public string? Attributes { get; init; }

    /// <summary>The agent's host name.</summary>
    /// <value>Default null: no change.</value>
    public string? Hostname { get; init; }

    /// <summary>Mesos flag <c>--reconfiguration_policy</c>: which changes keep the agent's
    /// ID.</summary>
    /// <value><c>equal</c> or <c>additive</c>. Default null: equal.</value>
    public string? Policy { get; init; }

    /// <summary>Whether the agent's host reboots, too, which ends its tasks.</summary>
    /// <value>Default false.</value>
    public bool Reboots { get; init; }

    /// <summary>Whether the agent forgets its ID, so that all changes are possible.</summary>
    /// <value>Default false.</value>
    public bool ForgetsId { get; init; }

    /// <summary>Time until the agent is back.</summary>
    /// <value>Default null: 5 s.</value>
    public TimeSpan? Down { get; init; }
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
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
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
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SilenceAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("frameworks silence", lasting, max, parameters, cancellationToken);

    /// <summary>Holds back the framework's events and calls, until
    /// <see cref="MockCluster.Messages"/> forwards them.</summary>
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
    /// <param name="after">Time until the offer is rescinded; null for at once.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ExpireAsync(
        TimeSpan? after = null, CancellationToken cancellationToken = default) =>
        ActAsync("offers expire", new() { { "after", after } }, cancellationToken);
}
