using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Supervision;

/// <summary>A start of the framework that has failed, or takes long.</summary>
/// <param name="ExitCode">Null while the process runs.</param>
/// <param name="Output">The last output lines since the start, safe for a terminal.</param>
internal sealed partial record StartTrouble(int? ExitCode, IReadOnlyList<string> Output)
{
    /// <summary>The configuration with which no custom executor sends TASK_STARTING.</summary>
    public const string RuleWithoutStarting =
        """executor_rule = [{ match = "all", send_starting = false }]""";

    private const string SentStarting = "the simulated executor sent TASK_STARTING. If yours never "
        + $"does, begin the file of --config with: {RuleWithoutStarting}";

    /// <summary>The user is told after this time without a subscription. Nothing fails
    /// then.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private static readonly string[] AddressPlaceholders =
        ["{url}", "{address}", "{port}", "{masters}", "{zk}"];

    /// <summary>The likely cause with its remedy; null if only the output can tell.</summary>
    public string? LikelyCause { get; init; }

    /// <inheritdoc cref="SchedulerView.IsCauseRefusal"/>
    public bool IsCauseRefusal { get; init; }

    /// <summary>Whether the process has failed. After exit code 0, a launcher may have left the
    /// framework running.</summary>
    public bool HasCrashed => ExitCode is not (null or 0);

    public string Text => ExitCode is { } code
        ? $"exited with code {code} at its start"
        : $"has not subscribed after {Patience.TotalSeconds} s";

    /// <returns>Null if the start is no trouble so far.</returns>
    public static StartTrouble? Find(FrameworkPlan plan, StartFacts facts)
    {
        var trouble = new StartTrouble(facts.ExitCode, facts.Output);
        if (!trouble.HasCrashed && (facts.HasSubscribed || facts.Waited < Patience))
        {
            return null;
        }

        if (facts.Output.Any(PortInUse().IsMatch))
        {
            return trouble with { LikelyCause = DescribePortInUse(plan) };
        }

        if (facts.HasSubscribed)
        {
            return facts.MayCrashAtStarting ? trouble with { LikelyCause = SentStarting } : null;
        }

        var cause = FindProgramProblem(plan, facts);
        if (cause is null && facts.Refusal is { } refusal)
        {
            return trouble with { LikelyCause = refusal, IsCauseRefusal = true };
        }

        if (cause is null && (facts.MayBeHeldUp || plan.History.HasSubscribed))
        {
            // The command is known to work, or the test has broken the cluster on purpose.
            return trouble.HasCrashed ? trouble : null;
        }

        return trouble with { LikelyCause = cause ?? GuessWithProxy(plan, facts) };
    }

    private static string DescribePortInUse(FrameworkPlan plan) =>
        plan.Passes(FreePorts.Placeholder)
            ? "its port is in use; it may have a second port, or restart without SO_REUSEADDR"
            : "its port is in use; give it a free one, as in --env 'PORT={free_port}'";

    private static string? FindProgramProblem(FrameworkPlan plan, StartFacts facts)
    {
        if (facts.ExitCode is not { } code || !ShellCommands.IsNotStarted(code))
        {
            return null;
        }

        return ProgramCheck.FindProblem(plan.Command!, plan.Flags.Folder) // it has been started
            ?? "a program or a library that it needs is missing, or is not executable";
    }

    private static string? GuessWithProxy(FrameworkPlan plan, StartFacts facts)
    {
        var guess = Guess(plan, facts);

        // The framework's language is unknown, so a warning for .NET must not hide the guess.
        return facts.Diversion is { IsOnlyForDotnet: true } warning && guess is not null
            ? $"{guess}. Or {warning.Text}"
            : facts.Diversion?.Text ?? guess;
    }

    private static string? Guess(FrameworkPlan plan, StartFacts facts)
    {
        if (!AddressPlaceholders.Any(plan.Passes))
        {
            var advice = "the command and --env have no placeholder for the master's address; use "
                + "{url} or {address}, or read MESOSMOCK_URL";
            return Array.Find(AddressPlaceholders, plan.HasAsShellVariable) is { } placeholder
                ? $"{advice}. With its $, ${placeholder} is no placeholder"
                : advice;
        }

        return facts.ExitCode is null
            ? "it starts slowly, looks for the master elsewhere, or does not use the v1 HTTP API"
            : null;
    }

    // Matches EADDRINUSE as libc, Windows, Node, Rust and Spring Boot report it.
    [GeneratedRegex(
        "address (already )?in use|only one usage of each socket address|E?AddrInUse"
        + @"|port \d+ (is|was) already in use",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex PortInUse();
}

/// <summary>What is known about the latest start of the framework on one mock.</summary>
/// <param name="ExitCode">Null while the process runs.</param>
/// <param name="Waited">The time since the start, without the waits for a processor.</param>
/// <param name="Output">The last output lines since the start.</param>
internal sealed record StartFacts(int? ExitCode, TimeSpan Waited, IReadOnlyList<string> Output)
{
    /// <summary>Whether a framework has ever subscribed to this mock.</summary>
    public bool HasSubscribed { get; init; }

    /// <summary>Whether an action before the start may keep the framework from
    /// subscribing.</summary>
    public bool MayBeHeldUp { get; init; }

    /// <inheritdoc cref="SchedulerWatch.MayCrashAtStarting"/>
    public bool MayCrashAtStarting { get; init; }

    /// <summary>Why the mock has last refused a client; null if it has refused none.</summary>
    public string? Refusal { get; init; }

    /// <summary>Names the proxy variable that the user's own <c>no_proxy</c> leaves in force; null
    /// for none.</summary>
    public ProxyWarning? Diversion { get; init; }
}

/// <summary>What all mocks of a run know about the framework's starts. Thread-safe.</summary>
internal sealed class StartHistory
{
    private readonly HashSet<(int?, string?)> _told = [];
    private volatile bool _hasSubscribed;

    /// <summary>Whether the framework has subscribed to any mock.</summary>
    public bool HasSubscribed => _hasSubscribed;

    public void NoteSubscription() => _hasSubscribed = true;

    /// <returns>Whether the trouble is the first of its kind.</returns>
    public bool TryAdd(StartTrouble trouble)
    {
        lock (_told)
        {
            return _told.Add((trouble.ExitCode, trouble.LikelyCause));
        }
    }
}
