using System.Globalization;
using System.Text;

namespace MesosMock.Demo.MesosApi;

/// <summary>
/// Reads an event stream in RecordIO format: a decimal length, a newline, that many bytes. HTTP
/// chunks do not match records, so a read may end anywhere.
/// </summary>
/// <param name="stream">Body of the response to SUBSCRIBE.</param>
/// <param name="onRead">Called after every read: a slow stream is alive, too.</param>
internal sealed class RecordReader(Stream stream, Action onRead)
{
    /// <summary>Maximum length of a record in bytes. Longer ones are invalid.</summary>
    public const int RecordBytesMax = 256 * 1024 * 1024;

    private const int LengthDigitsMax = 10;

    private readonly byte[] _buffer = new byte[64 * 1024];
    private int _readPosition;
    private int _filledLength;

    private bool IsBufferEmpty => _readPosition == _filledLength;

    /// <summary>Reads the next RecordIO record.</summary>
    /// <returns>The record; null at the end of the stream.</returns>
    /// <exception cref="InvalidDataException">The stream is not valid RecordIO.</exception>
    /// <exception cref="IOException">The connection broke.</exception>
    public async Task<byte[]?> ReadAsync(CancellationToken cancellationToken)
    {
        var digits = new StringBuilder();
        while (true)
        {
            if (IsBufferEmpty && !await TryFillAsync(cancellationToken).ConfigureAwait(false))
            {
                if (digits.Length > 0)
                {
                    throw new InvalidDataException("the stream ends within a length");
                }

                return null;
            }

            var character = (char)_buffer[_readPosition++];
            if (character == '\n')
            {
                break;
            }

            if (!char.IsAsciiDigit(character) || digits.Length == LengthDigitsMax)
            {
                throw new InvalidDataException("what stands for a length is none");
            }

            digits.Append(character);
        }

        return await ReadBodyAsync(ParseLength(digits.ToString()), cancellationToken)
            .ConfigureAwait(false);
    }

    private static int ParseLength(string digits)
    {
        var isNumber = int.TryParse(
            digits, NumberStyles.None, CultureInfo.InvariantCulture, out var length);
        if (!isNumber || length > RecordBytesMax)
        {
            throw new InvalidDataException($"\"{digits}\" is no length of a record");
        }

        return length;
    }

    // The buffer grows with the received data, so that a wrong length costs no memory.
    private async Task<byte[]> ReadBodyAsync(int length, CancellationToken cancellationToken)
    {
        using var body = new MemoryStream();
        while (body.Length < length)
        {
            if (IsBufferEmpty && !await TryFillAsync(cancellationToken).ConfigureAwait(false))
            {
                throw new InvalidDataException("the stream ends within a record");
            }

            var count = Math.Min(_filledLength - _readPosition, length - (int)body.Length);
            body.Write(_buffer, _readPosition, count);
            _readPosition += count;
        }

        return body.ToArray();
    }

    private async Task<bool> TryFillAsync(CancellationToken cancellationToken)
    {
        _readPosition = 0;
        _filledLength = await stream.ReadAsync(_buffer, cancellationToken).ConfigureAwait(false);
        onRead();
        return _filledLength > 0;
    }
}
