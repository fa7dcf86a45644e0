using System.Text;
using MesosMock.Protocol.RecordIo;

namespace MesosMock.Load.Http;

/// <summary>Takes a response's body piece by piece, as it arrives.</summary>
internal interface IBodySink
{
    /// <summary>Receives the next bytes of a response body; they are valid only during the
    /// call.</summary>
    void Take(ReadOnlySpan<byte> piece);
}

/// <summary>Counts a response body's bytes, and keeps its beginning for error messages.</summary>
internal sealed class CountingSink : IBodySink
{
    private const int CharactersKept = 200;

    /// <summary>The number of response body bytes received.</summary>
    public long Bytes { get; private set; }

    /// <summary>The beginning of the response body, for error messages.</summary>
    public string Beginning { get; private set; } = "";

    public void Take(ReadOnlySpan<byte> piece)
    {
        Bytes += piece.Length;
        if (Beginning.Length < CharactersKept)
        {
            var room = Math.Min(piece.Length, CharactersKept - Beginning.Length);
            Beginning += Encoding.UTF8.GetString(piece[..room]);
        }
    }
}

/// <summary>Splits a response body into RecordIO records, and passes each to a handler.</summary>
internal sealed class RecordSink(RecordSink.RecordHandler handler) : IBodySink
{
    private readonly RecordIoReader _reader = new();

    /// <summary>Handles one RecordIO record; its bytes are valid only until the handler
    /// returns.</summary>
    public delegate void RecordHandler(ReadOnlySpan<byte> record);

    public void Take(ReadOnlySpan<byte> piece)
    {
        _reader.Feed(piece);
        while (_reader.TryRead(out var record))
        {
            handler(record.Span);
        }

        if (_reader.Error is { } error)
        {
            throw new IOException(error);
        }
    }
}
