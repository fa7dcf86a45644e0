using System.Buffers;
using System.Text;

namespace MesosMock.Server.Common;

internal static class WireText
{
    /// <summary>Formats a protobuf message as JSON as a master does, whatever its encoding on the
    /// wire.</summary>
    public static string Of<T>(T message)
        where T : IWireMessage<T>
    {
        var buffer = new ArrayBufferWriter<byte>();
        WireCodec.Write(message, WireFormat.Json, buffer);
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    /// <summary>The same without the message's secrets, since anybody may read the log.</summary>
    public static string ForLog<T>(T message)
        where T : IWireMessage<T> => Of(OwnerGuard.TaskSecrets.MaskIn(message));

    /// <summary>Parses a protobuf message from JSON; null if the text is not such a
    /// message.</summary>
    public static T? Read<T>(string json)
        where T : class, IWireMessage<T>
    {
        var bytes = Encoding.UTF8.GetBytes(json);
        var isValid = WireCodec.TryRead<T>(bytes, WireFormat.Json, out var message, out _);
        return isValid ? message : null;
    }
}
