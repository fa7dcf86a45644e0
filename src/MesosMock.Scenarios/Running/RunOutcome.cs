namespace MesosMock.Scenarios.Running;

/// <summary>The one value in which a command that tests a framework ends. Its exit code, its last
/// line and all its reports are written from this, so they cannot disagree.</summary>
/// <param name="ExitCode">One of <see cref="ExitCodes"/>.</param>
/// <param name="Reason">Why the command has that exit code.</param>
internal sealed record RunOutcome(int ExitCode, string Reason)
{
    public const string NothingTested = "nothing was tested";

    /// <summary>Also stands in the reports of a run that goes on, since it may be killed.</summary>
    public static RunOutcome Interrupted { get; } =
        new(ExitCodes.Interrupted, "the run was interrupted");

    public static RunOutcome NoFramework { get; } =
        new(ExitCodes.NotReachable, $"{NothingTested}: no framework has subscribed");

    public static RunOutcome InternalError { get; } =
        new(ExitCodes.Internal, "the mock had an internal error");

    public bool IsSuccess => ExitCode == ExitCodes.Good;

    /// <summary>Such as <c>exit code 1: 2 checks failed</c>.</summary>
    public string Line => SafeText.Of($"exit code {ExitCode}: {Reason}");

    public static RunOutcome Passed(string reason) => new(ExitCodes.Good, reason);

    public static RunOutcome Failed(string reason) => new(ExitCodes.Refused, reason);

    public static RunOutcome Unclear(string reason) => new(ExitCodes.Broken, reason);

    /// <summary>The outcome of tests that have failed, or are weak where that counts.</summary>
    /// <param name="noun">What was tested, such as <c>check</c>.</param>
    /// <param name="verdicts">The verdicts of those tests.</param>
    public static RunOutcome OfFailures(string noun, IEnumerable<Verdict> verdicts)
    {
        var parts = verdicts.CountBy(verdict => verdict)
            .OrderByDescending(count => count.Key)
            .Select(count => count.Key == Verdict.Fail
                ? $"{Counts.Of(count.Value, noun)} failed"
                : $"--fail-on counts {Counts.Of(count.Value, $"weak {noun}")}");
        return Failed(string.Join("; ", parts));
    }

    /// <summary>The outcome of tests that are unclear, while none has failed.</summary>
    public static RunOutcome OfUnclear(string noun, int count) =>
        Unclear($"nothing failed, but {Counts.Of(count, noun)} could not be decided");

    /// <summary>The outcome after a file of the run could not be written.</summary>
    public RunOutcome WithUnwrittenFile() => IsSuccess
        ? new(ExitCodes.Usage, "nothing failed, but a file could not be written")
        : this;
}
