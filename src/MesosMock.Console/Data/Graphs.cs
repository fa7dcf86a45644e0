namespace MesosMock.Console.Data;

internal static class Graphs
{
    private const int BrailleBlank = 0x2800;
    private const string Eighths = " ▏▎▍▌▋▊▉█";

    // Braille dots of the left and the right half of a character, from one to four.
    private static readonly int[] Left = [0x40, 0x44, 0x46, 0x47];
    private static readonly int[] Right = [0x80, 0xA0, 0xB0, 0xB8];

    /// <summary>Adds a bar in steps of an eighth of a character.</summary>
    public static TextLine AddBar(this TextLine line, int width, double share, Tone tone)
    {
        var eighths = (int)Math.Round(Math.Clamp(share, 0, 1) * width * 8);
        for (var i = 0; i < width; i++)
        {
            var part = Math.Clamp(eighths - (8 * i), 0, 8);
            if (part == 0)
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

    /// <summary>One character of a sparkline, for two values from 0 to 1. Even 0 has a height,
    /// since a blank would look like no data, and only 0 has the lowest. A block shows the lower
    /// value.</summary>
    public static char SignOf(double older, double newer, GraphSymbols symbols)
    {
        if (symbols == GraphSymbols.Braille)
        {
            var dots = Left[Level(older, Left.Length)] | Right[Level(newer, Right.Length)];
            return (char)(BrailleBlank + dots);
        }

        var signs = symbols == GraphSymbols.Ascii ? "_.:|#" : "▁▂▃▄▅▆▇";
        return signs[Level(Math.Min(older, newer), signs.Length)];
    }

    private static int Level(double share, int levels) =>
        share > 0 ? Math.Clamp((int)Math.Round(share * (levels - 1)), 1, levels - 1) : 0;
}
