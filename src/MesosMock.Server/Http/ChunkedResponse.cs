using System.Buffers;
using System.IO.Compression;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>
/// A long response, written part by part. A short one is sent in one piece with its length, a
/// longer one in chunks, so that only a few parts are in memory at a time. Differs from Mesos for
/// long responses, which have a length there.
/// </summary>
internal sealed class ChunkedResponse(
    HttpContext context, string contentType, ResponseThrottle pace)
    : IChunkWriter
{
    // Up to this size a response is sent in one piece with its length, as a master sends all.
    private const int WholeMax = 1024 * 1024;

    // A longer response is sent in chunks of about this size.
    private const int PieceMax = 64 * 1024;

    private readonly ArrayBufferWriter<byte> _buffer = new(PieceMax);
    private Stream? _output;

    public IBufferWriter<byte> Buffer => _buffer;

    /// <summary>Answers 200 with what a function writes.</summary>
    public static async Task SendAsync(
        HttpContext context,
        string contentType,
        ResponseThrottle pace,
        Func<IChunkWriter, Task> write)
    {
        var response = new ChunkedResponse(context, contentType, pace);
        try
        {
            await write(response).ConfigureAwait(false);
            await response.CompleteAsync().ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client is gone and does not need the rest.
        }
    }

    public ValueTask FlushAsync() =>
        _buffer.WrittenCount < (_output is null ? WholeMax : PieceMax)
            ? default
            : new(SendAsync());

    private async Task CompleteAsync()
    {
        if (_output is null)
        {
            await PlainResponse.SendAsync(
                context, StatusCodes.Status200OK, contentType, _buffer.WrittenMemory)
                .ConfigureAwait(false);
            return;
        }

        await SendAsync().ConfigureAwait(false);
        await _output.DisposeAsync().ConfigureAwait(false);
    }

    private async Task SendAsync()
    {
        _output ??= Start();
        await _output.WriteAsync(_buffer.WrittenMemory, context.RequestAborted)
            .ConfigureAwait(false);
        _buffer.ResetWrittenCount();
        await pace.RestAsync(context.RequestAborted).ConfigureAwait(false);
    }

    private Stream Start()
    {
        var response = context.Response;
        response.StatusCode = StatusCodes.Status200OK;
        response.ContentType = contentType;
        if (!AcceptHeader.AllowsEncoding(context.Request.Headers.AcceptEncoding, "gzip"))
        {
            return response.Body;
        }

        response.Headers.ContentEncoding = "gzip";
        return new GZipStream(response.Body, CompressionLevel.Fastest, leaveOpen: true);
    }
}

/// <summary>Receives something long, piece by piece.</summary>
internal interface IChunkWriter
{
    IBufferWriter<byte> Buffer { get; }

    /// <summary>Passes on the buffered bytes, if there are many.</summary>
    /// <exception cref="OperationCanceledException">The client is gone.</exception>
    ValueTask FlushAsync();
}

/// <summary>Something long in JSON, written part by part.</summary>
/// <param name="pieces">Where it goes.</param>
/// <param name="isFirst">Whether the next name or item needs no comma before it.</param>
internal sealed class JsonStream(IChunkWriter pieces, bool isFirst = true)
{
    /// <summary>Answers a query with what a function writes.</summary>
    public static Task SendAsync(
        HttpContext context, ResponseThrottle pace, Func<RequestQuery, JsonStream, Task> write)
    {
        var query = RequestQuery.Of(context);
        return ChunkedResponse.SendAsync(
            context,
            JsonResponse.ContentTypeOf(query),
            pace,
            async pieces =>
            {
                JsonResponse.Begin(query, pieces.Buffer);
                await write(query, new JsonStream(pieces)).ConfigureAwait(false);
                JsonResponse.End(query, pieces.Buffer);
            });
    }

    /// <summary>Writes the next part; brackets may stay open.</summary>
    public void Write(JsonWriter write)
    {
        var json = new JsonOutput(pieces.Buffer, isFirst);
        write(ref json);
        isFirst = json.IsFirst;
        json.Flush();
    }

    /// <summary>Writes a list as a member, and sends it in parts.</summary>
    public async Task WriteListAsync<T>(string name, IEnumerable<T> values, JsonWriter<T> write)
    {
        StartList(name);
        foreach (var value in values)
        {
            WriteItem(value, write);
            await pieces.FlushAsync().ConfigureAwait(false);
        }

        EndList();
    }

    public void StartList(string name) => Write((ref json) =>
    {
        json.Key(name);
        json.StartArray();
    });

    public void EndList() => Write(static (ref json) => json.EndArray());

    /// <summary>Sends the buffered bytes, if there are many.</summary>
    public ValueTask FlushAsync() => pieces.FlushAsync();

    // Without a closure for each of many items.
    private void WriteItem<T>(T value, JsonWriter<T> write)
    {
        var json = new JsonOutput(pieces.Buffer, isFirst);
        json.Item();
        write(value, ref json);
        isFirst = json.IsFirst;
        json.Flush();
    }
}

/// <summary>
/// Gives calls priority over one long response. While calls come in, the response pauses now and
/// then. Otherwise writing and reading hundreds of megabytes would keep the processors busy, and a
/// thread that wakes up would wait milliseconds behind one that never rests. Each piece is made in
/// a thread of the pool, whichever thread sent the one before.
/// </summary>
internal sealed class ResponseThrottle(Func<long> countCalls, TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(1);

    // With a pause after each piece, GET_STATE of 100,000 tasks took 2.7 s beside launches; with
    // one after this time it took 1.0 s.
    private static readonly TimeSpan WorkMax = TimeSpan.FromMilliseconds(8);

    private long _calls = countCalls();
    private long _restedAt = time.GetTimestamp();

    /// <summary>Pauses if it has worked for a while, and there were calls meanwhile.</summary>
    public async Task RestAsync(CancellationToken cancellation)
    {
        if (time.GetElapsedTime(_restedAt) < WorkMax)
        {
            await LeaveSocketThreadAsync().ConfigureAwait(false);
            return;
        }

        var before = _calls;
        _calls = countCalls();
        if (_calls == before)
        {
            await Task.Yield();
        }
        else
        {
            await Task.Delay(Pause, time, cancellation).ConfigureAwait(false);
        }

        _restedAt = time.GetTimestamp();
    }

    private static async Task LeaveSocketThreadAsync()
    {
        if (!Thread.CurrentThread.IsThreadPoolThread)
        {
            await Task.Yield();
        }
    }
}

/// <summary>Counts the bytes that are written and drops them.</summary>
internal sealed class MeasuredPieces : IChunkWriter
{
    private readonly ArrayBufferWriter<byte> _buffer = new();
    private long _passed;

    public long Length => _passed + _buffer.WrittenCount;

    public IBufferWriter<byte> Buffer => _buffer;

    public ValueTask FlushAsync()
    {
        _passed += _buffer.WrittenCount;
        _buffer.ResetWrittenCount();
        return default;
    }
}
