using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Finds where the tasks ran when an agent with several of them failed.</summary>
internal static class PastPlacement
{
    // Another run may make launches that are so close from one OFFERS event.
    private static readonly TimeSpan LaunchSpread = TimeSpan.FromSeconds(2);

    /// <param name="failure">The failure of one agent.</param>
    /// <param name="framework">The framework under test.</param>
    /// <param name="jobs">Tells jobs from services.</param>
    /// <param name="nameOf">The scenario's name for an agent's id.</param>
    public static Placement Of(
        DoneAction failure, FrameworkView framework, PastJobs jobs, Func<string, string> nameOf)
    {
        var hit = failure.Facts.Tasks;
        var failedAt = failure.Entry.Time;
        var tasks =
            PastRun.AllTasksOf(framework).Where(task => task.LaunchedAt <= failedAt).ToList();

        // An earlier stage may need the whole cluster.
        var fromJob = hit.All(jobs.IsJob) ? FindFirstJob(hit, tasks) : 1;
        var agents = tasks.Where(task => task.Replica >= fromJob && WasLive(task, failedAt))
            .Select(task => task.AgentId.Value)
            .Concat(failure.Facts.Agents)
            .Select(nameOf);
        return new([.. agents.Distinct().Order(StringComparer.Ordinal)], fromJob);
    }

    /// <summary>The first of the jobs that began along with the agent's oldest one.</summary>
    private static int FindFirstJob(IReadOnlyList<TaskIdentity> hit, List<TaskView> tasks)
    {
        var starts = tasks.GroupBy(task => task.Replica)
            .ToDictionary(job => job.Key, job => job.Min(task => task.LaunchedAt));
        var oldest = Math.Max(1, hit.Min(task => task.Replica));
        return starts.TryGetValue(oldest, out var start)
            ? starts.Where(job => start - job.Value <= LaunchSpread).Min(job => job.Key)
            : oldest;
    }

    private static bool WasLive(TaskView task, Instant time) => !task.History
        .Where(update => update.Time < time)
        .Any(update => update.Status.State.IsTerminal() || update.Status.State.IsFailure());
}
