namespace MesosMock.Simulation.Faults;

/// <summary>A fault of the masters that lasts for a while each time it fires.</summary>
internal abstract class MasterFault : Fault, IActiveFault
{
    private static readonly TypedParameter<DurationDistribution?> HalfAMinute = LastsOf("30s");

    private Action? _undo;

    /// <summary>How long it lasts.</summary>
    protected virtual TypedParameter<DurationDistribution?> Lasts => HalfAMinute;

    protected MasterGroup Group => Simulator.Masters.Group;

    protected HttpFaults HttpFaults
    {
        get => Simulator.Masters.HttpFaults;
        set => Simulator.Masters.HttpFaults = value;
    }

    protected virtual bool CanBegin => true;

    public override void Heal() => End();

    public bool CanAct(in FaultSubject target) =>
        _undo is null && Rule.Definition.FindLack(Simulator.Options) is null && CanBegin;

    public void Act(in FaultSubject target)
    {
        _undo = Begin(target);
        Simulator.Masters.Show();

        // Who only says how long the rule lives means the fault.
        var lastsAsRule = Rule.Options is { For: not null, Every: null }
            && !Rule.Options.Parameters.Any(given => given.Key == Lasts.Name);
        After(lastsAsRule ? null : DrawOrNever(Lasts, target), End);
    }

    protected static TypedParameter<DurationDistribution?> LastsOf(string standard) =>
        Parameter.DurationOrNever(
            "lasts", standard, "How long each time. With for and without every, for counts.");

    protected static string? NeedsFollowers(ClusterOptions options) =>
        options.FollowerPorts.Count > 0 ? null : "it needs several masters: [master] count = 3";

    /// <summary>Breaks something.</summary>
    /// <returns>What mends it.</returns>
    protected abstract Action Begin(in FaultSubject target);

    private void End()
    {
        _undo?.Invoke();
        _undo = null;
        Simulator.Masters.Show();
    }
}
