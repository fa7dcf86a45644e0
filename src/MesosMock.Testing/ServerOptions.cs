using System.Net;
using MesosMock.Configuration;
using MesosMock.Configuration.Keys;
using MesosMock.Configuration.Tables;

namespace MesosMock.Testing;

/// <summary>Turns the options of a test into those of a server.</summary>
internal static class ServerOptions
{
    private static readonly MockClusterOptions Defaults = new();

    /// <exception cref="ArgumentException">An option or the file is invalid.</exception>
    public static MasterServerOptions Of(MockClusterOptions options)
    {
        var file = options.ConfigFile is { } path ? Load(path, options.StatedLikeMesos) : null;
        var isLikeMesos = file?.IsLikeMesos ?? options.LikeMesos;
        var server = file?.Server ?? CreateDefault(isLikeMesos);
        var hasTls =
            options.RequireClientCertificate || (options.StatedTls ?? server.Tls.IsEnabled);
        return server with
        {
            Speed = options.StatedSpeed ?? server.Speed,
            Cluster = ClusterOf(options with { LikeMesos = isLikeMesos }, server.Cluster),
            TaskEnvironment = [.. options.TaskEnvironment],
            Tls = server.Tls with
            {
                IsEnabled = hasTls,
                RequiresClientCertificate = options.StatedClientCertificate
                    ?? (hasTls && server.Tls.RequiresClientCertificate),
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
        cluster = isLikeMesos ? cluster.AsRealistic().StartingTasksQuickly() : cluster;
        return new()
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Cluster = cluster with { HasStatedCapacity = false },
        };
    }

    private static Settings Load(string path, bool? likeMesos)
    {
        var seed = new FlagValue("seed", nameof(Defaults.Seed), $"{Defaults.Seed}", IsNumber: true);
        List<FlagValue> flags = [seed with { IsFallback = true }];
        if (likeMesos is { } isStated)
        {
            var option = nameof(Defaults.LikeMesos);
            var text = OptionTypes.Boolean.Format(isStated);
            flags.Add(new(SettingsReader.LikeMesosKey, option, text, IsNumber: false));
        }

        var loaded = ConfigurationLoader.Load(TestRun.PathOf(path), flags);
        if (loaded.Settings is not { } settings)
        {
            throw new ArgumentException(string.Join(Environment.NewLine, loaded.Problems));
        }

        settings = settings with { Rows = loaded.Rows };
        var hasCapacity = settings.IsGiven(SettingsReader.CapacityKey);
        var cluster = settings.Cluster with { HasStatedCapacity = hasCapacity };
        if (settings.IsLikeMesos)
        {
            // Removes the last task rule, which keeps all tasks running: ClusterOf adds it again
            // after the rules of Configure.
            cluster = cluster with { TaskRules = [.. cluster.TaskRules.SkipLast(1)] };
        }

        var server = ScenarioReader.Confine(settings.Server with { Cluster = cluster });
        return settings with { Server = WithOpenControl(server) };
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
        if (!cluster.HasStatedCapacity && cluster.Resources.NeedsFiniteCapacity())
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
