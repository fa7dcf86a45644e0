namespace MesosMock.Configuration.Import;

/// <summary>Puts equal agents into groups: only their host names may differ.</summary>
internal static class AgentGroups
{
    private const string AnyKnownHostname = "known";

    /// <summary>Groups agents. The groups are ordered by their first agent.</summary>
    /// <param name="agents">The agents.</param>
    /// <param name="withIds">Whether the agents keep their IDs.</param>
    public static IReadOnlyList<AgentGroupOptions> Of(
        IEnumerable<SavedAgent> agents, bool withIds = false)
    {
        var groups = new List<AgentGroupOptions>();
        var first = 0;
        foreach (var group in agents.GroupBy(GroupKeyOf))
        {
            string[] names = [.. group.Select(agent => agent.Hostname)];
            groups.Add(new AgentGroupOptions
            {
                Count = names.Length,
                Hostname = NamesOf(names, first),
                Ids = withIds ? string.Join(' ', group.Select(agent => agent.Id)) : "",
                AdvertiseIp = AddressesOf(group),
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

    /// <summary>
    /// Clears the fields that may differ within a group. Of the host name, only the fact that it
    /// is known remains, because a group lists either all of its names or none.
    /// </summary>
    private static SavedAgent GroupKeyOf(SavedAgent agent) => agent with
    {
        Id = "",
        Hostname = agent.Hostname.Length > 0 ? AnyKnownHostname : "",
        Ip = null,
        Port = agent.Port == AgentGroupOptions.PortDefault ? null : agent.Port,
    };

    /// <summary>The address that all agents share, or one address per agent; null if any address is
    /// unknown.</summary>
    private static string? AddressesOf(IEnumerable<SavedAgent> agents)
    {
        var addresses = agents.Select(agent => agent.Ip).ToList();
        if (addresses.Contains(null))
        {
            return null;
        }

        var isShared = addresses.Distinct().Count() == 1;
        return isShared ? addresses[0] : string.Join(' ', addresses);
    }

    /// <summary>A single pattern if one generates all the host names; otherwise the list of
    /// names.</summary>
    /// <param name="names">The names of one group; empty for unknown ones.</param>
    /// <param name="first">The number of the group's first agent.</param>
    private static string NamesOf(string[] names, int first)
    {
        var hasUnknownName = names.Contains("");
        if (hasUnknownName)
        {
            return new AgentGroupOptions().Hostname;
        }

        var pattern = names.Length > 1 ? FindPattern(names, first) : null;
        return pattern ?? string.Join(' ', names);
    }

    /// <summary>Looks for a host name pattern at each position where the first host name contains
    /// its agent's number.</summary>
    private static string? FindPattern(string[] names, int first)
    {
        var firstName = names[0];
        var digits = $"{first}";
        var start = firstName.IndexOf(digits, StringComparison.Ordinal);
        while (start >= 0)
        {
            var prefix = firstName[..start];
            var suffix = firstName[(start + digits.Length)..];
            var expected = Enumerable.Range(first, names.Length)
                .Select(number => $"{prefix}{number}{suffix}");
            if (names.SequenceEqual(expected))
            {
                return $"{prefix}{AgentTexts.Number}{suffix}";
            }

            start = firstName.IndexOf(digits, start + 1, StringComparison.Ordinal);
        }

        return null;
    }
}
