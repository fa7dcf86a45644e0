using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Finds where the tasks ran when two of one agent failed.</summary>
/// <param name="failure">The failed tasks.</param>
/// <param name="blamed">The task that matters most to its verdict.</param>
/// <param name="framework">The framework under test.</param>
/// <param name="jobs">Tells jobs from services.</param>
internal sealed class PastPlacement(
    FailedPair failure, TaskIdentity blamed, FrameworkView framework, PastJobs jobs)
{
    // Another run may make launches that are so close from one OFFERS event.
    private static readonly TimeSpan LaunchSpread = TimeSpan.FromSeconds(2);

    private Instant FailedAt => failure.Time;

    private IReadOnlyList<TaskIdentity> Hit => failure.Tasks;

    /// <summary>The tasks of one agent that had several, if possible with the blamed one.</summary>
    private List<TaskIdentity> Shared => field ??= Hit.GroupBy(task => task.Agent)
        .Where(tasks => tasks.Count() > 1)
        .OrderByDescending(tasks => tasks.Key == blamed.Agent)
        .First()
        .ToList();

    /// <param name="nameOf">The scenario's name for an agent's id.</param>
    public Placement Find(Func<string, string> nameOf)
    {
        // A replacement may have been launched at the very time of the failure.
        var hit = Hit.Where(task => task.LaunchedAt == FailedAt)
            .Select(task => (task.Id, task.LaunchedAt))
            .ToHashSet();
        var byIsJob = PastRun.AllTasksOf(framework)
            .Where(task =>
                task.LaunchedAt < FailedAt || hit.Contains((task.Id.Value, task.LaunchedAt)))
            .GroupBy(task => NamePattern.Of(task.Info.Name))
            .ToLookup(like => AreJobs(like.Key, like.First()));
        List<TaskView> ofJobs = [.. byIsJob[true].SelectMany(like => like)];
        List<TaskView> services = [.. byIsJob[false].SelectMany(like => like).Where(WasLive)];

        // An earlier stage may need the whole cluster.
        var jobsOfPair = CountJobsOfPair();
        var fromJob = jobsOfPair > 0 ? FindFirstJob(ofJobs) : 1;
        var kept = jobsOfPair == 2
            ? ofJobs.Where(task => task.Replica >= fromJob && WasLive(task))
            : services;
        var used = kept.Select(task => task.AgentId.Value).ToList();
        var agents = used.Prepend(Shared[0].Agent).Select(nameOf).Distinct();

        // If the second task came later, it takes one agent less to make two share one in time.
        if (jobsOfPair != 1 && Shared.Exists(task => task.LaunchedAt > FailedAt))
        {
            agents = agents.Take(Math.Max(used.Count - 1, Hit.CountBy(task => task.Agent).Count()));
        }

        // Only their order tells real jobs from services while they run.
        var canTellApart = services.TrueForAll(task => task.Process is null)
            || services.TrueForAll(task => jobsOfPair == 0 || task.Replica < fromJob);
        return new([.. agents.Order(StringComparer.Ordinal)], fromJob)
        {
            Jobs = services is not [] && ofJobs is not [] && canTellApart ? jobsOfPair : null,
        };
    }

    /// <summary>The pair is the blamed task, and if possible another one of its kind.</summary>
    private int CountJobsOfPair()
    {
        var isJob = jobs.IsJob(Shared.Contains(blamed) ? blamed : Shared[0]);
        if (Shared.Count(task => jobs.IsJob(task) == isJob) < 2)
        {
            return 1;
        }

        return isJob ? 2 : 0;
    }

    private bool AreJobs(string pattern, TaskView example) =>
        Hit.FirstOrDefault(task => NamePattern.Of(task.Name) == pattern) is { } hit
            ? jobs.IsJob(hit)
            : jobs.IsJob(example);

    /// <summary>The first of the jobs that began along with the agent's oldest one.</summary>
    private int FindFirstJob(List<TaskView> tasks)
    {
        var starts = tasks.GroupBy(task => task.Replica)
            .ToDictionary(job => job.Key, job => job.Min(task => task.LaunchedAt));
        var oldest = Math.Max(1, Shared.Where(jobs.IsJob).Min(task => task.Replica));
        return starts.TryGetValue(oldest, out var start)
            ? starts.Where(job => start - job.Value <= LaunchSpread).Min(job => job.Key)
            : oldest;
    }

    private bool WasLive(TaskView task) => !task.History
        .Where(update => update.Time < FailedAt)
        .Any(update => update.Status.State.IsTerminal() || update.Status.State.IsFailure());
}
