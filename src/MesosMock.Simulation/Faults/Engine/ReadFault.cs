namespace MesosMock.Simulation.Faults;

/// <summary>A fault that gives what is read of a master another form.</summary>
internal abstract class ReadFault : Fault, IReadFault
{
    protected static readonly TypedParameter<IReadOnlyList<string>> Endpoints =
        ReadEndpoints.Parameter(ofCluster: false);

    /// <summary>The parameter that names the reads.</summary>
    protected virtual TypedParameter<IReadOnlyList<string>> EndpointsParameter => Endpoints;

    public CallReply? OnRead(string endpoint)
    {
        var subject = FaultSubject.OfRead(endpoint);
        return AppliesTo(endpoint) && Includes(EndpointsParameter, endpoint) && Fires(subject)
            ? Answer(subject)
            : null;
    }

    /// <summary>Whether the fault applies to an endpoint at all.</summary>
    protected virtual bool AppliesTo(string endpoint) => true;

    protected abstract CallReply Answer(in FaultSubject subject);
}
