namespace MesosMock.Scenarios.Export;

/// <summary>The keys of a configuration that differ from their defaults. The readers of the
/// configuration list all keys, so a new one is exported without a change here.</summary>
internal static class ChangedKeys
{
    /// <summary>Replaces the value of a setting that must not be exported to a scenario.</summary>
    public const string Withheld = "";

    private const string Tls = "tls.";

    // Configuration keys that are not exported: they concern the terminal, have their own place in
    // a scenario, or only set other keys' defaults.
    private static readonly string[] Unrelated =
    [
        "seed", "log.", "console.", "keys.", "realistic", SettingsReader.LikeMesosKey, RunTimes.Key,
    ];

    private static readonly string[] Secrets = ["master.credentials", "master.jwt_secret_key"];

    // Configuration keys whose values are not exported: they name files or addresses, or control
    // who may act on the mock.
    private static readonly string[] Local = ["control.", "master.whitelist"];

    private static readonly string[] TlsFiles =
        ["tls.cert_file", "tls.key_file", "tls.ca_file", "tls.ca_dir"];

    // These settings are exported from the running cluster's options alone: a reload or an action
    // changes them, or other settings stand for them.
    private static readonly string[] DecidedByOptions =
        ["emulation.", "mesos.", $"{FrameworkDesign.Table}."];

    /// <summary>Finds the settings that differ from their defaults. One that must not be exported
    /// to a scenario gets an empty value.</summary>
    public static List<KeyValuePair<string, string>> Of(IEnumerable<ConfigurationRow> rows)
    {
        var defaultRows = ConfigurationLoader.Load(path: null, []).Rows;
        var defaults = defaultRows.Select(row => (row.Path, row.Value)).ToHashSet();
        var changed = rows
            .Where(row => !IsInArrayOfTables(row) && !HasPrefix(row.Path, Unrelated))
            .Where(row => !defaults.Contains((row.Path, row.Value)))
            .ToList();

        // Without the secrets nobody could authenticate, and without the TLS files TLS would behave
        // differently.
        var hasSecrets = changed.Any(row => Secrets.Contains(row.Path));
        var hasTlsFiles = changed.Any(row => TlsFiles.Contains(row.Path));
        var keys = new List<KeyValuePair<string, string>>();
        foreach (var row in changed)
        {
            var path = row.Path;
            var needsSecrets = hasSecrets
                && !row.IsOfDesign
                && path.Contains("authenticat", StringComparison.Ordinal);
            var needsFiles = hasTlsFiles && path.StartsWith(Tls, StringComparison.Ordinal);
            var value = IsPrivate(path) || needsSecrets || needsFiles ? Withheld : row.Value;
            keys.Add(KeyValuePair.Create(path, value));
        }

        return keys;
    }

    /// <summary>The non-default settings of a running cluster. Its live options are newer than its
    /// configuration after a reload, and hold the ACLs' text instead of their file name.</summary>
    public static List<KeyValuePair<string, string>> OfRunningCluster(
        ObservedView view, ClusterOptions options)
    {
        var usual = new ClusterOptions();
        var ignoredRules = options.ChangedKeys is null ? FindIgnoredRules(view.Lint) : [];

        // Reading an empty file with these options as its defaults gives a row for each key.
        var report = new ConfigurationReport(fileName: null, document: null, flags: []);
        SettingsReader.Read(report, table: null, agents: null, new()
        {
            Cluster = options with { Hostname = usual.Hostname, Agents = usual.Agents },
            Speed = options.Speed,
            Lint = new() { IsEnabled = view.Lint.IsEnabled, Ignore = ignoredRules },
        });
        var configured = (options.ChangedKeys ?? [])
            .Where(key => !HasPrefix(key.Key, DecidedByOptions));
        var fromOptions = Of(report.Rows);
        return [.. fromOptions.Concat(configured).DistinctBy(key => key.Key)];
    }

    private static bool IsInArrayOfTables(ConfigurationRow row) => row.Section.Contains('[');

    private static bool IsPrivate(string path) =>
        ScenarioReader.IgnoredKeys.Contains(path)
        || Secrets.Contains(path)
        || HasPrefix(path, Local);

    private static string[] FindIgnoredRules(LintView lint) =>
    [
        .. lint.Findings
            .Where(finding => finding.IsIgnored)
            .Select(finding => finding.Rule)
            .Distinct(),
    ];

    private static bool HasPrefix(string path, string[] starts) =>
        starts.Any(start => path.StartsWith(start, StringComparison.Ordinal));
}
