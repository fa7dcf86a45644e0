namespace MesosMock.Fuzz.Invariants;

/// <summary>An invariant of every fuzz run; a violation throws an exception.</summary>
internal abstract class Rule(World world)
{
    protected World World { get; } = world;

    public virtual void OnCommand(Command command)
    {
    }

    public virtual void OnReply(Command command, CallReply reply)
    {
    }

    /// <summary>Called for each emitted effect, in order.</summary>
    public virtual void OnEffect(Effect effect)
    {
    }

    /// <summary>Called after a command or an advance of time.</summary>
    public virtual void AfterStep()
    {
    }
}
