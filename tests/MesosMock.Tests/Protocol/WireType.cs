using System.Buffers;
using System.Text;
using MesosMock.Protocol.Json;

namespace MesosMock.Tests.Protocol;

/// <summary>One message type, for tests that run over all of them.</summary>
public abstract class WireType
{
    /// <summary>All protobuf message types by full name, except the entry types of maps.</summary>
    public static IReadOnlyList<WireType> All { get; } = FindAll();

    internal abstract MessageDescriptor Descriptor { get; }

    /// <summary>The protobuf message type's full name, including its package.</summary>
    public string Name => Descriptor.Name;

    /// <summary>The protobuf package.</summary>
    public string Package =>
        string.Join('.', Name.Split('.').TakeWhile(part => char.IsLower(part[0])));

    internal abstract byte[] Write(object message, WireFormat format);

    internal abstract (object? Message, WireError Error) Read(
        ReadOnlySpan<byte> body, WireFormat format);

    /// <summary>Parses JSON with the strict parser only; null if that rejects it.</summary>
    public abstract object? ReadStrictly(ReadOnlySpan<byte> body);

    /// <summary>Parses JSON with the lenient parser only.</summary>
    internal abstract (object? Message, WireError Error) ReadLeniently(ReadOnlySpan<byte> body);

    public object MustRead(string json) => MustRead(Encoding.UTF8.GetBytes(json), WireFormat.Json);

    internal object MustRead(ReadOnlySpan<byte> body, WireFormat format)
    {
        var (message, error) = Read(body, format);
        Assert.True(message is not null, $"{Name}: {error}");
        return message;
    }

    /// <inheritdoc/>
    public override string ToString() => Name;

    internal static WireType Of<T>()
        where T : IWireMessage<T> => new WireTypeOf<T>();

    private static List<WireType> FindAll() =>
    [
        .. typeof(WireCodec).Assembly.GetTypes()
            .Where(type => type.GetInterfaces().Any(IsWireMessage))
            .Where(type => !type.GetInterfaces().Contains(typeof(IMapEntry)))
            .Select(type => typeof(WireTypeOf<>).MakeGenericType(type))
            .Select(type => (WireType)Activator.CreateInstance(type)!)
            .OrderBy(type => type.Name, StringComparer.Ordinal),
    ];

    private static bool IsWireMessage(Type type) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IWireMessage<>);

    private sealed class WireTypeOf<T> : WireType
        where T : IWireMessage<T>
    {
        internal override MessageDescriptor Descriptor => T.Descriptor;

        internal override byte[] Write(object message, WireFormat format)
        {
            var buffer = new ArrayBufferWriter<byte>();
            WireCodec.Write((T)message, format, buffer);
            return buffer.WrittenSpan.ToArray();
        }

        internal override (object? Message, WireError Error) Read(
            ReadOnlySpan<byte> body, WireFormat format) =>
            WireCodec.TryRead<T>(body, format, out var message, out var error)
                ? (message, error)
                : (null, error);

        public override object? ReadStrictly(ReadOnlySpan<byte> body) =>
            WireCodec.TryReadStrictly<T>(body, out var message) ? message : null;

        internal override (object? Message, WireError Error) ReadLeniently(
            ReadOnlySpan<byte> body) =>
            LenientReader.TryRead<T>(body, out var message, out var error)
                ? (message, error)
                : (null, error);
    }
}
