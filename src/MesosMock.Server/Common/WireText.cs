using System.Buffers;
using System.Text;

namespace MesosMock.Server.Common;

internal static class WireText
{
    /// <summary>The message in a master's JSON, whatever its encoding on the wire.</summary>
    public static string Of<T>(T message)
        where T : IWireMessage<T>
    {
        var buffer = new ArrayBufferWriter<byte>();
        WireCodec.Write(message, WireFormat.Json, buffer);
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    /// <summary>The message that a text in JSON holds; null if it holds none.</summary>
    public static T? Read<T>(string json)
        where T : class, IWireMessage<T>
    {
        var bytes = Encoding.UTF8.GetBytes(json);
        var isValid = WireCodec.TryRead<T>(bytes, WireFormat.Json, out var message, out _);
        return isValid ? message : null;
    }
}
