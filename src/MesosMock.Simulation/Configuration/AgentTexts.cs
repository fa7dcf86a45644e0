namespace MesosMock.Simulation.Configuration;

/// <summary>Per-agent values that a group lists in one text, such as host names: one value for all
/// agents, or one for each, separated by spaces.</summary>
internal static class AgentTexts
{
    /// <summary>The placeholder for the agent's number in a host name pattern.</summary>
    public const string Number = "{n}";

    /// <summary>
    /// The host name or address that gives each agent its own loopback address. An IP address is
    /// the only name that differs for each agent and resolves on every computer.
    /// </summary>
    public const string Loopback = "{loopback}";

    /// <summary>Splits a text at white space.</summary>
    public static string[] Split(string text) =>
        text.Split(separator: (char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Picks one agent's value from its group's space-separated list; empty if there is
    /// none.</summary>
    /// <param name="texts">The values of the agent's group; they repeat if there are fewer values
    /// than agents.</param>
    /// <param name="index">The agent's index in the group, from 0.</param>
    public static string Of(string[] texts, int index) =>
        texts.Length == 0 ? "" : texts[index % texts.Length];

    /// <summary>Returns the host name of one agent.</summary>
    /// <param name="patterns">The host name patterns of the agent's group.</param>
    /// <param name="index">The agent's index in the group, from 0.</param>
    /// <param name="number">The agent's number among all agents.</param>
    public static string HostnameOf(string[] patterns, int index, int number)
    {
        var pattern = Of(patterns, index);
        return pattern == Loopback
            ? LoopbackAddressOf(number)
            : pattern.Replace(Number, $"{number}", StringComparison.Ordinal);
    }

    /// <summary>The group of an agent that is added later. It lacks the ids, host names and
    /// addresses that belong to single agents of the group.</summary>
    public static AgentGroupOptions WithoutTaken(AgentGroupOptions group)
    {
        var isCopied = group.Ids.Length > 0;
        var isPattern = group.Hostname == Loopback
            || group.Hostname.Contains(Number, StringComparison.Ordinal);
        var keepsName = isPattern || IsShared(group.Hostname);
        return group with
        {
            Ids = "",
            Hostname = keepsName ? group.Hostname : new AgentGroupOptions().Hostname,
            AdvertiseIp = IsShared(group.AdvertiseIp ?? "") ? group.AdvertiseIp : null,
        };

        bool IsShared(string text) => Split(text).Length == 1 && !isCopied;
    }

    /// <summary>An agent's own loopback address. Addresses count up from 127.1.0.1, using 250
    /// values of each octet.</summary>
    public static string LoopbackAddressOf(int number)
    {
        const int ValuesPerOctet = 250;
        var (subnet, host) = Math.DivRem(number, ValuesPerOctet);
        var (high, middle) = Math.DivRem(subnet, ValuesPerOctet);
        return $"127.{high + 1}.{middle}.{host + 1}";
    }
}
