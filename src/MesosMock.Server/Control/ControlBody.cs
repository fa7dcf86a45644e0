using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>Reads the JSON objects in request bodies.</summary>
internal static class ControlBody
{
    private static readonly JsonDocumentOptions Options = new() { MaxDepth = 8 };

    /// <summary>Reads a request body as a JSON object that may have only the given keys.</summary>
    /// <returns>The object, or what is wrong with the request.</returns>
    public static async Task<(JsonElement Body, ControlAnswer? Refusal)> ReadAsync(
        HttpContext context, RequestBodyReader bodies, string[] known)
    {
        var contentType = context.Request.ContentType?.Split(';')[0].Trim();
        if (!string.Equals(contentType, MediaType.Json, StringComparison.OrdinalIgnoreCase))
        {
            // Require JSON against cross-site requests: a web form can send plain text to any site,
            // but not JSON.
            return (default, ControlAnswer.Refuse(
                StatusCodes.Status415UnsupportedMediaType,
                $"Content-Type must be {MediaType.Json}"));
        }

        try
        {
            using var body = await bodies.ReadAsync(context);

            // Leave the socket's thread, which a long action would block.
            await Task.Yield();
            return Parse(body.Body.ToArray(), known);
        }
        catch (JsonException error)
        {
            return Refuse($"the body is not JSON: {error.Message.ReplaceLineEndings(" ")}");
        }
        catch (InvalidOperationException)
        {
            return Refuse(
                "the body has a text that is not Unicode: bytes that are no UTF-8, or half a "
                + "surrogate pair");
        }
        catch (BadHttpRequestException error)
        {
            return (default, ControlAnswer.Refuse(
                error.StatusCode, "the body is too long or cut off"));
        }
        catch (IOException)
        {
            // The client is gone.
            context.Abort();
            return Refuse("");
        }
        catch (InvalidDataException)
        {
            return Refuse("the body is not gzip, although Content-Encoding says so");
        }
    }

    private static (JsonElement Body, ControlAnswer? Refusal) Parse(byte[] json, string[] known)
    {
        if (ItemLimit.IsExceededByJson(json))
        {
            return Refuse(ItemLimit.Refusal);
        }

        using var document = JsonDocument.Parse(json, Options);

        ThrowIfNotUnicode(json);

        var body = document.RootElement;
        if (body.ValueKind != JsonValueKind.Object)
        {
            return Refuse("the body must be a JSON object");
        }

        var names = body.EnumerateObject().Select(property => property.Name);
        var unknown = names.FirstOrDefault(name => !known.Contains(name));
        if (unknown is null)
        {
            return (body.Clone(), null);
        }

        var error = $"\"{unknown}\" is unknown; allowed: {string.Join(", ", known)}"
            + NearestName.Suggest(unknown, known);
        return (default, ControlAnswer.BadRequest(error, NearestName.FindAll(unknown, known)));
    }

    /// <summary>Throws if a string is not valid Unicode, which can happen even in valid
    /// JSON.</summary>
    private static void ThrowIfNotUnicode(byte[] json)
    {
        var reader = new Utf8JsonReader(json);
        while (reader.Read())
        {
            if (reader.TokenType is JsonTokenType.String or JsonTokenType.PropertyName)
            {
                // GetString throws InvalidOperationException for a string that is not valid
                // Unicode.
                reader.GetString();
            }
        }
    }

    private static (JsonElement Body, ControlAnswer? Refusal) Refuse(string error) =>
        (default, ControlAnswer.BadRequest(error));
}
