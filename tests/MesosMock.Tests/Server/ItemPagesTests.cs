using System.Buffers;
using System.Text;

namespace MesosMock.Tests.Server;

/// <summary>Long lists, and readers that share their pages.</summary>
public sealed class ItemPagesTests
{
    private readonly string[] _items = [.. Enumerable.Range(0, 1000).Select(item => $"{item}")];
    private readonly SharedPages _shared = new();
    private int _written;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(64)]
    [InlineData(65)]
    [InlineData(1000)]
    public async Task Items_keep_their_order(int count) =>
        Assert.Equal(string.Join(',', _items[..count]), await WriteAsync(_items[..count], ""));

    [Theory]
    [InlineData(1, 256)]
    [InlineData(2, 192)]
    public async Task A_page_is_encoded_once_only_while_there_are_several_readers(
        int readers, int written)
    {
        CountIn(readers);
        var twoPages = _items[..128];

        Assert.Equal(await WriteAsync(twoPages, ""), await WriteAsync(twoPages, ""));
        Assert.Equal(written, _written);
    }

    [Fact]
    public async Task Readers_of_other_items_or_forms_get_their_own()
    {
        CountIn(readers: 2);
        string[] changed = [.. _items.Select((item, place) => place % 64 == 63 ? "new" : item)];
        _ = await WriteAsync(_items, "");

        Assert.Equal(string.Join(',', changed), await WriteAsync(changed, ""));
        Assert.Equal(
            string.Join(',', changed.Select(item => "-" + item)), await WriteAsync(changed, "-"));
    }

    [Fact]
    public async Task Large_items_are_passed_on_before_their_page_is_complete()
    {
        CountIn(readers: 2);
        string[] items = [.. _items[..200].Select(item => item.PadLeft(50_000, '1'))];
        for (var reader = 0; reader < 2; reader++)
        {
            var output = new Whole(_shared);

            Assert.Equal(string.Join(',', items), await WriteAsync(items, "", output));
            Assert.InRange(output.LongestPiece, 1, ItemPage.BytesMax + 50_001);
        }
    }

    private void CountIn(int readers)
    {
        for (var reader = 0; reader < readers; reader++)
        {
            _shared.Count(1);
        }
    }

    private async Task<string> WriteAsync(string[] items, string form, Whole? output = null)
    {
        output ??= new(_shared);
        await new ItemPages(output, [(byte)',']).WriteAsync(
            items,
            (item, bytes) =>
            {
                Interlocked.Increment(ref _written);
                Encoding.ASCII.GetBytes(form + item, bytes);
            },
            form);
        return Encoding.ASCII.GetString(output.Bytes.WrittenSpan);
    }

    private sealed class Whole(SharedPages shared) : IChunkWriter
    {
        private int _flushed;

        public ArrayBufferWriter<byte> Bytes { get; } = new();

        public int LongestPiece { get; private set; }

        public IBufferWriter<byte> Buffer => Bytes;

        public SharedPages Shared => shared;

        public ValueTask FlushAsync()
        {
            LongestPiece = Math.Max(LongestPiece, Bytes.WrittenCount - _flushed);
            _flushed = Bytes.WrittenCount;
            return default;
        }
    }
}
