using MesosMock.Protocol.V1;
using MesosMock.Simulation;

namespace MesosMock.Configuration.Import;

/// <summary>
/// The flags of a real master as keys of the configuration, and notes about the rest
/// (src/master/flags.cpp; docs/ssl.md).
/// </summary>
internal sealed class ImportedFlags
{
    /// <summary>The configuration key that is derived from the quorum flag.</summary>
    public const string CountKey = "master.count";

    public const string OfAgent = "these are the flags of an agent; take those of a master, and "
        + "describe agents by [[agents]] in a configuration file";

    private const string TlsPrefix = "LIBPROCESS_SSL_";

    // Flags that are unsafe to import: the mock would displace the real master, or write where that
    // master writes.
    private static readonly string[] RealClusterFlags =
    [
        "zk", "ip", "ip_discovery_command", "advertise_ip", "advertise_port", "hostname", "port",
        "log_dir", "external_log_file",
    ];

    // The usual flags of an agent that no master has.
    private static readonly string[] AgentFlags =
        ["master", "containerizers", "resources", "attributes", "isolation", "launcher"];

    // Master flags without a default that can still be imported as keys of [master].
    private static readonly string[] FlagsWithoutDefault =
    [
        "acls", "cluster", "credentials", "fair_sharing_excluded_resource_names",
        "http_framework_authenticators", "jwt_secret_key", "offer_timeout", "roles", "weights",
        "whitelist",
    ];

    // Master flags whose configuration keys take a path. In any other flag, file:// stands for the
    // content of a file.
    private static readonly string[] FileFlags =
        ["acls", "credentials", "jwt_secret_key", "whitelist"];

    private static readonly string[] TlsFiles = ["cert_file", "key_file", "ca_file", "ca_dir"];

    private static readonly Dictionary<string, string> OldNames = new()
    {
        ["authenticate"] = "authenticate_frameworks",
        ["authenticate_http"] = "authenticate_http_readwrite",
        ["user_sorter"] = "role_sorter",
        ["require_cert"] = "require_client_cert",
    };

    private readonly IReadOnlyDictionary<string, string> _flagDefaults =
        MasterFlags.Of(new ClusterOptions());

    private readonly Dictionary<string, string> _keyDefaults =
        ConfigurationLoader.Load(path: null, flags: []).Rows
            .ToDictionary(row => row.Path, row => row.Value);

    private readonly string _file;
    private readonly bool _isStandIn;
    private readonly List<FlagValue> _keys = [];
    private readonly List<string> _notes = [];
    private readonly List<string> _leftOut = [];
    private readonly List<string> _withoutEffect = [];
    private int _atDefaultCount;

    /// <param name="file">The name of the file, for messages.</param>
    /// <param name="saved">The flags in the file.</param>
    /// <param name="isStandIn">Whether the flags start this process, which then acts as that
    /// master.</param>
    /// <exception cref="FormatException">The file does not contain a master's flags.</exception>
    public ImportedFlags(string file, IReadOnlyList<SavedFlag> saved, bool isStandIn = false)
    {
        _file = file;
        _isStandIn = isStandIn;
        var flags = EffectiveFlagsOf(saved);
        if (!isStandIn && flags.Any(flag => flag.Name is "containerizers" or "master"))
        {
            throw new FormatException(OfAgent);
        }

        foreach (var flag in flags.Where(flag => !flag.IsOfTls))
        {
            Add(flag);
        }

        AddTls([.. flags.Where(flag => flag.IsOfTls)]);
        NoteUnusable([.. saved.Where(flag => flag.Obstacle is not null)]);

        // A flag that both programs have, such as log_dir, does not make the file a master's.
        var setsAgentFlag = saved.Any(flag => flag.Value != "" && AgentFlags.Contains(flag.Name));
        if (!isStandIn && setsAgentFlag && _keys.Count == 0)
        {
            throw new FormatException(OfAgent);
        }

        var recognizedCount = _keys.Count + _leftOut.Count + _atDefaultCount;
        var hasNoFlags = recognizedCount == 0 || AreFieldsOfState(flags);
        if (hasNoFlags && !isStandIn)
        {
            var notes = string.Concat(_notes.Select(note => $"{note}; "));
            throw new FormatException(
                $"it has no flags of a master; {notes}"
                + "allowed: the JSON of /flags, /state or GET_FLAGS, a master's log, or a file "
                + "with MESOS_NAME=VALUE or --name=VALUE");
        }

        Summarize();
    }

    /// <summary>The imported values for configuration keys; they only replace defaults.</summary>
    public IReadOnlyList<FlagValue> Keys => _keys;

