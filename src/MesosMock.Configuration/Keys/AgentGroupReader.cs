using System.Net;
using System.Text.RegularExpressions;

namespace MesosMock.Configuration.Keys;

internal static partial class AgentGroupReader
{
    /// <summary>Keys of <c>[mesos]</c> that have no effect if there are agent groups.</summary>
    public static readonly IReadOnlyList<string> SingleKeys =
        [CountKey, CpusKey, MemKey];

    /// <summary>The flag that takes the agents from a saved state.</summary>
    public const string StateFlag = "--from-state";

    /// <summary>Why <see cref="SingleKeys"/> have no effect beside a saved state.</summary>
    public const string Copied = $"{StateFlag} has the agents; [[agents]] groups add more";

    /// <summary>The maximum number of agents, per group and in total.</summary>
    public const int CountMax = 1_000_000;

    // The key that makes agents with a listening port still advertise the addresses configured for
    // their group.
    private const string AdvertiseListening = "advertise_with_agent_port";

    private const string CountKey = "agent_count";
    private const string CpusKey = "resources_cpu_offered";
    private const string MemKey = "resources_mem_offered";

    private const int PortMax = 65535;
    private const double AmountMax = 1e9;
    private const int CountDefault = 2;
    private const double CpusDefault = 64;
    private const double MemDefault = 65536;

    /// <summary>The name of a region or a zone.</summary>
    public static readonly OptionType<string?> DomainName =
        OptionTypes.OptionalText("a name, or \"\" for none");

    private static readonly OptionType<string> Hostname = OptionTypes.Text(
        "a host name, in which {n} stands for the agent's number, or a name for each agent",
        FindHostnameProblem);

    private static readonly OptionType<string?> Ip = OptionTypes.OrWord(
        OptionTypes.Text(
            "an IPv4 or IPv6 address such as \"127.0.0.1\" (advertise_ip takes a list), or "
            + $"\"{AgentTexts.Loopback}\"",
            text => text == AgentTexts.Loopback ? null : OptionTypes.IpAddress.Text.Check(text)),
        "own",
        toNullable: value => (string?)value);

    private static readonly OptionType<string?> AdvertiseIp = OptionTypes.OrWord(
        OptionTypes.Text(
            "an IPv4 or IPv6 address such as \"127.0.0.1\", or one for each agent",
            FindAddressProblem),
        SettingsReader.Same,
        toNullable: value => (string?)value);

    private static readonly OptionType<int> Port = OptionTypes.Integer(1, PortMax);

    private static readonly OptionType<int?> AdvertisePort =
        OptionTypes.OrWord(Port, SettingsReader.Same, toNullable: value => (int?)value);

    private static readonly OptionType<string> Attributes =
        OptionTypes.Text(new TextType<string>(AttributeText.Allowed, ReadAttributes));

    private static readonly OptionType<string> Resources =
        OptionTypes.Text(new TextType<string>(ResourceText.Allowed, ReadResources));

    private static readonly OptionType<string> Role = OptionTypes.Text(
        "a role, or \"*\" for none", Simulation.Resources.RoleValidation.Validate);

    private static readonly OptionType<string> Revocable = OptionTypes.Text(
        "resources as above, or \"\" for none",
        text => ResourceText.TryParse(text, out _, out var error) ? null : error);

    // Resources that frameworks usually use.
    private static readonly string[] UsualNames = ["cpus", "mem", "disk", "ports", "gpus"];

    private static readonly Dictionary<string, string> OtherWords = new()
    {
        ["cores"] = "cpus",
        ["memory"] = "mem",
        ["ram"] = "mem",
    };

    /// <summary>Reads the group that the keys of <c>[mesos]</c> describe.</summary>
    public static AgentGroupOptions ReadSingle(SectionReader section, ClusterOptions cluster)
    {
        var count = section.Read(CountKey, CountDefault, OptionTypes.Integer(1, CountMax));
        var cpus = section.Read(CpusKey, CpusDefault, OptionTypes.Number(0, AmountMax));
        var mem = section.Read(MemKey, MemDefault, OptionTypes.Number(0, AmountMax));
        return new()
        {
            Count = count,
            Hostname = DefaultHostnameOf(cluster),
            Resources = ResourceText.Complete(
                FormattableString.Invariant($"cpus:{cpus};mem:{mem}")),
        };
    }

