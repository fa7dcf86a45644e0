namespace MesosMock.Simulation.Judging;

/// <summary>The state of the framework's process, which the simulator's host reports to the
/// observers before each turn. Like real time, it does not affect the simulation.</summary>
internal sealed class SchedulerWatch(Simulator simulator, Judges judges)
{
    /// <summary>The state of the framework's process; null unless the mock runs the
    /// framework.</summary>
    public SchedulerView? View { get; private set; }

    /// <summary>The name of the first framework that has subscribed; null until one has, and
    /// without a process.</summary>
    public string? Name { get; private set; }

    /// <summary>Whether any framework is subscribed now.</summary>
    public bool HasSubscriber => simulator.FrameworkTable.Known.Any(known => known.CanAnswer);

    /// <summary>The mock's command-line flags about the framework; null if none is given.</summary>
    public FrameworkFlags? Flags { get; set; }

    /// <summary>The highest number of long-running tasks that the framework had before an action;
    /// null for none.</summary>
    public SeenReplicas? Replicas { get; private set; }

    /// <summary>Records the framework's replica count once the judges have taken the baseline
    /// workload for an action.</summary>
    public void NoteBaseline()
    {
        var judge = judges.All.FirstOrDefault(one => one.Framework.Info.Name == Name);
        if (judge?.Steady is { Replicas: > 0 } steady && steady.Replicas >= (Replicas?.Count ?? 0))
        {
            Replicas = new SeenReplicas(steady.Replicas, steady.MayGrow).After(Replicas);
        }
    }

    public void Update(SchedulerView? view)
    {
        View = view;
        if (view is null)
        {
            return;
        }

        Name ??= simulator.FrameworkTable.Known.FirstOrDefault(known => known.CanAnswer)?.Info.Name;
    }

    /// <summary>Whether an exit of the framework's process may be the end of its work, and no
    /// crash. A batch job exits with 0 when it is done; the judge finds out whether it
    /// was.</summary>
    public static bool MayBeDone(int exitCode, bool runsServices) => exitCode == 0 && !runsServices;

    /// <inheritdoc cref="MayBeDone(int, bool)"/>
    public bool MayBeDone(int exitCode) => MayBeDone(exitCode, exitCode == 0 && RunsServices());

    public HostFacts FactsFor(Judge judge)
    {
        if (View is not { } view || judge.Framework.Info.Name != Name)
        {
            return HostFacts.Unknown;
        }

        return new HostFacts
        {
            HasProcess = true,
            IsStopped = view.IsStopped || view.State == SchedulerState.Starting,
            ExitCode = view.ExitCode is { } code && !MayBeDone(code) ? code : null,
        };
    }

    /// <summary>Whether the framework has tasks that keep running, or had them when it was steady.
    /// </summary>
    private bool RunsServices()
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

    private static bool HasReplicas(Judge judge) => judge.Steady is { Replicas: > 0 };
}

/// <summary>The framework's replica count on the previous cluster, for use when a story is replayed
/// on a fresh one.</summary>
/// <param name="Count">How many services the framework ran.</param>
/// <param name="MayGrow">Whether the framework may still have been starting more services.</param>
internal sealed record SeenReplicas(int Count, bool MayGrow)
{
    /// <summary>Keeps the earlier cluster's replica count if it is the same, and the framework had
    /// finished scaling up there.</summary>
    public SeenReplicas After(SeenReplicas? earlier) =>
        earlier is { MayGrow: false } && earlier.Count == Count ? earlier : this;
}
