using System.Buffers.Binary;
using System.Net;

namespace MesosMock.Server.Processes;

/// <summary>The TCP sockets of this network namespace, as Linux lists them; see proc(5).</summary>
internal static class SocketTable
{
    // The columns of /proc/net/tcp.
    private const int LocalColumn = 1;
    private const int RemoteColumn = 2;
    private const int StateColumn = 3;
    private const int UserColumn = 7;
    private const int InodeColumn = 9;

    // Linux include/net/tcp_states.h.
    private const string Listening = "0A";

    // A socket that no process holds any more. The kernel may list it as one of root.
    private const string NoInode = "0";

    /// <summary>The sockets that processes hold. The kernel takes milliseconds for each table, so
    /// the rows are read only as far as they are needed.</summary>
    /// <exception cref="IOException">A table exists, but cannot be read now.</exception>
    public static IEnumerable<SocketRow> Read() => ReadRows("tcp").Concat(ReadRows("tcp6"));

    /// <summary>The spellings of an end point in the tables. A socket for both IP versions, as in
    /// Java and .NET, is in the table of IPv6.</summary>
    public static string[] SpellingsOf(IPAddress address, int port)
    {
        var mapped = address.MapToIPv6();
        IPAddress[] forms = mapped.IsIPv4MappedToIPv6 ? [mapped.MapToIPv4(), mapped] : [mapped];
        return Array.ConvertAll(forms, form => $"{HexOf(form)}:{port:X4}");
    }

    private static IEnumerable<SocketRow> ReadRows(string table) => ReadLines($"/proc/net/{table}")
        .Skip(1) // the heading
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .Where(row => row.Length > InodeColumn && row[InodeColumn] != NoInode)
        .Select(row => new SocketRow(
            row[LocalColumn],
            row[RemoteColumn],
            IsListening: row[StateColumn] == Listening,
            User: row[UserColumn],
            Link: $"socket:[{row[InodeColumn]}]"));

    private static IEnumerable<string> ReadLines(string path)
    {
        try
        {
            return File.ReadLines(path);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException
            or UnauthorizedAccessException)
        {
            // The system has no /proc or hides it, or its kernel has no IPv6.
            return [];
        }
    }

    /// <summary>The kernel prints each four bytes of an address as one number.</summary>
    private static string HexOf(IPAddress address) => string.Concat(address.GetAddressBytes()
        .Chunk(sizeof(uint))
        .Select(word => $"{BinaryPrimitives.ReadUInt32LittleEndian(word):X8}"));
}

/// <summary>A TCP socket.</summary>
/// <param name="Local">Its own end point.</param>
/// <param name="Remote">The end point of its peer.</param>
/// <param name="IsListening">Whether it accepts connections.</param>
/// <param name="User">The id of the user who has opened it.</param>
/// <param name="Link">Its name among the open files of a process.</param>
internal sealed record SocketRow(
    string Local, string Remote, bool IsListening, string User, string Link)
{
    public string Port => Local[Local.IndexOf(':')..];
}
