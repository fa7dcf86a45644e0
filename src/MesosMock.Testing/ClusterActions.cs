namespace MesosMock.Testing;

/// <summary>Adds and controls fault rules, which say what breaks, when, and how often.</summary>
public sealed class FaultActions
{
    // Separates a fault's own parameter from a parameter of the rule with the same name.
    private const string FaultParameterPrefix = "parameters.";

    private readonly ControlClient _control;

    internal FaultActions(ControlClient control) => _control = control;

    /// <summary>Adds a fault rule.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    /// <returns>The report; <see cref="ActionReport.FaultNumber"/> is the rule's number.</returns>
    public Task<ActionReport> AddAsync(
        FaultRule rule, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(rule);
        return _control.ActAsync(
            "fault add",
            new()
            {
                { "id", rule.Fault },
                { "target", rule.Target },
                { "mode", rule.Mode },
                { "probability", rule.Probability },
                { "skip", rule.Skip },
                { "max", rule.Max },
                { "cooldown", rule.Cooldown },
                { "at", rule.At },
                { "every", rule.Every },
                { "for", rule.Lasting },
                { "dry-run", rule.DryRun },
                { "armed", rule.IsArmed ? "true" : "false" },
                { FaultParameterPrefix, rule.Parameters },
            },
            cancellationToken);
    }

    /// <summary>Arms the fault rule: it can fire from now on.</summary>
    /// <param name="number">The rule's number.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ArmAsync(int number, CancellationToken cancellationToken = default) =>
        _control.ActAsync("fault arm", new() { { "n", number } }, cancellationToken);

    /// <summary>Fires the fault rule now, or at its next opportunity.</summary>
    /// <param name="number">The rule's number.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> FireAsync(
        int number, CancellationToken cancellationToken = default) =>
        _control.ActAsync("fault fire", new() { { "n", number } }, cancellationToken);

    /// <summary>Stops the fault rule from firing. Its past effects stay.</summary>
    /// <param name="number">The rule's number.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> DisarmAsync(
        int number, CancellationToken cancellationToken = default) =>
        _control.ActAsync("fault disarm", new() { { "n", number } }, cancellationToken);

    /// <summary>Undoes the effects of the fault rule as far as possible.</summary>
    /// <param name="number">The rule's number.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> HealAsync(
        int number, CancellationToken cancellationToken = default) =>
        _control.ActAsync("fault heal", new() { { "n", number } }, cancellationToken);

    /// <summary>Lists the fault rules in the text of the returned report.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<ActionReport> ListAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("fault list", cancellationToken);
}

/// <summary>A rule for a fault of the catalogue (docs/reference/catalogues/FAULTS.md).</summary>
/// <param name="Fault">ID of the fault, such as <c>update.duplicate</c>.</param>
public sealed record FaultRule(string Fault)
{
    /// <summary>Selector of the targets, such as <c>task(web-*)</c>.</summary>
    /// <value>Default null: everything that the fault applies to.</value>
    public string? Target { get; init; }

    /// <summary>How many of the selected targets the fault hits.</summary>
    /// <value><c>one</c>, <c>all</c>, a count, or a percentage. Default null: one.</value>
    public string? Mode { get; init; }

    /// <summary>Probability that the fault rule fires at an opportunity.</summary>
    /// <value>0 to 1. Default null: 1.</value>
    public double? Probability { get; init; }

    /// <summary>Number of opportunities that the fault rule skips before it may fire.</summary>
    /// <value>0 and above. Default null: 0.</value>
    public int? Skip { get; init; }

    /// <summary>Maximum number of times that the fault rule fires.</summary>
    /// <value>1 and above. Default null: no limit.</value>
    public int? Max { get; init; }

    /// <summary>Minimum time between two firings of the fault rule.</summary>
    /// <value>Default null: none.</value>
    public TimeSpan? Cooldown { get; init; }

    /// <summary>Simulated time from now until the fault rule fires.</summary>
    /// <value>Default null: no fixed time.</value>
    public TimeSpan? At { get; init; }

