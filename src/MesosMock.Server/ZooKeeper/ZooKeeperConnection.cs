using System.Net;
using System.Net.Sockets;

namespace MesosMock.Server.ZooKeeper;

/// <summary>
/// One connection to one server of ZooKeeper, with one call at a time. A call throws
/// <see cref="IOException"/> or <see cref="SocketException"/> when it fails; the connection is of
/// no use after that, but its session may go on in another one.
/// </summary>
/// <param name="time">Real time.</param>
/// <param name="connectTimeout">How long the server may take to accept the session.</param>
internal sealed class ZooKeeperConnection(TimeProvider time, TimeSpan connectTimeout) : IDisposable
{
    /// <summary>The maximum size of a ZooKeeper response; ZooKeeper's own clients have about the
    /// same limit.</summary>
    public const int PacketBytesMax = 1 << 20;

    private const int NotificationXid = -1;
    private const int AuthenticationXid = -4;
    private const int ReadPermission = 1;
    private const int AllPermissions = 31;
    private const int Persistent = 0;
    private const int EphemeralAndSequential = 3;
    private const int AnyVersion = -1;
    private const bool NoWatch = false;
    private const bool Watch = true;

    // An ACL entry for this user marks the nodes of mocks. Clients never look at it, whereas they
    // may refuse an unknown field in the data. No password has this digest.
    private const string MarkUser = "mesosmock:";
    private const string Mark = MarkUser + "x";

    // In a node's Stat, four longs and an int precede the version of the children. That version and
    // another int precede the ephemeral owner.
    private const int BytesBeforeChildVersion = 36;
    private const int BytesBeforeOwner = 44;

    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    private TimeSpan _timeout = connectTimeout;
    private bool _isAuthenticated;
    private int _xid;

    private enum Request
    {
        Close = -11,
        Create = 1,
        Delete = 2,
        GetData = 4,
        GetAcl = 6,
        Sync = 9,
        GetChildrenAndStat = 12,
        Authenticate = 100,
    }

    private enum Outcome
    {
        SaslRequired = -124,
        AuthenticationFailed = -115,
        NodeExists = -110,
        NoChildrenForEphemerals = -108,
        NotAuthorized = -102,
        NoNode = -101,
        BadArguments = -8,
        Ok = 0,
    }

    /// <summary>Whether a watch has fired during a call. The caller resets it.</summary>
    public bool HasNotification { get; set; }

    /// <summary>Connects to a ZooKeeper server, and begins or resumes a session.</summary>
    /// <returns>The session as the server grants it; null if it has expired.</returns>
    public async Task<ZooKeeperSession?> OpenAsync(
        IPEndPoint host, ZooKeeperSession wanted, CancellationToken cancellation)
    {
        // The last transaction seen is given as 0: otherwise a server that has lost its data would
        // refuse us forever. SyncAsync compensates for this.
        var request = new PacketWriter()
            .Int(0) // The version of the protocol.
            .Long(0) // The last transaction seen.
            .Int((int)Math.Min(wanted.Timeout.TotalMilliseconds, int.MaxValue))
            .Long(wanted.Id)
            .Bytes(wanted.Password)
            .Flag(false); // A read-only server will not do.
        var answer = await ExchangeAsync(host, request, cancellation).ConfigureAwait(false);
        answer.Skip(sizeof(int)); // The version of the protocol.
        var timeout = TimeSpan.FromMilliseconds(answer.Int());
        var hasExpired = timeout <= TimeSpan.Zero;
        if (hasExpired)
        {
            // A new session cannot have expired.
            if (wanted.Id == 0)
            {
                throw PacketReader.Malformed();
            }

            return null;
        }

        // A request times out after a third of the session timeout, which leaves time to reach
        // another ZooKeeper server.
        _timeout = timeout / 3;
        var id = answer.Long();
        var password = answer.Bytes().ToArray();
        return new ZooKeeperSession(id, password, timeout);
    }

    /// <summary>Authenticates, so that nodes created from now on are read-only for other
    /// clients.</summary>
    public async Task AuthenticateAsync(string credentials, CancellationToken cancellation)
    {
        var request = new PacketWriter()
            .Int(AuthenticationXid)
            .Int((int)Request.Authenticate)
            .Int(0) // The type, which is always 0.
            .Text("digest")
            .Text(credentials);
        var (outcome, _) =
            await CallAsync(AuthenticationXid, request, cancellation).ConfigureAwait(false);
        ThrowIfFailed(outcome, "authenticate");
        _isAuthenticated = true;
    }

    /// <summary>Makes the connected ZooKeeper server catch up with the others.</summary>
    public async Task SyncAsync(string path, CancellationToken cancellation)
    {
        var request = Begin(Request.Sync).Text(path);
        var (outcome, _) = await CallAsync(_xid, request, cancellation).ConfigureAwait(false);
        ThrowIfFailed(outcome, $"read {path}");
    }