    /// <summary>Reads one <c>[[agents]]</c> table.</summary>
    public static AgentGroupOptions Read(SectionReader section, ClusterOptions cluster)
    {
        var address = ReadAddress(section, cluster.AgentPort);
        var group = ReadKeys(section, address with { Hostname = DefaultHostnameOf(cluster) });
        CheckOneForEach("hostname", group.Hostname, section, group);
        CheckOneForEach("advertise_ip", group.AdvertiseIp ?? "", section, group);
        CheckPorts(section, group);
        CheckDomain(section, group.Region, group.Zone);
        if (cluster.Region is null && group is { Region: not null, Zone: not null })
        {
            section.Warning(
                "region",
                "a real master without a domain ignores such agents; set [master] region and zone");
        }

        WarnOfNames(section, group.Resources);
        return group;
    }

    /// <summary>Reads the configuration keys of an agent group, apart from its address.</summary>
    public static AgentGroupOptions ReadKeys(SectionReader section, AgentGroupOptions group) =>
        group with
        {
            Count = section.Read("count", group.Count, OptionTypes.Integer(1, CountMax)),
            Hostname = section.Read("hostname", group.Hostname, Hostname),
            Attributes = section.Read("attributes", group.Attributes, Attributes),
            Resources = section.Read("resources", group.Resources, Resources),
            DefaultRole = section.Read("default_role", group.DefaultRole, Role),
            HasHttpCommandExecutor = section.Read(
                "http_command_executor", group.HasHttpCommandExecutor, OptionTypes.Boolean),
            ExecutorRegistrationTimeout = section.Read(
                "executor_registration_timeout",
                group.ExecutorRegistrationTimeout,
                OptionTypes.Interval),
            ExecutorReregistrationTimeout = section.Read(
                "executor_reregistration_timeout",
                group.ExecutorReregistrationTimeout,
                OptionTypes.Between(TimeSpan.FromMilliseconds(1), TimeSpan.FromSeconds(15))),
            ExecutorShutdownGracePeriod = section.Read(
                "executor_shutdown_grace_period",
                group.ExecutorShutdownGracePeriod,
                OptionTypes.Duration),
            RecoveryTimeout = section.Read(
                "recovery_timeout", group.RecoveryTimeout, OptionTypes.Duration),
            Revocable = section.Read("revocable", group.Revocable, Revocable),
            Region = section.Read("region", group.Region, DomainName),
            Zone = section.Read("zone", group.Zone, DomainName),
        };

    /// <summary>Drops the imported address of agents that listen on a port, since they report their
    /// own.</summary>
    public static AgentGroupOptions WithoutSavedAddress(AgentGroupOptions group, int? agentPort) =>
        agentPort is null ? group : group with { AdvertiseIp = null, AdvertisePort = null };

    /// <summary>The keys that an agent of a saved state has, with their values as TOML.</summary>
    public static IEnumerable<(string Key, string Value)> SavedKeysOf(AgentGroupOptions group)
    {
        var hasAddress = group.AdvertiseIp is not null || group.AdvertisePort is not null;
        (string Key, string Value)[] keys =
        [
            ("count", $"{group.Count}"),
            ("hostname", TomlText.Quote(group.Hostname)),
            ("advertise_ip", TomlText.Quote(group.AdvertiseIp ?? "")),
            ("advertise_port", $"{group.AdvertisePort}"),
            (AdvertiseListening, hasAddress ? "false" : ""),
            ("attributes", TomlText.Quote(group.Attributes)),
            ("resources", TomlText.Quote(group.Resources)),
            ("region", TomlText.Quote(group.Region ?? "")),
            ("zone", TomlText.Quote(group.Zone ?? "")),
        ];
        return keys.Where(key => !IsUnset(key.Value));

        static bool IsUnset(string toml) => toml is "" or "\"\"";
    }

