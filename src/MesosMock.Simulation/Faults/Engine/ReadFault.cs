namespace MesosMock.Simulation.Faults;

/// <summary>A fault that alters the responses of a master or an agent to read-only
/// requests.</summary>
internal abstract class ReadFault : Fault, IReadFault
{
    protected static readonly TypedParameter<IReadOnlyList<string>> Endpoints =
        ReadEndpoints.Parameter(ofCluster: false);

    protected static readonly TypedParameter<Selector?> Agents = CreateAgentsParameter();

    /// <summary>The fault parameter that names the affected read-only endpoints.</summary>
    protected virtual TypedParameter<IReadOnlyList<string>> EndpointsParameter => Endpoints;

    public CallReply? OnRead(string endpoint, Agent? agent)
    {
        var subject = FaultSubject.OfRead(endpoint, agent);
        var isAffected = AppliesTo(endpoint, agent) && Includes(EndpointsParameter, endpoint);
        return isAffected && TryFire(subject) ? Answer(subject) : null;
    }

    protected virtual bool AppliesTo(string endpoint, Agent? agent)
    {
        var selector = Value(Agents);
        if (selector is null)
        {
            // Without a target selector, a read fault affects only the masters, not the agents.
            return agent is null;
        }

        return agent is not null && selector.Matches(agent);
    }

    protected abstract CallReply Answer(in FaultSubject subject);

    private static TypedParameter<Selector?> CreateAgentsParameter()
    {
        const string Allowed =
            "\"\" for the masters, or agents such as agent(S1) or agent(state=unreachable)";
        const string Help = "The agents whose endpoints are affected instead of the masters'.";
        var selectors = TextTypes.Text(Allowed, CheckAgentSelector)
            .To(text => text.Length > 0 ? Selector.Of(text) : null);
        return new("agents", "selector", Default: "", selectors, Help) { ValuesOnPage = Allowed };
    }

    private static string? CheckAgentSelector(string text)
    {
        if (text.Length == 0)
        {
            return null;
        }

        if (!Selector.TryParse(text, out var selector, out var error))
        {
            return error;
        }

        return selector?.Kind == TargetKind.Agent ? null : "is no selector of agents";
    }
}
