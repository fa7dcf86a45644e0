using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Security;

/// <summary>Who sent a request, as its authentication found out.</summary>
/// <param name="Value">The name.</param>
internal sealed record Principal(string Value)
{
    /// <summary>The name for a request; null if its realm asks for none.</summary>
    public static string? Of(HttpContext context) => context.Features.Get<Principal>()?.Value;
}
