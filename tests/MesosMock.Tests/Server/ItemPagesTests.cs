using System.Buffers;
using System.Text;

namespace MesosMock.Tests.Server;

/// <summary>Long lists in the server's answers are encoded a page of items at a time.</summary>
public sealed class ItemPagesTests
{
    private readonly string[] _items = [.. Enumerable.Range(0, 1000).Select(item => $"{item}")];

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(64)]
    [InlineData(65)]
    [InlineData(1000)]
    public async Task Items_of_a_response_list_that_is_written_in_pages_keep_their_order(
        int count) =>
        Assert.Equal(string.Join(',', _items[..count]), await WriteAsync(_items[..count], new()));

    [Fact]
    public async Task Large_items_of_a_response_list_are_sent_before_their_page_is_complete()
    {
        string[] items = [.. _items[..200].Select(item => item.PadLeft(50_000, '1'))];
        var output = new Whole();

        Assert.Equal(string.Join(',', items), await WriteAsync(items, output));
        Assert.InRange(output.LongestPiece, 1, ItemPage.BytesMax + 50_001);
    }

    private static async Task<string> WriteAsync(string[] items, Whole output)
    {
        await new ItemPages(output, [(byte)',']).WriteAsync(
            items, (item, bytes) => Encoding.ASCII.GetBytes((string)item, bytes));
        return Encoding.ASCII.GetString(output.Bytes.WrittenSpan);
    }

    private sealed class Whole : IChunkWriter
    {
        public long BytesAhead { get; set; }

        private int _flushed;

        public ArrayBufferWriter<byte> Bytes { get; } = new();

        public int LongestPiece { get; private set; }

        public IBufferWriter<byte> Buffer => Bytes;

        public ValueTask FlushAsync()
        {
            LongestPiece = Math.Max(LongestPiece, Bytes.WrittenCount - _flushed);
            _flushed = Bytes.WrittenCount;
            return default;
        }
    }
}
