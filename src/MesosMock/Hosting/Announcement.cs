using System.Net;
using System.Text;
using System.Text.Json.Nodes;

namespace MesosMock.Hosting;

/// <summary>Tells people and scripts where the mock listens.</summary>
internal sealed class Announcement(Settings settings, MasterServer server) : IDisposable
{
    private string? _written;

    /// <summary>The master's URL for programs on this computer.</summary>
    public string Url { get; } = UrlOf(server.EndPoint);

    /// <summary>The first lines of a headless run.</summary>
    public IEnumerable<string> Lines()
    {
        yield return $"listening on http://{server.EndPoint}";
        yield return $"seed {settings.Cluster.Seed}";
        if (server.ControlEndPoint is { } control)
        {
            yield return $"control API on http://{control}";
        }

        yield return $"frameworks subscribe at {Url}/api/v1/scheduler; a browser shows {Url}/";
    }

    /// <summary>Writes what <c>--port-file</c> and <c>--json</c> ask for.</summary>
    /// <exception cref="IOException">The port file cannot be written.</exception>
    public void TellScripts()
    {
        if (settings.PortFile is { } path)
        {
            WritePortFile(path);
        }

        if (settings.PrintsJson)
        {
            using var output = StandardStream.Output();
            output.WriteLine(ToJson().ToJsonString());
        }
    }

    /// <summary>Removes the port file, so that no script connects to a mock that is gone.</summary>
    public void Dispose()
    {
        try
        {
            if (_written is not null)
            {
                File.Delete(_written);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A single file that is mounted into a container cannot be removed.
        }
    }

    /// <summary>Nobody can connect to the address that means all addresses.</summary>
    private static string UrlOf(IPEndPoint endPoint)
    {
        var isAny = endPoint.Address.Equals(IPAddress.Any)
            || endPoint.Address.Equals(IPAddress.IPv6Any);
        return $"http://{(isAny ? new(IPAddress.Loopback, endPoint.Port) : endPoint)}";
    }

    private void WritePortFile(string path)
    {
        try
        {
            UserFile.Write(path, Encoding.ASCII.GetBytes($"{server.EndPoint.Port}\n"));
            _written = UserFile.IsDevice(Path.GetFullPath(path)) ? null : path;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var reason = Directory.Exists(path) ? "it is a directory"
                : error is DirectoryNotFoundException ? "there is no such directory"
                : error is UnauthorizedAccessException ? "permission denied"
                : error.Message;
            throw new IOException($"--port-file: {path} cannot be written: {reason}", error);
        }
    }

    private JsonObject ToJson() => new()
    {
        ["url"] = Url,
        ["port"] = server.EndPoint.Port,
        ["control_url"] = settings.Server.IsControlEnabled
            ? new RemoteAddress(new(UrlOf(server.ControlEndPoint ?? server.EndPoint)))
                .Of("").AbsoluteUri.TrimEnd('/')
            : null,
        ["seed"] = settings.Cluster.Seed,
        ["pid"] = Environment.ProcessId,
    };
}
