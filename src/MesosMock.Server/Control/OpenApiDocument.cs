using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary><c>openapi.json</c>: describes the control API for generators of clients.</summary>
internal static class OpenApiDocument
{
    private const string ResourceName = "MesosMock.Server.Control.openapi.json";
    private const string UrlStart = "\"servers\": [{ \"url\": \"";

    private static readonly string[] Halves = Read().Split(UrlStart, count: 2);
    private static readonly string BeforeOrigin = Halves[0] + UrlStart;
    private static readonly string AfterOrigin = Halves[1];

    /// <summary>Sends the OpenAPI document. Its server URL is the address that the client used,
    /// since most code generators cannot use a relative URL.</summary>
    public static async Task<ControlAnswer?> SendAsync(HttpContext context)
    {
        var host = context.Request.Host;
        var scheme = ForwardedHeaders.SchemeOf(context, context.Request.IsHttps);
        var url = (host.HasValue ? $"{scheme}://{host}" : "") + ForwardedHeaders.PrefixOf(context);
        var origin = JsonEncodedText.Encode(url, JournalJson.Options.Encoder);
        var body = Encoding.UTF8.GetBytes($"{BeforeOrigin}{origin}{AfterOrigin}");
        await PlainResponse.SendAsync(context, StatusCodes.Status200OK, MediaType.Json, body);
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
