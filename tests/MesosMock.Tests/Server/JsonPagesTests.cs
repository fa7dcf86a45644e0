using System.Buffers;
using System.Text;

namespace MesosMock.Tests.Server;

/// <summary>Long lists, and readers that share their pages.</summary>
public sealed class JsonPagesTests
{
    private readonly string[] _items = [.. Enumerable.Range(0, 1000).Select(item => $"{item}")];
    private int _written;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(64)]
    [InlineData(65)]
    [InlineData(1000)]
    public async Task Items_keep_their_order(int count) =>
        Assert.Equal(string.Join(',', _items[..count]), await WriteAsync(_items[..count], ""));

    [Fact]
    public Task A_second_reader_does_not_encode_the_same_page_again() => BesideAnotherAsync(
        async () =>
        {
            // Other tests use the same slots, and may take this one now and then.
            const int Reads = 50;
            var twoPages = _items[..128];
            for (var read = 0; read < Reads; read++)
            {
                Assert.Equal(string.Join(',', twoPages), await WriteAsync(twoPages, ""));
            }

            Assert.InRange(_written, Reads * 64, Reads * 96);
        });

    [Fact]
    public Task Readers_of_other_items_or_forms_get_their_own() => BesideAnotherAsync(async () =>
    {
        string[] changed = [.. _items.Select((item, place) => place % 64 == 63 ? "new" : item)];
        _ = await WriteAsync(_items, "");

        Assert.Equal(string.Join(',', changed), await WriteAsync(changed, ""));
        Assert.Equal(
            string.Join(',', changed.Select(item => "-" + item)), await WriteAsync(changed, "-"));
    });

    private static Task BesideAnotherAsync(Func<Task> read) =>
        SharedPages.CountAsync(() => SharedPages.CountAsync(read));

    private async Task<string> WriteAsync(string[] items, string form)
    {
        var output = new Whole();
        await new JsonPages(output).WriteAsync(
            items,
            (item, bytes) =>
            {
                Interlocked.Increment(ref _written);
                Encoding.ASCII.GetBytes(form + item, bytes);
            },
            form);
        return Encoding.ASCII.GetString(output.Bytes.WrittenSpan);
    }

    private sealed class Whole : IChunkWriter
    {
        public ArrayBufferWriter<byte> Bytes { get; } = new();

        public IBufferWriter<byte> Buffer => Bytes;

        public ValueTask FlushAsync() => default;
    }
}
