using System.Buffers.Text;
using System.Diagnostics;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Streams;

/// <summary>
/// The body of a stream's response. Each write is one chunk, and one record must be one chunk: some
/// clients drop a record whose length line and body do not come in the same chunk.
/// </summary>
/// <remarks>
/// The chunks are made here and not by Kestrel, which makes one chunk per flush: so many records
/// can be sent with one flush.
/// </remarks>
/// <param name="body">The response's body.</param>
/// <param name="isChunked">Whether the client supports chunks: HTTP/1.0 has none.</param>
internal sealed class RecordOutput(PipeWriter body, bool isChunked)
{
    // The most bytes of HTTP chunk framing: the largest length in hexadecimal, and two CRLFs.
    private const int FrameMax = 8 + 2 + 2;
    private const char Hexadecimal = 'x';

    private static readonly byte[] LastChunk = "0\r\n\r\n"u8.ToArray();

    /// <summary>Counts what is held for the stream's client; null without a connection.</summary>
    public Backlog? Backlog { get; private init; }

    private static ReadOnlySpan<byte> LineEnd => "\r\n"u8;

    /// <summary>
    /// Sends status and headers before anything is validated, as a master does: a framework that is
    /// refused gets its ERROR on the stream.
    /// </summary>
    public static async Task<RecordOutput> StartAsync(HttpContext context, WireFormat format)
    {
        var response = context.Response;
        var isChunked = HttpProtocol.IsHttp11(context.Request.Protocol);
        response.StatusCode = StatusCodes.Status200OK;
        response.ContentType = MediaType.Of(format);
        if (isChunked)
        {
            response.Headers.TransferEncoding = "chunked";
        }

        await response.StartAsync();
        await response.BodyWriter.FlushAsync();
        return new RecordOutput(response.BodyWriter, isChunked)
        {
            Backlog = context.Features.Get<Backlog>(),
        };
    }

    /// <summary>Writes a chunk, which is sent with the next flush.</summary>
    /// <param name="bytes">The chunk's content; not empty, since that would end the
    /// response.</param>
    public void Write(ReadOnlySpan<byte> bytes)
    {
        Debug.Assert(!bytes.IsEmpty);

        // GetSpan returns enough memory even when the client is gone.
        var room = body.GetSpan(bytes.Length + FrameMax);
        var length = 0;
        if (isChunked)
        {
            Utf8Formatter.TryFormat(bytes.Length, room, out length, Hexadecimal);
            LineEnd.CopyTo(room[length..]);
            length += LineEnd.Length;
        }

        bytes.CopyTo(room[length..]);
        length += bytes.Length;
        if (isChunked)
        {
            LineEnd.CopyTo(room[length..]);
            length += LineEnd.Length;
        }

        body.Advance(length);
    }

    /// <summary>Flushes the written chunks to the client.</summary>
    /// <returns>Completes at once unless too many bytes wait for the client.</returns>
    public ValueTask<FlushResult> FlushAsync() => body.FlushAsync();

    public ValueTask<FlushResult> WriteAsync(ReadOnlySpan<byte> bytes)
    {
        Write(bytes);
        return FlushAsync();
    }

    public async Task EndAsync()
    {
        if (isChunked)
        {
            await body.WriteAsync(LastChunk);
        }
    }
}
