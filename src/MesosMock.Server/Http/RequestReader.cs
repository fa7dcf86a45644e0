using System.Buffers;
using System.IO.Compression;
using System.Net;
using System.Text;
using System.Threading.Channels;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Http;

/// <summary>Reads HTTP request bodies into memory.</summary>
/// <param name="bytesMax">Longest body, after decompression.</param>
/// <param name="logger">Logs bodies that exceed the limit.</param>
internal sealed class RequestBodyReader(long bytesMax, ILogger logger)
{
    /// <summary>
    /// How many bytes of an oversized body are read and discarded. Many clients read the response
    /// only after they have sent everything, and would treat a closed connection as broken.
    /// </summary>
    private const long BytesDiscardedMax = 1L << 30;

    // Each request has a buffer of this size anyway.
    private const int UncountedBytesMax = 16 * 1024;

    // A longer body may take hundreds of megabytes once it is parsed.
    private const int SmallBytesMax = 1 << 20;

    // Is full while a body that may be large is unpacked and parsed.
    private readonly Channel<bool> _turn = Channel.CreateBounded<bool>(1);

    /// <summary>Completes when the simulator has handled the calls that wait for it, so that large
    /// ones do not pile up.</summary>
    public Func<Task> AwaitEarlierCalls { get; init; } = () => Task.CompletedTask;

    /// <summary>Reads the body to its end.</summary>
    /// <returns>The body. The caller disposes it once it is parsed, since other large bodies wait
    /// for that.</returns>
    /// <exception cref="BadHttpRequestException">The body is too long (413) or
    /// incomplete.</exception>
    /// <exception cref="InvalidDataException">The header says gzip, but the body is not
    /// gzip.</exception>
    public async ValueTask<RequestBody> ReadAsync(HttpContext context)
    {
        using var held = new BacklogPart(context.Features.Get<Backlog>());
        var body = await CollectAsync(context, held);

        // 3rdparty/libprocess/src/decoder.hpp: a body is decompressed only if Content-Encoding is
        // exactly "gzip".
        var isPacked = context.Request.Headers.ContentEncoding == "gzip";
        var mayBeLarge = isPacked || body.Body.Length > SmallBytesMax;
        var read = mayBeLarge ? await TakeTurnAsync(context, body, isPacked) : new(body, null);
        if (MasterLifetime.AbortIfOver(context))
        {
            read.Dispose();
            throw new IOException("The master has ended while the body arrived.");
        }

        return read;
    }

    /// <summary>The reply to a request whose body could not be read.</summary>
    /// <param name="context">The request; its connection is closed if there is no answer.</param>
    /// <param name="error">The exception that <see cref="ReadAsync"/> threw.</param>
    public static CallReply Refuse(HttpContext context, Exception error)
    {
        const int TooLarge = StatusCodes.Status413PayloadTooLarge;
        if (error is BadHttpRequestException { StatusCode: TooLarge })
        {
            // A master has no limit on the body's size; this text is ours, in libprocess's style.
            return new(TooLarge, "413 Request Entity Too Large.");
        }

        // 3rdparty/libprocess/src/decoder.hpp: a body with invalid gzip or invalid chunks is
        // malformed HTTP, and the socket is closed without an answer. The same applies if the
        // client is gone.
        context.Abort();
        return CallReply.BadRequest("");
    }

    private async ValueTask<RequestBody> TakeTurnAsync(
        HttpContext context, RecordBuffer body, bool isPacked)
    {
        await _turn.Writer.WriteAsync(true);
        try
        {
            if (context.Features.Get<Backlog>() is { IsOver: true })
            {
                throw new IOException("The client was dropped while its body waited.");
            }

            if (isPacked)
            {
                using var packed = body;
                body = Decompress(context, packed.Body);
            }

            if (body.Body.Length > SmallBytesMax)
            {
                await AwaitEarlierCalls();
            }

            return new(body, _turn.Reader);
        }
        catch
        {
            _turn.Reader.TryRead(out _);
            throw;
        }
    }

    private async ValueTask<RecordBuffer> CollectAsync(HttpContext context, BacklogPart held)
    {
        var announced = context.Request.ContentLength ?? 0;
        var awaitsContinue = context.Request.Headers.Expect.Count > 0;
        if (announced > bytesMax && awaitsContinue)
        {
            // The oversized request is refused at once, since the client waits for "100 Continue"
            // before it sends the body.
            throw TooLarge(context);
        }

        var reader = context.Request.BodyReader;
        var body = RecordBuffer.Take();
        long length = 0;
        var isAtEnd = false;
        while (!isAtEnd && length <= BytesDiscardedMax)
        {
            var read = await reader.ReadAsync();
            length += read.Buffer.Length;

            // Bytes beyond the limit are read, too, but discarded.
            if (length <= bytesMax)
            {
                foreach (var part in read.Buffer)
                {
                    body.Write(part.Span);
                }
            }

            reader.AdvanceTo(read.Buffer.End);
            isAtEnd = read.IsCompleted;
            if (length > UncountedBytesMax)
            {
                held.Resize(body.Capacity);
            }
        }

        if (length > bytesMax)
        {
            body.Dispose();
            throw TooLarge(context);
        }

        return body;
    }

    private BadHttpRequestException TooLarge(HttpContext context)
    {
        logger.BodyTooLong(context.Request.Method, RequestPath.Of(context), bytesMax);
        return new("Request body too large.", StatusCodes.Status413PayloadTooLarge);
    }

