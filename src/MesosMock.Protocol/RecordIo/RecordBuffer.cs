using System.Buffers;
using System.Buffers.Text;

namespace MesosMock.Protocol.RecordIo;

/// <summary>
/// Memory for one message. A RecordIO length line fits in front of it, so that a record is
/// contiguous and copied once. Each thread keeps one buffer, so that framing does not allocate.
/// </summary>
internal sealed class RecordBuffer : IBufferWriter<byte>, IDisposable
{
    // The longest RecordIO length prefix: the digits of the largest array length, and a line feed.
    private const int PrefixMax = 11;
    private const int FirstSize = 16 * 1024;
    private const int KeptSizeMax = 1024 * 1024;

    // Larger arrays are not pooled, since the pool would keep them for minutes: 48 MB after one
    // event with 40,000 offers.
    private const int PooledSizeMax = 8 * 1024 * 1024;

    [ThreadStatic]
    private static RecordBuffer? kept;

    private byte[] array = ArrayPool<byte>.Shared.Rent(FirstSize);
    private int end;

    private RecordBuffer()
    {
    }

    /// <summary>The message, as far as it is written.</summary>
    public ReadOnlySpan<byte> Body => array.AsSpan(PrefixMax..end);

    /// <summary>The bytes of memory that the buffer holds.</summary>
    public int Capacity => array.Length;

    /// <summary>Takes the thread's buffer, empty. The thread that disposes the buffer keeps it for
    /// reuse.</summary>
    public static RecordBuffer Take()
    {
        var buffer = kept ?? new();
        kept = null;
        buffer.Clear();
        return buffer;
    }

    public void Clear() => end = PrefixMax;

    /// <summary>The body with its length line; valid until the next write.</summary>
    public ReadOnlyMemory<byte> Frame()
    {
        Span<byte> prefix = stackalloc byte[PrefixMax];
        Utf8Formatter.TryFormat(Body.Length, prefix, out var length);
        prefix[length++] = (byte)'\n';
        var start = PrefixMax - length;
        prefix[..length].CopyTo(array.AsSpan(start));
        return array.AsMemory(start..end);
    }

    public void Advance(int count) => end += count;

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        Reserve(sizeHint);
        return array.AsMemory(end);
    }

    public Span<byte> GetSpan(int sizeHint = 0)
    {
        Reserve(sizeHint);
        return array.AsSpan(end);
    }

    public void Dispose()
    {
        if (kept is null && array.Length <= KeptSizeMax)
        {
            kept = this;
            return;
        }

        Release();
        array = [];
    }

    private void Reserve(int size)
    {
        var needed = end + Math.Max(size, 1);
        if (needed > array.Length)
        {
            var length = Math.Max(needed, array.Length * 2);
            var larger = length > PooledSizeMax
                ? GC.AllocateUninitializedArray<byte>(length)
                : ArrayPool<byte>.Shared.Rent(length);
            array.AsSpan(0, end).CopyTo(larger);
            Release();
            array = larger;
        }
    }

    private void Release()
    {
        if (array.Length <= PooledSizeMax)
        {
            ArrayPool<byte>.Shared.Return(array);
        }
    }
}
