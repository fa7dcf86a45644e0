namespace MesosMock.Console.Themes;

internal static class ColorSpace
{
    // The palette has 16 named colours, a cube of 6 × 6 × 6 colours, and 24 grays.
    private const int CubeStart = 16;
    private const int GraysStart = 232;

    // Indexes of the 16 colours.
    private const int Black = 0;
    private const int Red = 1;
    private const int Green = 2;
    private const int Yellow = 3;
    private const int Blue = 4;
    private const int Magenta = 5;
    private const int Cyan = 6;
    private const int White = 7;
    private const int Bright = 8;

    // Of 255: the least difference between the parts of a colour that is no gray, and the least
    // part of a bright colour.
    private const int ChromaMin = 40;
    private const int BrightMin = 216;

    // Usual values of the 16 colours; users can change them in the terminal.
    private static readonly int[] Ansi =
    [
        0x000000, 0xCD0000, 0x00CD00, 0xCDCD00, 0x0000EE, 0xCD00CD, 0x00CDCD, 0xE5E5E5,
        0x7F7F7F, 0xFF0000, 0x00FF00, 0xFFFF00, 0x5C5CFF, 0xFF00FF, 0x00FFFF, 0xFFFFFF,
    ];

    private static readonly int[] Levels = [0, 95, 135, 175, 215, 255];

    /// <summary>The one of the 16 colours with the nearest hue, as an index. By distance, a soft
    /// red and a soft green would both be gray.</summary>
    public static int ToAnsi16(ThemeColor color)
    {
        if (color.IsAnsi)
        {
            return color.Red;
        }

        var (red, green, blue) = ToRgb(color);
        var most = Math.Max(red, Math.Max(green, blue));
        var least = Math.Min(red, Math.Min(green, blue));
        if (most - least < ChromaMin)
        {
            return GrayOf(most);
        }

        var hue = HueOf(System.Drawing.Color.FromArgb(red, green, blue).GetHue());
        return most >= BrightMin ? Bright + hue : hue;
    }

    /// <summary>Keeps a style legible in 16 colours, whose green, yellow and cyan are faint on
    /// white. On a theme's white they become black. On the terminal's own background, all but the
    /// dark green get a black one. A colour that the theme names as one of the 16 stays.</summary>
    public static ThemeStyle KeepLegibleIn16(ThemeStyle style)
    {
        var isConverted = style.Foreground is { Kind: not ThemeColorKind.Default, IsAnsi: false };
        if (!isConverted || ToAnsi16(style.Foreground) % Bright is not (Green or Yellow or Cyan))
        {
            return style;
        }

        var black = new ThemeColor(ThemeColorKind.Indexed, Black);
        if (style.Background.Kind == ThemeColorKind.Default)
        {
            // Black boxes around all that is healthy would stand out more than a failure.
            return ToAnsi16(style.Foreground) == Green ? style : style with { Background = black };
        }

        var isOnWhite = ToAnsi16(style.Background) % Bright == White;
        return isOnWhite ? style with { Foreground = black } : style;
    }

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

    private static int GrayOf(int level) => level switch
    {
        < 64 => Black,
        < 160 => Bright + Black,
        < BrightMin => White,
        _ => Bright + White,
    };

    private static int HueOf(float degrees) => degrees switch
    {
        < 30 or >= 330 => Red,
        < 75 => Yellow,
        < 160 => Green,
        < 200 => Cyan,
        < 255 => Blue,
        _ => Magenta,
    };
}
