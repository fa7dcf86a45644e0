namespace MesosMock.Simulation.Faults;

/// <summary>A fault that gives what is read of a master or an agent another form.</summary>
internal abstract class ReadFault : Fault, IReadFault
{
    protected static readonly TypedParameter<IReadOnlyList<string>> Endpoints =
        ReadEndpoints.Parameter(ofCluster: false);

    protected static readonly TypedParameter<Selector?> Agents = new(
        "agents",
        "selector",
        "",
        TextTypes.Text(
                "\"\" for the masters, or agents such as agent(S1) or agent(state=unreachable)",
                text => text.Length == 0 ? null
                    : !Selector.TryParse(text, out var selector, out var error) ? error
                    : selector?.Kind == TargetKind.Agent ? null
                    : "is no selector of agents")
            .To(text => text.Length > 0 ? Selector.Of(text) : null),
        "The agents whose endpoints are affected instead of the masters'.");

    /// <summary>The parameter that names the reads.</summary>
    protected virtual TypedParameter<IReadOnlyList<string>> EndpointsParameter => Endpoints;

    public CallReply? OnRead(string endpoint, Agent? agent)
    {
        var subject = FaultSubject.OfRead(endpoint, agent);
        var isMeant = AppliesTo(endpoint, agent) && Includes(EndpointsParameter, endpoint);
        return isMeant && Fires(subject) ? Answer(subject) : null;
    }

    /// <summary>Whether the fault applies to an endpoint at all.</summary>
    protected virtual bool AppliesTo(string endpoint, Agent? agent) => Value(Agents) is { } agents
        ? agent is not null && agents.Matches(agent)
        : agent is null;

    protected abstract CallReply Answer(in FaultSubject subject);
}
