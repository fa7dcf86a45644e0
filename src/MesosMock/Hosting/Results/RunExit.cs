using MesosMock.Simulation;

namespace MesosMock.Hosting;

/// <summary>Which results of a run decide its exit code.</summary>
/// <param name="settings">The configuration of the run.</param>
/// <param name="hasConsole">Whether a user has watched the run in the console.</param>
internal sealed class RunExit(Settings settings, bool hasConsole)
{
    private const string NothingTested = "nothing was tested";

    // In the console and the demo a user fails things to see what happens, and a test that owns a
    // mock has its own result.
    private bool IsTest => settings.FailOn is not null
        || (!hasConsole
            && settings is { Framework: not null, IsDemo: false, Server.IsDrivenByTest: false });

    /// <param name="results">The verdicts of all clusters.</param>
    /// <param name="summary">The totals of all clusters.</param>
    /// <param name="hasOtherFailure">Whether a finding or a file makes the run fail.</param>
    /// <returns>The exit code, and its reason unless the run's other lines give that.</returns>
    public (int Code, string? Reason) Decide(
        RunResults results, ClusterSummary summary, bool hasOtherFailure)
    {
        var hasFailed = IsTest && results.CountOf(Verdict.Fail) > 0;
        var isTooWeak = settings.FailOn < Severity.Error && results.CountOf(Verdict.Weak) > 0;
        if (hasFailed || isTooWeak || hasOtherFailure)
        {
            return (ExitCodes.Refused, null);
        }

        if (!IsTest)
        {
            return (ExitCodes.Good, null);
        }

        if (summary.FrameworksSeen == 0)
        {
            return (ExitCodes.NotReachable, $"{NothingTested}: no framework has subscribed");
        }

        // An unclear verdict may be about the crash, so it comes first.
        if (results.CountOf(Verdict.Unclear) > 0)
        {
            return (ExitCodes.Broken, null);
        }

        if (results.HasCrashed)
        {
            return (ExitCodes.Refused, "the framework's process has exited with an error");
        }

        var lacksWork = summary.TasksLaunched == 0
            && settings.Server.Inherited.Count == 0
            && settings.Cluster.Design.Kind != FrameworkKind.Idle;
        const string NoTask = $"{NothingTested}: the framework has launched no task; if that is "
            + "intended, set kind = \"idle\" in [framework]";
        return lacksWork ? (ExitCodes.Broken, NoTask) : (ExitCodes.Good, null);
    }
}
