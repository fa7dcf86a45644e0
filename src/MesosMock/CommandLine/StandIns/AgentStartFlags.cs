using System.Net;
using MesosMock.Server.ZooKeeper;

namespace MesosMock.CommandLine;

/// <summary>The flags and variables of a stand-in for <c>mesos-agent</c>.</summary>
internal sealed class AgentStartFlags
{
    private const long Megabyte = 1024 * 1024;
    private const long MegabytesPerGigabyte = 1024;
    private const string Tls = "LIBPROCESS_SSL_";

    // The flags that the agent stand-in uses itself instead of sending them to the master.
    private static readonly string[] LocalNames =
        ["master", "work_dir", $"{Tls}ENABLED", $"{Tls}CERT_FILE", $"{Tls}KEY_FILE"];

    private readonly Dictionary<string, string> _values = [];
    private readonly ZooKeeperUrl? _zooKeeper;
    private readonly string _master;

    /// <exception cref="IOException">A file or the work directory cannot be used.</exception>
    public AgentStartFlags(IReadOnlyList<SavedFlag> flags)
    {
        foreach (var flag in flags)
        {
            _values[ImportedFlags.DisplayNameOf(flag)] = flag.Value;
        }

        WorkDirectory = ValueOf("work_dir") is { Length: > 0 } folder ? folder : null;
        ForMaster = AgentFlagsReader.Names
            .Where(_values.ContainsKey)
            .ToDictionary(name => name, ValueOf);
        ForMaster["resources"] = WithDetected(ValueOf("resources") ?? "");
        Problems.AddRange(AgentFlagsReader.Read(ForMaster).Problems);
        Problems.AddRange(Access.FindProblems());

        _master = ValueOf("master") ?? "";
        var isZooKeeper = ZooKeeperUrl.TryParse(_master, out _zooKeeper, out _);
        var isAddress = _master.Contains(':') && MockAddress.Read(_master, Access) is not null;
        if (!isZooKeeper && !isAddress)
        {
            Problems.Add(
                "--master: is missing or invalid; allowed: HOST:PORT, zk://HOST:PORT/PATH");
        }
    }

    /// <summary>The errors in the agent stand-in's flags, one line each.</summary>
    public List<string> Problems { get; } = [];

    /// <summary>The flags that describe the agent, with the content of the files they name.
    /// </summary>
    public Dictionary<string, string?> ForMaster { get; }

    /// <summary>The agent's work directory. Null without the flag: each start then gives a new
    /// agent.</summary>
    public string? WorkDirectory { get; }

    /// <summary>Whether the next attempt to reach the master uses TLS although no environment
    /// variable asks for it.</summary>
    public bool TriesTls { get; set; }

    /// <summary>Like a real agent by default, the stand-in does not verify the master's
    /// certificate.</summary>
    public ClientAccess Access => TriesTls || ValueOf($"{Tls}ENABLED") is "true" or "1"
        ? new()
        {
            Token = MockAddress.Token,
            Insecure = true,
            CertFile = ValueOf($"{Tls}CERT_FILE"),
            KeyFile = ValueOf($"{Tls}KEY_FILE"),
        }
        : new() { Token = MockAddress.Token };

    public IEnumerable<string> FindIgnored()
    {
        string[] known = [.. LocalNames, .. AgentFlagsReader.Names];
        foreach (var name in _values.Keys.Except(known))
        {
            var nearest = NearestName.Find(name, known.Except(_values.Keys));
            yield return nearest is null ? name : $"{name} (did you mean {nearest}?)";
        }

        if (IPAddress.TryParse(ValueOf("ip"), out var ip) && !IPAddress.IsLoopback(ip))
        {
            yield return "ip (the agent listens at the master's address)";
        }
    }

    /// <returns>The master's URL; null while ZooKeeper names none.</returns>
    public async Task<Uri?> FindMasterAsync(CancellationToken cancellationToken)
    {
        if (_zooKeeper is null)
        {
            return MockAddress.Read(_master, Access);
        }

        var leader = await LeaderDetector.FindAsync(_zooKeeper, cancellationToken);
        return leader is null ? null : MockAddress.Read(leader, Access);
    }

    /// <summary>The value of a flag, or the content of the file that it names.</summary>
    private string? ValueOf(string name)
    {
        var value = _values.GetValueOrDefault(name);
        if (value is null || !value.StartsWith(NamedFile.Scheme, StringComparison.Ordinal))
        {
            return value;
        }

        var path = NamedFile.PathOf(value);
        try
        {
            return TextFile.Decode(InputFile.Read(path)).Trim();
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or FormatException)
        {
            var cause = InputFile.DescribeError(path, error);
            throw new IOException($"--{name}: {path} {cause}", error);
        }
    }

    /// <summary>Adds detected amounts for the resources that the agent's flag omits
    /// (src/slave/containerizer/containerizer.cpp, Containerizer::resources).</summary>
    private string WithDetected(string resources)
    {
        var folder = Directory.CreateDirectory(WorkDirectory ?? Path.GetTempPath());
        var memory = Offered(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes, spareGigabytes: 1);
        var disk = Offered(new DriveInfo(folder.FullName).TotalSize, spareGigabytes: 5);
        var detected =
            $"cpus:{Environment.ProcessorCount};mem:{memory};disk:{disk};ports:[31000-32000]";
        if (string.IsNullOrWhiteSpace(resources))
        {
            return detected;
        }

        var isValid = ResourceText.TryParse(resources, out _, out _);
        return isValid ? ResourceText.Complete(resources, detected) : resources;
    }

    /// <returns>Megabytes: the total minus a reserve, but at least half of the total.</returns>
    private static long Offered(long bytes, long spareGigabytes)
    {
        var all = bytes / Megabyte;
        return Math.Max(all - (spareGigabytes * MegabytesPerGigabyte), all / 2);
    }
}
