using System.Buffers;
using System.Runtime.CompilerServices;

namespace MesosMock.Server.Http;

/// <summary>Writes one immutable item of a list as JSON. Any thread may call it.</summary>
internal delegate void ItemWriter(object item, IBufferWriter<byte> output);

/// <summary>
/// Writes the long lists of one response. Pages of their items are encoded on several processors,
/// ahead of the page that is sent.
/// </summary>
internal sealed class JsonPages(IChunkWriter pieces)
{
    private const int ItemsPerPage = 64;

    private static readonly int PagesAhead = 2 * Math.Min(Environment.ProcessorCount, 8);

    private readonly Queue<Task<ArrayBufferWriter<byte>>> _ahead = [];
    private readonly Stack<ArrayBufferWriter<byte>> _spare = [];

    /// <summary>Writes items with commas between them.</summary>
    /// <param name="items">The items.</param>
    /// <param name="write">Writes one.</param>
    /// <param name="form">Equal only for writers that make the same bytes of an item.</param>
    public async Task WriteAsync(IEnumerable<object> items, ItemWriter write, object form)
    {
        using var chunks = items.Chunk(ItemsPerPage).GetEnumerator();
        if (!chunks.MoveNext())
        {
            return;
        }

        // Most lists have only one page, which is not worth another thread.
        new JsonPage(chunks.Current, write, form).Encode(pieces.Buffer);
        await pieces.FlushAsync().ConfigureAwait(false);
        while (chunks.MoveNext())
        {
            Start(new(chunks.Current, write, form));
            if (_ahead.Count > PagesAhead)
            {
                await SendOldestAsync().ConfigureAwait(false);
            }
        }

        while (_ahead.Count > 0)
        {
            await SendOldestAsync().ConfigureAwait(false);
        }
    }

    private void Start(JsonPage page)
    {
        var buffer = _spare.TryPop(out var spare) ? spare : new();
        _ahead.Enqueue(Task.Factory.StartNew(
            () =>
            {
                SharedPages.Encode(page, buffer);
                return buffer;
            },
            CancellationToken.None,
            TaskCreationOptions.PreferFairness,
            TaskScheduler.Default));
    }

    private async ValueTask SendOldestAsync()
    {
        var buffer = await _ahead.Dequeue().ConfigureAwait(false);
        pieces.Buffer.Write(","u8);
        pieces.Buffer.Write(buffer.WrittenSpan);
        buffer.ResetWrittenCount();
        _spare.Push(buffer);
        await pieces.FlushAsync().ConfigureAwait(false);
    }
}

/// <summary>Some items of a list, and how they are written.</summary>
internal sealed class JsonPage(object[] items, ItemWriter write, object form)
{
    private readonly object[] _items = items;
    private readonly object _form = form;

    /// <summary>The same for pages that have the same bytes.</summary>
    public int Hash => RuntimeHelpers.GetHashCode(_items[0]);

    public bool HasBytesOf(JsonPage other) =>
        _form.Equals(other._form)
        && _items.AsSpan().SequenceEqual(other._items, ReferenceEqualityComparer.Instance);

    public void Encode(IBufferWriter<byte> output)
    {
        write(_items[0], output);
        for (var i = 1; i < _items.Length; i++)
        {
            output.Write(","u8);
            write(_items[i], output);
        }
    }
}

/// <summary>
/// The pages that were encoded last, while several long responses are written. Snapshots share the
/// tasks that have not changed, so a reader that follows another one finds most pages here.
/// </summary>
internal static class SharedPages
{
    // About 12 MB for usual tasks. Nothing is kept after the last response.
    private const int SlotCount = 128;

    private static readonly Lock Counting = new();
    private static int readers;
    private static Slot[]? slots;

    /// <summary>Counts a long response while it is written.</summary>
    public static async Task CountAsync(Func<Task> write)
    {
        Count(1);
        try
        {
            await write().ConfigureAwait(false);
        }
        finally
        {
            Count(-1);
        }
    }

    public static void Encode(JsonPage page, IBufferWriter<byte> output)
    {
        if (Volatile.Read(ref slots) is not { } all)
        {
            page.Encode(output);
            return;
        }

        var slot = all[page.Hash % SlotCount];
        lock (slot.Lock)
        {
            if (slot.Page?.HasBytesOf(page) != true)
            {
                slot.Page = null;
                slot.Bytes.ResetWrittenCount();
                page.Encode(slot.Bytes);
                slot.Page = page;
            }

            output.Write(slot.Bytes.WrittenSpan);
        }
    }

    private static void Count(int sign)
    {
        lock (Counting)
        {
            readers += sign;
            if (readers == 0)
            {
                slots = null;
            }
            else if (readers > 1)
            {
                slots ??= [.. Enumerable.Range(0, SlotCount).Select(_ => new Slot())];
            }
        }
    }

    private sealed class Slot
    {
        public Lock Lock { get; } = new();

        public ArrayBufferWriter<byte> Bytes { get; } = new();

        public JsonPage? Page { get; set; }
    }
}
