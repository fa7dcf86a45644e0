using System.Diagnostics;

namespace MesosMock.Server.Common;

/// <summary>The environment variables that send a program's HTTP requests to a proxy. Clients such
/// as curl and Python's urllib do that even for 127.0.0.1, where the proxy finds no mock.</summary>
internal static class ProxyVariables
{
    private const string Lower = "no_proxy";
    private const string Upper = "NO_PROXY";
    private const string AnyHost = "*";

    public static bool IsNoProxy(string name) => name is Lower or Upper;

    public static Func<string, string?> ReaderOf(ProcessStartInfo start) =>
        name => start.Environment.TryGetValue(name, out var value) ? value : null;

    /// <summary>The variables that keep a program's requests to the mock from its proxy, with the
    /// user's own entries. None without a proxy.</summary>
    /// <param name="read">Reads a variable of the program.</param>
    /// <param name="hosts">The names of the mock. Those of the loopback address are added, since a
    /// command may call the framework's own API there.</param>
    public static List<KeyValuePair<string, string>> Exempt(
        Func<string, string?> read, IEnumerable<string> hosts)
    {
        if ((FindProxy(read, Uri.UriSchemeHttp) ?? FindProxy(read, Uri.UriSchemeHttps)) is null)
        {
            return [];
        }

        // Some clients compare an IPv6 address with its brackets, and some without.
        string[] wanted =
            [.. hosts.SelectMany(host => new[] { host, Unwrap(host) }), "127.0.0.1", "localhost"];

        // Clients differ in which name they prefer, so a new one must not hide the other's entries.
        return [Extend(Lower, Upper), Extend(Upper, Lower)];

        KeyValuePair<string, string> Extend(string name, string other)
        {
            var entries = EntriesOf(read, name, other);
            var all = entries is [AnyHost] ? entries : entries.Union(wanted);
            return new(name, string.Join(',', all));
        }
    }

    /// <summary>Says which variable diverts a framework, and what to do. It never shows a value,
    /// which may hold a password.</summary>
    /// <param name="read">Reads a variable of the framework.</param>
    /// <param name="master">The master's URL.</param>
    /// <returns>Null if the framework's calls reach the master directly.</returns>
    public static ProxyWarning? FindDiversion(Func<string, string?> read, Uri master)
    {
        var host = Unwrap(master.Host);
        var entries = EntriesOf(read, Lower, Upper);
        var isExempt = entries.Select(Unwrap).Contains(host);
        if (isExempt || FindProxy(read, master.Scheme) is not { } name)
        {
            return null;
        }

        // HttpClient.DefaultProxy knows no wildcard, and curl and Python know only a lone one. So
        // no list suits all of them.
        if (entries is [AnyHost])
        {
            return new(
                $"{name} may send a .NET framework's calls to a proxy, since .NET ignores "
                    + $"{Lower}={AnyHost}; set its {Lower} to {master.Host}",
                IsOnlyForDotnet: true);
        }

        return new(
            $"{name} may send a framework's calls to a proxy; add {host} to its {Lower}",
            IsOnlyForDotnet: false);
    }

    /// <returns>The name of the variable that is set for the scheme; null for none.</returns>
    private static string? FindProxy(Func<string, string?> read, string scheme)
    {
        var own = $"{scheme}_proxy";
        string[] names = [own, own.ToUpperInvariant(), "all_proxy", "ALL_PROXY"];
        return Array.Find(names, name => !string.IsNullOrEmpty(read(name)));
    }

    private static string[] EntriesOf(Func<string, string?> read, string name, string other)
    {
        var list = read(name) is { Length: > 0 } own ? own : read(other) ?? "";
        return list.Split(
            ',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    private static string Unwrap(string host) => host.Trim('[', ']');
}

/// <param name="Text">Names the proxy variable, and what to do.</param>
/// <param name="IsOnlyForDotnet">Whether frameworks in other languages are unaffected.</param>
internal sealed record ProxyWarning(string Text, bool IsOnlyForDotnet);
