using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Security;

/// <summary>Who has opened a connection to the mock.</summary>
internal enum PeerUser
{
    /// <summary>Another user, computer or container, or the client of a proxy.</summary>
    Other,

    /// <summary>The user of the mock's process. Without <c>/proc</c>, any user of this
    /// computer.</summary>
    Own,

    /// <summary>Root, if that is not the user of the mock's process.</summary>
    Root,
}

/// <summary>Finds the user at the other end of a connection.</summary>
internal static class PeerUsers
{
    private const string RootId = "0";

    // The kernel can skip a row while other sockets open and close.
    private const int SearchesMax = 3;

    private static readonly object Key = new();

    // Null where the system does not list sockets with their users. An error is not kept.
    private static readonly Lazy<string?> OwnId =
        new(FindOwnId, LazyThreadSafetyMode.PublicationOnly);

    /// <summary>Whether a client of the mock's user needs a token if it runs outside the mock's
    /// user namespace.</summary>
    public static bool NeedsTokenFromOutside()
    {
        try
        {
            return OperatingSystem.IsLinux() && OwnId.Value is { } id
                && UserNamespace.IsAmbiguous(id);
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            // A token works in either case.
            return true;
        }
    }

    /// <summary>The first call for a connection takes some milliseconds.</summary>
    public static PeerUser Of(HttpContext context)
    {
        // A proxy's connection says nothing about its client.
        if (ForwardedHeaders.IsForwarded(context))
        {
            return PeerUser.Other;
        }

        var items = context.Features.Get<IConnectionItemsFeature>()?.Items;
        if (items is not null && items.TryGetValue(Key, out var kept) && kept is PeerUser known)
        {
            return known;
        }

        try
        {
            var user = Find(context.Connection);
            items?[Key] = user;
            return user;
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            // Any peer can use up the descriptors, which must give it no rights.
            return PeerUser.Other;
        }
    }

    private static PeerUser Find(ConnectionInfo connection)
    {
        if (connection is not { RemoteIpAddress: { } peer, LocalIpAddress: { } own }
            || !LocalHttp.IsLocal(peer))
        {
            return PeerUser.Other;
        }

        if (!OperatingSystem.IsLinux() || OwnId.Value is not { } ownId)
        {
            return PeerUser.Own;
        }

        var from = SocketTable.SpellingsOf(peer, connection.RemotePort);
        var to = SocketTable.SpellingsOf(own, connection.LocalPort);
        var found = Enumerable.Range(0, SearchesMax)
            .SelectMany(_ => SocketTable.Read())
            .FirstOrDefault(socket => from.Contains(socket.Local) && to.Contains(socket.Remote));
        if (found?.User != ownId)
        {
            return found?.User == RootId ? PeerUser.Root : PeerUser.Other;
        }

        // Where the id proves nothing, the right to list the files of the client's process does.
        var isOwn = !UserNamespace.IsAmbiguous(ownId)
            || ClientProcesses.FindHolder(found) is not null;
        return isOwn ? PeerUser.Own : PeerUser.Other;
    }

    /// <summary>Looks a socket of this process up. Some systems have the tables, but leave them
    /// empty.</summary>
    private static string? FindOwnId()
    {
        using var own = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        own.Bind(new IPEndPoint(IPAddress.Loopback, port: 0));
        own.Listen();
        var port = ((IPEndPoint)own.LocalEndPoint!).Port; // it is bound
        var spellings = SocketTable.SpellingsOf(IPAddress.Loopback, port);
        return Enumerable.Range(0, SearchesMax)
            .SelectMany(_ => SocketTable.Read())
            .FirstOrDefault(socket => socket.IsListening && spellings.Contains(socket.Local))
            ?.User;
    }
}
