using System.Buffers;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>Sends non-streaming responses, with the headers that libprocess gives them
/// (3rdparty/libprocess/include/process/http.hpp and src/encoder.hpp).</summary>
internal static class PlainResponse
{
    // 3rdparty/libprocess/src/encoder.hpp: GZIP_MINIMUM_BODY_LENGTH.
    private const int CompressedBodyMin = 1024;

    private const string Text = "text/plain; charset=utf-8";

    /// <summary>Responds without a body. Only an error then has a content type, because libprocess
    /// builds every error from a text, even an empty one.</summary>
    public static Task SendEmpty(HttpContext context, int status)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = status >= StatusCodes.Status400BadRequest ? Text : null;
        context.Response.ContentLength = 0;
        return Task.CompletedTask;
    }

    /// <summary>Answers with plain text; an empty text is an empty answer.</summary>
    public static Task SendText(HttpContext context, int status, string text)
    {
        if (text.Length == 0)
        {
            return SendEmpty(context, status);
        }

        if (status >= StatusCodes.Status400BadRequest)
        {
            context.Features.Set(new SentError(text));
        }

        return SendAsync(context, status, Text, Encoding.UTF8.GetBytes(text));
    }

    public static Task SendReply(HttpContext context, CallReply reply) =>
        SendText(context, reply.Status, reply.Body);

    /// <summary>Answers with a small message of the v1 API.</summary>
    public static Task SendMessage<T>(HttpContext context, int status, T message, WireFormat format)
        where T : IWireMessage<T>
    {
        var body = new ArrayBufferWriter<byte>();
        WireCodec.Write(message, format, body);
        return SendAsync(context, status, MediaType.Of(format), body.WrittenMemory);
    }

    /// <summary>Responds with 404 and libprocess's text.</summary>
    public static Task SendNotFound(HttpContext context) =>
        SendText(context, StatusCodes.Status404NotFound, "404 Not Found.");

    /// <summary>Responds with 405 and libprocess's text.</summary>
    public static Task SendMethodNotAllowed(HttpContext context, params string[] allowed)
    {
        context.Response.Headers.Allow = string.Join(", ", allowed);
        var names = string.Join("', '", allowed);
        var text = $"405 Method Not Allowed. Expecting one of {{ '{names}' }}, "
            + $"but received '{context.Request.Method}'.";
        return SendText(context, StatusCodes.Status405MethodNotAllowed, text);
    }

    /// <summary>Answers with a body, compressed if it is long and the client accepts it.</summary>
    public static async Task SendAsync(
        HttpContext context, int status, string contentType, ReadOnlyMemory<byte> body)
    {
        var response = context.Response;
        response.StatusCode = status;
        response.ContentType = contentType;
        if (body.Length >= CompressedBodyMin
            && AcceptHeader.AllowsGzip(context.Request.Headers.AcceptEncoding))
        {
            body = Compress(body.Span);
            response.Headers.ContentEncoding = "gzip";
        }

        response.ContentLength = body.Length;
        if (!HttpMethods.IsHead(context.Request.Method))
        {
            await response.BodyWriter.WriteAsync(body, context.RequestAborted);
        }
    }

    private static byte[] Compress(ReadOnlySpan<byte> body)
    {
        using var output = new MemoryStream();
        using (var gzip = new GZipStream(output, CompressionLevel.Fastest))
        {
            gzip.Write(body);
        }

        return output.ToArray();
    }
}

/// <summary>The text with which a request was refused, for the traffic log.</summary>
internal sealed record SentError(string Text);

internal static class CorruptedResponse
{
    /// <summary>Applies an injected fault to a response: sends it late or in another format, or
    /// resets the connection.</summary>
    public static async Task SendAsync(
        HttpContext context, CallReply reply, ReplyContent.Spoilt spoilt, TimeProvider time)
    {
        var isConnected = await WaitAsync(context, spoilt.After, time);
        if (!isConnected)
        {
            return;
        }

        var isAnswerLost = spoilt.Spoil != ReplySpoil.None;
        if (isAnswerLost)
        {
            context.Abort();
            return;
        }

        if (spoilt.RetryAfter is { } pause)
        {
            context.Response.Headers.RetryAfter =
                Math.Ceiling(pause.TotalSeconds).ToString(CultureInfo.InvariantCulture);
        }

        // An HTML body imitates a proxy's error page; masters send none.
        if (spoilt.IsHtml)
        {
            var html = Encoding.UTF8.GetBytes(reply.Body);
            await PlainResponse.SendAsync(context, reply.Status, "text/html", html);
            return;
        }

        await PlainResponse.SendReply(context, reply);
    }

    /// <summary>Delays a response for an injected fault.</summary>
    /// <returns>Whether the client is still connected.</returns>
    public static async Task<bool> WaitAsync(
        HttpContext context, TimeSpan span, TimeProvider time)
    {
        if (span <= TimeSpan.Zero)
        {
            return true;
        }

        var delay = Task.Delay(span, time, context.RequestAborted);
        var master = MasterLifetime.Of(context);
        await Task.WhenAny(delay, master?.Ended ?? delay);
        return !MasterLifetime.AbortIfOver(context) && delay.IsCompletedSuccessfully;
    }
}

/// <summary>Ends connections as a broken network does, not as a web server does.</summary>
internal static class BrokenConnection
{
    /// <summary>Time for written bytes to be sent, since a reset discards the rest.</summary>
    public static readonly TimeSpan UntilSent = TimeSpan.FromMilliseconds(100);

    // Time for the client to close its side before the connection is aborted.
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Resets the connection (TCP RST) after everything written was sent.</summary>
    public static async Task ResetAfterSendingAsync(HttpContext context, TimeProvider time)
    {
        await Task.Delay(UntilSent, time);
        context.Abort();
    }

    /// <summary>Closes the connection (TCP FIN) after the bytes written so far, without completing
    /// the response.</summary>
    public static async Task CloseAsync(HttpContext context, TimeProvider time)
    {
        // The transport sends its buffered bytes and then FIN; Kestrel would first complete the
        // response.
        context.Features.Get<TlsConnection>()?.End(isAnnounced: false);
        var transport = context.Features.Get<IConnectionTransportFeature>();
        if (transport is not null)
        {
            await transport.Transport.Output.CompleteAsync();
            await CorruptedResponse.WaitAsync(context, CloseTimeout, time);
        }

        context.Abort();
    }
}
