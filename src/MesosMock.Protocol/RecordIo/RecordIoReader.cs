using System.Globalization;

namespace MesosMock.Protocol.RecordIo;

/// <summary>
/// Splits a RecordIO stream into records, however its bytes are sliced
/// (3rdparty/stout/include/stout/recordio.hpp, <c>recordio::Decoder</c>). Feed it bytes, then read
/// records until there are no more. After an error nothing more can be read.
/// </summary>
internal sealed class RecordIoReader
{
    /// <summary>The default limit for the size of a record: 256 MiB.</summary>
    public const int DefaultRecordSizeMax = 256 * 1024 * 1024;

    private const int LengthDigitsMax = 10;
    private const int UnknownLength = -1;

    private readonly int recordSizeMax;
    private byte[] pending = [];
    private int start;
    private int end;
    private int recordLength = UnknownLength;

    /// <summary>Creates a reader at the beginning of a stream.</summary>
    /// <param name="recordSizeMax">The largest record to accept, in bytes; at least 0.</param>
    public RecordIoReader(int recordSizeMax = DefaultRecordSizeMax)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(recordSizeMax);
        this.recordSizeMax = recordSizeMax;
    }

    /// <summary>The error in the stream; null if there is none.</summary>
    public string? Error { get; private set; }

    /// <summary>Whether the stream may end here, with no incomplete record.</summary>
    public bool IsBetweenRecords => start == end && recordLength == UnknownLength;

    /// <summary>Adds the next bytes of the stream.</summary>
    /// <param name="bytes">Any number of bytes; they are copied.</param>
    public void Feed(ReadOnlySpan<byte> bytes)
    {
        if (Error is not null)
        {
            return;
        }

        if (pending.Length - end < bytes.Length)
        {
            MakeRoom(bytes.Length);
        }

        bytes.CopyTo(pending.AsSpan(end));
        end += bytes.Length;
    }

    /// <summary>Reads the next complete record.</summary>
    /// <param name="record">The record's content; valid until the next call of
    /// <see cref="Feed"/>.</param>
    /// <returns>False if more bytes are needed or the stream is invalid.</returns>
    public bool TryRead(out ReadOnlyMemory<byte> record)
    {
        record = default;
        if (recordLength == UnknownLength && !TryReadLength())
        {
            return false;
        }

        if (end - start < recordLength)
        {
            return false;
        }

        record = pending.AsMemory(start, recordLength);
        start += recordLength;
        recordLength = UnknownLength;
        return true;
    }

    private bool TryReadLength()
    {
        if (Error is not null)
        {
            return false;
        }

        var text = pending.AsSpan(start, end - start);
        var lineEnd = text.IndexOf((byte)'\n');
        var isComplete = lineEnd >= 0;
        var digits = isComplete ? text[..lineEnd] : text;
        var isEmptyLine = lineEnd == 0;
        if (isEmptyLine
            || digits.Length > LengthDigitsMax
            || digits.ContainsAnyExceptInRange((byte)'0', (byte)'9'))
        {
            Error = "The length of a record is not a number of 1 to 10 digits";
            return false;
        }

        if (!isComplete)
        {
            return false;
        }

        var length = long.Parse(digits, NumberStyles.None, CultureInfo.InvariantCulture);
        if (length > recordSizeMax)
        {
            Error = $"A record of {length} bytes is larger than the {recordSizeMax} allowed";
            return false;
        }

        recordLength = (int)length;
        start += lineEnd + 1;
        return true;
    }

    private void MakeRoom(int size)
    {
        var unread = pending.AsSpan(start..end);
        var needed = unread.Length + size;
        if (needed > pending.Length)
        {
            pending = new byte[Math.Max(needed, pending.Length * 2)];
        }

        unread.CopyTo(pending);
        start = 0;
        end = unread.Length;
    }
}
