using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class OfferReviveLost : Fault, ICallFault
{
    private static readonly TypedParameter<DropKind> Drop = Parameter.Choice(
        "drop", DropKind.Revive, "The call that is lost.");

    // Reported in d2iq-archive/marathon#1935 and dcos/metronome#343.
    public override FaultDefinition Definition => new()
    {
        Id = "offer.revive-lost",
        Rank = 24,
        Title = "REVIVE or SUPPRESS has no effect",
        Keywords = "offer starvation, message loss",
        Target = FaultTargetKind.Call,
        Does = "A REVIVE or SUPPRESS gets its 202, but has no effect.",
        Must = "While you have work, revive again after a bounded wait, never in a tight loop.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [Drop],
    };

    public override Blocks BlocksWhenFiring => Blocks.Launches;

    private enum DropKind
    {
        Revive,
        Suppress,
        Both,
    }

    public CallVerdict OnCall(Framework framework, Call call)
    {
        var type = call.Type ?? CallType.Unknown;
        var isAffected = type switch
        {
            CallType.Revive => Value(Drop) is DropKind.Revive or DropKind.Both,
            CallType.Suppress => Value(Drop) is DropKind.Suppress or DropKind.Both,
            _ => false,
        };
        return isAffected && TryFire(FaultSubject.Of(framework, type))
            ? CallVerdict.Drop
            : CallVerdict.Pass;
    }
}
