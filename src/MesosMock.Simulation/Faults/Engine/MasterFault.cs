namespace MesosMock.Simulation.Faults;

/// <summary>A fault that affects the masters until its rule heals, or for a limited time.</summary>
internal abstract class MasterFault : Fault, IActiveFault
{
    protected static readonly TypedParameter<DurationDistribution?> DurationParameter =
        Parameter.DurationOrNever(
            "lasts", "never", "How long each firing lasts, in a rule with every.");

    private Action? _undo;

    public override bool IsActing => _undo is not null;

    protected MasterGroup Group => Simulator.Masters.Group;

    protected HttpFaults HttpFaults
    {
        get => Simulator.Masters.HttpFaults;
        set => Simulator.Masters.HttpFaults = value;
    }

    protected virtual TypedParameter<DurationDistribution?> Duration => DurationParameter;

    protected virtual bool CanBegin => true;

    private bool MeetsRequirements =>
        Rule.Definition.FindMissingRequirement(Simulator.Options) is null;

    public override void Heal() => End();

    public bool CanAct(in FaultSubject target) => !IsActing && MeetsRequirements && CanBegin;

    public void Act(in FaultSubject target)
    {
        _undo = Begin(target);
        Simulator.Masters.Show();
        After(DrawOrNever(Duration, target), End);
    }

    protected static string? NeedsFollowers(ClusterOptions options) =>
        options.FollowerPorts.Count > 0 ? null : "it needs several masters: [master] count = 3";

    /// <summary>Starts the fault's effect.</summary>
    /// <returns>An action that undoes the effect.</returns>
    protected abstract Action Begin(in FaultSubject target);

    private void End()
    {
        _undo?.Invoke();
        _undo = null;
        Simulator.Masters.Show();
    }
}
