using System.Buffers.Binary;
using MesosMock.Protocol;

namespace MesosMock.Simulation.Common;

/// <summary>
/// All random draws of a run. Each draw is a hash of (seed, rule, subject, occurrence) only.
/// Neither the order of calls nor the number of other draws changes it.
/// </summary>
internal sealed class DeterministicRandom(ulong seed)
{
    private const ulong FnvOffset = 14695981039346656037;
    private const ulong FnvPrime = 1099511628211;

    /// <summary>A uniform number in [0, 1).</summary>
    public double Uniform(string rule, ulong subject, long occurrence)
    {
        // A double has 53 significant bits.
        const int Precision = 53;
        var highBits = Bits(rule, subject, occurrence) >> (64 - Precision);
        return highBits * (1.0 / (1UL << Precision));
    }

    /// <summary>64 uniformly distributed bits.</summary>
    public ulong Bits(string rule, ulong subject, long occurrence)
    {
        var hash = Mix(seed ^ HashOf(rule));
        hash = Mix(hash ^ subject);
        return Mix(hash ^ (ulong)occurrence);
    }

    /// <summary>The sixteen bytes of a random (version 4) UUID.</summary>
    public Bytes Uuid(string rule, ulong subject, long occurrence)
    {
        var bytes = new byte[16];
        var first = 2 * occurrence;
        BinaryPrimitives.WriteUInt64BigEndian(bytes, Bits(rule, subject, first));
        BinaryPrimitives.WriteUInt64BigEndian(bytes.AsSpan(8), Bits(rule, subject, first + 1));

        // Bytes 6 and 8 hold the version and the variant of a UUID.
        bytes[6] = (byte)((bytes[6] & 0x0F) | 0x40);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Bytes(bytes);
    }

    public string UuidText(string rule, ulong subject, long occurrence) =>
        new Guid(Uuid(rule, subject, occurrence).Span, bigEndian: true).ToString();

    public static ulong Subject(string name) => HashOf(name);

    /// <inheritdoc cref="Subject(string)"/>
    internal static ulong Subject(ReadOnlySpan<char> name) => HashOf(name);

    /// <summary>The random-draw key of a subject that belongs to another one, as a task belongs to
    /// a framework.</summary>
    public static ulong Subject(string whole, string part) => Mix(HashOf(whole)) ^ HashOf(part);

    // FNV-1a over UTF-16 units, then Murmur3's 64-bit finaliser: uniform enough for random draws
    // and, unlike string.GetHashCode, stable between runs and machines.
    private static ulong HashOf(ReadOnlySpan<char> text)
    {
        var hash = FnvOffset;
        foreach (var unit in text)
        {
            hash = (hash ^ unit) * FnvPrime;
        }

        return hash;
    }

    private static ulong Mix(ulong value)
    {
        value += 0x9E3779B97F4A7C15;
        value ^= value >> 33;
        value *= 0xFF51AFD7ED558CCD;
        value ^= value >> 33;
        value *= 0xC4CEB9FE1A85EC53;
        return value ^ (value >> 33);
    }
}
