using System.Text;

namespace MesosMock.Console.Data;

/// <summary>The newest values of a graph.</summary>
internal sealed class History(int length)
{
    private readonly double[] _values = new double[length];
    private int _writeIndex;

    public int Count { get; private set; }

    public double Max => _values.Max();

    /// <summary>The value the given number of steps before the newest; 0 if there is
    /// none.</summary>
    public double Back(int steps)
    {
        if (steps >= Count)
        {
            return 0;
        }

        var index = _writeIndex - 1 - steps;
        return _values[index < 0 ? index + length : index];
    }

    public void Add(double value)
    {
        _values[_writeIndex] = value;
        _writeIndex = (_writeIndex + 1) % length;
        Count = Math.Min(Count + 1, length);
    }
}

internal static class Graphs
{
    private const int BrailleBlank = 0x2800;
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
        int? marked = null;
        if (mark is { } place)
        {
            marked = (int)(Math.Clamp(place, 0, 1) * (width - 1));
        }

        for (var i = 0; i < width; i++)
        {
            var part = Math.Clamp(eighths - (8 * i), 0, 8);
            if (i == marked)
            {
                line.In(Tone.Title, RowLook.Normal).Add('┃');
            }
            else if (part == 0)
            {
                line.In(Tone.Dim, RowLook.Normal).Add('·');
            }
            else
            {
                line.In(tone, RowLook.Normal).Add(Eighths[part]);
            }
        }

        return line;
    }

    /// <summary>Adds a bar whose colour says how full it is.</summary>
    public static TextLine AddHeatBar(this TextLine line, int width, double share)
    {
        var full = (int)Math.Ceiling(Math.Clamp(share, 0, 1) * width);

        // Only a bar that is nearly full gets the colour of a warning.
        var heat = Math.Pow(share, 6);
        return line.InHeat(heat).Add(new string('■', full))
            .Add(Tone.Dim, new string('·', width - full));
    }

    public static TextLine AddSparkline(
        this TextLine line, int width, History history, GraphSymbols symbols)
    {
        // The lower bound avoids a division by zero.
        var max = Math.Max(history.Max, 1e-9);
        for (var steps = width - 1; steps >= 0; steps--)
        {
            line.In(Tone.Graph);
            if (symbols == GraphSymbols.Braille)
            {
                // One character shows two values.
                var newer = history.Back(2 * steps) / max;
                var older = history.Back((2 * steps) + 1) / max;
                line.Add(BrailleOf(older, newer));
            }
            else
            {
                line.Add(BlockOf(history.Back(steps) / max, symbols));
            }
        }

        return line;
    }

    private static char BrailleOf(double left, double right)
    {
        var dots = Left[Level(left, levels: 4)] | Right[Level(right, levels: 4)];
        return dots == 0 ? ' ' : (char)(BrailleBlank + dots);
    }

    private static char BlockOf(double share, GraphSymbols symbols)
    {
        var block = Blocks[Level(share, levels: 8)];
        var needsFallback = symbols == GraphSymbols.Ascii && !char.IsAscii(block);
        return needsFallback ? AsciiFallbacks.Of(new Rune(block)) : block;
    }

    /// <summary>Scales a value to a graph height. Any value above 0 shows at least one
    /// dot.</summary>
    private static int Level(double share, int levels) =>
        share <= 0 ? 0 : Math.Clamp((int)Math.Ceiling(share * levels), 1, levels);
}
