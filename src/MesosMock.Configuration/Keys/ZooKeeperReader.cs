using MesosMock.Server.ZooKeeper;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads the keys of <c>[master]</c> that concern ZooKeeper.</summary>
internal static class ZooKeeperReader
{
    private const string UrlKey = "zk";
    private const string TimeoutKey = "zk_session_timeout";

    private static readonly OptionType<string?> PlainUrl = OptionTypes.OptionalText(
        "a URL such as \"zk://host:2181/mesos\", \"file://\" and a file that has one, or \"\"",
        text => IsMeantAsUrl(text) ? FindProblem(text) : null);

    private static readonly OptionType<string?> MaskedUrl = PlainUrl with
    {
        Format = value => TomlText.Quote(value is null ? "" : MaskPassword(value)),
    };

    private static readonly OptionType<int?> RelayPort =
        OptionTypes.OrWord(OptionTypes.Port, "off", value => (int?)value);

    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server)
    {
        var given = section.Read(UrlKey, server.ZooKeeper, MaskedUrl);
        var timeout = section.Read(
            TimeoutKey,
            server.ZooKeeperSessionTimeout,
            OptionTypes.Between(TimeSpan.FromMilliseconds(1), TimeSpan.FromDays(1)));
        List<KeyValuePair<string, string>> flags = [.. server.Cluster.HostFlags];
        if (given is not null)
        {
            flags.Add(new(UrlKey, MaskPassword(given)));
        }

        if (timeout != server.ZooKeeperSessionTimeout)
        {
            flags.Add(new(TimeoutKey, MasterFlags.Print(timeout)));
        }

        var file = given is not null && IsFile(given) ? ReadFile(section, given) : null;
        return server with
        {
            ZooKeeper = file?.Text.Trim() ?? given,
            ZooKeeperFile = file is null ? null : NamedFile.Scheme + file.Path,
            ZooKeeperSessionTimeout = timeout,
            Cluster = server.Cluster with
            {
                HostFlags = flags,
                ZooKeeperRelayPort =
                    section.Read("zk_relay_port", server.Cluster.ZooKeeperRelayPort, RelayPort),
            },
        };
    }

    private static bool IsMeantAsUrl(string text) => text.Length > 0 && !IsFile(text);

    private static bool IsFile(string text) =>
        text.StartsWith(NamedFile.Scheme, StringComparison.Ordinal);

    private static string? FindProblem(string text) =>
        ZooKeeperUrl.TryParse(text, out _, out var problem) ? null : problem;

    private static string MaskPassword(string given) =>
        ZooKeeperUrl.TryParse(given, out var url, out _) ? url.ToString() : given;

    private static NamedFile? ReadFile(SectionReader section, string name)
    {
        var file = NamedFile.Read(section, UrlKey, name);
        if (file is not null && FindProblem(file.Text) is { } problem)
        {
            section.Problem(UrlKey, $"the URL in {file.Path}: {problem}");
        }

        return file;
    }
}