    /// <summary>Notes for the user, one line each.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>The importable master flags, under their current names. If two have the same name,
    /// the last one wins.</summary>
    private static SavedFlag[] EffectiveFlagsOf(IReadOnlyList<SavedFlag> saved)
    {
        var usable = saved
            .Where(flag => flag.Obstacle is null)
            .Select(flag => flag with { Name = CurrentNameOf(flag.Name) });
        var lastToFirst = usable.Reverse().DistinctBy(flag => (flag.Name, flag.IsOfTls));
        return [.. lastToFirst.Reverse()];
    }

    /// <summary>Whether the fields of /state, such as id and host name, were misread as flags. That
    /// happens if the master omitted its flags for an unauthorized user.</summary>
    private static bool AreFieldsOfState(SavedFlag[] flags) => flags.Any(flag => flag.Name == "id");

    // Old flag names use Mesos's former word for an agent, as metrics still do, so map them to the
    // current names.
    private static string CurrentNameOf(string name) => OldNames.GetValueOrDefault(name)
        ?? name.Replace(WireNames.AgentInMetrics, "agent", StringComparison.Ordinal);

    public static string DisplayNameOf(SavedFlag flag) =>
        flag.IsOfTls ? TlsPrefix + flag.Name.ToUpperInvariant() : flag.Name;

    /// <summary>A master accepts 1 and 0 for a Boolean flag, and treats an empty value as
    /// true.</summary>
    public static string NormalizeSwitch(string value) => value switch
    {
        "1" or "" => "true",
        "0" => "false",
        _ => value,
    };

    private static string Normalized(string value, string? defaultValue)
    {
        var isSwitch = defaultValue is "true" or "false";
        return isSwitch ? NormalizeSwitch(value) : value;
    }

    private static string DescribeMissing(string path, string keys) =>
        $"{path} is not on this computer; copy it to that path, or set {keys} in [master] of a "
        + "configuration file (-c FILE)";

    /// <summary>The value of a flag, or the content of the file that it names.</summary>
    private static (string Text, string? Problem) ContentOf(SavedFlag flag, string keys)
    {
        var path = NamedFile.PathOf(flag.Value);
        var namesFile = flag.Value.StartsWith(NamedFile.Scheme, StringComparison.Ordinal);
        if (!namesFile)
        {
            return (flag.Value, null);
        }

        try
        {
            if (!File.Exists(path))
            {
                return ("", DescribeMissing(path, keys));
            }

            return (TextFile.Decode(InputFile.Read(path)).Trim(), null);
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or FormatException)
        {
            return ("", $"{path} {InputFile.DescribeError(path, error)}");
        }
    }

    private void NoteUnusable(SavedFlag[] flags)
    {
        var ofRealCluster = flags.Select(flag => flag.Name).Intersect(RealClusterFlags);
        _leftOut.AddRange([.. ofRealCluster.Except(_leftOut)]);

        var others = flags.Where(flag => !RealClusterFlags.Contains(flag.Name));
        foreach (var group in others.GroupBy(flag => flag.Obstacle))
        {
            var places = group.Select(flag => $"{DisplayNameOf(flag)} (line {flag.Line})");
            _notes.Add($"not taken, since {group.Key}: {string.Join(", ", places)}");
        }
    }

    private void Add(SavedFlag flag)
    {
        var name = flag.Name;
        var key = $"master.{name}";
        var defaultValue = _flagDefaults.GetValueOrDefault(name);
        var isKey = HasKeyOfSameMeaning(name);
        if (_isStandIn && (RealClusterFlags.Contains(name) || name == "quorum"))
        {
            AddOwn(flag);
        }
        else if (RealClusterFlags.Contains(name))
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
        else if (isKey && FileFlags.Contains(name))
        {
            AddFile(flag, key);
        }
        else if (isKey)
        {
            var (value, problem) = ContentOf(flag, name);

            // A real master prints braces around the value of a set-valued flag.
            var keyTakesList = _keyDefaults[key].StartsWith('[');
            var hasBraces = value is ['{', .., '}'];
            var withoutBraces = keyTakesList && hasBraces ? value[1..^1] : value;
            Set(flag, key, withoutBraces, problem);
        }
        else if (Normalized(flag.Value, defaultValue) == defaultValue)
        {
            _atDefaultCount++;
        }
        else if (defaultValue is not null)
        {
            _withoutEffect.Add(name);
        }
        else
        {
            var nearest = NearestName.Find(name, _flagDefaults.Keys.Concat(FlagsWithoutDefault));
            _withoutEffect.Add(nearest is null ? name : $"{name} (did you mean {nearest}?)");
        }
    }

