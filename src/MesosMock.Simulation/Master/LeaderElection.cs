using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Simulates master failovers. A new leader knows only what the registry and the agents report:
/// agents by name until they re-register, and the frameworks on re-registered agents
/// (src/master/master.cpp, Master::recover, _recover and recoverFramework).
/// </summary>
internal sealed class LeaderElection(Simulator simulator) : IMasterFacts
{
    // The agents that a new master waits for. Those that re-registered or are gone are removed when
    // the queue is read.
    private readonly Queue<Agent> _awaitedAgents = [];
    private readonly GiveUpTimer _giveUp = new();

    // Agents that wait for a leader to be elected, so that they can register.
    private readonly List<Agent> _agentsSeekingMaster = [];

    /// <summary>
    /// The answer of an elected master that has not read its registry yet (src/master/http.cpp,
    /// Master::Http::scheduler and api).
    /// </summary>
    public static CallReply Refusal { get; } = new(
        503, "Master has not finished recovery", new ReplyContent.Spoilt(ReplySpoil.None));

    /// <summary>The masters, and which of them leads; call <see cref="Show"/> after a
    /// change.</summary>
    public MasterGroup Group { get; } = new(simulator);

    /// <summary>What faults do to the HTTP of all masters.</summary>
    public HttpFaults HttpFaults { get; set; } = HttpFaults.None;

    /// <summary>How many masters led before this one.</summary>
    public int Term { get; private set; }

    /// <summary>Whether the new leader is still recovering its registry, and refuses calls with
    /// <see cref="Refusal"/>.</summary>
    public bool IsRecovering { get; private set; }

    /// <summary>Whether a master leads and accepts calls.</summary>
    public bool HasLeader => !IsRecovering && !IsElectionBlocked;

    public bool IsElectionBlocked => Group.OutagesOfElection > 0;

    public WaitingCalls WaitingCalls { get; } = new();

    /// <summary>When the new leader marks the agents unreachable that have not reregistered; null
    /// unless it waits for that time.</summary>
    public Instant? GivesUpAt => _giveUp.IsWaiting ? _giveUp.Due : null;

    public bool IsAwaitingAgents
    {
        get
        {
            while (_awaitedAgents.TryPeek(out var agent) && agent.Status != AgentStatus.Awaited)
            {
                _awaitedAgents.Dequeue();
            }

            return _awaitedAgents.Count > 0;
        }
    }

    /// <summary>
    /// The leading master fails: all streams break off, and the next one starts to read the
    /// registry.
    /// </summary>
    /// <param name="how">How the streams of frameworks end.</param>
    /// <param name="next">The number of the next leader; 0 for the next in the line.</param>
    /// <param name="isUnnoticed">Whether followers go on to redirect to the old leader.</param>
    public void FailOver(StreamCut how, int next = 0, bool isUnnoticed = false)
    {
        // If an election is still running, it ends first, and its winner is the master that fails.
        Group.Elect();
        var change = Group.Leader.Deposed is null ? "fails" : "is deposed, and goes on";
        Group.Leader.Note(change);
        Term++;
        IsRecovering = true;
        simulator.Timers.Cancel(_giveUp);
        simulator.OperatorSubscribers.EndAll();
        foreach (var framework in simulator.FrameworkTable.Known.ToArray())
        {
            simulator.Frameworks.OnMasterFailed(framework, how);
        }

        foreach (var agent in simulator.AgentTable.All.Where(agent => agent.IsRegistered))
        {
            simulator.Agents.Losses.Await(agent);
            _awaitedAgents.Enqueue(agent);
        }

        ForgetRecords();
        Group.Fail(next, isUnnoticed);
        simulator.Ids = simulator.Ids.OfNext(Group.Leader.Info.Id);
        Show();
    }

    /// <summary>Whether a fault makes the HTTP server refuse a framework's calls, so that the
    /// cluster never sees them.</summary>
    public bool RefusesCallsOf(Framework framework)
    {
        var hasBadCertificate = HttpFaults.Certificates is not [];
        var hasRedirectLoop = HttpFaults.Redirects is [.., { Location: BadLocation.Loop }];
        var hasOutage = Group.OutagesOfElection > 0 || HttpFaults.PortOutages > 0;
        if (hasOutage || hasBadCertificate || hasRedirectLoop)
        {
            return true;
        }

        return HttpFaults.Credentials is not []
            && framework.Info.Principal is { } principal
            && ExpiredCredential.Find(HttpFaults.Credentials, principal) is not null;
    }

