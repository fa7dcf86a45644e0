namespace MesosMock.Configuration.Keys;

/// <summary>Reads how many masters there are, and their ports: keys of <c>[master]</c>.</summary>
internal static class MastersReader
{
    private const string CountKey = "count";
    private const string PortsKey = "ports";

    private static readonly OptionType<int> Count =
        OptionTypes.Integer(1, ClusterOptions.MastersMax);

    private static readonly OptionType<IReadOnlyList<int>> Ports = OptionTypes.List(
        OptionTypes.Port, "a list of ports, one for each master, such as [5050, 5060, 5070]");

    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server)
    {
        var count = section.Read(CountKey, 1 + server.Cluster.FollowerPorts.Count, Count);
        var ports = section.Read(PortsKey, fallback: [], Ports);
        if (ports.Count == 0)
        {
            // Port 0 gives each master a free port.
            ports = server.Port == 0
                ? [.. Enumerable.Repeat(0, count)]
                : [.. Enumerable.Range(server.Port, count)];
            if (ports[^1] > ushort.MaxValue)
            {
                section.Problem(CountKey, $"needs {count} ports from {server.Port} on; see ports");
            }
        }
        else if (FindProblem(ports, count) is { } problem)
        {
            section.Problem(PortsKey, problem);
        }
        else if (section.HasFlag("port"))
        {
            // --port overrides the first master's port in the configuration file, and --port 0
            // overrides the ports of all masters.
            ports = server.Port == 0
                ? [.. Enumerable.Repeat(0, ports.Count)]
                : [server.Port, .. ports.Skip(1)];
            if (FindProblem(ports, count) is { } clash)
            {
                section.Problem(PortsKey, $"{clash}, since --port replaces the first");
            }
        }

        return server with
        {
            Port = ports[0],
            Cluster = server.Cluster with { Port = ports[0], FollowerPorts = [.. ports.Skip(1)] },
        };
    }

    private static string? FindProblem(IReadOnlyList<int> ports, int count)
    {
        if (ports.Count > ClusterOptions.MastersMax)
        {
            return $"has {ports.Count} ports; allowed: at most {ClusterOptions.MastersMax}";
        }

        if (count > 1 && count != ports.Count)
        {
            return $"has {ports.Count} ports, and {CountKey} is {count}; one of the two is enough";
        }

        return Errors.First(
            ports.CountBy(port => port),
            uses => uses is { Key: > 0, Value: > 1 } ? $"has {uses.Key} twice" : null);
    }
}
