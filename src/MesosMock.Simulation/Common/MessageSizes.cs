using System.Buffers;
using MesosMock.Protocol;

namespace MesosMock.Simulation.Common;

/// <summary>Measures messages by encoding them, which is too slow for the usual path.</summary>
internal sealed class MessageSizes
{
    // A buffer that a large message has grown beyond this is not used again.
    private const int BufferBytesMax = 1 << 20;

    private ArrayBufferWriter<byte> _buffer = new();

    /// <summary>The bytes of a message in protobuf.</summary>
    public int Of<T>(T message)
        where T : IWireMessage<T>
    {
        _buffer.ResetWrittenCount();
        WireCodec.Write(message, WireFormat.Protobuf, _buffer);
        var size = _buffer.WrittenCount;
        if (_buffer.Capacity > BufferBytesMax)
        {
            _buffer = new();
        }

        return size;
    }
}
