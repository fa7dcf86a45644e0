using System.Buffers;
using System.IO.Compression;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>
/// A long response, written part by part. A short one is sent in one piece with its length, a
/// longer one in chunks, so that only a few parts are in memory at a time. Differs from Mesos for
/// long responses, which have a length there.
/// </summary>
internal sealed class ChunkedResponse(HttpContext context, string contentType, BacklogPart held)
    : IChunkWriter
{
    // Up to this size a response is sent in one piece with its length, as a master sends every
    // response.
    private const int WholeMax = 1024 * 1024;

    // A longer response is sent in chunks of about this size.
    private const int PieceMax = 256 * 1024;

    private readonly ArrayBufferWriter<byte> _buffer = new();
    private Stream? _output;

    public IBufferWriter<byte> Buffer => _buffer;

    public long BytesAhead { get; set; }

    /// <summary>Responds with 200 and the body that a function writes.</summary>
    public static async Task SendAsync(
        HttpContext context, string contentType, Func<IChunkWriter, Task> write)
    {
        using var held = new BacklogPart(context.Features.Get<Backlog>());
        var response = new ChunkedResponse(context, contentType, held);
        try
        {
            await write(response);
            await response.CompleteAsync();
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client is gone and does not need the rest.
        }
    }

    public ValueTask FlushAsync()
    {
        held.Resize(_buffer.Capacity + BytesAhead);
        var isChunked = _output is not null;
        var threshold = isChunked ? PieceMax : WholeMax;
        if (_buffer.WrittenCount < threshold)
        {
            return ValueTask.CompletedTask;
        }

        return new ValueTask(SendBufferAsync());
    }

    private async Task CompleteAsync()
    {
        if (_output is null)
        {
            await PlainResponse.SendAsync(
                context, StatusCodes.Status200OK, contentType, _buffer.WrittenMemory);
            return;
        }

        await SendBufferAsync();
        await _output.DisposeAsync();
    }

    private async Task SendBufferAsync()
    {
        _output ??= Start();
        await WaitForClientAsync();
        await _output.WriteAsync(_buffer.WrittenMemory, context.RequestAborted);
        _buffer.ResetWrittenCount();

        // Yields the thread to other work, since it may be a thread that receives calls.
        await Task.Yield();
    }

    /// <summary>Waits until the socket has taken the previous chunk. A flush would wait only at the
    /// limit of an event stream: by default 256 MiB.</summary>
    private async Task WaitForClientAsync()
    {
        if (context.Features.Get<ClientOutput>() is { } output)
        {
            await output.WaitUntilSentAsync().WaitAsync(context.RequestAborted);
        }
    }

    private Stream Start()
    {
        var response = context.Response;
        response.StatusCode = StatusCodes.Status200OK;
        response.ContentType = contentType;
        if (!AcceptHeader.AllowsGzip(context.Request.Headers.AcceptEncoding))
        {
            return response.Body;
        }

        response.Headers.ContentEncoding = "gzip";
        return new GZipStream(response.Body, CompressionLevel.Fastest, leaveOpen: true);
    }
}

/// <summary>Receives long output, chunk by chunk.</summary>
internal interface IChunkWriter
{
    IBufferWriter<byte> Buffer { get; }

    /// <summary>The memory of the pages that are encoded ahead of the buffer.</summary>
    long BytesAhead { get; set; }

    /// <summary>Flushes the buffered output once enough bytes have accumulated.</summary>
    /// <exception cref="OperationCanceledException">The client is gone.</exception>
    ValueTask FlushAsync();
}

/// <summary>A long JSON document, written part by part.</summary>
/// <param name="pieces">The writer that receives the JSON.</param>
/// <param name="isFirst">Whether the next name or item needs no comma before it.</param>
internal sealed class JsonStream(IChunkWriter pieces, bool isFirst = true)
{
    private ItemPages Pages => field ??= new(pieces, separator: [(byte)',']);

    /// <summary>Responds to a request with a streamed JSON object.</summary>
    public static Task SendObjectAsync(
        HttpContext context, Func<RequestQuery, JsonStream, Task> writeMembers)
    {
        var query = RequestQuery.Of(context);
        return ChunkedResponse.SendAsync(
            context,
            JsonResponse.ContentTypeOf(query),
            async pieces =>
            {
                JsonResponse.Begin(query, pieces.Buffer);
                var stream = new JsonStream(pieces);
                stream.Write(static (ref json) => json.StartObject());
                await writeMembers(query, stream);
                stream.Write(static (ref json) => json.EndObject());
                JsonResponse.End(query, pieces.Buffer);
            });
    }

    /// <summary>Writes the next fragment of the JSON document, which may leave objects and arrays
    /// open.</summary>
    public void Write(JsonWriter write)
    {
        var json = new JsonOutput(pieces.Buffer, isFirst);
        write(ref json);
        isFirst = json.IsFirst;
        json.Flush();
    }

    /// <summary>Writes a JSON array property, and sends it in chunks.</summary>
    public async Task WriteListAsync<T>(string name, IEnumerable<T> values, JsonWriter<T> write)
    {
        StartList(name);
        foreach (var value in values)
        {
            WriteItem(value, write);
            await pieces.FlushAsync();
        }

        EndList();
    }

    /// <summary>Writes immutable snapshots as a JSON array property, encoded on several
    /// threads.</summary>
    public Task WriteViewsAsync<T>(string name, IEnumerable<T> views, JsonWriter<T> write)
        where T : class
    {
        return WritePagesAsync(name, views, WriteView);

        void WriteView(object view, IBufferWriter<byte> output)
        {
            var json = new JsonOutput(output);
            write((T)view, ref json);
            json.Flush();
        }
    }

    /// <summary>Writes a JSON array property in batches; see
    /// <see cref="ItemPages.WriteAsync"/>.</summary>
    public async Task WritePagesAsync(string name, IEnumerable<object> items, ItemWriter write)
    {
        StartList(name);
        await Pages.WriteAsync(items, write);
        EndList();
    }

    public void StartList(string name) => Write((ref json) =>
    {
        json.Key(name);
        json.StartArray();
    });

    public void EndList() => Write(static (ref json) => json.EndArray());

    /// <summary>Sends the buffered JSON once enough bytes have accumulated.</summary>
    public ValueTask FlushAsync() => pieces.FlushAsync();

    // Duplicates the code of Write, since calling it would allocate a closure for each item.
    private void WriteItem<T>(T value, JsonWriter<T> write)
    {
        var json = new JsonOutput(pieces.Buffer, isFirst);
        json.Item();
        write(value, ref json);
        isFirst = json.IsFirst;
        json.Flush();
    }
}

/// <summary>Counts the bytes that are written and drops them.</summary>
internal sealed class MeasuredPieces : IChunkWriter
{
    private readonly ArrayBufferWriter<byte> _buffer = new();
    private long _passed;

    public long BytesAhead { get; set; }

    public long Length => _passed + _buffer.WrittenCount;

    public IBufferWriter<byte> Buffer => _buffer;

    public ValueTask FlushAsync()
    {
        _passed += _buffer.WrittenCount;
        _buffer.ResetWrittenCount();
        return default;
    }
}
