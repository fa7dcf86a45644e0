using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;
using EventType = MesosMock.Protocol.V1.Scheduler.EventType;

namespace MesosMock.Scenarios.Live;

/// <summary>A framework on a cluster that <c>grade</c> has not configured. The mock may end tasks
/// by itself there, so only long-running tasks are judged, as in the stories of actions.</summary>
/// <param name="id">The framework.</param>
internal sealed class LiveFramework(FrameworkId id)
{
    // A selector names at most this many services.
    private const int NamesMax = 20;

    public FrameworkId Id => id;

    /// <summary>The facts known about the framework. Set by <see cref="RefreshAsync"/>, like the
    /// other properties.</summary>
    public FrameworkFacts Facts { get; private set; } = FrameworkFacts.Unknown;

    /// <summary>Whether the framework has had tasks that end by themselves.</summary>
    public bool HasJobs { get; private set; }

    /// <summary>The names of some of the framework's long-running tasks, for a task
    /// selector.</summary>
    public string ServiceNames { get; private set; } = "";

    /// <summary>The values of a scenario's built-in variables, chosen to target a long-running
    /// task.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>Whether the master knows the framework. If not, the other properties keep their
    /// values.</summary>
    public bool IsKnown { get; private set; }

    /// <summary>Sets the properties from the framework as it is now.</summary>
    public async Task RefreshAsync(MasterServer server)
    {
        IsKnown = await server.ReadAsync(cluster => TryRefresh(cluster.Observers));
    }

    private bool TryRefresh(Observers observers)
    {
        if (observers.Cluster.FrameworkTable.Known.Find(id) is not { } framework)
        {
            return false;
        }

        var tested = observers.ObserveTested();
        var areAllJobs = tested.Framework == id
            && Expectation.Of(observers.Cluster.Options.Design, tested.Work).AreAllTasksJobs;
        ClusterTask[] services = areAllJobs ? [] : [.. ServicesOf(framework, observers)];
        HasJobs = framework.Tasks.Concat(framework.CompletedTasks)
            .Any(task => areAllJobs || !observers.IsService(task));

        // A check on this cluster is only about the services.
        var ofServices = Expectation.Of(new(), SeenWork.None with { Services = services.Length });
        Facts = new FrameworkFacts(ofServices.Kind, How: "")
        {
            Seen = new SeenFramework(framework.Info, services.Length, Naming: null)
            {
                HasProcess = framework.Info.Name == observers.Scheduler.Name,
                HasPods = services.Any(TaskTraits.IsInPod),
                HasVolumes = services.Any(TaskTraits.HasVolume),
                HasSpareAgent = SpareAgents.Exist(services, observers),
                HasCustomExecutors = services.Any(TaskTraits.HasCustomExecutor),
                HasOperations = framework.Metrics.Events(EventType.UpdateOperationStatus) > 0,
                HasStatedHealth = new StatedHealth(observers).IsGiven,
                Sorts = [.. services.Select(task => TaskSorts.Of(task, observers)).Distinct()],
            },
            NeedsWork = observers.Scheduler.Flags?.Work is not null,

            // Tolerate kills if the framework has jobs, which it may kill for its own
            // reasons.
            HasTimeLimit = HasJobs,
        };
        SetVariables(services);
        return true;
    }

    private void SetVariables(ClusterTask[] services)
    {
        var names = services.Select(task => task.Info.Name).Distinct().Take(NamesMax);
        ServiceNames = string.Join(',', names.Select(SelectorWriter.Quote));
        Variables[Template.Framework] = SelectorWriter.Quote(id.Value);
        if (services is [var first, ..])
        {
            Variables[Template.Task] = SelectorWriter.Quote(first.Id.Value);
            var busiest = services.CountBy(task => task.Agent).MaxBy(count => count.Value).Key;
            Variables[Template.Agent] = SelectorMatcher.ShortIdOf(busiest);
        }
    }

    private static IEnumerable<ClusterTask> ServicesOf(Framework framework, Observers observers) =>
        framework.Tasks.Where(Steadiness.IsLive).Where(observers.IsService);
}
