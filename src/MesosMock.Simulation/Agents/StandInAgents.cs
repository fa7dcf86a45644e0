namespace MesosMock.Simulation.Agents;

/// <summary>Simulated agents that each live as long as a stand-in process for <c>mesos-agent</c>
/// (src/slave/slave.cpp, Slave::recover and Slave::signaled).</summary>
internal sealed class StandInAgents(Simulator simulator)
{
    /// <summary>The HTTP status for an agent that starts while no master leads. The agent tries
    /// again.</summary>
    public const int NoLeaderStatus = 503;

    private const string RecoveryFailed = "Failed to perform recovery: ";

    private const string NewIdAdvice =
        $"remove meta/{WireNames.Agents}/latest in the work directory to get a new id";

    /// <summary>The newest agent at an address; null if none has ever listened there.</summary>
    public Agent? FindAt(AgentEndPoint listener) =>
        simulator.AgentTable.All.LastOrDefault(agent => agent.Listener == listener);

    /// <summary>Differs from Mesos, whose master ignores such an agent (src/master/master.cpp,
    /// Master::_registerSlave), so that a suite which gives only its agents a domain works.
    /// </summary>
    /// <returns>A warning if only the agent has a domain; else null.</returns>
    public static string? DescribeLoneDomain(AgentGroupOptions agent, ClusterOptions master) =>
        agent.Region is not null && master.Region is null
            ? "--domain: a real master without a domain ignores an agent that has one, but the "
                + "mock accepts it; give the master a --domain, too"
            : null;

    public CallReply Start(Command.StartAgent command)
    {
        if (simulator.Masters.IsRecovering)
        {
            return new CallReply(NoLeaderStatus, "");
        }

        const int Max = ClusterOptions.ListeningAgentsMax;
        if (simulator.AgentTable.All.Count(agent => agent.IsRunning) >= Max)
        {
            return CallReply.Conflict($"The mock's limit is {Max} agents that run at once");
        }

        if (DescribeLoneDomain(command.Settings.Group, simulator.Options) is { } warning)
        {
            simulator.Warn($"Agent at {command.Listener.Ip}:{command.Listener.Port}: {warning}");
        }

        var former = FindAt(command.Listener);
        var saved = command.Saved;
        if (HasMovedPort(command))
        {
            // An agent cannot keep its id on another port: both reconfiguration policies compare
            // the port (src/slave/compatibility.cpp).
            return CallReply.Conflict(
                $"{RecoveryFailed}Incompatible agent info detected: other port; {NewIdAdvice}");
        }

        var hasOtherId = saved.Id is not null && saved.Id != former?.Id.Value;
        if (former is null || !saved.Exists || hasOtherId)
        {
            Add(former, command);
            return CallReply.Done;
        }

        var refusal = Recover(former, command);
        return refusal is null ? CallReply.Done : CallReply.Conflict(refusal);
    }

    public void Signal(Command.SignalAgent command)
    {
        if (FindAt(command.Listener) is not { IsPresent: true } agent)
        {
            return;
        }

        var draw = simulator.Random.Uniform("stand_in_detected", (ulong)agent.Index, 0);
        var detection = simulator.AgentRatios.DelayAgentDetected.Sample(draw);
        switch (command.Signal)
        {
            case AgentSignal.Shutdown when agent.IsReachable:
                simulator.Agents.Unregister(agent);
                break;
            case AgentSignal.Shutdown:
                agent.StandIn = StandInState.Ended;
                simulator.AgentOutages.Kill(agent, detection);
                break;
            case AgentSignal.Exit:
                agent.StandIn = StandInState.Ended;
                simulator.AgentOutages.Stop(agent, detection);
                break;
            case AgentSignal.Pause when agent.IsReachable:
                agent.StandIn = StandInState.Paused;
                simulator.AgentOutages.Partition(agent, detection, returnAfter: null);
                break;
            case AgentSignal.Pause:
                agent.StandIn = StandInState.Paused;
                break;
            case AgentSignal.Resumption when agent.StandIn == StandInState.Paused:
                agent.StandIn = StandInState.Running;
                if (!agent.IsStoppedByOutage && agent.Outage?.ReturnsAt is null)
                {
                    simulator.Agents.Return(agent);
                }

                break;
        }
    }

