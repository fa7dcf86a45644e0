using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>Tells people and scripts where the mock listens.</summary>
internal sealed class Announcement(
    Settings settings, MasterServer server, ClientSetup setup, ProductionDemo? production)
    : IDisposable
{
    private byte[]? _portLine;

    /// <summary>The first master's URL for programs on this computer.</summary>
    public string Url => setup.Masters[0];

    // The CA file is announced only if the mock has made its own certificates.
    private string? CaFile => server.Authority is null ? null : setup.CaFile;

    private string? CertFile => settings.Server.Tls.ClientFile is null ? null : setup.CertFile;

    /// <summary>One startup line on how the mock's settings differ most surprisingly from Mesos;
    /// none if they do not.</summary>
    public static IEnumerable<string> DescribeDifferences(Settings settings)
    {
        List<string> differences = [];
        if (settings.Cluster.Capacity == CapacityMode.Infinite)
        {
            differences.Add("resources never run out");
        }

        if (settings.Cluster is { TaskRules: [], RunsTasks: false })
        {
            differences.Add("all tasks finish by themselves");
        }

        if (differences.Count > 0 && !settings.IsGiven(SettingsReader.LikeMesosKey))
        {
            yield return $"unlike in Mesos, {string.Join(" and ", differences)}; "
                + "--like-mesos changes that";
        }
    }

    /// <summary>A warning if a framework that the user starts in the mock's environment would call
    /// a proxy. None if the mock starts the framework, since it then sets <c>no_proxy</c>.
    /// </summary>
    public static IEnumerable<string> DescribeProxy(
        Settings settings, Func<string, string?> readVariable)
    {
        var server = settings.Server;
        var scheme = server.Tls.IsEnabled ? Uri.UriSchemeHttps : Uri.UriSchemeHttp;
        var master = new Uri($"{scheme}://{UrlHost.Of(server.Address)}");
        if (settings is { Framework: null, IsDemo: false }
            && ProxyVariables.FindDiversion(readVariable, master) is { } warning)
        {
            yield return warning.Text;
        }
    }

    /// <summary>The lines that the mock prints at startup when it runs without a console.</summary>
    public IEnumerable<string> Lines()
    {
        yield return $"listening on {server.Scheme}://{server.EndPoint}";
        yield return $"seed {settings.Cluster.Seed}";
        if (server.ControlEndPoint is { } control)
        {
            yield return $"control API on {server.Scheme}://{control}";
        }

        yield return $"frameworks subscribe at {Url}/api/v1/scheduler; a browser shows {Url}/";
        var proxy = DescribeProxy(settings, Environment.GetEnvironmentVariable);
        foreach (var line in proxy.Concat(AccessLines()).Concat(DescribeDifferences(settings)))
        {
            yield return line;
        }
    }

    /// <summary>Logs the access details that do not fit in the console's header.</summary>
    public void LogAccess(ILogger logger)
    {
        foreach (var line in AccessLines().Concat(DescribeDifferences(settings)))
        {
            logger.Announce(line);
        }
    }

    /// <summary>Writes what <c>--port-file</c> and <c>--json</c> ask for.</summary>
    /// <exception cref="IOException">The port file or the JSON cannot be written.</exception>
    public void WriteForScripts()
    {
        if (settings.PortFile is { } path)
        {
            WritePortFile(path);
        }

        if (settings.PrintsJson)
        {
            using var output = StandardStream.Output();
            output.WriteLine(ToJson().ToJsonString());
            if (StandardStream.FindLoss(output) is { } loss)
            {
                throw new IOException($"--json: {loss}");
            }
        }
    }

    /// <summary>Removes the port file, so that no script connects to a mock that is gone.</summary>
    public void Dispose()
    {
        if (settings.PortFile is not { } path || _portLine is null)
        {
            return;
        }

        // Another program may have taken over the file.
        var own = OutputKind.Unchanged(_portLine);
        try
        {
            UserFile.Delete(path, own);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A file that is mounted into a container by itself can only be emptied.
            UserFile.WriteReport(path, own, _ => { });
        }
    }

    private IEnumerable<string> AccessLines()
    {
        if (server.WorkDirectory is { } sandboxes)
        {
            var warning = RealTaskSetup.WarningOf(settings.Cluster.IgnoresImages);
            yield return $"{warning}; sandboxes are in {sandboxes}";
        }

        if (setup.Masters.Count > 1)
        {
            yield return $"{setup.Masters.Count} masters: {string.Join(", ", setup.Masters)}";
        }

        if (server.ZooKeeperRelayUrl is { } relay)
        {
            yield return $"frameworks can lose ZooKeeper at {relay} (fault zookeeper.away)";
        }

        if (CaFile is { } authority)
        {
            yield return $"clients trust the authority in {authority} (ctl --ca-file)";
        }

        if (CertFile is { } certificate)
        {
            yield return $"clients show the certificate in {certificate} (ctl --cert-file)";
        }

        foreach (var line in production?.Lines(setup) ?? [])
        {
            yield return line;
        }
    }

    private void WritePortFile(string path)
    {
        var line = Encoding.ASCII.GetBytes($"{server.EndPoint.Port}\n");
        var problem = UserFile.WriteReport(path, OutputKind.PortFile, file => file.Write(line));
        if (problem is not null)
        {
            throw new IOException($"--port-file {problem}");
        }

        _portLine = line;
    }

    private JsonObject ToJson()
    {
        var endPoint = server.ControlEndPoint ?? server.EndPoint;
        var control = server.SpareControlEndPoint is { } spare
            ? $"http://{spare}"
            : ClientSetup.UrlOf(server, endPoint);
        var json = new JsonObject
        {
            ["url"] = Url,
            ["port"] = server.EndPoint.Port,
            ["control_url"] = settings.Server.IsControlEnabled
                ? ControlClient.RootOf(new Uri(control)).AbsoluteUri.TrimEnd('/')
                : null,
            ["seed"] = settings.Cluster.Seed,
            ["pid"] = Environment.ProcessId,
        };
        if (setup.Masters.Count > 1)
        {
            json["masters"] = new JsonArray([.. setup.Masters.Select(url => (JsonNode)url)]);
        }

        if (settings.Server.SpareControlToken is { } token)
        {
            json["control_token"] = token;
        }

        (string Key, string? Path)[] files =
        [
            ("sandboxes", server.WorkDirectory),
            ("ca_file", CaFile),
            ("cert_file", CertFile),
            ("credential_file", production?.WriteCredential(setup)),
        ];
        foreach (var (key, path) in files.Where(file => file.Path is not null))
        {
            json[key] = path;
        }

        return json;
    }
}
