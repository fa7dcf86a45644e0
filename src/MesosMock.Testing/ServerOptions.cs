using System.Net;
using MesosMock.Configuration;
using MesosMock.Configuration.Keys;
using MesosMock.Configuration.Tables;

namespace MesosMock.Testing;

/// <summary>Turns the options of a test into those of a server.</summary>
internal static class ServerOptions
{
    // An option replaces the value of the configuration file only if it differs from its default.
    private static readonly MockClusterOptions Defaults = new();

    /// <exception cref="ArgumentException">An option or the file is invalid.</exception>
    public static MasterServerOptions Of(MockClusterOptions options)
    {
        var server = options.ConfigFile is { } path
            ? Load(path, options.LikeMesos)
            : CreateDefault(options.LikeMesos);
        return server with
        {
            Speed = options.StatedSpeed ?? server.Speed,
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

    /// <summary>Opens the control API whatever a configuration file says, because the test drives
    /// its mock through it.</summary>
    public static MasterServerOptions WithOpenControl(MasterServerOptions server) =>
        server with { IsControlEnabled = true, IsControlReadOnly = false, ControlToken = null };

    private static MasterServerOptions CreateDefault(bool isLikeMesos)
    {
        var cluster = new ClusterOptions { Seed = Defaults.Seed };
        return new()
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Cluster = isLikeMesos ? cluster.AsRealistic().StartingTasksQuickly() : cluster,
        };
    }

    private static MasterServerOptions Load(string path, bool isLikeMesos)
    {
        var seed = new FlagValue("seed", nameof(Defaults.Seed), $"{Defaults.Seed}", IsNumber: true);
        List<FlagValue> flags = [seed with { IsFallback = true }];
        if (isLikeMesos)
        {
            var option = nameof(Defaults.LikeMesos);
            flags.Add(new(SettingsReader.LikeMesosKey, option, "true", IsNumber: false));
        }

        var loaded = ConfigurationLoader.Load(TestRun.PathOf(path), flags);
        if (loaded.Settings is not { } settings)
        {
            throw new ArgumentException(string.Join(Environment.NewLine, loaded.Problems));
        }

        var cluster = settings.Cluster;
        if (isLikeMesos)
        {
            // Removes the last task rule, which keeps all tasks running: ClusterOf adds it again
            // after the rules of Configure.
            cluster = cluster with { TaskRules = [.. cluster.TaskRules.SkipLast(1)] };
        }

        return WithOpenControl(ScenarioReader.Confine(settings.Server with { Cluster = cluster }));
    }

    private static AuthenticationOptions AuthenticationOf(MockClusterOptions options)
    {
        foreach (var (principal, secret) in options.Credentials)
        {
            var hasColon = $"{principal}{secret}".Contains(':');
            if (principal is "" || hasColon)
            {
                throw new ArgumentException(
                    "Credentials: a principal must not be empty, and a master takes no colon in a "
                        + "principal or a secret");
            }
        }

        return new AuthenticationOptions
        {
            AuthenticatesFrameworks = true,
            AuthenticatesReadWrite = true,
            AuthenticatesReadOnly = true,
            Credentials = [.. options.Credentials],
        };
    }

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
            IgnoresImages = options.IgnoreImages,
        };
        if (options.StatedSeed is not null)
        {
            cluster = cluster with { Seed = options.Seed };
        }

        if (options.StatedMasters is not null)
        {
            var anyFreePorts = Enumerable.Repeat(element: 0, count: options.Masters - 1);
            cluster = cluster with { FollowerPorts = [.. anyFreePorts] };
        }

        if (options.StatedAgents is not null)
        {
            var agents = cluster.Agents[0] with { Count = options.Agents };
            cluster = cluster with { Agents = [agents] };
        }

        cluster = options.Configure?.Invoke(cluster) ?? cluster;
        if (cluster.Resources.NeedsFiniteCapacity())
        {
            cluster = cluster with { Capacity = CapacityMode.Finite };
        }

        foreach (var group in cluster.Agents)
        {
            Check(group);
        }

        foreach (var rule in cluster.TaskRules)
        {
            if (!Selector.TryParse(rule.Match, out _, out var error))
            {
                throw new ArgumentException($"Task rule {rule.Match}: {error}");
            }
        }

        if (!Selector.TryParse(cluster.RealTasks.Match, out _, out var mistake))
        {
            throw new ArgumentException($"Real tasks {cluster.RealTasks.Match}: {mistake}");
        }

        cluster = cluster with { Seed = TestRun.Seed ?? cluster.Seed };
        if (options.RunFor is { } time)
        {
            var rules = RunTimes.With(cluster.TaskRules, DurationDistribution.Constant(time));
            return cluster with { TaskRules = rules };
        }

        return options.LikeMesos ? cluster.KeepingTasksRunning() : cluster;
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
