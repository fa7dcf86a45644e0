namespace MesosMock.Simulation.Master;

/// <summary>
/// Queues the mock's actions that simulate operator calls. Without a leader such a call gets 503
/// (src/master/http.cpp, Master::Http::api), so it is retried until a master accepts it.
/// </summary>
internal sealed class WaitingCalls : Timer
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly List<Action> _calls = [];
    private readonly HashSet<Agent> _agents = [];

    public bool Concern(Agent agent) => _agents.Contains(agent);

    /// <summary>Makes an operator's call about agents as soon as a master accepts it, after all
    /// earlier ones.</summary>
    public void Make(IEnumerable<Agent> agents, Action call, Simulator simulator)
    {
        _calls.Add(call);
        _agents.UnionWith(agents);
        simulator.Timers.Cancel(this);
        Fire(simulator);
    }

    public override void Fire(Simulator simulator)
    {
        if (!simulator.Masters.HasLeader)
        {
            simulator.Timers.Set(this, simulator.Now + RetryInterval);
            return;
        }

        var calls = _calls.ToArray();
        _calls.Clear();
        _agents.Clear();
        foreach (var call in calls)
        {
            call();
        }
    }
}
