namespace MesosMock.Configuration.Import;

/// <summary>Puts equal agents into groups: only their host names may differ.</summary>
internal static class AgentGroups
{
    /// <summary>Groups agents, in the order of the first of each group.</summary>
    /// <param name="agents">The agents.</param>
    /// <param name="withIds">Whether they keep their ids.</param>
    public static IReadOnlyList<AgentGroupOptions> Of(
        IEnumerable<SavedAgent> agents, bool withIds = false)
    {
        var groups = new List<AgentGroupOptions>();
        var first = 0;
        foreach (var group in agents.GroupBy(KindOf))
        {
            string[] names = [.. group.Select(agent => agent.Hostname)];
            groups.Add(new()
            {
                Count = names.Length,
                Hostname = NamesOf(names, first),
                Ids = withIds ? string.Join(' ', group.Select(agent => agent.Id)) : "",
                AdvertiseIp = group.Any(agent => agent.Ip is null)
                    ? null
                    : string.Join(' ', group.Select(agent => agent.Ip).Distinct().Count() == 1
                        ? [group.First().Ip]
                        : group.Select(agent => agent.Ip)),
                AdvertisePort = group.Key.Port,
                Attributes = group.Key.Attributes,
                Resources = group.Key.Resources,
                Region = group.Key.Region,
                Zone = group.Key.Zone,
            });
            first += names.Length;
        }

        return groups;
    }

    /// <summary>A group has one port, and either knows all of its names or none.</summary>
    private static SavedAgent KindOf(SavedAgent agent) => agent with
    {
        Id = "",
        Hostname = agent.Hostname.Length > 0 ? "known" : "",
        Ip = null,
        Port = agent.Port == AgentGroupOptions.PortDefault ? null : agent.Port,
    };

    /// <summary>One pattern if it gives all names, else the names.</summary>
    /// <param name="names">The names of one group; empty for unknown ones.</param>
    /// <param name="first">The number of its first agent.</param>
    private static string NamesOf(string[] names, int first)
    {
        if (names.Contains(""))
        {
            return new AgentGroupOptions().Hostname;
        }

        var digits = $"{first}";
        for (var at = names[0].IndexOf(digits, StringComparison.Ordinal);
            at >= 0 && names.Length > 1;
            at = names[0].IndexOf(digits, at + 1, StringComparison.Ordinal))
        {
            var (before, after) = (names[0][..at], names[0][(at + digits.Length)..]);
            if (names.Index().All(name => name.Item == $"{before}{first + name.Index}{after}"))
            {
                return $"{before}{AgentTexts.Number}{after}";
            }
        }

        return string.Join(' ', names);
    }
}
