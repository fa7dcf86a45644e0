namespace MesosMock.Simulation.Configuration;

/// <summary>
/// What a group of agents has in one text, such as host names: one for all, or one for each agent,
/// with blanks between them.
/// </summary>
internal static class AgentTexts
{
    /// <summary>Stands for the agent's number in a host name.</summary>
    public const string Number = "{n}";

    /// <summary>The host name that stands for a loopback address of the agent's own. An address is
    /// the only name that differs for each agent and resolves on every computer.</summary>
    public const string Loopback = "{loopback}";

    /// <summary>Splits a text at white space.</summary>
    public static string[] Split(string text) =>
        text.Split(separator: (char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns what one agent has; empty if there is nothing.</summary>
    /// <param name="texts">Those of its group; they repeat if there are fewer.</param>
    /// <param name="index">Its place in the group, from 0.</param>
    public static string Of(string[] texts, int index) =>
        texts.Length == 0 ? "" : texts[index % texts.Length];

    /// <summary>Returns the host name of one agent.</summary>
    /// <param name="patterns">Those of its group.</param>
    /// <param name="index">Its place in the group, from 0.</param>
    /// <param name="number">Its number among all agents.</param>
    public static string HostnameOf(string[] patterns, int index, int number)
    {
        var pattern = Of(patterns, index);
        return pattern == Loopback
            ? LoopbackAddressOf(number)
            : pattern.Replace(Number, $"{number}", StringComparison.Ordinal);
    }

    /// <summary>Counts from 127.1.0.1, and uses 250 values of each octet.</summary>
    private static string LoopbackAddressOf(int number)
    {
        const int ValuesPerOctet = 250;
        var (subnet, host) = Math.DivRem(number, ValuesPerOctet);
        var (high, middle) = Math.DivRem(subnet, ValuesPerOctet);
        return $"127.{high + 1}.{middle}.{host + 1}";
    }
}
