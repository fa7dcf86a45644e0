using MesosMock.Protocol.V1;
using MesosMock.Simulation;

namespace MesosMock.Configuration.Import;

/// <summary>
/// The flags of a real master as keys of the configuration, and what is to be said about the rest
/// (src/master/flags.cpp; docs/ssl.md).
/// </summary>
internal sealed class ImportedFlags
{
    /// <summary>The key that the quorum gives.</summary>
    public const string CountKey = "master.count";

    private const string TlsPrefix = "LIBPROCESS_SSL_";

    // With these the mock would take the place of a real master, or write where that one writes.
    private static readonly string[] OfRealCluster =
    [
        "zk", "ip", "ip_discovery_command", "advertise_ip", "advertise_port", "hostname", "port",
        "log_dir", "external_log_file",
    ];

    // With those that have a default, these are the flags that may be keys of [master].
    private static readonly string[] WithoutDefault =
    [
        "acls", "cluster", "credentials", "fair_sharing_excluded_resource_names",
        "http_framework_authenticators", "jwt_secret_key", "offer_timeout", "roles", "weights",
        "whitelist",
    ];

    // Their keys take a path. Any other flag takes file:// for the content of a file.
    private static readonly string[] OfFiles =
        ["acls", "credentials", "jwt_secret_key", "whitelist"];

    private static readonly string[] TlsFiles = ["cert_file", "key_file", "ca_file", "ca_dir"];

    private static readonly Dictionary<string, string> OldNames = new()
    {
        ["authenticate"] = "authenticate_frameworks",
        ["authenticate_http"] = "authenticate_http_readwrite",
        ["user_sorter"] = "role_sorter",
        ["require_cert"] = "require_client_cert",
    };

    private readonly IReadOnlyDictionary<string, string> _defaults = MasterFlags.Of(new());

    private readonly Dictionary<string, string> _known =
        ConfigurationLoader.Load(null, []).Rows.ToDictionary(row => row.Path, row => row.Value);

    private readonly string _file;
    private readonly List<FlagValue> _keys = [];
    private readonly List<string> _notes = [];
    private readonly List<string> _leftOut = [];
    private readonly List<string> _withoutEffect = [];
    private int _atDefault;

    /// <param name="file">The name of the file, for messages.</param>
    /// <param name="saved">Its flags.</param>
    /// <exception cref="FormatException">They are not those of a master.</exception>
    public ImportedFlags(string file, IReadOnlyList<SavedFlag> saved)
    {
        _file = file;
        SavedFlag[] flags =
        [
            .. saved.Where(flag => flag.Obstacle is null)
                .Select(flag => flag with { Name = NameOf(flag.Name) }).Reverse()
                .DistinctBy(flag => (flag.Name, flag.IsOfTls)).Reverse(),
        ];
        if (flags.Any(flag => flag.Name is "containerizers" or "master"))
        {
            throw new FormatException("these are the flags of an agent; take those of a master");
        }

        foreach (var flag in flags.Where(flag => !flag.IsOfTls))
        {
            Add(flag);
        }

        AddTls([.. flags.Where(flag => flag.IsOfTls)]);

        _leftOut.AddRange(saved.Where(flag => flag.Obstacle is not null)
            .Select(flag => flag.Name).Intersect(OfRealCluster).Except(_leftOut).ToArray());
        _notes.AddRange(
            from flag in saved
            where flag.Obstacle is not null && !OfRealCluster.Contains(flag.Name)
            group $"{Shown(flag)} (line {flag.Line})" by flag.Obstacle into same
            select $"not taken, since {same.Key}: {string.Join(", ", same)}");

        // A /state without flags, as for those who may not see them, has an id and a host name.
        if (_keys.Count + _leftOut.Count + _atDefault == 0 || flags.Any(flag => flag.Name == "id"))
        {
            throw new FormatException(
                $"it has no flags of a master; {string.Concat(_notes.Select(note => $"{note}; "))}"
                + "allowed: the JSON of /flags, /state or GET_FLAGS, a master's log, or a file "
                + "with MESOS_NAME=VALUE or --name=VALUE");
        }

        Summarize();
    }

    /// <summary>The values for keys; they only replace defaults.</summary>
    public IReadOnlyList<FlagValue> Keys => _keys;

    /// <summary>What the user should know, one line each.</summary>
    public IReadOnlyList<string> Notes => _notes;

    // Old names of flags have the word that metrics still have.
    private static string NameOf(string name) => OldNames.GetValueOrDefault(name)
        ?? name.Replace(WireNames.AgentInMetrics, "agent", StringComparison.Ordinal);

    private static string Shown(SavedFlag flag) =>
        flag.IsOfTls ? TlsPrefix + flag.Name.ToUpperInvariant() : flag.Name;

    /// <summary>A master takes 1 and 0 for a switch, and nothing for true.</summary>
    private static string Normalized(string value, string? usual) => (usual, value) switch
    {
        ("true" or "false", "1" or "") => "true",
        ("true" or "false", "0") => "false",
        _ => value,
    };

    private static string Missing(string path, string keys) =>
        $"{path} is not on this computer; copy it to that path, or set {keys} in [master] of a "
        + "configuration file (-c FILE)";

