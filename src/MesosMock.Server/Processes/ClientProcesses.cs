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
    private const int StateColumn = 3;
    private const int InodeColumn = 9;

    // Linux include/net/tcp_states.h.
    private const string Established = "01";
    private const string Listening = "0A";

    // A process with this device is the network of a container, as slirp4netns and pasta are.
    private const string TunnelDevice = "/dev/net/tun";

    // A search takes milliseconds, which a client that subscribes in a loop must not multiply.
    private const int SearchesPerSecondMax = 10;

    private readonly Lock _counting = new();
    private long _secondBegan = time.GetTimestamp();
    private int _searches;

    public static bool IsRunning(ClientProcess process) =>
        ProcessEntry.Read(process.Id) is { IsZombie: false } now && now.Start == process.Start;

    /// <returns>Null if the process is the mock itself.</returns>
    public ClientProcess? Find(IPEndPoint client, int serverPort)
    {
        if (!OperatingSystem.IsLinux() || !TryCountSearch())
        {
            return ClientProcess.Hidden;
        }

        // A socket for both IP versions, as in Java and .NET, is in the table of IPv6.
        List<SocketRow> sockets = [.. ReadSockets("tcp"), .. ReadSockets("tcp6")];
        if (FindSocket(sockets, client, serverPort) is not { } socket)
        {
            return ClientProcess.Hidden;
        }

        // A framework is usually among the youngest processes.
        var holder = ProcessEntry.ReadAll()
            .OrderByDescending(process => process.Start)
            .FirstOrDefault(process => ListFiles(process.Id).Contains(socket.Link));
        if (holder is null)
        {
            return ClientProcess.Hidden;
        }

        if (holder.Id == Environment.ProcessId)
        {
            return null;
        }

        var name = Read(() => File.ReadAllLines($"/proc/{holder.Id}/comm")).FirstOrDefault();
        var files = ListFiles(holder.Id).ToHashSet();
        return new(holder.Id, holder.Start, name ?? "")
        {
            IsRelay = IsRelay(files, sockets),
            IsListening = sockets.Exists(one => one.IsListening && files.Contains(one.Link)),
        };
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

    private static IEnumerable<SocketRow> ReadSockets(string table) =>
        Read(() => File.ReadAllLines($"/proc/net/{table}"))
            .Skip(1) // the heading
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(row => row.Length > InodeColumn && row[StateColumn] is Established or Listening)
            .Select(row => new SocketRow(
                row[LocalColumn],
                row[RemoteColumn],
                IsListening: row[StateColumn] == Listening,
                Link: $"socket:[{row[InodeColumn]}]"));

    private static SocketRow? FindSocket(List<SocketRow> sockets, IPEndPoint client, int serverPort)
    {
        var mapped = client.Address.MapToIPv6();
        var plain = mapped.IsIPv4MappedToIPv6 ? FindFrom(mapped.MapToIPv4()) : null;
        return plain ?? FindFrom(mapped);

        SocketRow? FindFrom(IPAddress address)
        {
            var local = $"{HexOf(address)}:{client.Port:X4}";
            var remotePort = $":{serverPort:X4}";
            return sockets.Find(socket => socket.Local == local
                && socket.Remote.EndsWith(remotePort, StringComparison.Ordinal));
        }
    }

    /// <summary>The kernel prints each four bytes of an address as one number.</summary>
    private static string HexOf(IPAddress address) => string.Concat(address.GetAddressBytes()
        .Chunk(sizeof(uint))
        .Select(word => $"{BinaryPrimitives.ReadUInt32LittleEndian(word):X8}"));

    private static IEnumerable<string> ListFiles(int process) =>
        Read(() => Directory.GetFileSystemEntries($"/proc/{process}/fd"))
            .SelectMany(link => Read(() => [new FileInfo(link).LinkTarget ?? ""]));

    /// <summary>A proxy has accepted the framework's connection before it opens its own.</summary>
    private static bool IsRelay(HashSet<string> files, List<SocketRow> sockets)
    {
        var served = sockets.Where(one => one.IsListening).Select(one => one.Port).ToHashSet();
        return files.Contains(TunnelDevice) || sockets.Exists(socket =>
            !socket.IsListening && served.Contains(socket.Port) && files.Contains(socket.Link));
    }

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

    /// <summary>A TCP socket, whose link is its name among the open files of a process.</summary>
    private sealed record SocketRow(string Local, string Remote, bool IsListening, string Link)
    {
        public string Port => Local[Local.IndexOf(':')..];
    }
}
