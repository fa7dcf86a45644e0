using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Journal;

/// <summary>The types of the operations of an ACCEPT, as one bit for each type.</summary>
internal readonly record struct OperationTypes(uint Bits)
{
    private const int BitCount = 32;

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
        foreach (var type in All)
        {
            var isSet = (Bits & BitOf(type)) != 0;
            if (isSet && glob.Matches(EnumNames<OfferOperationType>.Name(type), ignoreCase: true))
            {
                return true;
            }
        }

        return false;
    }

    private static uint BitOf(OfferOperationType type)
    {
        var position = (int)type;
        var hasBit = position is >= 0 and < BitCount;
        return hasBit ? 1u << position : 0;
    }
}
