using System.Buffers;
using System.Buffers.Text;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Text.Unicode;
using Base64Text = System.Buffers.Text.Base64;

namespace MesosMock.Protocol.Json;

/// <summary>
/// Writes compact JSON as Mesos does (3rdparty/stout/include/stout/jsonify.hpp on rapidjson):
/// straight into the buffer, without allocating and without checking the nesting, since only
/// generated code calls it.
/// </summary>
/// <remarks>
/// Names and brackets are inlined, so that their bytes become constants, and plain text is checked
/// while it is copied. Without that, they take 40 % of the time of a large GET_STATE.
/// </remarks>
internal ref struct JsonOutput
{
    private const int NumberSizeMax = 40;
    private const int ChunkSize = 512;
    private const int BytesPerCharMax = 3;
    private const int EscapeSizeMax = 6;
    private const int QuotesSize = 2;

    // A name has two quotes and a colon.
    private const int NameOverhead = 3;

    private static readonly SearchValues<char> Escaped = SearchValues.Create(
        "\"\\\u0000\u0001\u0002\u0003\u0004\u0005\u0006\u0007\u0008\u0009\u000a\u000b\u000c"
        + "\u000d\u000e\u000f\u0010\u0011\u0012\u0013\u0014\u0015\u0016\u0017\u0018\u0019"
        + "\u001a\u001b\u001c\u001d\u001e\u001f");

    private readonly IBufferWriter<byte> output;
    private Span<byte> span;
    private int used;
    private bool isFirst;

    /// <summary>Begins a JSON text or continues one.</summary>
    /// <param name="output">Where the bytes go.</param>
    /// <param name="isFirst">Whether the next name or item needs no comma before it.</param>
    public JsonOutput(IBufferWriter<byte> output, bool isFirst = true)
    {
        this.output = output;
        span = output.GetSpan(ChunkSize);
        this.isFirst = isFirst;
    }

    /// <summary>Whether unset fields that track presence are omitted. A real master writes them
    /// with their defaults.</summary>
    public bool OmitsUnset { get; init; }

    /// <summary>Whether NaN is written as a text. A real master writes it bare, which is no JSON.
    /// </summary>
    public bool QuotesNaN { get; init; }

    /// <summary>Whether the next JSON name or item needs no comma; used to resume writing
    /// later.</summary>
    public readonly bool IsFirst => isFirst;

    public void StartObject() => Start((byte)'{');

    public void StartObject(ReadOnlySpan<byte> name)
    {
        Name(name);
        StartObject();
    }

    public void EndObject() => End((byte)'}');

    public void StartArray() => Start((byte)'[');

    public void StartArray(ReadOnlySpan<byte> name)
    {
        Name(name);
        StartArray();
    }

    public void EndArray() => End((byte)']');

    /// <summary>Writes a property's name, which must need no escaping.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Name(ReadOnlySpan<byte> name)
    {
        Item();
        var target = Reserve(name.Length + NameOverhead);
        target[0] = (byte)'"';
        name.CopyTo(target[1..]);
        target[^2] = (byte)'"';
        target[^1] = (byte)':';
    }

    /// <summary>Writes the key of a map, which came from a client and may need escaping.</summary>
    public void Key(string name)
    {
        Item();
        String(name);
        Ensure(1);
        span[used++] = (byte)':';
    }

    /// <summary>Writes a map key from two parts, so that the caller need not join them.</summary>
    public void Key(string beginning, string end)
    {
        Item();
        Ensure((beginning.Length * BytesPerCharMax) + QuotesSize);
        span[used++] = (byte)'"';
        Text(beginning);
        Ensure(end.Length * BytesPerCharMax);
        Text(end);
        Ensure(2);
        span[used++] = (byte)'"';
        span[used++] = (byte)':';
    }

    /// <summary>Starts the next item of an array, with a comma if it needs one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Item()
    {
        if (!isFirst)
        {
            Reserve(1)[0] = (byte)',';
        }

        isFirst = false;
    }

    public void Bool(bool value) => Raw(value ? "true"u8 : "false"u8);

    public void Number(long value)
    {
        Ensure(NumberSizeMax);
        Utf8Formatter.TryFormat(value, span[used..], out var written);
        used += written;
    }

    public void Number(ulong value)
    {
        Ensure(NumberSizeMax);
        Utf8Formatter.TryFormat(value, span[used..], out var written);
        used += written;
    }

    public void Number(double value)
    {
        if (QuotesNaN && double.IsNaN(value))
        {
            Word("NaN"u8);
            return;
        }

        Ensure(NumberSizeMax);
        used += JsonDouble.Format(value, span[used..]);
    }

    /// <summary>Writes text that needs no escaping, between quotes: an enum's name.</summary>
    public void Word(ReadOnlySpan<byte> value)
    {
        Ensure(value.Length + QuotesSize);
        span[used++] = (byte)'"';
        value.CopyTo(span[used..]);
        used += value.Length;
        span[used++] = (byte)'"';
    }

    /// <summary>Writes text; null, which only a default struct can hold, counts as empty.</summary>
    public void String(string? value)
    {
        var text = value.AsSpan();
        Ensure(text.Length + QuotesSize);
        var target = span.Slice(used, text.Length + QuotesSize);
        if (TryCopyPlain(text, target[1..]))
        {
            target[0] = (byte)'"';
            target[^1] = (byte)'"';
            used += target.Length;
            return;
        }

        Ensure((text.Length * BytesPerCharMax) + QuotesSize);
        span[used++] = (byte)'"';
        Text(text);
        Ensure(1);
        span[used++] = (byte)'"';
    }

    /// <summary>Writes bytes as padded standard base64.</summary>
    public void Base64(Bytes value)
    {
        Ensure(Base64Text.GetMaxEncodedToUtf8Length(value.Length) + QuotesSize);
        span[used++] = (byte)'"';
        Base64Text.EncodeToUtf8(value.Span, span[used..], out _, out var written);
        used += written;
        span[used++] = (byte)'"';
    }

    /// <summary>Commits the pending JSON bytes to the output buffer.</summary>
    public readonly void Flush() => output.Advance(used);

    /// <summary>Copies ASCII text that needs no escapes, and checks it on the way.</summary>
    /// <remarks>
    /// With <c>ContainsAny</c> and <c>Ascii.FromUtf16</c> instead, an UPDATE takes 6 % more
    /// processor time, and the tasks of GET_STATE take 10 % more.
    /// </remarks>
    private static bool TryCopyPlain(ReadOnlySpan<char> text, Span<byte> target)
    {
        const int Step = 8;
        if (text.Length < Step)
        {
            for (var i = 0; i < text.Length; i++)
            {
                if (text[i] is < ' ' or > '~' or '"' or '\\')
                {
                    return false;
                }

                target[i] = (byte)text[i];
            }

            return true;
        }

        var units = MemoryMarshal.Cast<char, ushort>(text);
        for (var next = 0; next < units.Length; next += Step)
        {
            // The last block of characters overlaps the one before it.
            var start = Math.Min(next, units.Length - Step);
            var part = Vector128.Create(units[start..]);
            var special = Vector128.LessThan(part, Vector128.Create((ushort)' '))
                | Vector128.GreaterThan(part, Vector128.Create((ushort)'~'))
                | Vector128.Equals(part, Vector128.Create((ushort)'"'))
                | Vector128.Equals(part, Vector128.Create((ushort)'\\'));
            if (special != Vector128<ushort>.Zero)
            {
                return false;
            }

            var eightBytes = Vector128.Narrow(part, part).AsUInt64().ToScalar();
            MemoryMarshal.Write(target[start..], eightBytes);
        }

        return true;
    }

    private void Text(ReadOnlySpan<char> text)
    {
        if (text.ContainsAny(Escaped))
        {
            StringWithEscapes(text);
        }
        else
        {
            Transcode(text);
        }
    }

    private void StringWithEscapes(ReadOnlySpan<char> text)
    {
        while (!text.IsEmpty)
        {
            var escapeIndex = text.IndexOfAny(Escaped);
            var plainText = escapeIndex < 0 ? text : text[..escapeIndex];
            Ensure(plainText.Length * BytesPerCharMax);
            Transcode(plainText);
            if (escapeIndex < 0)
            {
                return;
            }

            Escape(text[escapeIndex]);
            text = text[(escapeIndex + 1)..];
        }
    }

    /// <summary>Escapes a character as rapidjson does: with JSON's short escape if there is one,
    /// else in upper-case hex.</summary>
    private void Escape(char character)
    {
        Ensure(EscapeSizeMax);
        span[used++] = (byte)'\\';
        var escape = character switch
        {
            '"' or '\\' => (byte)character,
            '\b' => (byte)'b',
            '\f' => (byte)'f',
            '\n' => (byte)'n',
            '\r' => (byte)'r',
            '\t' => (byte)'t',
            _ => (byte)'u',
        };
        span[used++] = escape;
        if (escape == 'u')
        {
            "00"u8.CopyTo(span[used..]);
            span[used + 2] = "0123456789ABCDEF"u8[character >> 4];
            span[used + 3] = "0123456789ABCDEF"u8[character & 0xF];
            used += 4;
        }
    }

    private void Transcode(ReadOnlySpan<char> text)
    {
        Utf8.FromUtf16(text, span[used..], out _, out var written);
        used += written;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Start(byte bracket)
    {
        Reserve(1)[0] = bracket;
        isFirst = true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void End(byte bracket)
    {
        Reserve(1)[0] = bracket;
        isFirst = false;
    }

    private void Raw(ReadOnlySpan<byte> text) => text.CopyTo(Reserve(text.Length));

    /// <summary>Reserves the next bytes of the JSON output, which the caller must fill.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Span<byte> Reserve(int size)
    {
        Ensure(size);
        var target = span.Slice(used, size);
        used += size;
        return target;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Ensure(int size)
    {
        if (span.Length - used < size)
        {
            NextChunk(size);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void NextChunk(int size)
    {
        output.Advance(used);
        used = 0;
        span = output.GetSpan(Math.Max(size, ChunkSize));
    }
}
