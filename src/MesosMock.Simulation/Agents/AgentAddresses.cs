namespace MesosMock.Simulation.Agents;

/// <summary>Assigns the addresses that agents listen on and advertise (src/slave/main.cpp;
/// 3rdparty/libprocess/src/process.cpp, initialize).</summary>
internal sealed class AgentAddresses(ClusterOptions options)
{
    private const int PortMax = 65535;

    // No agent gets the master's own port.
    private readonly HashSet<(string Ip, int Port)> _taken =
        options.AgentPort is null ? [] : [(options.AgentIp, options.Port)];

    private readonly Dictionary<(string Ip, int First), int> _nextPorts = [];
    private int _assignedCount;

    /// <summary>Why there cannot be more agents; null if there can.</summary>
    public string? RefuseMore(int count) =>
        options.AgentPort is not null && _assignedCount + count > ClusterOptions.ListeningAgentsMax
            ? $"agent_port is for at most {ClusterOptions.ListeningAgentsMax} agents"
            : null;

    /// <summary>The address of the next agent of a group.</summary>
    /// <param name="group">The agent's group.</param>
    /// <param name="index">The agent's index among all agents.</param>
    /// <param name="number">The agent's number, as in its host name.</param>
    public AgentAddress Assign(AgentGroupOptions group, int index, int number)
    {
        _assignedCount++;
        var firstPort = group.Port ?? options.AgentPort ?? AgentGroupOptions.PortDefault;
        var sharedIp = IpOf(group, number);
        return sharedIp is null
            ? AssignOnOwnIp(group, OwnIpOf(index), firstPort)
            : AssignOnSharedIp(group, sharedIp, firstPort);
    }

    /// <summary>Frees an agent's listening address for reuse by another agent.</summary>
    public void Release(AgentEndPoint listener)
    {
        _assignedCount--;
        _taken.Remove((listener.Ip, listener.Port));
        _nextPorts.Remove((listener.Ip, listener.Port));
    }

    /// <summary>Gives an agent a simulated IP address of its own. This is only for agents that open
    /// no socket.</summary>
    private AgentAddress AssignOnOwnIp(AgentGroupOptions group, string ip, int port)
    {
        var advertisedPort = group.AdvertisePort ?? port;
        if (group.AdvertiseIp is null)
        {
            return new AgentAddress(ip, advertisedPort, Listener: null);
        }

        var freePort = ReservePort(group.AdvertiseIp, advertisedPort);
        return new AgentAddress(group.AdvertiseIp, freePort, Listener: null);
    }

    private AgentAddress AssignOnSharedIp(AgentGroupOptions group, string ip, int firstPort)
    {
        var port = ReservePort(ip, firstPort);
        var agentsListen = options.AgentPort is not null;
        var listener = agentsListen ? new AgentEndPoint(ip, port) : null;

        var advertisedIp = group.AdvertiseIp;
        if (agentsListen && group.Ip is null)
        {
            advertisedIp ??= options.AgentAdvertiseIp;
        }

        // The advertised ports count up in step with the listening ports.
        var offset = port - firstPort;
        var firstAdvertisedPort = group.AdvertisePort ?? firstPort;
        var advertisedPort = Math.Min(firstAdvertisedPort + offset, PortMax);
        return new AgentAddress(advertisedIp ?? ip, advertisedPort, listener);
    }

    /// <summary>The address that an agent listens at; null if neither its group nor a socket needs
    /// a certain one.</summary>
    private string? IpOf(AgentGroupOptions group, int number)
    {
        // With real tasks, an agent listens at its loopback host name, since frameworks look for it
        // there, at the port that all agents share.
        var listensAtName =
            options.RunsTasks && group is { Ip: null, Hostname: AgentTexts.Loopback };
        if (listensAtName || group.Ip == AgentTexts.Loopback)
        {
            return AgentTexts.LoopbackAddressOf(number);
        }

        return group.Ip ?? (options.AgentPort is null ? null : options.AgentIp);
    }

    /// <summary>Each agent has an address of its own in 10.0.0.0/8.</summary>
    private static string OwnIpOf(int index)
    {
        var host = index + 1;
        return $"10.{(host >> 16) & 255}.{(host >> 8) & 255}.{host & 255}";
    }

    /// <summary>Reserves the next free port of an address, or else the highest port.</summary>
    private int ReservePort(string ip, int first)
    {
        var port = _nextPorts.GetValueOrDefault((ip, first), first);
        while (_taken.Contains((ip, port)) && port < PortMax)
        {
            port++;
        }

        _taken.Add((ip, port));
        _nextPorts[(ip, first)] = Math.Min(port + 1, PortMax);
        return port;
    }
}

/// <summary>The addresses of one agent.</summary>
/// <param name="Ip">The address that offers and tasks show.</param>
/// <param name="Port">The port that offers show.</param>
/// <param name="Listener">Where the agent's process listens; null if the agent has no
/// listener.</param>
internal readonly record struct AgentAddress(string Ip, int Port, AgentEndPoint? Listener);
