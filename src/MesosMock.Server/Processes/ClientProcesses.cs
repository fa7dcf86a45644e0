using System.Net;

namespace MesosMock.Server.Processes;

/// <summary>Finds the process at the other end of a connection. That works on Linux, for a process
/// of the same user and network; see proc(5).</summary>
internal sealed class ClientProcesses(TimeProvider time)
{
    // A process with this device is the network of a container, as slirp4netns and pasta are.
    private const string TunnelDevice = "/dev/net/tun";

    // A search takes milliseconds, which a client that subscribes in a loop must not multiply.
    private const int SearchesPerSecondMax = 10;

    private readonly Lock _counting = new();
    private long _secondBegan = time.GetTimestamp();
    private int _searches;

    public static bool IsRunning(ClientProcess process) =>
        ProcessTable.Read(process.Id) is { IsZombie: false } now && now.Start == process.Start;

    /// <summary>The process that has a socket open, among those whose files Linux shows to the
    /// mock. A client is usually among the youngest.</summary>
    public static ProcessEntry? FindHolder(SocketRow socket) => new ProcessTable().ById.Values
        .OrderByDescending(process => process.Start)
        .FirstOrDefault(process => ListFiles(process.Id).Contains(socket.Link));

    /// <returns>Null if the process is the mock itself.</returns>
    public ClientProcess? Find(IPEndPoint client, int serverPort)
    {
        if (!OperatingSystem.IsLinux() || !TryCountSearch())
        {
            return ClientProcess.Hidden;
        }

        List<SocketRow> sockets = [.. Read(() => SocketTable.Read().ToArray())];
        if (FindSocket(sockets, client, serverPort) is not { } socket)
        {
            return ClientProcess.Hidden;
        }

        if (FindHolder(socket) is not { } holder)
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

    private static SocketRow? FindSocket(List<SocketRow> sockets, IPEndPoint client, int serverPort)
    {
        var spellings = SocketTable.SpellingsOf(client.Address, client.Port);
        var remotePort = $":{serverPort:X4}";
        return sockets.Find(socket => spellings.Contains(socket.Local)
            && socket.Remote.EndsWith(remotePort, StringComparison.Ordinal));
    }

    private static IEnumerable<string> ListFiles(int process) =>
        Read(() => Directory.GetFileSystemEntries($"/proc/{process}/fd"))
            .SelectMany(link => Read<string>(() => [new FileInfo(link).LinkTarget ?? ""]));

    /// <summary>A proxy has accepted the framework's connection before it opens its own.</summary>
    private static bool IsRelay(HashSet<string> files, List<SocketRow> sockets)
    {
        var served = sockets.Where(one => one.IsListening).Select(one => one.Port).ToHashSet();
        return files.Contains(TunnelDevice) || sockets.Exists(socket =>
            !socket.IsListening && served.Contains(socket.Port) && files.Contains(socket.Link));
    }

    private static T[] Read<T>(Func<T[]> read)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has ended or belongs to another user.
            return [];
        }
    }
}
