namespace MesosMock.Testing;

/// <summary>Selected tasks, and the actions on them.</summary>
public sealed class TaskSelection : Selection<TaskSelection>
{
    private readonly ClusterWaits _expectations;

    internal TaskSelection(
        ControlClient control, ClusterWaits expectations, params string[] matches)
        : base(control, "task", matches) => _expectations = expectations;

    /// <summary>
    /// Sends a status update with the given state; a terminal state ends the task. As from Mesos, a
    /// framework without PARTITION_AWARE gets TASK_LOST in place of a state of that capability.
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

    /// <summary>Sends a status update with the given state later, but before a job's own end.
    /// </summary>
    /// <param name="after">The delay, in simulated time.</param>
    /// <param name="state">The state.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ForceAfterAsync(
        TimeSpan after, TaskState state, CancellationToken cancellationToken = default) =>
        ActAsync(
            "tasks force",
            new() { { "state", EnumNames<TaskState>.Name(state) }, { "after", after } },
            cancellationToken);

    /// <summary>Sends the given state even to a framework that lacks its capability, which Mesos
    /// never does. If that framework does not recover, the verdict is unclear.</summary>
    /// <param name="state">The state.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ForceIgnoringCapabilitiesAsync(
        TaskState state, CancellationToken cancellationToken = default) =>
        ActAsync(
            "tasks force",
            new()
            {
                { "state", EnumNames<TaskState>.Name(state) },
                { "follow-capabilities", "false" },
            },
            cancellationToken);

    /// <summary>Kills the task, like a KILL call of its framework.</summary>
    /// <param name="grace">Kill grace period; null for the task's own.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> KillAsync(
        TimeSpan? grace = null, CancellationToken cancellationToken = default) =>
        ActAsync("tasks kill", new() { { "grace", grace } }, cancellationToken);

    /// <summary>Makes the task's executor send a MESSAGE event to its framework. Only custom
    /// executors do that.</summary>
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
    /// <param name="lasting">Simulated time until the check passes again; null for never.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> UnreadyAsync(
        TimeSpan? lasting = null, CancellationToken cancellationToken = default) =>
        ActAsync("tasks unready", new() { { "for", lasting } }, cancellationToken);

    /// <summary>Lets the failing <c>check</c> of a simulated task pass.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ReadyAsync(CancellationToken cancellationToken = default) =>
        ActAsync("tasks ready", [], cancellationToken);

    /// <summary>Fails the task's health checks until it is healed, or killed for that.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> UnhealthyAsync(CancellationToken cancellationToken = default) =>
        ActAsync("tasks unhealthy", [], cancellationToken);

    /// <summary>Heals a task that <see cref="UnhealthyAsync"/> has hit.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> HealthyAsync(CancellationToken cancellationToken = default) =>
        ActAsync("tasks healthy", [], cancellationToken);

    /// <summary>Sends SIGSTOP to the processes of a real task, or of its executor.</summary>
    /// <param name="lasting">Simulated time until the processes are resumed; null for
    /// never.</param>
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
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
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
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> StickAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("tasks stick", lasting, max, parameters, cancellationToken);

    /// <summary>Keeps the task in TASK_STAGING, and then fails it as if the image pull were too
    /// slow.</summary>
    /// <param name="timeout">Simulated time until the executor's registration times out.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> TimeOutAsync(
        TimeSpan timeout, CancellationToken cancellationToken = default) =>
        ActAsync("tasks stick", new() { { "timeout", timeout } }, cancellationToken);

    /// <summary>Drops the next launch, KILL or update, as if the network had lost it.</summary>
    /// <param name="next"><c>launch</c>, <c>kill</c> or <c>update</c>; null for a launch.</param>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for one.</param>
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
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

    /// <summary>Drops KILL calls, as if the network had lost them.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> IgnoreKillAsync(
        TimeSpan? lasting = null,
        int? max = null,
        Dictionary<string, string>? parameters = null,
        CancellationToken cancellationToken = default) =>
        ArmAsync("tasks ignore-kill", lasting, max, parameters, cancellationToken);

    /// <summary>Delays status updates so that later ones overtake them.</summary>
    /// <param name="lasting">Simulated time until the fault heals; null for never.</param>
    /// <param name="max">Maximum number of firings; null for no limit.</param>
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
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
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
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
    /// <param name="parameters">Parameters of the fault, see <c>mesosmock help faults</c>.</param>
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
    /// <returns>Number of the newest journal entry when the tasks were in the state.</returns>
    /// <exception cref="ExpectationException">The tasks did not reach the state in
    /// time.</exception>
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
