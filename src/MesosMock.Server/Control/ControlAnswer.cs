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
        int status, string error, IReadOnlyList<string>? nearest = null) =>
        Create(json => WriteError(error, nearest ?? [], json), status);

    /// <summary>The cluster's refusal of an action.</summary>
    public static ControlAnswer Refuse(ActionRefusal refusal, bool isTyped)
    {
        return Create(WriteMembers, refusal.Status);

        void WriteMembers(Utf8JsonWriter json)
        {
            var message = refusal.MessageFor(isTyped);
            WriteError(message, refusal.Nearest, json);
            json.WriteString("shown_error"u8, message);
            if (RemedyOf(refusal) is { } remedy)
            {
                json.WriteString("shown_remedy"u8, remedy);
            }
        }
    }

    /// <summary>The name of what helps after a refusal; null for nothing.</summary>
    public static string? RemedyOf(ActionRefusal? refusal) =>
        refusal?.Sentence.Remedy is { } remedy and not Remedy.None ? $"{remedy}" : null;

    public static ControlAnswer BadRequest(string error, IReadOnlyList<string>? nearest = null) =>
        Refuse(StatusCodes.Status400BadRequest, error, nearest);

    public Task SendAsync(HttpContext context)
    {
        // Browsers must not guess another type, which could let pages of other origins read this.
        context.Response.Headers.XContentTypeOptions = "nosniff";
        return PlainResponse.SendAsync(context, Status, MediaType.Json, Body);
    }

    private static void WriteError(string error, IReadOnlyList<string> nearest, Utf8JsonWriter json)
    {
        json.WriteString("error"u8, error);
        json.WriteStrings("nearest", nearest);
    }
}
