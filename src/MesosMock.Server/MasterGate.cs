using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server;

/// <summary>
/// What a master does with a request before its endpoint sees it
/// (3rdparty/libprocess/src/process.cpp, ProcessBase::_consume).
/// </summary>
internal sealed class MasterGate(EndpointServices services)
{
    // Each cause is logged once. They are few: a handful, and two for each known principal.
    private readonly ConcurrentDictionary<(Realm, string), bool> _logged = new();

    /// <summary>Answers a request that does not get to its endpoint.</summary>
    /// <returns>The answer; null if the endpoint gives it.</returns>
    public Task? Answer(ServedEndpoint endpoint, HttpContext context) =>
        endpoint.Realm is { } realm
        && services.Authenticator.Authenticate(context, realm, []) is { } failure
            ? RefuseAsync(context, realm, failure)
            : null;

    private Task RefuseAsync(HttpContext context, Realm realm, AuthenticationFailure failure)
    {
        if (_logged.TryAdd((realm, failure.Why), true))
        {
            services.Logger.AuthenticationFailed(realm.Name, failure.Reply.Status, failure.Why);
        }

        context.Response.Headers.WWWAuthenticate = failure.Challenge;
        return new CallReader(services).RefuseAsync(context, failure.Reply);
    }
}
