using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Warns of machines that match an agent in only one of hostname and ip. A master takes
/// such a machine without a word, and its maintenance affects no agent.</summary>
internal static class MachineMismatches
{
    private const int WarningsMax = 10;

    public static void Warn(IEnumerable<MachineId> machines, Simulator simulator)
    {
        var agents = simulator.AgentTable.All;
        var known = agents.Select(MachineKey.Of).ToHashSet();
        var unknown = machines.Select(MachineKey.Of).Where(key => !known.Contains(key)).ToList();
        if (unknown.Count == 0)
        {
            return;
        }

        var byHostname = agents.ToLookup(agent => MachineKey.Of(agent).Hostname);
        var byIp = agents.ToLookup(agent => agent.Ip);
        var mismatches = unknown.FindAll(
            key => byHostname.Contains(key.Hostname) || byIp.Contains(key.Ip));
        foreach (var machine in mismatches.Take(WarningsMax))
        {
            var agent = byHostname[machine.Hostname].LastOrDefault() ?? byIp[machine.Ip].Last();
            simulator.Warn(Describe(machine, agent));
        }

        if (mismatches.Count > WarningsMax)
        {
            var rest = Counts.Of(mismatches.Count - WarningsMax, "more machine");
            simulator.Warn($"Only the hostname or only the ip is that of an agent for {rest}");
        }
    }

    private static string Describe(MachineKey machine, Agent agent)
    {
        var isSameIp = machine.Ip == agent.Ip;
        var same = isSameIp ? "ip" : "hostname";
        var key = isSameIp ? "hostname" : "ip";
        var given = isSameIp ? machine.Hostname : machine.Ip;
        var actual = isSameIp ? agent.Hostname : agent.Ip;
        var text = $"Machine with hostname '{machine.Hostname}' and ip '{machine.Ip}' matches no "
            + $"agent, since a master compares both. Agent {agent.Id.Value} has this {same}, but "
            + $"its {key} is '{actual}': give the machine that {key}";
        if (given.Length == 0)
        {
            return text;
        }

        var isLoopback = machine.Hostname == machine.Ip
            && given.StartsWith("127.1.", StringComparison.Ordinal);
        var value = isLoopback ? AgentTexts.Loopback : given;
        return $"{text}, or set {key} = \"{value}\" in [[agents]]";
    }
}
