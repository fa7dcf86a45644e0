using MesosMock.Simulation;

namespace MesosMock.Hosting;

/// <summary>Which results of a run decide its exit code.</summary>
/// <param name="settings">The configuration of the run.</param>
/// <param name="hasConsole">Whether a user has watched the run in the console.</param>
internal sealed class RunExit(Settings settings, bool hasConsole)
{
    // In the console and the demo a user fails things to see what happens, and a test that owns a
    // mock has its own result.
    private bool IsTest => settings.FailOn is not null
        || (!hasConsole
            && settings is { Framework: not null, IsDemo: false, Server.IsDrivenByTest: false });

    /// <param name="results">The verdicts of all clusters.</param>
    /// <param name="summary">The totals of all clusters.</param>
    /// <param name="hasOtherFailure">Whether a finding or a file makes the run fail.</param>
    public int CodeOf(RunResults results, ClusterSummary summary, bool hasOtherFailure)
    {
        var hasFailed = IsTest && results.CountOf(Verdict.Fail) > 0;
        var isTooWeak = settings.FailOn < Severity.Error && results.CountOf(Verdict.Weak) > 0;
        if (hasFailed || isTooWeak || hasOtherFailure)
        {
            return ExitCodes.Refused;
        }

        return IsTest && summary.FrameworksSeen == 0 ? ExitCodes.NotReachable : ExitCodes.Good;
    }
}