    /// <summary>Publishes the masters' current state to readers of the cluster.</summary>
    public void Show() => simulator.Master = Group.View(IsRecovering);

    /// <summary>Handles a scheduler's call that has reached a master which has lost the
    /// leadership.</summary>
    public CallReply Handle(Command.AtDeposed command)
    {
        var master = Group.All.ElementAtOrDefault(command.Master - 1);
        if (master?.Deposed is { } deposed)
        {
            return deposed.Handle(command.Call, command.StreamId);
        }

        // The master's process ended while the call was in transit.
        if (command is { Call.Type: CallType.Subscribe, StreamId: { } stream })
        {
            simulator.EndStream(stream);
        }

        return Refusal with { Content = new ReplyContent.Spoilt(ReplySpoil.Reset) };
    }

    /// <summary>The cluster snapshot that a non-leading master serves to read requests.</summary>
    public ReplyContent.Older StateOf(int number)
    {
        var master = Group.All[number - 1];
        if (master.Deposed is { } deposed)
        {
            return deposed.Snapshot;
        }

        return new ReplyContent.Older(
            new ClusterView(simulator), MetricsSnapshot.OfFollower(simulator, master.StartedAt));
    }

    public void OnStreamClosed(string streamId)
    {
        foreach (var master in Group.All)
        {
            master.Deposed?.OnStreamClosed(streamId);
        }
    }

    /// <summary>
    /// Registers an agent as soon as a master leads, unless it has another outage by then.
    /// </summary>
    public void Expect(Agent agent) => _agentsSeekingMaster.Add(agent);

    /// <summary>Whether a new master knows an agent only from the registry, and no outage keeps it
    /// from re-registering.</summary>
    public static bool IsAwaited(Agent agent) =>
        agent is { Status: AgentStatus.Awaited, Outage: null };

    /// <summary>The agents that will come back to the new master by themselves.</summary>
    public Agent[] Awaited() => [.. simulator.AgentTable.All.Where(IsAwaited)];

    /// <summary>The new master has read its registry, and answers calls.</summary>
    public void FinishRecovery()
    {
        IsRecovering = false;
        Group.Elect();
        Show();
        Group.Leader.Note("leads");
        simulator.Timers.Set(_giveUp, simulator.Now + simulator.Options.AgentReregisterTimeout);
        simulator.Allocator.OnElected();
        var waiting = _agentsSeekingMaster.ToArray();
        _agentsSeekingMaster.Clear();
        foreach (var agent in waiting.Where(agent => agent.Outage is null))
        {
            simulator.Agents.Return(agent);
        }
    }

    /// <summary>At a master failover, forgets ended tasks and frameworks that run on no agent,
    /// since the registry has neither.</summary>
    private void ForgetRecords()
    {
        var agentsOf = simulator.AgentTable.All.Where(agent => agent.IsPresent)
            .SelectMany(agent => agent.Frameworks.Distinct(), KeyValuePair.Create)
            .ToLookup(pair => pair.Value, pair => pair.Key);
        simulator.Maintenance.ForgetFormerMachines();
        simulator.FrameworkTable.ForgetCompleted();
        var table = simulator.FrameworkTable;
        foreach (var framework in table.Known.Concat(table.Unrecovered).ToArray())
        {
            Agent[] agents = [.. agentsOf[framework]];
            framework.AgentsAtFailover = agents;
            simulator.Frameworks.ForgetRecord(framework, runsOnAgent: agents is not []);
        }
    }

    /// <summary>
    /// Marks recovered agents unreachable if they did not re-register (src/master/master.cpp,
    /// Master::recoveredSlavesTimeout).
    /// </summary>
    private sealed class GiveUpTimer : Timer
    {
        public override void Fire(Simulator simulator)
        {
            foreach (var agent in simulator.AgentTable.All)
            {
                if (agent.Status == AgentStatus.Awaited)
                {
                    simulator.Agents.Losses.GiveUp(agent);
                }
            }
        }
    }
}
