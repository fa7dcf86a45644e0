namespace MesosMock.Simulation.Agents;

/// <summary>
/// Gives agents the addresses that they listen on and tell others (src/slave/main.cpp;
/// 3rdparty/libprocess/src/process.cpp, initialize).
/// </summary>
internal sealed class AgentAddresses(ClusterOptions options)
{
    private const int PortMax = 65535;

    // No agent gets the master's own port.
    private readonly HashSet<(string Ip, int Port)> _taken =
        options.AgentPort is null ? [] : [(options.AgentIp, options.Port)];

    private readonly Dictionary<(string Ip, int First), int> _next = [];
    private int _given;

    /// <summary>Why there cannot be more agents; null if there can.</summary>
    public string? RefuseMore(int count) =>
        options.AgentPort is not null && _given + count > ClusterOptions.ListeningAgentsMax
            ? $"agent_port is for at most {ClusterOptions.ListeningAgentsMax} agents"
            : null;

    /// <summary>The address of the next agent of a group.</summary>
    /// <param name="group">Its group.</param>
    /// <param name="index">Its index among all agents.</param>
    /// <param name="hostname">Its host name.</param>
    public AgentAddress Take(AgentGroupOptions group, int index, string hostname)
    {
        _given++;
        var listens = options.AgentPort is not null;

        // Frameworks find the agent of a real task under its host name, at the port of all agents.
        var hasOwnIp = options.RunsTasks && group.Hostname == AgentTexts.Loopback;
        var ip = group.Ip ?? (hasOwnIp ? hostname : listens ? options.AgentIp : null);
        var port = group.Port ?? options.AgentPort ?? AgentGroupOptions.PortDefault;
        var listener = ip is null
            ? new AgentEndPoint(OwnIpOf(index), port)
            : new(ip, NextPort(ip, port));
        var shownIp = group.AdvertiseIp
            ?? (listens && group.Ip is null ? options.AgentAdvertiseIp : null);
        var first = group.AdvertisePort ?? port;
        var shownPort = ip is null
            ? shownIp is null ? first : NextPort(shownIp, first)

            // All agents have the same offset between advertised and listening port.
            : Math.Min(listener.Port - port + first, PortMax);
        return new(shownIp ?? listener.Ip, shownPort, listens ? listener : null);
    }

    /// <summary>Each agent has an address of its own in 10.0.0.0/8.</summary>
    private static string OwnIpOf(int index)
    {
        var host = index + 1;
        return $"10.{(host >> 16) & 255}.{(host >> 8) & 255}.{host & 255}";
    }

    /// <summary>The next free port of an address; the last one is given several times.</summary>
    private int NextPort(string ip, int first)
    {
        var port = _next.GetValueOrDefault((ip, first), first);
        while (!_taken.Add((ip, port)) && port < PortMax)
        {
            port++;
        }

        _next[(ip, first)] = Math.Min(port + 1, PortMax);
        return port;
    }
}

/// <summary>The addresses of one agent.</summary>
/// <param name="Ip">The address that offers and tasks show.</param>
/// <param name="Port">The port that offers show.</param>
/// <param name="Listener">Where its process listens; null if nobody listens for it.</param>
internal readonly record struct AgentAddress(string Ip, int Port, AgentEndPoint? Listener);
