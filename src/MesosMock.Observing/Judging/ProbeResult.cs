namespace MesosMock.Observing.Judging;

/// <summary>The result of the latest execution of the <c>--probe</c> command. Executions never
/// overlap.</summary>
/// <param name="Number">Counts the runs that have ended, from 1.</param>
/// <param name="State">How the run has ended.</param>
internal sealed record ProbeResult(long Number, ProbeState State)
{
    /// <summary>The timeout after which the <c>--probe</c> command is killed.</summary>
    public static readonly TimeSpan TimeMax = TimeSpan.FromSeconds(10);

    /// <summary>The result while the health probe's first execution has not ended.</summary>
    public static ProbeResult Pending { get; } = new(Number: 0, ProbeState.Pending);

    /// <summary>The exit code of a probe that has found the framework unhealthy.</summary>
    public int ExitCode { get; init; }

    /// <summary>The probe's last few lines, safe for a terminal. They may contain
    /// secrets.</summary>
    public IReadOnlyList<string> Output { get; init; } = [];
}

internal enum ProbeState
{
    Pending,
    Healthy,
    Unhealthy,
    TimedOut,

    /// <summary>The probe could not start: the shell or the program was not found, or is not
    /// executable.</summary>
    NotStarted,
}
