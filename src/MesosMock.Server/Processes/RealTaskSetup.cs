using System.Net;

namespace MesosMock.Server.Processes;

/// <summary>The setup that a server needs before it may run tasks as processes.</summary>
internal static class RealTaskSetup
{
    private const string Flag = "--run-tasks";

    /// <summary>The warning about what frameworks can do on this computer when tasks run as real
    /// processes.</summary>
    public static string WarningOf(bool ignoresImages)
    {
        var images = ignoresImages ? ", also those that name an image" : "";
        return $"real tasks are on: frameworks run programs as {Environment.UserName}, without "
            + $"isolation{images}";
    }

    /// <summary>Why a server with these options must not start; null if it may.</summary>
    public static string? FindProblem(MasterServerOptions options)
    {
        if (!options.Cluster.RunsTasks)
        {
            return null;
        }

        var authentication = options.Authentication;
        var agents = options.Cluster.Agents.Sum(group => (long)group.Count);
        if (!OperatingSystem.IsLinux())
        {
            return $"{Flag} needs Linux";
        }

        if (!options.Address.IsOnLoopback() && !authentication.AuthenticatesFrameworks)
        {
            return $"{Flag} would let everybody who reaches {options.Address} run programs; use "
                + "--ip 127.0.0.1, or set [master] authenticate_http_frameworks";
        }

        if (agents > ClusterOptions.ListeningAgentsMax)
        {
            return $"{Flag} is for at most {ClusterOptions.ListeningAgentsMax} agents, and there "
                + $"are {agents}";
        }

        return null;
    }

    /// <summary>
    /// Makes the work directory, lets agents listen under names that resolve, and keeps the files
    /// of sandboxes from web pages and from other computers.
    /// </summary>
    /// <exception cref="IOException">The options are not safe, or there is no directory.
    /// </exception>
    public static MasterServerOptions Complete(MasterServerOptions options)
    {
        if (FindProblem(options) is { } problem)
        {
            throw new IOException(problem);
        }

        var cluster = options.Cluster;
        var isLocal = options.Address.IsOnLoopback();
        var hostname = AgentTexts.Loopback;
        if (!isLocal)
        {
            var advertised = AgentPorts.FindAdvertised(options.Address, cluster.Hostname);
            hostname = $"{advertised ?? options.Address}";
        }

        var isExposed = !isLocal || cluster.Agents.Any(HasExternalIp);

        // Frameworks such as Toil assume Mesos's default port. Port 0 picks free ports.
        var hasDefaultPort = options.Port == new MasterServerOptions().Port;
        var agentPort = hasDefaultPort && isLocal ? AgentGroupOptions.PortDefault : 0;
        return options with
        {
            IsJsonpEnabled = false,
            Authentication = options.Authentication with
            {
                AuthenticatesAtAgents = options.Authentication.AuthenticatesAtAgents || isExposed,
            },
            Cluster = cluster with
            {
                AgentPort = cluster.AgentPort ?? agentPort,
                WorkDirectory = WorkDirectory.Create(options.SandboxFolder),
                Agents = [.. cluster.Agents.Select(group => WithResolvableName(group, hostname))],
            },
        };
    }

    private static bool HasExternalIp(AgentGroupOptions group) =>
        group.Ip is not (null or AgentTexts.Loopback)
        && !IPAddress.Parse(group.Ip).IsOnLoopback();

    /// <summary>Gives an agent group a resolvable host name in place of the default one. A name
    /// that the user chose is kept.</summary>
    private static AgentGroupOptions WithResolvableName(AgentGroupOptions group, string hostname)
    {
        var defaultName = new AgentGroupOptions().Hostname;
        string[] defaultNames = [defaultName, $"{defaultName}.localhost", AgentTexts.Loopback];
        if (!defaultNames.Contains(group.Hostname))
        {
            return group;
        }

        return group with { Hostname = group.Ip ?? hostname };
    }
}