    /// <summary>Reads a node's children, and watches them for the next change.</summary>
    /// <returns>Null if there is no such node.</returns>
    public async Task<Children?> ListAsync(string path, CancellationToken cancellation)
    {
        var request = Begin(Request.GetChildrenAndStat).Text(path).Flag(Watch);
        var (outcome, answer) = await CallAsync(_xid, request, cancellation).ConfigureAwait(false);
        if (outcome == Outcome.NoNode)
        {
            return null;
        }

        ThrowIfFailed(outcome, $"read {path}");
        List<string> names = [];
        for (var left = answer.Int(); left > 0; left--)
        {
            names.Add(answer.Text());
        }

        answer.Skip(BytesBeforeChildVersion);
        return new(names, HaveEverChanged: answer.Int() != 0);
    }

    /// <summary>Completes when a watch fires or the server closes the connection. No call may be in
    /// progress.</summary>
    public async Task AwaitNotificationAsync(CancellationToken cancellation) =>
        await _socket.ReceiveAsync(new byte[1], SocketFlags.Peek, cancellation)
            .ConfigureAwait(false);

    /// <returns>Whether a mock has created the node; null if there is no such node.</returns>
    public async Task<bool?> IsOfMockAsync(string path, CancellationToken cancellation)
    {
        var request = Begin(Request.GetAcl).Text(path);
        var (outcome, answer) = await CallAsync(_xid, request, cancellation).ConfigureAwait(false);
        if (outcome == Outcome.NoNode)
        {
            return null;
        }

        // Everybody may read the nodes of a mock.
        if (outcome == Outcome.NotAuthorized)
        {
            return false;
        }

        ThrowIfFailed(outcome, $"read {path}");
        for (var left = answer.Int(); left > 0; left--)
        {
            answer.Skip(sizeof(int)); // The permissions.
            answer.Text(); // The scheme.
            if (answer.Text().StartsWith(MarkUser, StringComparison.Ordinal))
            {
                return true;
            }
        }

        return false;
    }

    /// <returns>The data of an ephemeral node of this session; null for any other.</returns>
    public async Task<string?> ReadOwnAsync(
        string path, long sessionId, CancellationToken cancellation)
    {
        var node = await ReadAsync(path, cancellation).ConfigureAwait(false);
        return node?.Owner == sessionId ? node.Value.Data : null;
    }

    /// <returns>The data of a node and its session; null if it cannot be read.</returns>
    public async Task<(string Data, long Owner)?> ReadAsync(
        string path, CancellationToken cancellation)
    {
        var request = Begin(Request.GetData).Text(path).Flag(NoWatch);
        var (outcome, answer) = await CallAsync(_xid, request, cancellation).ConfigureAwait(false);
        if (outcome is Outcome.NoNode or Outcome.NotAuthorized)
        {
            return null;
        }

        ThrowIfFailed(outcome, $"read {path}");
        var data = answer.Text();
        answer.Skip(BytesBeforeOwner);
        return (data, answer.Long());
    }

    /// <summary>Creates an empty persistent node and its parents, unless they exist.</summary>
    public async Task CreatePathAsync(string path, CancellationToken cancellation)
    {
        var (outcome, _) =
            await CreateAsync(path, data: "", Persistent, cancellation).ConfigureAwait(false);
        var slash = path.LastIndexOf('/');
        if (outcome == Outcome.NoNode && slash > 0)
        {
            await CreatePathAsync(path[..slash], cancellation).ConfigureAwait(false);
            (outcome, _) =
                await CreateAsync(path, data: "", Persistent, cancellation).ConfigureAwait(false);
        }

        if (outcome != Outcome.NodeExists)
        {
            ThrowIfFailed(outcome, $"create {path}");
        }
    }

    /// <summary>Creates an ephemeral node; the server appends a sequence number.</summary>
    /// <returns>The node's name.</returns>
    public async Task<string> CreateMemberAsync(
        string prefix, string data, CancellationToken cancellation)
    {
        var (outcome, answer) = await CreateAsync(
            prefix, data, EphemeralAndSequential, cancellation).ConfigureAwait(false);
        ThrowIfFailed(outcome, $"create {prefix}*");
        return answer.Text().Split('/')[^1];
    }

    /// <summary>Deletes a ZooKeeper node; a missing node is no error.</summary>
    public async Task DeleteAsync(string path, CancellationToken cancellation)
    {
        var request = Begin(Request.Delete).Text(path).Int(AnyVersion);
        var (outcome, _) = await CallAsync(_xid, request, cancellation).ConfigureAwait(false);
        if (outcome != Outcome.NoNode)
        {
            ThrowIfFailed(outcome, $"delete {path}");
        }
    }

    /// <summary>Ends the ZooKeeper session, which removes its ephemeral nodes.</summary>
    public async Task CloseAsync(CancellationToken cancellation)
    {
        var request = Begin(Request.Close);
        await CallAsync(_xid, request, cancellation).ConfigureAwait(false);
    }