    private bool HasMovedPort(Command.StartAgent command) => simulator.AgentTable.All.Any(agent =>
        agent.IsPresent
        && agent.Id.Value == command.Saved.Id
        && agent.Listener?.Port != command.Listener.Port);

    /// <returns>Why the agent does not start; null if it does.</returns>
    private string? Recover(Agent former, Command.StartAgent command)
    {
        var group = command.Settings.Group;
        var resources = ResourceSetText.Parse(group.Resources, group.DefaultRole).Resources;
        var start = new AgentStart
        {
            Resources = resources.ToWire(ResourceFormat.Unallocated),
            Attributes = AttributesText.Parse(group.Attributes).Attributes,
            Hostname = group.Hostname,
            Domain = FaultDomains.Of(group.Region, group.Zone),
            IsComplete = true,
            IsAdditive = command.Settings.IsAdditive,
            ForgetsId = command.Saved.Id is null || !former.IsPresent,
        };
        var recovery = AgentRecovery.Of(former, start, simulator.Allocator);
        if (recovery.Refusal is { } refusal)
        {
            var withoutId = start with { ForgetsId = true };
            var anew = AgentRecovery.Of(former, withoutId, simulator.Allocator);
            var remedy = anew.Refusal is null
                ? NewIdAdvice
                : "restore the resources, or empty the work directory, which loses its volumes";
            return $"{RecoveryFailed}{refusal}; {remedy}";
        }

        former.StandIn = StandInState.Running;
        former.Flags = group;
        if (recovery.KeepsId)
        {
            simulator.AgentOutages.Reconfigure(former, start, down: TimeSpan.Zero);
        }
        else
        {
            simulator.AgentOutages.Forget(former);
            simulator.Agents.Replace(former, recovery);
        }

        return null;
    }

    private void Add(Agent? former, Command.StartAgent command)
    {
        var group = command.Settings.Group;
        if (former is not null)
        {
            simulator.AgentOutages.Forget(former);
            simulator.Agents.Displace(former);
            simulator.AgentAddresses.Release(command.Listener);
        }
        else
        {
            // Add the stand-in's agent group to the options: a scenario export describes the
            // cluster by its groups, and "agents add" copies the first one.
            var options = simulator.Options;
            simulator.Options = options with { Agents = [.. options.Agents, group] };
        }

        var (ip, port) = command.Listener;
        var ownIp = ip == simulator.Options.AgentIp ? null : ip;
        var atAddress = group with { Ip = ownIp, Port = port };
        var number = simulator.AgentTable.CountEver;
        var factory = new AgentFactory(simulator, atAddress, number) { KeepsPorts = true };
        var agent = factory.Make(number);
        agent.StandIn = StandInState.Running;
        simulator.Agents.Arrive(agent);
    }
}

/// <summary>The settings from the flags of a stand-in for <c>mesos-agent</c>.</summary>
/// <param name="Group">The agent, without its address.</param>
/// <param name="IsAdditive">Whether <c>--reconfiguration_policy</c> is <c>additive</c>.</param>
internal sealed record StandInSettings(AgentGroupOptions Group, bool IsAdditive);

/// <summary>The saved state in an agent's work directory.</summary>
/// <param name="Exists">Whether an agent has used the directory, and left its reservations
/// there.</param>
/// <param name="Id">The id of the agent that used the directory; null if the link to the id is
/// gone.</param>
internal sealed record SavedAgentState(bool Exists, string? Id);

internal enum StandInState
{
    Running,
    Paused,
    Ended,
}

/// <summary>What can happen to the process of an agent.</summary>
internal enum AgentSignal
{
    /// <summary>The agent's process has ended, and its tasks keep running: SIGTERM, SIGINT or
    /// SIGKILL.</summary>
    Exit,

    /// <summary>The agent ends its tasks and unregisters: SIGUSR1.</summary>
    Shutdown,

    /// <summary>The agent has stopped answering: SIGSTOP.</summary>
    Pause,

    /// <summary>The agent answers again: SIGCONT.</summary>
    Resumption,
}