    /// <summary>Lists the agents of a saved state among the keys of the effective
    /// configuration. The lower indexes are those of the file's own groups.</summary>
    public static void Show(
        ConfigurationReport report, IReadOnlyList<AgentGroupOptions> groups, int firstIndex)
    {
        foreach (var (index, group) in groups.Index())
        {
            foreach (var (key, value) in SavedKeysOf(group))
            {
                report.Add(new($"agents[{firstIndex + index}]", key, value, StateFlag));
            }
        }
    }

    /// <summary>
    /// The default host names. Browsers find this computer by any name that ends in localhost.
    /// </summary>
    private static string DefaultHostnameOf(ClusterOptions cluster)
    {
        var name = new AgentGroupOptions().Hostname;
        if (cluster is { AgentPort: not null, Hostname: "localhost" })
        {
            return $"{name}.localhost";
        }

        var usesLoopback = cluster.Agents is [{ Hostname: AgentTexts.Loopback }];
        return usesLoopback ? AgentTexts.Loopback : name;
    }

    private static AgentGroupOptions ReadAddress(SectionReader section, int? agentPort)
    {
        var ip = section.Read("ip", fallback: null, Ip);
        var address = IPAddress.TryParse(ip, out var parsed) ? parsed : null;
        var portDefault = agentPort ?? AgentGroupOptions.PortDefault;
        var port = section.Read("port", portDefault, Port);
        var advertiseIp = section.Read("advertise_ip", fallback: null, AdvertiseIp);
        if (AdvertisesWildcard(address, advertiseIp))
        {
            var key = advertiseIp is null ? "ip" : "advertise_ip";
            section.Problem(
                key, "is no address that others can use; allowed: one address as advertise_ip");
        }

        var group = new AgentGroupOptions
        {
            Ip = address?.ToString() ?? ip,
            Port = port == portDefault ? null : port,
            AdvertiseIp = advertiseIp,
            AdvertisePort = section.Read("advertise_port", fallback: null, AdvertisePort),
        };
        var keepsAddress = section.Read(AdvertiseListening, fallback: true, OptionTypes.Boolean);
        return keepsAddress ? group : WithoutSavedAddress(group, agentPort);
    }

    private static bool AdvertisesWildcard(IPAddress? ip, string? advertiseIp)
    {
        if (advertiseIp is null)
        {
            return IsWildcard(ip);
        }

        return AgentTexts.Split(advertiseIp).Select(IPAddress.Parse).Any(IsWildcard);
    }

    private static bool IsWildcard(IPAddress? address) =>
        IPAddress.Any.Equals(address) || IPAddress.IPv6Any.Equals(address);

    private static void CheckOneForEach(
        string key, string text, SectionReader section, AgentGroupOptions group)
    {
        var count = AgentTexts.Split(text).Length;
        if (count > 1 && count != group.Count)
        {
            section.Problem(
                key, $"has {count} for {group.Count} agents; allowed: one, or one for each agent");
        }
    }

    /// <summary>Checks an agent group's port range: agents that share an address get consecutive
    /// ports.</summary>
    private static void CheckPorts(SectionReader section, AgentGroupOptions group)
    {
        var hasAddressForEach = AgentTexts.Split(group.AdvertiseIp ?? "").Length > 1;
        if (hasAddressForEach)
        {
            return;
        }

        // The ranges of both port and advertise_port must fit, so check the higher one.
        var firstListening = group.Port ?? AgentGroupOptions.PortDefault;
        var firstAdvertised = group.AdvertisePort ?? firstListening;
        var first = Math.Max(firstListening, firstAdvertised);
        var last = first + group.Count - 1;
        var sharesAddress =
            group.Ip is not (null or AgentTexts.Loopback) || group.AdvertiseIp is not null;
        if (sharesAddress && last > PortMax)
        {
            section.Problem(
                "count",
                $"is {group.Count}, too many for one address; allowed from port {first}: "
                    + $"1 to {PortMax - first + 1}");
        }
    }

