using System.Buffers;

namespace MesosMock.Server.Http;

/// <summary>Writes one immutable item of a list. Any thread may call it.</summary>
internal delegate void ItemWriter(object item, IBufferWriter<byte> output);

/// <summary>Writes the long lists of one response. Batches of items are encoded in parallel, ahead
/// of the batch being sent; the load tool's command <c>cores</c> measures the gain.</summary>
/// <param name="pieces">The writer that receives the lists.</param>
/// <param name="separator">The bytes between two items.</param>
internal sealed class ItemPages(IChunkWriter pieces, byte[] separator)
{
    private const int ItemsPerPage = 64;
    private const int PagesPerProcessor = 2;
    private const int ProcessorsMax = 8;

    private static readonly int PagesAhead =
        PagesPerProcessor * Math.Min(Environment.ProcessorCount, ProcessorsMax);

    private readonly Queue<StartedPage> _ahead = [];
    private readonly Stack<ArrayBufferWriter<byte>> _spare = [];

    /// <summary>Writes the items of one list in a large response.</summary>
    public async Task WriteAsync(IEnumerable<object> items, ItemWriter write)
    {
        using var chunks = items.Chunk(ItemsPerPage).GetEnumerator();
        if (!chunks.MoveNext())
        {
            return;
        }

        // Most lists have only one batch of items, which is not worth another thread.
        await WriteSinglyAsync(new ItemPage(chunks.Current, write, separator), first: 0);
        while (chunks.MoveNext())
        {
            Start(new ItemPage(chunks.Current, write, separator));
            if (_ahead.Count > PagesAhead)
            {
                await SendOldestAsync();
            }
        }

        while (_ahead.Count > 0)
        {
            await SendOldestAsync();
        }
    }

    private void Start(ItemPage page)
    {
        var bytes = _spare.TryPop(out var spare) ? spare : new ArrayBufferWriter<byte>();
        var encoding = Task.Factory.StartNew(
            () => page.Encode(bytes),
            CancellationToken.None,
            TaskCreationOptions.PreferFairness,
            TaskScheduler.Default);
        _ahead.Enqueue(new StartedPage(page, bytes, encoding));
    }

    private async ValueTask SendOldestAsync()
    {
        var (page, bytes, encoding) = _ahead.Dequeue();
        var encodedCount = await encoding;
        pieces.BytesAhead = Math.Max(pieces.BytesAhead, (long)bytes.Capacity * PagesAhead);
        pieces.Buffer.Write(separator);
        pieces.Buffer.Write(bytes.WrittenSpan);
        bytes.ResetWrittenCount();
        _spare.Push(bytes);
        await pieces.FlushAsync();

        // If a batch's items are large, only the first ones were encoded in advance. Write the rest
        // one by one.
        await WriteSinglyAsync(page, first: encodedCount);
    }

    private async ValueTask WriteSinglyAsync(ItemPage page, int first)
    {
        for (var index = first; index < page.Count; index++)
        {
            page.Write(index, pieces.Buffer);
            await pieces.FlushAsync();
        }
    }

    private readonly record struct StartedPage(
        ItemPage Page, ArrayBufferWriter<byte> Bytes, Task<int> EncodedCount);
}

/// <summary>A batch of items from a long list in a response, with the function that encodes
/// them.</summary>
internal sealed class ItemPage(object[] items, ItemWriter write, byte[] separator)
{
    /// <summary>Encoding a batch of items in advance stops after this many bytes.</summary>
    public const int BytesMax = 512 * 1024;

    public int Count => items.Length;

    /// <summary>Writes one item, with the separator before all but the first.</summary>
    public void Write(int index, IBufferWriter<byte> output)
    {
        if (index > 0)
        {
            output.Write(separator);
        }

        write(items[index], output);
    }

    /// <summary>Encodes the batch's first items into an empty buffer.</summary>
    /// <returns>The number of items written: all, unless they are large.</returns>
    public int Encode(ArrayBufferWriter<byte> output)
    {
        var count = 0;
        while (count < Count && output.WrittenCount < BytesMax)
        {
            Write(count, output);
            count++;
        }

        return count;
    }
}
