namespace MesosMock.Simulation.Judging;

/// <summary>What the observers know of the framework's process. The host tells it before each
/// turn. Like real time, it is no part of a run.</summary>
internal sealed class SchedulerWatch(Simulator simulator, Judges judges)
{
    /// <summary>Null unless the mock runs the framework.</summary>
    public SchedulerView? View { get; private set; }

    /// <summary>The name of the first framework that has subscribed; null until one has, and
    /// without a process.</summary>
    public string? Name { get; private set; }

    /// <summary>Null if none of them is given.</summary>
    public FrameworkFlags? Flags { get; set; }

    public void Update(SchedulerView? view)
    {
        View = view;
        if (view is null)
        {
            return;
        }

        Name ??= simulator.FrameworkTable.Known.FirstOrDefault(known => known.CanAnswer)?.Info.Name;
    }

    /// <summary>Whether the framework has tasks that keep running, or had them when it was steady.
    /// </summary>
    public bool RunsServices()
    {
        var all = judges.All.Append(simulator.Observers.Awaited.Judge).OfType<Judge>();
        if (all.Any(judge => judge.Framework.Info.Name == Name && HasReplicas(judge)))
        {
            return true;
        }

        // A framework has no judge before the first action or wait for steady.
        return simulator.FrameworkTable.Known
            .Where(framework => framework.Info.Name == Name)
            .SelectMany(framework => framework.Tasks)
            .Any(task => Steadiness.IsLive(task) && task.IsService(simulator));
    }

    public HostFacts FactsFor(Judge judge)
    {
        if (View is not { } view || judge.Framework.Info.Name != Name)
        {
            return HostFacts.Unknown;
        }

        // A batch job exits with 0 when it is done. The judge finds out whether it was.
        var mayBeDone = view.ExitCode == 0 && !HasReplicas(judge);
        return new HostFacts
        {
            HasProcess = true,
            IsStopped = view.IsStopped || view.State == SchedulerState.Starting,
            ExitCode = mayBeDone ? null : view.ExitCode,
        };
    }

    private static bool HasReplicas(Judge judge) => judge.Steady is { Replicas: > 0 };
}