    /// <summary>Requires region and zone together, as Mesos does (include/mesos/mesos.proto,
    /// DomainInfo.FaultDomain).</summary>
    public static void CheckDomain(SectionReader section, string? region, string? zone)
    {
        if (region is not null && zone is null)
        {
            section.Problem("region", "is set without zone; allowed: both, or neither");
        }
        else if (region is null && zone is not null)
        {
            section.Problem("zone", "is set without region; allowed: both, or neither");
        }
    }

    private static string? FindHostnameProblem(string text)
    {
        var names = AgentTexts.Split(text);
        if (names.Length == 0)
        {
            return "is empty";
        }

        var invalid = names.FirstOrDefault(name => !IsHostname(name));
        return invalid is null ? null : $"\"{invalid}\" is not a host name";
    }

    private static string? FindAddressProblem(string text)
    {
        var addresses = AgentTexts.Split(text);
        if (addresses.Length == 0)
        {
            return "is empty";
        }

        return addresses
            .Select(OptionTypes.IpAddress.Text.Check)
            .FirstOrDefault(problem => problem is not null);
    }

    /// <returns>The problem; null if there is none.</returns>
    private static string? ReadAttributes(string text, out string result)
    {
        result = ValueOf(text, "attributes");
        return AttributeText.TryParse(result, out _, out var error) ? null : error;
    }

    /// <returns>The problem; null if there is none.</returns>
    private static string? ReadResources(string text, out string result)
    {
        result = ValueOf(text, "resources");
        if (string.IsNullOrWhiteSpace(result))
        {
            return "is empty";
        }

        if (!ResourceText.TryParse(result, out _, out var error))
        {
            return error;
        }

        // Like a Mesos agent, add default amounts for resources that the text does not name.
        result = ResourceText.Complete(result);
        return null;
    }

    private static bool IsHostname(string name)
    {
        var example = name.Replace(AgentTexts.Number, "1", StringComparison.Ordinal);
        return name == AgentTexts.Loopback || Uri.CheckHostName(example) != UriHostNameType.Unknown;
    }

    /// <summary>
    /// The value of an agent's flag, which may be copied from a start script:
    /// <c>--resources='cpus:4'</c> or only <c>cpus:4</c>.
    /// </summary>
    private static string ValueOf(string text, string flag)
    {
        var named = FlagPrefix().Match(text);
        var isOwnName = named.Groups["flag"].Value == flag
            || named.Groups["variable"].Value.Equals(flag, StringComparison.OrdinalIgnoreCase);
        var value = isOwnName ? text[named.Length..].Trim() : text;
        var trimmed = value.Trim();
        var isQuoted = trimmed is ['"', .., '"'] or ['\'', .., '\''];
        return isQuoted ? trimmed[1..^1] : value;
    }

    /// <summary>Warns if a resource name looks like a typing error. Other names are
    /// allowed.</summary>
    private static void WarnOfNames(SectionReader section, string text)
    {
        if (!ResourceText.TryParse(text, out var items, out _))
        {
            return;
        }

        foreach (var name in items.Select(item => item.Name).Except(UsualNames))
        {
            var suggestion = OtherWords.TryGetValue(name.ToLowerInvariant(), out var usual)
                ? $"; did you mean \"{usual}\"?"
                : NearestName.Suggest(name, UsualNames);
            if (suggestion.Length > 0)
            {
                section.Warning("resources", $"unknown resource \"{name}\"{suggestion}");
            }
        }
    }

    // Matches a prefix such as "--resources=", "--resources " or "MESOS_RESOURCES=".
    [GeneratedRegex(@"^\s*(--(?<flag>[a-z]+)[=\s]|MESOS_(?<variable>[A-Z]+)=)")]
    private static partial Regex FlagPrefix();
}