    public void Dispose() => _socket.Dispose();

    private static void ThrowIfFailed(Outcome outcome, string action)
    {
        var reason = outcome switch
        {
            Outcome.Ok => null,
            Outcome.NotAuthorized or Outcome.AuthenticationFailed =>
                "not allowed; check user and password in the URL",
            Outcome.SaslRequired => "the server demands SASL, which Mesos does not speak",
            Outcome.BadArguments => "ZooKeeper takes no such path",
            Outcome.NoNode => "its parent is gone",
            Outcome.NoChildrenForEphemerals => "its parent is ephemeral",
            _ => $"error {(int)outcome}",
        };
        if (reason is not null)
        {
            throw new ZooKeeperRefusalException($"cannot {action}: {reason}");
        }
    }

    private PacketWriter Begin(Request type)
    {
        // The request number wraps around to 1, since negative numbers are reserved.
        _xid = _xid == int.MaxValue ? 1 : _xid + 1;
        return new PacketWriter().Int(_xid).Int((int)type);
    }

    // The ACLs are those of src/zookeeper/group.cpp, GroupProcess, and the mark.
    private Task<(Outcome, PacketReader)> CreateAsync(
        string path, string data, int mode, CancellationToken cancellation)
    {
        var request = Begin(Request.Create).Text(path).Text(data);
        if (_isAuthenticated)
        {
            request.Int(3); // The number of ACLs.
            request.Int(ReadPermission).Text("world").Text("anyone");
            request.Int(AllPermissions).Text("auth").Text("");
        }
        else
        {
            request.Int(2); // The number of ACLs.
            request.Int(AllPermissions).Text("world").Text("anyone");
        }

        request.Int(ReadPermission).Text("digest").Text(Mark);
        request.Int(mode);
        return CallAsync(_xid, request, cancellation);
    }

    private async Task<(Outcome, PacketReader)> CallAsync(
        int xid, PacketWriter request, CancellationToken cancellation)
    {
        var answer =
            await ExchangeAsync(connectTo: null, request, cancellation).ConfigureAwait(false);
        var answeredXid = answer.Int();
        while (answeredXid == NotificationXid)
        {
            HasNotification = true;
            answer = await ExchangeAsync(connectTo: null, request: null, cancellation)
                .ConfigureAwait(false);
            answeredXid = answer.Int();
        }

        if (answeredXid != xid)
        {
            throw PacketReader.Malformed();
        }

        answer.Skip(sizeof(long)); // The last transaction.
        return ((Outcome)answer.Int(), answer);
    }

    /// <summary>Receives a packet. Before that it connects and sends, if a host and a request are
    /// given.</summary>
    private async Task<PacketReader> ExchangeAsync(
        IPEndPoint? connectTo, PacketWriter? request, CancellationToken cancellation)
    {
        using var deadline = new CancellationTokenSource(_timeout, time);
        using var either =
            CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellation);
        try
        {
            if (connectTo is not null)
            {
                await _socket.ConnectAsync(connectTo, either.Token).ConfigureAwait(false);
            }

            if (request is not null)
            {
                await _socket.SendAsync(request.Finish(), either.Token).ConfigureAwait(false);
            }

            var header = await ReceiveAsync(sizeof(int), either.Token).ConfigureAwait(false);
            var length = header.Int();
            if (length is < 0 or > PacketBytesMax)
            {
                throw PacketReader.Malformed();
            }

            return await ReceiveAsync(length, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException error) when (!cancellation.IsCancellationRequested)
        {
            throw new IOException("no answer in time", error);
        }
    }

    private async Task<PacketReader> ReceiveAsync(int length, CancellationToken cancellation)
    {
        var bytes = new byte[length];
        var filled = 0;
        while (filled < length)
        {
            var count = await _socket.ReceiveAsync(bytes.AsMemory(filled), cancellation)
                .ConfigureAwait(false);
            if (count == 0)
            {
                throw new IOException("it closed the connection");
            }

            filled += count;
        }

        return new(bytes);
    }
}

/// <summary>The children of a node.</summary>
/// <param name="Names">Their names.</param>
/// <param name="HaveEverChanged">Whether the node has had a child at any time.</param>
internal sealed record Children(IReadOnlyList<string> Names, bool HaveEverChanged);

/// <summary>A session of ZooKeeper, which outlives connections.</summary>
/// <param name="Id">The session id; 0 asks for a new session.</param>
/// <param name="Password">The password that proves ownership of the session.</param>
/// <param name="Timeout">The idle time after which the session expires.</param>
internal sealed record ZooKeeperSession(long Id, byte[] Password, TimeSpan Timeout)
{
    public static ZooKeeperSession New(TimeSpan timeout) =>
        new(Id: 0, Password: new byte[16], timeout);
}

/// <summary>ZooKeeper is reachable, but answers a call with an error.</summary>
internal sealed class ZooKeeperRefusalException(string message) : IOException(message);
