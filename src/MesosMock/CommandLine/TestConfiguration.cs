using System.Security.Cryptography;

namespace MesosMock.CommandLine;

internal static class TestConfiguration
{
    private const string SeedKey = "seed";
    private const int TokenLength = 32;

    /// <summary>The defaults for a test, unless its configuration overrides them.</summary>
    public static IEnumerable<FlagValue> Fallbacks(bool hasAgents)
    {
        const string Source = "--exit-with";
        yield return new(SeedKey, Source, "1", IsNumber: true) { IsFallback = true };
        if (!hasAgents)
        {
            var key = SettingsReader.AgentCountKey;
            yield return new(key, Source, "3", IsNumber: true) { IsFallback = true };
        }
    }

    /// <summary>A binding always gives <c>--like-mesos</c>, so that is only its default.</summary>
    public static FlagValue AsGiven(FlagValue flag) =>
        flag.Key == SettingsReader.LikeMesosKey ? flag with { IsFallback = true } : flag;

    /// <summary>Loads the cluster configuration of a scenario file. Only command-line flags can set
    /// its listen addresses.</summary>
    public static LoadedConfiguration LoadScenario(string path, IReadOnlyList<FlagValue> flags)
    {
        var plain = ConfigurationLoader.Load(path: null, flags);
        if (plain.Settings is not { } settings)
        {
            return plain;
        }

        var hasSeed = flags.Any(flag => flag.Key == SeedKey);
        var keys = flags.Where(
            flag => flag.Key != SeedKey && !ScenarioReader.IgnoredKeys.Contains(flag.Key));
        var loaded = ScenarioReader.Load(path, ScenarioOverrides.None with
        {
            Seed = hasSeed ? (long)settings.Cluster.Seed : null,
            Flags = [.. keys],
        });
        if (loaded.Scenario is not { Server: var server })
        {
            return plain.WithProblems(loaded.Problems);
        }

        server = server with
        {
            Address = settings.Server.Address,
            Port = settings.Server.Port,
            ZooKeeper = settings.Server.ZooKeeper,
            ZooKeeperFile = settings.Server.ZooKeeperFile,
            IsControlEnabled = true,
            IsControlReadOnly = false,
            ControlToken = null,
            Cluster = server.Cluster with
            {
                Ip = settings.Cluster.Ip,
                Hostname = settings.Cluster.Hostname,
                AgentPort = settings.Cluster.AgentPort,
            },
        };
        settings = settings with { Server = server, Scenario = loaded.Scenario };
        return new LoadedConfiguration(settings, loaded.Rows, Problems: [], loaded.Warnings);
    }

    /// <summary>Gives the test access to the control API that no fault can block. A test has no
    /// credential and no certificate, so it gets a token if the mock requires either, or may not
    /// know it as the owner.</summary>
    public static Settings Open(Settings settings)
    {
        var server = settings.Server with { IsDrivenByTest = true, SpareControlPort = 0 };
        var isProtected = server.Tls.RequiresClientCertificate
            || server.Authentication.Credentials.Count > 0
            || !server.Authentication.JwtSecretKey.IsEmpty
            || PeerUsers.NeedsTokenFromOutside();
        if (!isProtected || (server.ControlToken ?? MockAddress.Token) is not null)
        {
            return settings with { Server = server };
        }

        var token = RandomNumberGenerator.GetHexString(TokenLength, lowercase: true);
        return settings with { Server = server with { SpareControlToken = token } };
    }
}
