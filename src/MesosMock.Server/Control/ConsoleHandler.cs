using MesosMock.Client.Control;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>console</c>, which sends snapshots to consoles in other
/// processes.</summary>
internal sealed class ConsoleHandler(EndpointServices services)
{
    /// <summary>The maximum number of concurrent consoles; further consoles are refused.</summary>
    public const int ConsolesMax = 16;

    private static readonly object Key = new();

    private readonly string _run = $"{Guid.NewGuid():n}";
    private int _consoleCount;
    private int _lastConnectionNumber;

    /// <summary>
    /// Sends the cluster and the events since the previous request on the same connection. The
    /// answer contains only what changed.
    /// </summary>
    public async Task<ControlAnswer?> NextAsync(HttpContext context)
    {
        if (GetOrAddConnection(context) is not { } connection)
        {
            return ControlAnswer.Refuse(
                StatusCodes.Status503ServiceUnavailable,
                $"{ConsolesMax} consoles are attached already");
        }

        using var stop = services.CreateStop(context);
        var part = await connection.NextAsync(RequestQuery.Of(context)["describe"], stop.Token);
        var headers = context.Response.Headers;
        headers.CacheControl = "no-store";
        headers[SnapshotHeaders.Format] = SourceCommit.Text ?? SnapshotHeaders.NoCommit;
        headers[SnapshotHeaders.Run] = _run;
        headers[SnapshotHeaders.Part] = connection.Part;
        await PlainResponse.SendAsync(
            context, StatusCodes.Status200OK, SnapshotHeaders.MediaType, part);
        return null;
    }

    /// <summary>The state of the requesting console; null if there are too many consoles.</summary>
    private ConsoleConnection? GetOrAddConnection(HttpContext context)
    {
        // The state of a console lasts as long as its connection.
        var items = context.Features.GetRequiredFeature<IConnectionItemsFeature>().Items;
        var isAttached = items.TryGetValue(Key, out var found);
        if (!isAttached && !TryAttach(context))
        {
            return null;
        }

        // Reuse the connection's console state only if the request names the snapshot part sent
        // last, since a proxy may carry several consoles over one connection.
        var lastReceived = RequestQuery.Of(context)["after"];
        var isOfOwner = services.IsOwner(context);
        if (found is ConsoleConnection connection
            && connection.Part == lastReceived
            && connection.IsOfOwner == isOfOwner)
        {
            return connection;
        }

        var number = Interlocked.Increment(ref _lastConnectionNumber);
        var newConnection = new ConsoleConnection(services, number, isOfOwner);
        items[Key] = newConnection;
        return newConnection;
    }

    /// <summary>Counts a remote console as attached until its connection closes; fails if there are
    /// too many.</summary>
    private bool TryAttach(HttpContext context)
    {
        var consoleCount = Interlocked.Increment(ref _consoleCount);
        if (consoleCount > ConsolesMax)
        {
            Interlocked.Decrement(ref _consoleCount);
            return false;
        }

        var lifetime = context.Features.GetRequiredFeature<IConnectionLifetimeFeature>();
        lifetime.ConnectionClosed.Register(() => Interlocked.Decrement(ref _consoleCount));
        services.Traffic.Watch();
        return true;
    }
}
