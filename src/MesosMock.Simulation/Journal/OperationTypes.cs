using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Journal;

/// <summary>The types of the operations of an ACCEPT, as one bit for each type.</summary>
internal readonly record struct OperationTypes(uint Bits)
{
    private static readonly OfferOperationType[] All = Enum.GetValues<OfferOperationType>();

    public static OperationTypes Of(AcceptCall accept)
    {
        var bits = 0u;
        foreach (var operation in accept.Operations)
        {
            bits |= BitOf(operation.Type ?? OfferOperationType.Unknown);
        }

        return new(bits);
    }

    public bool Matches(Glob glob)
    {
        var bits = Bits;
        return Array.Exists(All, type => (bits & BitOf(type)) != 0
            && glob.Matches(EnumNames<OfferOperationType>.Name(type), ignoreCase: true));
    }

    private static uint BitOf(OfferOperationType type) => (uint)type < 32 ? 1u << (int)type : 0;
}
