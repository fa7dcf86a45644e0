using MesosMock.Protocol.V1;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Console.Commands;

/// <summary>What experiments can hit in one snapshot of a framework.</summary>
internal sealed class ExperimentTargets(FrameworkView framework, ObservedView view)
{
    // Each app adds several experiments, and many apps usually share their code.
    private const int ServiceAppsMax = 3;
    private const int JobAppsMax = 2;

    // Finding a task's app takes microseconds, and a frame must not wait for a large framework.
    private const int TasksExaminedMax = 500;

    private IEnumerable<TaskView> Running =>
        framework.Tasks.Where(task => task.State == TaskState.Running);

    /// <summary>Some apps of services, and then some of jobs, each by name.</summary>
    public IReadOnlyList<string> ListApps()
    {
        // A name that has finished only once may never come again.
        var jobs = framework.CompletedTasks.TakeLast(TasksExaminedMax)
            .Where(task => task.State == TaskState.Finished)
            .CountBy(AppOf)
            .Where(app => app.Value > 1)
            .Select(app => app.Key)
            .Order(StringComparer.Ordinal)
            .ToList();
        var services = Running.Take(TasksExaminedMax).Select(AppOf).Except(jobs)
            .Order(StringComparer.Ordinal);
        return [.. services.Take(ServiceAppsMax), .. jobs.Take(JobAppsMax)];
    }

    /// <summary>Whether the framework can meet a failure, and may be expected to survive it.
    /// </summary>
    public bool Allows(CheckFailure failure) => failure.Kind switch
    {
        { Action: SchedulerActions.Restart } =>
            view.Scheduler?.Framework == framework.Info.Name && framework.Info.FailoverTimeout > 0,
        { State: { } state } when StateCapabilities.NeedsPartitionAware(state) =>
            framework.Info.Capabilities.Any(
                one => one.Type == FrameworkInfoCapabilityType.PartitionAware),
        _ => !failure.NeedsTask || framework.LivingTasks + framework.CompletedTasks.Count > 0,
    };

    /// <param name="failure">The failure.</param>
    /// <param name="app">The app that it shall hit; null for any.</param>
    /// <returns>The action; null while no such task runs.</returns>
    public string? FindLine(CheckFailure failure, string? app)
    {
        var id = ChaosRequest.Quote(framework.Id.Value);
        if (!failure.NeedsTask)
        {
            return failure.Line.Replace("{framework}", id, StringComparison.Ordinal);
        }

        // The oldest task is most likely a service. An app's newest task is the replacement of the
        // last one that was hit, or the job with the most time left.
        var task = app is null
            ? Running.MinBy(one => one.LaunchedAt)
            : Running.OrderByDescending(one => one.LaunchedAt)
                .FirstOrDefault(one => AppOf(one) == app);
        if (task is null)
        {
            return null;
        }

        var name = ChaosRequest.Quote(task.Id.Value);
        var fields = view.Frameworks.Count > 1 ? $"id={name},framework={id}" : name;
        return failure.Line
            .Replace("{agent}", $"{ShortId.Of(task.AgentId.Value)}", StringComparison.Ordinal)
            .Replace("{task}", fields, StringComparison.Ordinal);
    }

    private static string AppOf(TaskView task) => WorkLikeness.TitleOf(task.Info.Name);
}
