namespace MesosMock.Simulation.Common;

/// <summary>
/// A 32-bit FNV-1a hash that is the same in every run, unlike the runtime's own string hashes.
/// </summary>
internal static class StableHash
{
    /// <summary>The hash of nothing; the initial value.</summary>
    public const int Seed = unchecked((int)2166136261);

    private const int Prime = 16777619;

    public static int Add(int hash, int value) => unchecked((hash ^ value) * Prime);

    public static int Add(int hash, long value)
    {
        var low = unchecked((int)value);
        var high = unchecked((int)(value >> 32));
        return Add(Add(hash, low), high);
    }

    /// <summary>Adds a text to a hash; null and empty differ.</summary>
    public static int Add(int hash, string? text)
    {
        if (text is null)
        {
            return Add(hash, -1);
        }

        foreach (var character in text)
        {
            hash = Add(hash, character);
        }

        return Add(hash, text.Length);
    }
}
