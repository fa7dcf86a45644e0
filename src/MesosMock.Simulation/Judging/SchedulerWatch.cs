namespace MesosMock.Simulation.Judging;

/// <summary>What the observers know of the framework's process. The host tells it before each
/// turn. Like real time, it is no part of a run.</summary>
internal sealed class SchedulerWatch(Simulator simulator)
{
    /// <summary>Null unless the mock runs the framework.</summary>
    public SchedulerView? View { get; private set; }

    /// <summary>The name of the first framework that has subscribed; null until one has, and
    /// without a process.</summary>
    public string? Name { get; private set; }

    public void Update(SchedulerView view)
    {
        View = view;
        Name ??= simulator.FrameworkTable.Known.FirstOrDefault(known => known.CanAnswer)?.Info.Name;
    }

    public HostFacts FactsFor(Judge judge)
    {
        if (View is not { } view || judge.Framework.Info.Name != Name)
        {
            return HostFacts.Unknown;
        }

        // A batch job exits with 0 when it is done. The judge finds out whether it was.
        var runsServices = judge.Steady is { Replicas: > 0 };
        var mayBeDone = view.ExitCode == 0 && !runsServices;
        return new HostFacts
        {
            HasProcess = true,
            IsStopped = view.IsStopped || view.State == SchedulerState.Starting,
            ExitCode = mayBeDone ? null : view.ExitCode,
        };
    }
}
