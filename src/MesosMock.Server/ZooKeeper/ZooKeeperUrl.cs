using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;

namespace MesosMock.Server.ZooKeeper;

/// <summary>
/// Where masters register: <c>zk://user:password@host:port,host:port/path</c>
/// (include/mesos/zookeeper/url.hpp).
/// </summary>
internal sealed class ZooKeeperUrl
{
    private const string Scheme = "zk://";
    private const string Mask = "***";
    private const int PortDefault = 2181;

    private readonly string _servers;

    private ZooKeeperUrl(string? credentials, string servers, DnsEndPoint[] hosts, string path)
    {
        Credentials = credentials;
        _servers = servers;
        Hosts = hosts;
        Path = path;
    }

    /// <summary>User and password with a colon between; null if the URL has none.</summary>
    internal string? Credentials { get; }

    /// <summary>Whether the password is the mask that <see cref="ToString"/> prints.</summary>
    internal bool IsMasked => Credentials?.Split(':', 2) is [_, Mask];

    internal IReadOnlyList<DnsEndPoint> Hosts { get; }

    /// <summary>The parent of the masters' nodes, without a slash at the end.</summary>
    internal string Path { get; }

    /// <summary>Parses a <c>zk://</c> URL.</summary>
    /// <param name="text">Any text.</param>
    /// <param name="url">The URL, if the text is one.</param>
    /// <param name="problem">The error message. It quotes no input, which may contain a
    /// password.</param>
    /// <returns>Whether the text is such a URL.</returns>
    public static bool TryParse(
        string text,
        [NotNullWhen(true)] out ZooKeeperUrl? url,
        [NotNullWhen(false)] out string? problem)
    {
        url = null;
        text = text.Trim();
        if (!text.StartsWith(Scheme, StringComparison.Ordinal))
        {
            problem = $"does not begin with {Scheme}";
            return false;
        }

        var (authority, path) = SplitPath(text[Scheme.Length..]);
        var (credentials, servers) = SplitCredentials(authority);
        var hosts = Array.ConvertAll(servers.Split(','), ParseHost);
        problem = FindProblem(credentials, hosts, path);
        if (problem is not null)
        {
            return false;
        }

        url = new(credentials, servers, [.. hosts.OfType<DnsEndPoint>()], path);
        return true;
    }

    /// <summary>The URL with <c>***</c> in place of its password.</summary>
    public override string ToString() => Credentials is null
        ? WithoutLogin()
        : $"{Scheme}{Credentials.Split(':')[0]}:{Mask}@{_servers}{Path}";

    /// <summary>The URL with its password.</summary>
    internal string Reveal() => Credentials is null
        ? WithoutLogin()
        : $"{Scheme}{Credentials}@{_servers}{Path}";

    /// <summary>The URL for a client that only reads the masters' nodes.</summary>
    internal string WithoutLogin() => $"{Scheme}{_servers}{Path}";

    /// <summary>A copy of this ZooKeeper URL with the same credentials and path, but another
    /// server.</summary>
    internal ZooKeeperUrl At(IPEndPoint server) =>
        new(Credentials, $"{server}", [new DnsEndPoint($"{server.Address}", server.Port)], Path);

    private static (string Authority, string Path) SplitPath(string afterScheme)
    {
        var slash = afterScheme.IndexOf('/');
        if (slash < 0)
        {
            return (afterScheme, Path: "");
        }

        return (afterScheme[..slash], afterScheme[slash..].TrimEnd('/'));
    }

    private static (string? Credentials, string Servers) SplitCredentials(string authority)
    {
        var atSign = authority.LastIndexOf('@');
        if (atSign < 0)
        {
            return (Credentials: null, authority);
        }

        return (authority[..atSign], authority[(atSign + 1)..]);
    }

    private static string? FindProblem(string? credentials, DnsEndPoint?[] hosts, string path)
    {
        if (path.Contains('@'))
        {
            return "has a / before its @; Mesos takes no / in a user or a password";
        }

        if (credentials is not null && !credentials.Contains(':'))
        {
            return "has no user:password before its @";
        }

        var invalidIndex = Array.IndexOf(hosts, null);
        if (invalidIndex >= 0)
        {
            return $"server {invalidIndex + 1} is not a host with a port from 1 to 65535";
        }

        if (path.Length == 0)
        {
            return "has no path, such as /mesos";
        }

        return path.Any(char.IsControl) || path.Split('/').Skip(1).Any(IsInvalidName)
            ? "has a path that ZooKeeper does not take"
            : null;
    }

    private static bool IsInvalidName(string part) => part is "" or "." or "..";

    private static DnsEndPoint? ParseHost(string server)
    {
        var host = server.Trim();
        var port = PortDefault;
        var colon = host.LastIndexOf(':');

        // A colon within brackets is part of an IPv6 address, as in [::1].
        var hasPort = colon > host.LastIndexOf(']');
        if (hasPort)
        {
            var digits = host.AsSpan(colon + 1);
            if (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out port))
            {
                return null;
            }

            host = host[..colon];
        }

        host = host.Trim('[', ']');
        var isValidPort = port is > 0 and <= IPEndPoint.MaxPort;
        var isValidHost = Uri.CheckHostName(host) != UriHostNameType.Unknown;
        return isValidPort && isValidHost ? new DnsEndPoint(host, port) : null;
    }
}
