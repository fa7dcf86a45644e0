using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Security;

/// <summary>The authenticated sender of a request.</summary>
/// <param name="Value">The name.</param>
internal sealed record Principal(string Value)
{
    /// <summary>The principal of a request; null if its realm requires no authentication.</summary>
    public static string? Of(HttpContext context) => context.Features.Get<Principal>()?.Value;
}
