using System.Collections.Immutable;
using System.Globalization;

namespace MesosMock.Console.Themes;

internal sealed record Theme
{
    public required string Name { get; init; }

    /// <summary>The style of each tone, in the order of <see cref="Tone"/>.</summary>
    public required ImmutableArray<ThemeStyle> Styles { get; init; }

    /// <summary>Attributes for terminals without colours.</summary>
    public required ImmutableArray<TextAttributes> Mono { get; init; }

    /// <summary>The symbol of each tone, so that no meaning depends on colour alone.</summary>
    public required ImmutableArray<string> Marks { get; init; }

    /// <summary>Colours of graphs, from low to high values.</summary>
    public required ImmutableArray<ThemeColor> Gradient { get; init; }

    public GraphSymbols Symbols { get; init; }

    /// <summary>The settings of the theme's bases, and last its own. A theme that builds on this
    /// one reads them again, with its own palette.</summary>
    public ImmutableArray<ThemeEntry[]> Files { get; init; } = [];

    public ThemeStyle StyleOf(Tone tone) => Styles[(int)tone];

    public string MarkOf(Tone tone) => Marks[(int)tone];

    /// <summary>The default without a theme file: plain text with attributes.</summary>
    public static Theme Plain { get; } = new()
    {
        Name = "plain",
        Styles = OfTones(tone => new ThemeStyle(Attributes: PlainAttributes(tone))),
        Mono = OfTones(PlainAttributes),
        Marks = OfTones(PlainMark),
        Gradient = [default],
    };

    private static ImmutableArray<T> OfTones<T>(Converter<Tone, T> convert) =>
        ImmutableArray.Create(Array.ConvertAll(Enum.GetValues<Tone>(), convert));

    private static TextAttributes PlainAttributes(Tone tone) => tone switch
    {
        Tone.Selected => TextAttributes.Reverse,
        Tone.Danger => TextAttributes.Bold | TextAttributes.Underline,
        Tone.Lost or Tone.Unreachable => TextAttributes.Underline,
        Tone.Title or Tone.Key or Tone.Marked or Tone.Failed or Tone.BorderFocus =>
            TextAttributes.Bold,
        _ => TextAttributes.None,
    };

    private static string PlainMark(Tone tone) => tone switch
    {
        Tone.Running => "●",
        Tone.Changing => "◐",
        Tone.Failed => "✖",
        Tone.Lost => "!",
        Tone.Unreachable => "?",
        Tone.Away => "◌",
        Tone.Marked => "*",
        _ => " ",
    };
}

internal enum ThemeColorKind
{
    /// <summary>The default colour of the terminal.</summary>
    Default,

    /// <summary>A colour of the terminal's palette of 256; users can change the first 16.</summary>
    Indexed,

    Rgb,
}

/// <summary>A setting from a theme file, such as <c>ui.text</c> at <c>dark.toml:3:8</c>.</summary>
internal sealed record ThemeEntry(string Key, string[] Values, string Place);

internal readonly record struct ThemeStyle(
    ThemeColor Foreground = default,
    ThemeColor Background = default,
    TextAttributes Attributes = TextAttributes.None)
{
    /// <summary>Returns this style, with the background of the other one if it has none.</summary>
    public ThemeStyle Over(ThemeStyle below) => Background.Kind == ThemeColorKind.Default
        ? this with { Background = below.Background }
        : this;
}

[Flags]
internal enum TextAttributes
{
    None = 0,
    Bold = 1,
    Dim = 2,
    Italic = 4,
    Underline = 8,
    Reverse = 16,
}

internal enum GraphSymbols
{
    Braille,
    Block,
    Ascii,
}

/// <summary>A colour of a theme. For an indexed colour, Red holds the index.</summary>
internal readonly record struct ThemeColor(
    ThemeColorKind Kind, byte Red = 0, byte Green = 0, byte Blue = 0)
{
    /// <summary>Names of the first 16 colours, in order.</summary>
    public static readonly string[] AnsiNames =
    [
        "black", "red", "green", "yellow", "blue", "magenta", "cyan", "white",
        "bright-black", "bright-red", "bright-green", "bright-yellow",
        "bright-blue", "bright-magenta", "bright-cyan", "bright-white",
    ];

    /// <summary>Whether the colour is one of the first 16 in the palette.</summary>
    public bool IsAnsi => Kind == ThemeColorKind.Indexed && Red < AnsiNames.Length;

    /// <summary>Parses <c>#rrggbb</c>, 0 to 255, an ANSI name, or <c>default</c>.</summary>
    /// <returns>The colour; null if the text is invalid.</returns>
    public static ThemeColor? Parse(string text)
    {
        if (text == "default")
        {
            return default(ThemeColor);
        }

        var isRgb = text.Length == "#rrggbb".Length && text[0] == '#';
        const NumberStyles Hex = NumberStyles.AllowHexSpecifier;
        if (isRgb && int.TryParse(text.AsSpan(1), Hex, CultureInfo.InvariantCulture, out var rgb))
        {
            return new(ThemeColorKind.Rgb, (byte)(rgb >> 16), (byte)(rgb >> 8), (byte)rgb);
        }

        if (byte.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var index))
        {
            return new(ThemeColorKind.Indexed, index);
        }

        var place = Array.IndexOf(AnsiNames, text);
        return place < 0 ? null : new ThemeColor(ThemeColorKind.Indexed, (byte)place);
    }
}

internal enum RowLook
{
    Normal,
    Selected,
    Marked,

    /// <summary>The row is filled with its tone's colour as an alarm.</summary>
    Alarm,

    SelectedAlarm,
}
