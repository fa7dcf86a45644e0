using System.Net;
using MesosMock.Protocol.V1;
using MesosMock.Server.Agents;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Reads the flags that describe an agent (src/slave/flags.cpp) with the reader of
/// <c>[[agents]]</c>. The flags may come from another process, so no value is treated as a path.
/// </summary>
internal static class AgentFlagsReader
{
    public static readonly IReadOnlyList<string> Names =
    [
        "attributes", "default_role", Domain, "executor_registration_timeout",
        "executor_reregistration_timeout", "executor_shutdown_grace_period", "hostname",
        HostnameLookup, HttpExecutor, "ip", "port", Policy, "recovery_timeout", "resources",
    ];

    private const string Domain = "domain";
    private const string HostnameLookup = "hostname_lookup";
    private const string HttpExecutor = "http_command_executor";
    private const string Policy = "reconfiguration_policy";

    private static readonly OptionType<bool> IsAdditive =
        OptionTypes.Choice(("equal", false), ("additive", true));

    public static StandInFlags Read(IReadOnlyDictionary<string, string?> flags)
    {
        var values = flags
            .Where(flag => Names.Contains(flag.Key))
            .SelectMany(flag => KeysOf(flag.Key, flag.Value ?? ""));
        var report = new ConfigurationReport(fileName: null, document: null, [.. values]);
        var section = new SectionReader(report, section: "", table: null);

        var ip = section.Read("ip", IPAddress.Any, OptionTypes.IpAddress);
        var port = section.Read("port", AgentGroupOptions.PortDefault, OptionTypes.Port);
        var looksUpName = section.Read(HostnameLookup, fallback: true, OptionTypes.Boolean);
        var defaults = new AgentGroupOptions { Hostname = HostnameOf(ip, looksUpName) };
        var group = AgentGroupReader.ReadKeys(section, defaults);
        var isAdditive = section.Read(Policy, fallback: false, IsAdditive);

        // The master's process opens the agent's socket, so the agent may only choose a loopback
        // address for it.
        var ownIp = IPAddress.IsLoopback(ip) ? $"{ip}" : null;
        return new StandInFlags(new(group, isAdditive), ownIp, port, report.Problems);
    }

    private static FlagValue[] KeysOf(string name, string value)
    {
        var isSwitch = name is HostnameLookup or HttpExecutor;
        var text = isSwitch ? ImportedFlags.NormalizeSwitch(value) : value;
        var flag = new FlagValue(name, $"--{name}", text, IsNumber: false);
        if (name != Domain)
        {
            return [flag];
        }

        var domain = WireText.Read<DomainInfo>(value)?.FaultDomain;
        if (domain is null or { Region.Name: "" } or { Zone.Name: "" })
        {
            const string Problem = "is not JSON with a fault_domain's region and zone";
            return [flag with { Key = "region", Problem = Problem }];
        }

        return
        [
            flag with { Key = "region", Text = domain.Region.Name },
            flag with { Key = "zone", Text = domain.Zone.Name },
        ];
    }

    private static string HostnameOf(IPAddress ip, bool looksUpName)
    {
        var address = IPAddress.IsLoopback(ip) ? ip : IPAddress.Loopback;
        return looksUpName && address.Equals(IPAddress.Loopback) ? "localhost" : $"{address}";
    }
}
