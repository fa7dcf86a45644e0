using System.Buffers.Binary;
using System.Net;
using MesosMock.Simulation.Stories;

namespace MesosMock.Server.Processes;

/// <summary>Finds the process at the other end of a connection. That works on Linux, for a process
/// of the same user and network; see proc(5).</summary>
internal sealed class ClientProcesses(TimeProvider time)
{
    // The columns of /proc/net/tcp.
    private const int LocalColumn = 1;
    private const int RemoteColumn = 2;
    private const int InodeColumn = 9;

    // A search takes milliseconds, which a client that subscribes in a loop must not multiply.
    private const int SearchesPerSecondMax = 10;

    // These programs connect for others, so their lives say nothing about a framework's.
    private static readonly string[] Relays =
    [
        "caddy", "curl", "docker-proxy", "envoy", "haproxy", "kubectl", "nginx", "pasta",
        "rootless", "slirp4netns", "socat", "ssh", "toxiproxy",
    ];

    private readonly Lock _counting = new();
    private long _secondBegan = time.GetTimestamp();
    private int _searches;

    /// <returns>Null if the process cannot be seen, or is a relay or the mock itself.</returns>
    public ClientProcess? Find(IPEndPoint client, int serverPort)
    {
        if (!OperatingSystem.IsLinux() || !TryCountSearch()
            || FindInode(client, serverPort) is not { } inode)
        {
            return null;
        }

        // A framework is usually among the youngest processes.
        var holder = ProcessEntry.ReadAll()
            .OrderByDescending(process => process.Start)
            .FirstOrDefault(process => HasSocket(process.Id, inode));
        if (holder is null || holder.Id == Environment.ProcessId || IsRelay(holder))
        {
            return null;
        }

        return new(holder.Id, HasEnded: () => !holder.IsRunning);
    }

    private bool TryCountSearch()
    {
        lock (_counting)
        {
            if (time.GetElapsedTime(_secondBegan) >= TimeSpan.FromSeconds(1))
            {
                _secondBegan = time.GetTimestamp();
                _searches = 0;
            }

            _searches++;
            return _searches <= SearchesPerSecondMax;
        }
    }

    /// <summary>A socket for both IP versions, as in Java and .NET, is in the table of IPv6.
    /// </summary>
    private static string? FindInode(IPEndPoint client, int serverPort)
    {
        var mapped = client.Address.MapToIPv6();
        var plain = mapped.IsIPv4MappedToIPv6 ? FindIn("tcp", mapped.MapToIPv4()) : null;
        return plain ?? FindIn("tcp6", mapped);

        string? FindIn(string table, IPAddress address)
        {
            var local = $"{HexOf(address)}:{client.Port:X4}";
            var remotePort = $":{serverPort:X4}";
            var rows = Read(() => File.ReadAllLines($"/proc/net/{table}"))
                .Where(line => line.Contains(local, StringComparison.Ordinal))
                .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
            return rows.FirstOrDefault(row => row[LocalColumn] == local
                && row[RemoteColumn].EndsWith(remotePort, StringComparison.Ordinal))?[InodeColumn];
        }
    }

    /// <summary>The kernel prints each four bytes of an address as one number.</summary>
    private static string HexOf(IPAddress address) => string.Concat(address.GetAddressBytes()
        .Chunk(sizeof(uint))
        .Select(word => $"{BinaryPrimitives.ReadUInt32LittleEndian(word):X8}"));

    private static bool HasSocket(int process, string inode) =>
        Read(() => Directory.GetFileSystemEntries($"/proc/{process}/fd"))
            .SelectMany(link => Read(() => [new FileInfo(link).LinkTarget ?? ""]))
            .Contains($"socket:[{inode}]");

    private static bool IsRelay(ProcessEntry process) =>
        Read(() => File.ReadAllLines($"/proc/{process.Id}/comm")) is [var name, ..]
        && Array.Exists(Relays, relay => name.StartsWith(relay, StringComparison.Ordinal));

    private static string[] Read(Func<string[]> read)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended or belongs to another user, or the kernel has no IPv6.
            return [];
        }
    }
}