    /// <summary>The value of a flag, or the content of the file that it names.</summary>
    private static (string Text, string? Problem) ContentOf(SavedFlag flag, string keys)
    {
        var path = NamedFile.PathOf(flag.Value);
        if (path == flag.Value)
        {
            return (flag.Value, null);
        }

        try
        {
            return File.Exists(path)
                ? (TextFile.Decode(InputFile.Read(path)).Trim('\uFEFF').Trim(), null)
                : ("", Missing(path, keys));
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or FormatException)
        {
            return ("", $"{path} {InputFile.DescribeError(path, error)}");
        }
    }

    private void Add(SavedFlag flag)
    {
        var (name, key) = (flag.Name, $"master.{flag.Name}");
        var usual = _defaults.GetValueOrDefault(name);

        // The flag "version" only prints it; the key of that name is something else.
        var isKey = _known.ContainsKey(key) && name != "version"
            && (usual is not null || WithoutDefault.Contains(name));
        if (OfRealCluster.Contains(name))
        {
            _leftOut.Add(name);
        }
        else if (name == "domain")
        {
            AddDomain(flag);
        }
        else if (name == "quorum")
        {
            AddQuorum(flag);
        }
        else if (isKey && OfFiles.Contains(name))
        {
            AddFile(flag, key);
        }
        else if (isKey)
        {
            // A set is shown in braces.
            var (value, problem) = ContentOf(flag, name);
            var isSet = _known[key].StartsWith('[') && value is ['{', .., '}'];
            Set(flag, key, isSet ? value[1..^1] : value, problem);
        }
        else if (Normalized(flag.Value, usual) == usual)
        {
            _atDefault++;
        }
        else
        {
            var nearest = usual is null
                ? NearestName.Find(name, _defaults.Keys.Concat(WithoutDefault))
                : null;
            _withoutEffect.Add(nearest is null ? name : $"{name} (did you mean {nearest}?)");
        }
    }

    private void AddFile(SavedFlag flag, string key)
    {
        var (value, path) = (flag.Value, NamedFile.PathOf(flag.Value));
        if (flag.Name == "acls" && AclsText.Is(value))
        {
            var json = AclsText.ToJson(value);
            Set(flag, key, json ?? "", json is null ? "is not as a master prints ACLs" : null);
            return;
        }

        // Only what looks like a path is quoted: anything else may be the secret itself.
        var isPath = path.StartsWith('/') || path != value;
        Set(flag, key, value, isPath && !File.Exists(path) ? Missing(path, flag.Name) : null);
    }

    private void AddDomain(SavedFlag flag)
    {
        var (json, problem) = ContentOf(
            flag.Value.StartsWith('/') ? flag with { Value = NamedFile.Scheme + flag.Value } : flag,
            "region and zone");
        var domain = WireText.Read<DomainInfo>(json)?.FaultDomain;
        problem ??= domain is null ? "is not JSON with a fault_domain's region and zone" : null;
        Set(flag, "master.region", domain?.Region.Name ?? "", problem);
        Set(flag, "master.zone", domain?.Zone.Name ?? "", problem);
    }

    private void AddQuorum(SavedFlag flag)
    {
        const int QuorumMax = (ClusterOptions.MastersMax + 1) / 2;
        var (text, problem) = ContentOf(flag, "count");
        var type = TextTypes.Integer(1, QuorumMax);
        var error = type.Read(text, out var quorum);
        problem ??= error is null ? null : type.Explain(error, text);
        Set(flag, CountKey, $"{(2 * quorum) - 1}", problem);
    }

    private void AddTls(SavedFlag[] flags)
    {
        var isOn = flags.Any(
            flag => flag.Name == "enabled" && Normalized(flag.Value, "false") == "true");
        var missing = Array.FindAll(
            flags, flag => isOn && TlsFiles.Contains(flag.Name) && !Path.Exists(flag.Value));

        // A certificate is of no use without its key, and the other way round.
        string[] pair = TlsFiles[..2];
        var hasPair = !missing.Any(flag => pair.Contains(flag.Name));
        foreach (var flag in flags.Except(missing))
        {
            if (!_known.ContainsKey($"tls.{flag.Name}") || flag.Name == "authority_file")
            {
                _withoutEffect.Add(Shown(flag));
            }
            else if (hasPair || !pair.Contains(flag.Name))
            {
                Set(flag, $"tls.{flag.Name}", flag.Value);
            }
        }

        if (missing.Length > 0)
        {
            _notes.Add(
                $"not on this computer: {string.Join(", ", missing.Select(flag => flag.Value))}. "
                + "The mock makes its own certificates instead, unless [tls] of a configuration "
                + $"file (-c FILE) has {string.Join(", ", missing.Select(flag => flag.Name))}");
        }
    }

    private void Set(SavedFlag flag, string key, string value, string? problem = null)
    {
        var place = flag.Line is { } line ? $"{_file}:{line}" : _file;
        var text = Normalized(value, _known.GetValueOrDefault(key));
        _keys.Add(new(key, $"{place}: {Shown(flag)}", text, IsNumber: false)
        {
            IsFallback = true,
            Problem = problem,
        });
    }

    private void Summarize()
    {
        if (_leftOut.Count > 0)
        {
            _notes.Add(
                $"left out, as they belong to the real cluster: {string.Join(", ", _leftOut)}");
        }

        string[] parts =
        [
            .. _withoutEffect,
            .. _atDefault > 0 ? [$"{_atDefault} at Mesos's default"] : (string[])[],
        ];
        if (parts.Length > 0)
        {
            _notes.Add($"no effect here: {string.Join(", ", parts)}");
        }
    }
}