    private RecordBuffer Decompress(HttpContext context, ReadOnlySpan<byte> compressed)
    {
        using var input = new MemoryStream(compressed.ToArray());
        using var gzip = new GZipStream(input, CompressionMode.Decompress);
        var body = RecordBuffer.Take();
        while (true)
        {
            var read = gzip.Read(body.GetSpan());
            if (read == 0)
            {
                return body;
            }

            body.Advance(read);
            if (body.Body.Length > bytesMax)
            {
                body.Dispose();
                throw TooLarge(context);
            }
        }
    }
}

/// <summary>The body of a request, in memory.</summary>
/// <param name="buffer">Holds the bytes.</param>
/// <param name="turn">Lets the next large body follow; null for a small one.</param>
internal readonly struct RequestBody(RecordBuffer buffer, ChannelReader<bool>? turn) : IDisposable
{
    public ReadOnlySpan<byte> Body => buffer.Body;

    public void Dispose()
    {
        buffer.Dispose();
        turn?.TryRead(out _);
    }
}

/// <summary>Reads the path out of the request line, as libprocess does.</summary>
internal static class RequestPath
{
    /// <summary>The decoded path of a request whose escapes are known to be valid.</summary>
    public static string Of(HttpContext context)
    {
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        return Uri.UnescapeDataString(ExtractPath(target));
    }

    /// <summary>The path and the query of a request, as they were sent.</summary>
    public static string TargetOf(HttpContext context)
    {
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        return target.StartsWith('/') ? target : RemoveSchemeAndHost(target);
    }

    /// <summary>Reads the path from a request target.</summary>
    /// <param name="target">The target as it was sent: a path with query, or a whole URL.</param>
    /// <param name="path">The path as it was sent, without query.</param>
    /// <returns>Whether its percent escapes are valid.</returns>
    public static bool TryRead(string target, out string path)
    {
        path = ExtractPath(target);
        return QueryText.FindEscapeError(path) is null;
    }

    private static string ExtractPath(string target)
    {
        var pathAndQuery = target.StartsWith('/') ? target : RemoveSchemeAndHost(target);
        var end = pathAndQuery.AsSpan().IndexOfAny('?', '#');
        return end < 0 ? pathAndQuery : pathAndQuery[..end];
    }

    private static string RemoveSchemeAndHost(string url)
    {
        var schemeEnd = url.IndexOf("://", StringComparison.Ordinal);
        if (schemeEnd < 0)
        {
            return "/";
        }

        var pathStart = url.IndexOf('/', schemeEnd + "://".Length);
        return pathStart < 0 ? "/" : url[pathStart..];
    }
}

/// <summary>The query of a request. Unknown keys are ignored.</summary>
internal sealed class RequestQuery
{
    private readonly Dictionary<string, string> _pairs = [];

    private RequestQuery()
    {
    }

    /// <summary>The value of a query parameter: empty if it has no value, null if it is
    /// missing.</summary>
    public string? this[string key] => _pairs.GetValueOrDefault(key);

    /// <summary>Reads the query of a request whose escapes are known to be valid.</summary>
    public static RequestQuery Of(HttpContext context)
    {
        var query = new RequestQuery();
        if (context.Request.QueryString.Value is { Length: > 1 } text)
        {
            QueryText.Read(text[1..], query._pairs);
        }

        return query;
    }

    /// <summary>
    /// Whether a request target's query can be decoded. If not, libprocess treats the whole request
    /// as malformed (3rdparty/libprocess/src/decoder.hpp).
    /// </summary>
    public static bool IsWellFormed(string target)
    {
        var start = target.IndexOf('?', StringComparison.Ordinal);
        return start < 0 || QueryText.FindEscapeError(target[start..]) is null;
    }
}

/// <summary>
/// Reads queries and form bodies as libprocess does (3rdparty/libprocess/src/http.cpp,
/// http::query::decode): pairs end at <c>&amp;</c> or <c>;</c>, and the last value of a key wins.
/// </summary>
internal static class QueryText
{
    /// <summary>Parses the key-value pairs of a query string or a form body.</summary>
    /// <returns>Null, or the error for an invalid escape or too many pairs.</returns>
    public static string? Read(string text, Dictionary<string, string> pairs)
    {
        if (text.Length > ItemLimit.Max && text.AsSpan().CountAny('&', ';') > ItemLimit.Max)
        {
            return ItemLimit.Refusal;
        }

        foreach (var token in text.Split(['&', ';'], StringSplitOptions.RemoveEmptyEntries))
        {
            var parts = token.Split('=', 2);
            var key = parts[0];
            var value = parts.Length == 2 ? parts[1] : "";
            var error = FindEscapeError(key) ?? FindEscapeError(value);
            if (error is not null)
            {
                return error;
            }

            pairs[WebUtility.UrlDecode(key)] = WebUtility.UrlDecode(value);
        }

        return null;
    }

    /// <returns>Null, or libprocess's error for the first invalid escape.</returns>
    public static string? FindEscapeError(string text)
    {
        const int EscapeBytes = 3; // such as %2F
        for (var i = text.IndexOf('%'); i >= 0; i = text.IndexOf('%', i + 1))
        {
            if (!Uri.IsHexEncoding(text, i))
            {
                byte[] escape = [.. Encoding.UTF8.GetBytes(text[i..]).Take(EscapeBytes)];
                return $"Malformed % escape in '{text}': '{Encoding.UTF8.GetString(escape)}'";
            }
        }

        return null;
    }
}