    /// <summary>Imports a flag of the real master that the mock stands in for. The mock is then one
    /// master at that address, whatever the quorum is.</summary>
    private void AddOwn(SavedFlag flag)
    {
        if (flag.Name is "ip" or "port" or "hostname")
        {
            var (value, problem) = ContentOf(flag, flag.Name);
            Set(flag, flag.Name, value, problem);
        }
        else if (flag.Name == "zk")
        {
            Set(flag, "master.zk", flag.Value);
        }
        else if (flag is not { Name: "quorum", Value: "1" })
        {
            _withoutEffect.Add(flag.Name);
        }
    }

    private bool HasKeyOfSameMeaning(string flagName)
    {
        if (flagName == "version")
        {
            // Do not import Mesos's version flag: it only prints the version, while the
            // configuration key of that name sets it.
            return false;
        }

        var isMesosFlag =
            _flagDefaults.ContainsKey(flagName) || FlagsWithoutDefault.Contains(flagName);
        return isMesosFlag && _keyDefaults.ContainsKey($"master.{flagName}");
    }

    private void AddFile(SavedFlag flag, string key)
    {
        var value = flag.Value;
        if (flag.Name == "acls" && AclsText.IsTextFormat(value))
        {
            var json = AclsText.ToJson(value);
            var aclProblem = json is null ? "is not as a master prints ACLs" : null;
            Set(flag, key, json ?? "", aclProblem);
            return;
        }

        // Quote the value only if it looks like a path: anything else may be the secret itself.
        var path = NamedFile.PathOf(value);
        var hasScheme = value.StartsWith(NamedFile.Scheme, StringComparison.Ordinal);
        var isPath = hasScheme || path.StartsWith('/');
        var problem = isPath && !File.Exists(path) ? DescribeMissing(path, flag.Name) : null;
        Set(flag, key, value, problem);
    }

    private void AddDomain(SavedFlag flag)
    {
        if (flag.Value.StartsWith('/'))
        {
            flag = flag with { Value = NamedFile.Scheme + flag.Value };
        }

        var (json, problem) = ContentOf(flag, "region and zone");
        var domain = WireText.Read<DomainInfo>(json)?.FaultDomain;
        if (domain is null or { Region.Name: "" } or { Zone.Name: "" })
        {
            problem ??= "is not JSON with a fault_domain's region and zone";
        }

        Set(flag, "master.region", domain?.Region.Name ?? "", problem);
        Set(flag, "master.zone", domain?.Zone.Name ?? "", problem);
    }

    private void AddQuorum(SavedFlag flag)
    {
        const int QuorumMax = (ClusterOptions.MastersMax + 1) / 2;
        var (text, problem) = ContentOf(flag, "count");
        var type = TextTypes.Integer(1, QuorumMax);
        var error = type.Read(text, out var quorum);
        if (error is not null)
        {
            problem ??= type.Explain(error, text);
        }

        var masterCount = (2 * quorum) - 1;
        Set(flag, CountKey, $"{masterCount}", problem);
    }

    private void AddTls(SavedFlag[] flags)
    {
        var isOn = flags.Any(
            flag => flag.Name == "enabled" && NormalizeSwitch(flag.Value) == "true");
        SavedFlag[] missing = isOn ? Array.FindAll(flags, NamesMissingTlsFile) : [];

        // Import cert_file and key_file only together, since neither is of use without the other.
        string[] pair = ["cert_file", "key_file"];
        var isPairIncomplete = missing.Any(flag => pair.Contains(flag.Name));
        foreach (var flag in flags.Except(missing))
        {
            // Only the mock has authority_file, so a master's environment variable of that name
            // does not map to a key.
            var key = $"tls.{flag.Name}";
            var isKey = _keyDefaults.ContainsKey(key) && flag.Name != "authority_file";
            var lacksItsPartner = isPairIncomplete && pair.Contains(flag.Name);
            if (!isKey)
            {
                _withoutEffect.Add(DisplayNameOf(flag));
            }
            else if (!lacksItsPartner)
            {
                Set(flag, key, flag.Value);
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

    private static bool NamesMissingTlsFile(SavedFlag flag) =>
        TlsFiles.Contains(flag.Name) && !Path.Exists(flag.Value);

    private void Set(SavedFlag flag, string key, string value, string? problem = null)
    {
        var place = flag.Line is { } line ? $"{_file}:{line}" : _file;
        var text = Normalized(value, _keyDefaults.GetValueOrDefault(key));
        _keys.Add(new FlagValue(key, $"{place}: {DisplayNameOf(flag)}", text, IsNumber: false)
        {
            IsFallback = !_isStandIn,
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

        List<string> parts = [.. _withoutEffect];
        if (_atDefaultCount > 0 && !_isStandIn)
        {
            parts.Add($"{_atDefaultCount} at Mesos's default");
        }

        if (parts.Count > 0)
        {
            _notes.Add($"no effect here: {string.Join(", ", parts)}");
        }
    }
}