    /// <summary>Time between firings: a duration or a distribution.</summary>
    /// <value>For example <c>5s</c> or <c>exp(mean=10s)</c>. Default null: not periodic.</value>
    public string? Every { get; init; }

    /// <summary>Simulated time until the fault heals.</summary>
    /// <value>Default null: the fault does not heal by itself.</value>
    public TimeSpan? Lasting { get; init; }

    /// <summary>Whether firings are only recorded in the journal, without an effect.</summary>
    /// <value>Default false.</value>
    public bool DryRun { get; init; }

    /// <summary>Whether the fault rule is armed as soon as it is added.</summary>
    /// <value>Default true.</value>
    public bool IsArmed { get; init; } = true;

    /// <summary>Parameters of the fault.</summary>
    /// <value>Default none.</value>
    public IReadOnlyDictionary<string, string> Parameters { get; init; } =
        new Dictionary<string, string>();
}

/// <summary>Changes the ratios that say how often tasks and agents fail by themselves.</summary>
public sealed class RatioActions
{
    private readonly ControlClient _control;

    internal RatioActions(ControlClient control) => _control = control;

    /// <summary>Changes one ratio, starting with the next random draw.</summary>
    /// <param name="key">For example <c>task_failed</c>.</param>
    /// <param name="value">0 to 1.</param>
    /// <param name="lasting">Simulated time until the change ends; null: permanent.</param>
    /// <param name="then">Value after the change ends; null for the previous value.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SetAsync(
        string key,
        double value,
        TimeSpan? lasting = null,
        double? then = null,
        CancellationToken cancellationToken = default) =>
        SetAsync(new() { [key] = value }, lasting, then, cancellationToken);

    /// <summary>Changes several ratios together, starting with the next random draw.</summary>
    /// <param name="values">Values from 0 to 1 by key, such as <c>task_failed</c>.</param>
    /// <param name="lasting">Simulated time until the change ends; null: permanent.</param>
    /// <param name="then">Value of each ratio after the change ends; null for the previous
    /// value.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SetAsync(
        Dictionary<string, double> values,
        TimeSpan? lasting = null,
        double? then = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(values);
        var parameters = new ActionParameters { { "for", lasting }, { "then", then } };
        foreach (var (key, value) in values)
        {
            parameters.Add(key, value);
        }

        return _control.ActAsync("ratio set", parameters, cancellationToken);
    }

    /// <summary>Changes a ratio of tasks, which then hits the running services at another interval
    /// than every 10 s.</summary>
    /// <param name="key">The ratio, such as <c>task_failed</c>.</param>
    /// <param name="value">The share of the running services that ends each time, 0 to 1.</param>
    /// <param name="every">Simulated time between two rounds; the first is at once.</param>
    /// <param name="lasting">Simulated time until the change ends; null: permanent.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SetForServicesAsync(
        string key,
        double value,
        TimeSpan every,
        TimeSpan? lasting = null,
        CancellationToken cancellationToken = default) => _control.ActAsync(
            "ratio set",
            new ActionParameters { { key, value }, { "every", every }, { "for", lasting } },
            cancellationToken);

    /// <summary>Resets all ratios to their configured values.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ResetAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("ratio reset", cancellationToken);

    /// <summary>
    /// Saves the permanent ratios to the configuration file. A mock in a test has no such file.
    /// </summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SaveAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("ratio save", cancellationToken);
}

/// <summary>Changes what the mock expects of the framework, and how long tasks run.</summary>
public sealed class ExpectationActions
{
    private readonly ControlClient _control;

    internal ExpectationActions(ControlClient control) => _control = control;

    /// <summary>Changes one value at once, also for running tasks.</summary>
    /// <param name="key"><c>run_for</c>, or a key of the table <c>[framework]</c>, such as
    /// <c>apps.web.replicas</c>.</param>
    /// <param name="value">As in a configuration file, such as <c>10s</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SetAsync(
        string key, string value, CancellationToken cancellationToken = default) =>
        _control.ActAsync("expect set", new ActionParameters { { key, value } }, cancellationToken);

    /// <summary>
    /// Saves the changed values to the configuration file. A mock in a test has no such file.
    /// </summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SaveAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("expect save", cancellationToken);
}

