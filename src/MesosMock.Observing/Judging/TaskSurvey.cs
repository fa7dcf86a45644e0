using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>A framework's tasks as the judge saw them at one poll.</summary>
internal sealed class TaskSurvey
{
    private const int NamesMax = 20;

    private readonly Framework _framework;
    private readonly IClusterFacts _cluster;

    /// <param name="framework">The framework.</param>
    /// <param name="cluster">The cluster.</param>
    /// <param name="isService">Distinguishes services from jobs.</param>
    public TaskSurvey(Framework framework, IClusterFacts cluster, Func<ClusterTask, bool> isService)
    {
        _framework = framework;
        _cluster = cluster;

        // The fingerprint is a sum, so that the order of the tasks does not matter.
        Fingerprint = framework.GetHashCode() + framework.UnreachableTasks.Count;
        foreach (var task in framework.Tasks.Concat(FindAwaited(framework, cluster)))
        {
            Fingerprint += (long)task.GetHashCode() * NumberOfState(task);
            if (Steadiness.IsLive(task))
            {
                Add(task, isService(task));
            }
        }
    }

    /// <summary>The framework's long-running tasks, including those that are starting or being
    /// killed.</summary>
    public List<ClusterTask> Services { get; } = [];

    /// <summary>The live tasks that end by themselves.</summary>
    public List<ClusterTask> Jobs { get; } = [];

    /// <summary>The live tasks whose last health check has failed.</summary>
    public List<ClusterTask> Unhealthy { get; } = [];

    public int Running { get; private set; }

    /// <summary>How many of the running services are on a dead or cut-off agent.</summary>
    public int Unconfirmed { get; private set; }

    public int Starting { get; private set; }

    /// <summary>A long-running task that is starting or being killed; null for none.</summary>
    public ClusterTask? Busy { get; private set; }

    /// <summary>A task whose agent has an outage, but is not yet marked unreachable; null for
    /// none.</summary>
    public ClusterTask? Away { get; private set; }

    /// <summary>A task that the mock is killing, as in a drain; null for none.</summary>
    public ClusterTask? Evicted { get; private set; }

    /// <summary>A hash that changes when the set of running service tasks changes.</summary>
    public int RunningFingerprint { get; private set; }

    /// <summary>A hash that changes when any of the framework's tasks does.</summary>
    public long Fingerprint { get; }

    /// <summary>When those services were launched that replace no other.</summary>
    private IEnumerable<Instant> FirstLaunches =>
        Services.Where(task => task.Replaces is null).Select(task => task.LaunchedAt);

    /// <inheritdoc cref="ActionStory.Work"/>
    public SeenWork Describe(ExpectedWork steady, SeenWork seen)
    {
        // The failure may have ended some of the jobs by now.
        var jobs = Jobs.Where(job => job.RanAt is not null);
        var running = seen.HasOnlyJobs ? jobs.Count() : Math.Min(Running, steady.Replicas);
        Instant[] beginnings = [_framework.RegisteredAt, _cluster.Started];
        var subscribed = beginnings.Max();
        var time = (FirstLaunches.Append(subscribed).Max() - subscribed) / _cluster.Clock.Speed;
        return seen with
        {
            Running = running,
            Services = steady.Replicas,
            MayGrow = steady.Baseline.MayGrow || steady.Services.MayHaveOtherNumber,
            IsStarting = steady.Baseline.MayGrow,
            StartTime = time,
            HasAppOnEachAgent = steady.Baseline.Apps.Any(app => app.IsOnEachAgent),
        };
    }

    /// <returns>Null if no task is unhealthy.</returns>
    public Problem? DescribeUnhealthy()
    {
        if (Unhealthy is [])
        {
            return null;
        }

        return new(ProblemKind.TaskUnhealthy, _framework.Info.Name)
        {
            Tasks = [.. Unhealthy.Take(NamesMax).Select(task => task.Id.Value)],
            Labels = [.. Unhealthy.Take(NamesMax).Select(task => task.Label)],
            Found = Unhealthy.Count,
            Expected = Running,
        };
    }

    /// <summary>The tasks that run on agents which a new master has not heard from.</summary>
    private static IEnumerable<ClusterTask> FindAwaited(Framework framework, IClusterFacts cluster)
    {
        if (!cluster.Masters.IsAwaitingAgents && !cluster.Masters.IsRecovering)
        {
            return [];
        }

        return cluster.AgentTable.All
            .Where(agent => agent.Status == AgentStatus.Awaited)
            .SelectMany(agent => agent.Tasks)
            .Where(task => task.Framework == framework && task.Place != TaskPlace.Tracked);
    }

    /// <summary>Encodes a task's state, the master's list that holds it, and its kill progress as
    /// one nonzero number.</summary>
    private static int NumberOfState(ClusterTask task)
    {
        // The task's state, list and kill progress each get their own bits.
        const int PlaceShift = 2;
        const int HealthShift = 5;
        const int StateShift = 6;
        var killAsked = task.IsKillAsked ? 0b01 : 0;
        var killBegun = task.Kill is not null ? 0b10 : 0;
        var place = (int)task.Place << PlaceShift;
        var state = (int)task.State << StateShift;
        var unhealthy = task.Healthy is false ? 1 << HealthShift : 0;
        return 1 + killAsked + killBegun + place + state + unhealthy;
    }

    private void Add(ClusterTask task, bool isService)
    {
        if (!task.Agent.IsReachable)
        {
            Away ??= task;
        }

        if (task is { Kill: not null, IsKillAsked: false })
        {
            Evicted ??= task;
        }

        if (task is { Healthy: false, Kill: null })
        {
            Unhealthy.Add(task);
        }

        if (!isService)
        {
            Jobs.Add(task);
            return;
        }

        Services.Add(task);
        if (task.State == TaskState.Running)
        {
            Running++;
            Unconfirmed += task.Agent.IsOutOfContact ? 1 : 0;
            RunningFingerprint ^= task.GetHashCode();
        }
        else if (task.State != TaskState.Killing)
        {
            Starting++;
        }

        if (task.State != TaskState.Running || task.Kill is not null)
        {
            Busy ??= task;
        }
    }
}
