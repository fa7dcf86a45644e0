namespace MesosMock.Console.Themes;

internal static class ColorSpace
{
    // The palette has 16 named colours, a cube of 6 × 6 × 6 colours, and 24 grays.
    private const int CubeStart = 16;
    private const int GraysStart = 232;

    // Usual values of the 16 colours; users can change them in the terminal.
    private static readonly int[] Ansi =
    [
        0x000000, 0xCD0000, 0x00CD00, 0xCDCD00, 0x0000EE, 0xCD00CD, 0x00CDCD, 0xE5E5E5,
        0x7F7F7F, 0xFF0000, 0x00FF00, 0xFFFF00, 0x5C5CFF, 0xFF00FF, 0x00FFFF, 0xFFFFFF,
    ];

    private static readonly int[] Levels = [0, 95, 135, 175, 215, 255];

    /// <summary>The nearest of the 16 colours, as an index.</summary>
    public static int ToAnsi16(ThemeColor color) =>
        color.IsAnsi ? color.Red : Nearest(ToRgb(color), 0, Ansi.Length);

    /// <summary>The nearest colour of a part of the palette of 256, as an index.</summary>
    public static int Nearest((int Red, int Green, int Blue) color, int first, int end) =>
        Enumerable.Range(first, end - first).MinBy(index =>
        {
            var other = ToRgb(new ThemeColor(ThemeColorKind.Indexed, (byte)index));
            var red = color.Red - other.Red;
            var green = color.Green - other.Green;
            var blue = color.Blue - other.Blue;
            return (red * red) + (green * green) + (blue * blue);
        });

    /// <summary>Usual red, green and blue values of a colour.</summary>
    public static (int Red, int Green, int Blue) ToRgb(ThemeColor color)
    {
        if (color.Kind == ThemeColorKind.Rgb)
        {
            return (color.Red, color.Green, color.Blue);
        }

        // An indexed colour keeps its index in Red.
        var index = color.Red;
        if (index < CubeStart)
        {
            return (Ansi[index] >> 16, (Ansi[index] >> 8) & 255, Ansi[index] & 255);
        }

        if (index >= GraysStart)
        {
            var gray = 8 + (10 * (index - GraysStart));
            return (gray, gray, gray);
        }

        // The index in the cube has three digits in base 6: red, green and blue.
        var cube = index - CubeStart;
        return (Levels[cube / 36], Levels[cube / 6 % 6], Levels[cube % 6]);
    }
}
