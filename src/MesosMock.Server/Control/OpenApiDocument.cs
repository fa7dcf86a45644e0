using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary><c>openapi.json</c>: describes the control API for generators of clients.</summary>
internal static class OpenApiDocument
{
    private const string ResourceName = "MesosMock.Server.Control.openapi.json";
    private const string Servers = "\"servers\": [";

    private static readonly string[] Halves = Read().Split(Servers, 2);

    /// <summary>
    /// Sends the document. Its first server is the address that the client used, since most
    /// generators make a client without an address from a relative one.
    /// </summary>
    public static async Task<ControlAnswer?> SendAsync(HttpContext context)
    {
        var host = context.Request.Host;
        var url = JsonEncodedText.Encode(
            $"http://{host}{ControlEndpoint.Path}", JournalJson.Options.Encoder);
        var server = host.HasValue ? $$"""{ "url": "{{url}}" }, """ : "";
        var body = Encoding.UTF8.GetBytes(Halves[0] + Servers + server + Halves[1]);
        await PlainResponse.SendAsync(context, StatusCodes.Status200OK, MediaType.Json, body)
            .ConfigureAwait(false);
        return null;
    }

    private static string Read()
    {
        using var stream = typeof(OpenApiDocument).Assembly
            .GetManifestResourceStream(ResourceName)!; // The project file embeds it.
        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd();
    }
}
