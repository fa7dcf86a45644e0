using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;

namespace MesosMock.Protocol.Descriptors;

/// <summary>Describes one protobuf enum, for code that works on any message.</summary>
internal abstract class EnumDescriptor(string name, (string Name, int Number)[] members)
{
    private readonly Dictionary<string, int> numbers = members.ToDictionary(
        member => member.Name, member => member.Number, StringComparer.Ordinal);

    /// <summary>The full name, package included.</summary>
    public string Name => name;

    /// <summary>The values in declaration order.</summary>
    public IReadOnlyList<(string Name, int Number)> Members => members;

    /// <summary>Finds a value by its exact wire name.</summary>
    public bool TryFind(string name, out int number) => numbers.TryGetValue(name, out number);
}

/// <summary>Writes and reads the values of one enum.</summary>
internal sealed class EnumCodec<T> : EnumDescriptor
    where T : struct, Enum
{
    // The index is the number of a value. Unused numbers hold null.
    private readonly byte[]?[] names;

    public EnumCodec(string name, (string Name, int Number)[] members)
        : base(name, members)
    {
        names = new byte[members.Max(member => member.Number) + 1][];
        foreach (var (text, number) in members)
        {
            names[number] = Encoding.UTF8.GetBytes(text);
        }
    }

    public ReadOnlySpan<byte> NameOf(T value) =>
        names[Unsafe.BitCast<T, int>(value)]
        ?? throw new ArgumentOutOfRangeException(nameof(value), value, null);

    /// <summary>The enum value with the given number; null if there is none.</summary>
    public T? Find(uint number) =>
        number < names.Length && names[number] is not null
            ? Unsafe.BitCast<uint, T>(number)
            : null;

    public bool TryReadJson(ref Utf8JsonReader reader, out T? value)
    {
        value = null;
        if (reader.TokenType != JsonTokenType.String)
        {
            return reader.TokenType == JsonTokenType.Null;
        }

        if (reader.ValueIsEscaped)
        {
            return false;
        }

        var text = reader.ValueSpan;
        for (var number = 0u; number < names.Length; number++)
        {
            if (names[number] is { } name && text.SequenceEqual(name))
            {
                value = Unsafe.BitCast<uint, T>(number);
                return true;
            }
        }

        return false;
    }

    public bool TryReadJsonItems(ref Utf8JsonReader reader, out RepeatedBuilder<T> items) =>
        JsonInput.TryReadItems(ref reader, TryReadItem, out items);

    /// <summary>Reads an enum value; an unknown value is ignored.</summary>
    public bool TryReadProtobuf(ref ProtobufInput input, ref T? value)
    {
        if (!input.TryRead(out uint? number))
        {
            return false;
        }

        if (Find(number.GetValueOrDefault()) is { } known)
        {
            value = known;
        }

        return true;
    }

    private bool TryReadItem(ref Utf8JsonReader reader, out T item)
    {
        var isRead = TryReadJson(ref reader, out var value);
        item = value.GetValueOrDefault();
        return isRead && value is not null;
    }
}
