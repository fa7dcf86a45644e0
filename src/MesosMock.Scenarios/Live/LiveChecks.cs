using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Live;

/// <summary>Runs the checks of <c>grade</c> on an interactive mock, one at a time.</summary>
/// <param name="Server">The mock. Nothing else may run scenarios on it.</param>
/// <param name="Options">The mock's options.</param>
/// <param name="Time">Real time.</param>
internal sealed record LiveChecks(
    MasterServer Server, MasterServerOptions Options, TimeProvider Time)
{
    /// <summary>All checks: common failures first, and checks that may end the framework
    /// last.</summary>
    public static IReadOnlyList<Check> All { get; } =
    [
        .. CheckCatalogue.All
            .OrderBy(MayEndFramework)
            .ThenBy(check => check.Profile)
            .ThenByDescending(check => check == CheckCatalogue.TaskFailed)
            .ThenBy(check => check == CheckCatalogue.Baseline),
    ];

    /// <summary>The failures that the console suggests, in the order of their checks.</summary>
    public static IReadOnlyList<CheckFailure> Failures => field ??=
    [
        .. from check in All
           from step in check.Steps
           where step.Suggested is not null
           select FailureOf(check, step),
    ];

    /// <summary>Takes requests to replay on a fresh cluster; null if this cluster cannot be
    /// replaced.</summary>
    public FreshClusterRequest? FreshClusters { get; init; }

    /// <summary>The supervisor of the framework's process; null for a bare server.</summary>
    public Supervisor? Supervisor { get; init; }

    public bool IsSupervised => Supervisor is { Flags.IsSupervised: true };

    public static bool MayEndFramework(Check check) => check.MayExit || check.IsFromStart;

    public static bool StopsProcess(Check check) => NeedsProcess(check) || check.IsFromStart;

    /// <summary>Why a check does not apply; null if it does.</summary>
    public string? FindObstacle(Check check, LiveFramework framework)
    {
        if (GradeCluster.FindLack(Options, check) is { } lack)
        {
            return lack;
        }

        if (NeedsProcess(check) && !framework.Facts.HasProcess)
        {
            return "it stops the framework's process; start that with mesosmock -- COMMAND";
        }

        if (check.IsFromStart && (FreshClusters is null || Supervisor?.Process is null))
        {
            return "it needs a fresh cluster; play it with mesosmock grade --console";
        }

        var needsTasks = check.Needs != Needs.Nothing;
        var runsServices = framework.Facts.Kind == FrameworkKind.Service;
        if (needsTasks && !runsServices)
        {
            return framework.HasJobs
                ? "all tasks end by themselves; add a [[task_rule]] with run_for = \"24h\", or use "
                    + "mesosmock grade"
                : "the framework runs no task";
        }

        var required = check.Requires.Select(CheckCatalogue.Find).Where(NeedsProcess);
        var unmetNeeds = required.Prepend(check)
            .Select(needed => framework.Facts.FindUnmetNeed(needed.Needs));
        return unmetNeeds.FirstOrDefault(need => need is not null);
    }

    /// <summary>All checks, each with the reason why it does not apply, or null.</summary>
    public async Task<IReadOnlyList<(Check Check, string? Obstacle)>> ListAsync(FrameworkId id)
    {
        var framework = new LiveFramework(id);
        await framework.RefreshAsync(Server);
        return [.. All.Select(check => (check, ObstacleOf(check)))];

        string? ObstacleOf(Check check) =>
            framework.IsKnown ? FindObstacle(check, framework) : "the framework has been removed";
    }

    private static CheckFailure FailureOf(Check check, CheckStep step)
    {
        // The console names one task, so there is nothing to draw.
        var own = step.AimedAtOwnTask().Step.Lines[0]
            .Replace(" --mode one", "", StringComparison.Ordinal);
        var line = own == Step.Restart ? SchedulerActions.Restart : own;
        var action = CheckStep.Do(line).Actions.Single();
        return new(check.Id, step.Suggested ?? "", line, FailureKind.Of(action))
        {
            HitsEachApp = check.HitsEachSort,
            NeedsTask = step.Uses(Template.Agent) || action.EndsTasks,
        };
    }

    private static bool NeedsProcess(Check check) =>
        check.Needs is Needs.Restart or Needs.Signals or Needs.Sigterm
        || check.Requires.Select(CheckCatalogue.Find).Any(NeedsProcess)
        || check.Steps.Any(step => step.IsCrash);
}