/// <summary>Records the journal to a file on demand.</summary>
public sealed class RecordActions
{
    private readonly ControlClient _control;

    internal RecordActions(ControlClient control) => _control = control;

    /// <summary>Starts to write the journal to a new file on the mock's host.</summary>
    /// <param name="file">File name without a directory.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> StartAsync(
        string file, CancellationToken cancellationToken = default) =>
        _control.ActAsync("record start", new() { { "file", file } }, cancellationToken);

    /// <summary>Stops recording the journal and completes the file.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> StopAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("record stop", cancellationToken);
}

/// <summary>Controls simulated time, which drives everything except heartbeats and HTTP.</summary>
public sealed class TimeActions
{
    private readonly ControlClient _control;

    internal TimeActions(ControlClient control) => _control = control;

    /// <summary>Pauses simulated time.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> PauseAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("time pause", cancellationToken);

    /// <summary>Pauses simulated time, and the time limits of the linter and of verdicts.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> StopAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("time stop", cancellationToken);

    /// <summary>Resumes simulated time at its previous speed.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ResumeAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("time resume", cancellationToken);

    /// <summary>Advances simulated time. Everything due on the way happens in order.</summary>
    /// <param name="time">How far to advance.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> StepAsync(
        TimeSpan time, CancellationToken cancellationToken = default) =>
        _control.ActAsync("time step", new() { { "d", time } }, cancellationToken);

    /// <summary>Advances simulated time to the next due event.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> NextAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("time next", cancellationToken);

    /// <summary>Sets the speed of simulated time relative to real time.</summary>
    /// <param name="factor">Above 0.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SpeedAsync(
        double factor, CancellationToken cancellationToken = default) =>
        _control.ActAsync("time speed", new() { { "x", factor } }, cancellationToken);
}

/// <summary>
/// Sends, changes or drops the messages that <see cref="FrameworkSelection.HoldMessagesAsync"/>
/// holds. <see cref="MockState.Messages"/> lists them.
/// </summary>
public sealed class MessageActions
{
    private readonly ControlClient _control;

    internal MessageActions(ControlClient control) => _control = control;

    /// <summary>Sets a breakpoint, which stops simulated time and holds all calls and events at
    /// each hit.</summary>
    /// <param name="expression">A wait expression, such as <c>call(KILL)</c>.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> BreakAsync(
        string expression, CancellationToken cancellationToken = default) =>
        _control.ActAsync("break", new() { { "expr", expression } }, cancellationToken);

    /// <summary>Delivers the next call or event that waits at a breakpoint.</summary>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> StepAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("break step", cancellationToken);

    /// <summary>Removes a breakpoint. If time is stopped at that breakpoint, time
    /// resumes.</summary>
    /// <param name="number">The breakpoint's number; null for all.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> ClearBreakAsync(
        int? number = null, CancellationToken cancellationToken = default) =>
        _control.ActAsync("break clear", new() { { "n", number } }, cancellationToken);

    /// <summary>Lists the held calls and events in the text of the returned report.</summary>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<ActionReport> ListAsync(CancellationToken cancellationToken = default) =>
        _control.ActAsync("messages list", cancellationToken);

    /// <summary>Forwards a held call or event.</summary>
    /// <param name="number">The message's number.</param>
    /// <param name="json">Message to send instead; null for the original.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> SendAsync(
        int number, string? json = null, CancellationToken cancellationToken = default) =>
        _control.ActAsync(
            "messages send",
            new() { { "number", number }, { "json", json } },
            cancellationToken);

    /// <summary>Drops a held call or event.</summary>
    /// <param name="number">The message's number.</param>
    /// <param name="forGood">Whether the agent's retries of the message are dropped, too.</param>
    /// <param name="cancellationToken">Cancels the wait, not the action.</param>
    public Task<ActionReport> DropAsync(
        int number, bool forGood = false, CancellationToken cancellationToken = default) =>
        _control.ActAsync(
            "messages drop",
            new() { { "number", number }, { "for-good", forGood } },
            cancellationToken);
}
