using System.Text;

namespace MesosMock.Console.Data;

/// <summary>The newest values of a graph.</summary>
internal sealed class History(int length)
{
    private readonly double[] _values = new double[length];
    private int _next;

    public int Count { get; private set; }

    public double Max => _values.Max();

    public double Back(int steps) =>
        steps < Count ? _values[(_next - 1 - steps + (2 * length)) % length] : 0;

    public void Add(double value)
    {
        _values[_next] = value;
        _next = (_next + 1) % length;
        Count = Math.Min(Count + 1, length);
    }
}

internal static class Graphs
{
    private const string Eighths = " ▏▎▍▌▋▊▉█";
    private const string Blocks = " ▁▂▃▄▅▆▇█";

    // Braille dots of the left and the right half of a character, from none to four.
    private static readonly int[] Left = [0, 0x40, 0x44, 0x46, 0x47];
    private static readonly int[] Right = [0, 0x80, 0xA0, 0xB0, 0xB8];

    /// <summary>Adds a bar in steps of an eighth of a character, optionally with a marker on
    /// it.</summary>
    public static TextLine AddBar(
        this TextLine line, int width, double share, Tone tone, double? mark = null)
    {
        var eighths = (int)Math.Round(Math.Clamp(share, 0, 1) * width * 8);
        var marked = mark is { } place ? (int)(Math.Clamp(place, 0, 1) * (width - 1)) : -1;
        for (var i = 0; i < width; i++)
        {
            var part = Math.Clamp(eighths - (8 * i), 0, 8);
            _ = i == marked ? line.In(Tone.Title, RowLook.Normal).Add('┃')
                : part == 0 ? line.In(Tone.Dim, RowLook.Normal).Add('·')
                : line.In(tone, RowLook.Normal).Add(Eighths[part]);
        }

        return line;
    }

    /// <summary>Adds a bar whose colour says how full it is.</summary>
    public static TextLine AddHeatBar(this TextLine line, int width, double share)
    {
        var full = (int)Math.Ceiling(Math.Clamp(share, 0, 1) * width);

        // Only a bar that is nearly full gets the colour of trouble.
        return line.InHeat(Math.Pow(share, 6)).Add(new string('■', full))
            .Add(Tone.Dim, new string('·', width - full));
    }

    public static TextLine AddSparkline(
        this TextLine line, int width, History history, GraphSymbols symbols)
    {
        var max = Math.Max(history.Max, 1e-9);
        var isBraille = symbols == GraphSymbols.Braille;
        for (var steps = width - 1; steps >= 0; steps--)
        {
            var share = history.Back(isBraille ? 2 * steps : steps) / max;
            var older = isBraille ? history.Back((2 * steps) + 1) / max : 0;
            var dots = Left[Level(older, 4)] | Right[Level(share, 4)];
            var block = Blocks[Level(share, 8)];
            _ = line.In(Tone.Graph).Add(
                isBraille ? dots == 0 ? ' ' : (char)(0x2800 + dots)
                : symbols == GraphSymbols.Ascii && block > '~' ? AsciiFallbacks.Of(new Rune(block))
                : block);
        }

        return line;
    }

    /// <summary>Any value above 0 shows at least one dot.</summary>
    private static int Level(double share, int levels) =>
        share <= 0 ? 0 : Math.Clamp((int)Math.Ceiling(share * levels), 1, levels);
}
