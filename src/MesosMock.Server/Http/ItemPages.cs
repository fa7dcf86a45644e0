using System.Buffers;
using System.Runtime.CompilerServices;

namespace MesosMock.Server.Http;

/// <summary>Writes one immutable item of a list. Any thread may call it.</summary>
internal delegate void ItemWriter(object item, IBufferWriter<byte> output);

/// <summary>
/// Writes the long lists of one response. Pages of their items are encoded on several processors,
/// ahead of the page that is sent; docs/PERFORMANCE.md has the gain, under Cores.
/// </summary>
/// <param name="pieces">Where they go.</param>
/// <param name="separator">What stands between two items.</param>
internal sealed class ItemPages(IChunkWriter pieces, byte[] separator)
{
    private const int ItemsPerPage = 64;

    private static readonly int PagesAhead = 2 * Math.Min(Environment.ProcessorCount, 8);

    private readonly Queue<(ItemPage Page, ArrayBufferWriter<byte> Bytes, Task<int> Count)> _ahead =
        [];

    private readonly Stack<ArrayBufferWriter<byte>> _spare = [];

    /// <summary>Writes one list.</summary>
    /// <param name="items">The items.</param>
    /// <param name="write">Writes one.</param>
    /// <param name="form">
    /// Equal for the writers of other responses that make the same bytes of an item; null for none.
    /// </param>
    public async Task WriteAsync(IEnumerable<object> items, ItemWriter write, object? form)
    {
        using var chunks = items.Chunk(ItemsPerPage).GetEnumerator();
        if (!chunks.MoveNext())
        {
            return;
        }

        // Most lists have only one page, which is not worth another thread.
        await WriteSinglyAsync(new(chunks.Current, write, form, separator), 0)
            .ConfigureAwait(false);
        while (chunks.MoveNext())
        {
            Start(new(chunks.Current, write, form, separator));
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

    private void Start(ItemPage page)
    {
        var bytes = _spare.TryPop(out var spare) ? spare : new();
        var count = Task.Factory.StartNew(
            () => pieces.Shared is { } shared ? shared.Encode(page, bytes) : page.Encode(bytes),
            CancellationToken.None,
            TaskCreationOptions.PreferFairness,
            TaskScheduler.Default);
        _ahead.Enqueue((page, bytes, count));
    }

    private async ValueTask SendOldestAsync()
    {
        var (page, bytes, count) = _ahead.Dequeue();
        var encoded = await count.ConfigureAwait(false);
        pieces.Buffer.Write(separator);
        pieces.Buffer.Write(bytes.WrittenSpan);
        bytes.ResetWrittenCount();
        _spare.Push(bytes);
        await pieces.FlushAsync().ConfigureAwait(false);
        await WriteSinglyAsync(page, encoded).ConfigureAwait(false);
    }

    private async ValueTask WriteSinglyAsync(ItemPage page, int first)
    {
        for (var place = first; place < page.Count; place++)
        {
            page.Write(place, pieces.Buffer);
            await pieces.FlushAsync().ConfigureAwait(false);
        }
    }
}

/// <summary>Some items of a list, and how they are written.</summary>
internal sealed class ItemPage(object[] items, ItemWriter write, object? form, byte[] separator)
{
    /// <summary>After so many bytes no further item is encoded ahead.</summary>
    public const int BytesMax = 512 * 1024;

    public int Count => items.Length;

    /// <summary>Null if no other response has this page.</summary>
    public PageKey? Key { get; } = form is null ? null : new(items, form);

    /// <summary>Writes one item, with the separator before all but the first.</summary>
    public void Write(int place, IBufferWriter<byte> output)
    {
        if (place > 0)
        {
            output.Write(separator);
        }

        write(items[place], output);
    }

    /// <summary>Writes its first items into an empty buffer.</summary>
    /// <returns>How many: all, unless they are large.</returns>
    public int Encode(ArrayBufferWriter<byte> output)
    {
        var count = 0;
        while (count < Count && output.WrittenCount < BytesMax)
        {
            Write(count++, output);
        }

        return count;
    }
}

/// <summary>
/// Equal for pages that have the same bytes. Unlike a page, it does not keep the snapshot of a
/// response in memory.
/// </summary>
internal sealed record PageKey(object[] Items, object Form)
{
    public bool Equals(PageKey? other) =>
        Form.Equals(other?.Form)
        && Items.AsSpan().SequenceEqual(other.Items, ReferenceEqualityComparer.Instance);

    public override int GetHashCode() =>
        HashCode.Combine(RuntimeHelpers.GetHashCode(Items[0]), Form);
}

/// <summary>
/// The pages that were encoded last, while several long responses are written. Snapshots share the
/// tasks that have not changed, so a reader that follows another one finds most pages here.
/// docs/PERFORMANCE.md has the times of one reader and of two.
/// </summary>
internal sealed class SharedPages
{
    // About 12 MB for usual tasks. Nothing is kept after the last response.
    private const int SlotCount = 128;

    private readonly Lock _counting = new();
    private int _responses;
    private volatile Slot[]? _slots;

    /// <summary>Counts a long response in or out.</summary>
    /// <param name="sign">1 or -1.</param>
    public void Count(int sign)
    {
        lock (_counting)
        {
            _responses += sign;
            if (_responses == 0)
            {
                _slots = null;
            }
            else if (_responses > 1)
            {
                _slots ??= [.. Enumerable.Range(0, SlotCount).Select(_ => new Slot())];
            }
        }
    }

    /// <summary>As <see cref="ItemPage.Encode"/>, but copies what another reader has.</summary>
    public int Encode(ItemPage page, ArrayBufferWriter<byte> output)
    {
        if (page.Key is not { } key || _slots is not { } slots)
        {
            return page.Encode(output);
        }

        // A reader that wants the same page waits here, instead of encoding it, too.
        var slot = slots[(uint)key.GetHashCode() % SlotCount];
        lock (slot.Lock)
        {
            if (key == slot.Key)
            {
                output.Write(slot.Bytes.WrittenSpan);
                return page.Count;
            }

            var count = page.Encode(output);
            if (output.WrittenCount < ItemPage.BytesMax)
            {
                slot.Bytes.ResetWrittenCount();
                slot.Bytes.Write(output.WrittenSpan);
                slot.Key = key;
            }

            return count;
        }
    }

    private sealed class Slot
    {
        public Lock Lock { get; } = new();

        public ArrayBufferWriter<byte> Bytes { get; } = new();

        public PageKey? Key { get; set; }
    }
}
