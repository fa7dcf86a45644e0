using System.Net;
using MesosMock.Configuration;
using MesosMock.Configuration.Tables;
using MesosMock.Server.Security;

namespace MesosMock.Testing;

/// <summary>Turns the options of a test into those of a server.</summary>
internal static class ServerOptions
{
    private static readonly MockClusterOptions Usual = new();

    /// <exception cref="ArgumentException">An option or the file is invalid.</exception>
    public static MasterServerOptions Of(MockClusterOptions options)
    {
        var server = options.ConfigFile is { } path
            ? Load(path)
            : new()
            {
                Address = IPAddress.Loopback,
                Port = 0,
                Cluster = new() { Seed = Usual.Seed },
            };
        return server with
        {
            Speed = options.Speed == Usual.Speed ? server.Speed : options.Speed,
            Cluster = ClusterOf(options, server.Cluster),
            TaskEnvironment = [.. options.TaskEnvironment],
            Tls = server.Tls with
            {
                IsEnabled = server.Tls.IsEnabled || options.Tls || options.RequireClientCertificate,
                RequiresClientCertificate =
                    server.Tls.RequiresClientCertificate || options.RequireClientCertificate,
            },
            Authentication =
                options.Credentials.Count > 0 ? AuthenticationOf(options) : server.Authentication,
        };
    }

    /// <summary>The test drives its mock through the control API, whatever a file says.</summary>
    public static MasterServerOptions WithOpenControl(MasterServerOptions server) =>
        server with { IsControlEnabled = true, IsControlReadOnly = false, ControlToken = null };

    private static MasterServerOptions Load(string path)
    {
        var seed = new FlagValue("seed", nameof(Usual.Seed), $"{Usual.Seed}", IsNumber: true);
        var loaded = ConfigurationLoader.Load(
            TestRun.PathOf(path), [seed with { IsFallback = true }]);
        return loaded.Settings is { } settings
            ? WithOpenControl(ScenarioReader.Confine(settings.Server))
            : throw new ArgumentException(string.Join(Environment.NewLine, loaded.Problems));
    }

    private static AuthenticationOptions AuthenticationOf(MockClusterOptions options) =>
        options.Credentials.Any(pair => pair.Key is "" || $"{pair.Key}{pair.Value}".Contains(':'))
            ? throw new ArgumentException(
                "Credentials: a principal must not be empty, and a master takes no colon in a "
                    + "principal or a secret")
            : new()
            {
                AuthenticatesFrameworks = true,
                AuthenticatesReadWrite = true,
                AuthenticatesReadOnly = true,
                Credentials = [.. options.Credentials],
            };

    private static ClusterOptions ClusterOf(MockClusterOptions options, ClusterOptions cluster)
    {
        if (options.Masters is < 1 or > ClusterOptions.MastersMax)
        {
            throw new ArgumentException(
                $"Masters must be 1 to {ClusterOptions.MastersMax}, not {options.Masters}");
        }

        cluster = cluster with
        {
            RunsTasks = options.RunTasks,
            Seed = options.Seed == Usual.Seed ? cluster.Seed : options.Seed,
            FollowerPorts = options.Masters == Usual.Masters
                ? cluster.FollowerPorts
                : [.. Enumerable.Repeat(0, options.Masters - 1)],
            Agents = options.Agents == Usual.Agents
                ? cluster.Agents
                : [cluster.Agents[0] with { Count = options.Agents }],
        };
        cluster = options.Realistic ? cluster.AsRealistic() : cluster;
        cluster = options.Configure?.Invoke(cluster) ?? cluster;
        foreach (var group in cluster.Agents)
        {
            Check(group);
        }

        foreach (var rule in cluster.TaskRules)
        {
            if (!Simulation.Targets.Selector.TryParse(rule.Match, out _, out var error))
            {
                throw new ArgumentException($"Task rule {rule.Match}: {error}");
            }
        }

        if (!Simulation.Targets.Selector.TryParse(cluster.RealTasks.Match, out _, out var mistake))
        {
            throw new ArgumentException($"Real tasks {cluster.RealTasks.Match}: {mistake}");
        }

        cluster = cluster with { Seed = TestRun.Seed ?? cluster.Seed };
        return options.KeepTasksRunning ? cluster.KeepingTasksRunning() : cluster;
    }

    private static void Check(AgentGroupOptions group)
    {
        if (!ResourceText.TryParse(group.Resources, out _, out var error)
            || !AttributeText.TryParse(group.Attributes, out _, out error))
        {
            throw new ArgumentException($"Agents {group.Hostname}: {error}");
        }
    }
}
