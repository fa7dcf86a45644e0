using System.Buffers;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>An answer of the control API: a JSON object.</summary>
internal sealed record ControlAnswer(int Status, ReadOnlyMemory<byte> Body)
{
    /// <summary>Builds a JSON response whose members a callback writes.</summary>
    public static ControlAnswer Create(
        Action<Utf8JsonWriter> write, int status = StatusCodes.Status200OK)
    {
        var body = new ArrayBufferWriter<byte>(1024);
        using (var json = new Utf8JsonWriter(body, JournalJson.Options))
        {
            json.WriteStartObject();
            write(json);
            json.WriteEndObject();
        }

        return new(status, body.WrittenMemory);
    }

    public static ControlAnswer Refuse(
        int status, string error, IReadOnlyList<string>? nearest = null, string? shown = null)
    {
        return Create(WriteMembers, status);

        void WriteMembers(Utf8JsonWriter json)
        {
            json.WriteString("error"u8, error);
            json.WriteStrings("nearest", nearest ?? []);
            if (shown is not null)
            {
                json.WriteString("shown_error"u8, shown);
            }
        }
    }

    public static ControlAnswer BadRequest(string error, IReadOnlyList<string>? nearest = null) =>
        Refuse(StatusCodes.Status400BadRequest, error, nearest);

    public Task SendAsync(HttpContext context)
    {
        // Browsers must not guess another type, which could let pages of other origins read this.
        context.Response.Headers.XContentTypeOptions = "nosniff";
        return PlainResponse.SendAsync(context, Status, MediaType.Json, Body);
    }
}
