using System.Text;
using Terminal.Gui.Drawing;
using Attribute = Terminal.Gui.Drawing.Attribute;

namespace MesosMock.Console.Shell;

/// <summary>A theme converted to colours and schemes of the library.</summary>
internal sealed class Look
{
    private readonly Attribute[,] _attributes;
    private readonly Attribute[] _gradient;
    private readonly ColorDepth _depth;

    public Look(Theme theme, ColorDepth depth, bool isAscii)
    {
        _depth = depth;
        IsAscii = isAscii;
        var tones = Enum.GetValues<Tone>();
        Theme = theme with { Marks = [.. tones.Select(tone => FitMark(theme, tone, isAscii))] };
        var looks = Enum.GetValues<RowLook>();
        _attributes = new Attribute[tones.Length, looks.Length];
        foreach (var tone in tones)
        {
            foreach (var look in looks)
            {
                _attributes[(int)tone, (int)look] = AttributeOf(Mix(tone, look));
            }
        }

        _gradient = [.. theme.Gradient.Select(OnTextBackground)];
        var text = this[Tone.Text];
        var key = this[Tone.Key];
        var selected = this[Tone.Text, RowLook.Selected];
        Window = SchemeOf(text, key, selected, text);
        var border = this[Tone.Border];
        var focus = this[Tone.BorderFocus];
        Border = SchemeOf(border, border, border, text);
        FocusedBorder = SchemeOf(focus, focus, focus, text);
        Dialog = SchemeOf(text, key, selected, this[Tone.Key]);
    }

    public Theme Theme { get; }

    public bool IsAscii { get; }

    /// <summary>Whether 16 colours are enough. The terminal then uses the user's own
    /// colours.</summary>
    public bool HasFewColors => _depth is ColorDepth.Ansi16 or ColorDepth.Mono
        || Theme.Styles.All(style =>
            IsOfTerminal(style.Foreground) && IsOfTerminal(style.Background));

    public Scheme Window { get; }

    public Scheme Border { get; }

    public Scheme FocusedBorder { get; }

    public Scheme Dialog { get; }

    public Attribute this[Tone tone, RowLook look = RowLook.Normal] =>
        _attributes[(int)tone, (int)look];

    public Attribute AttributeOf(TextRun run, RowLook look)
    {
        if (run.Heat < 0)
        {
            return this[run.Tone, run.RowLook ?? look];
        }

        var step = (int)(run.Heat * _gradient.Length);
        return _gradient[Math.Clamp(step, 0, _gradient.Length - 1)];
    }

    public string WithMarks(string text) => ThemeMarks.Resolve(text, Theme);

    /// <summary>The first character of a theme's mark; the default mark if the terminal cannot show
    /// that in one column.</summary>
    private static string FitMark(Theme theme, Tone tone, bool isAscii)
    {
        var mark = TextColumns.Head($"{theme.MarkOf(tone)} ", 1);
        if (mark is "")
        {
            return Theme.Plain.MarkOf(tone);
        }

        var first = Rune.GetRuneAt(mark, 0);
        var canBeShown = !isAscii || first.IsAscii || AsciiFallbacks.Of(first) != '?';
        return canBeShown ? mark : Theme.Plain.MarkOf(tone);
    }

    private static bool IsOfTerminal(ThemeColor color) => color.Kind == ThemeColorKind.Default
        || color.IsAnsi;

    private static Scheme SchemeOf(
        Attribute normal, Attribute hot, Attribute focus, Attribute editable) => new(normal)
        {
            HotNormal = hot,
            Focus = focus,
            HotFocus = focus,
            Active = focus,
            HotActive = focus,
            Highlight = focus,
            Editable = editable,
            ReadOnly = normal,
            Disabled = normal with { Style = normal.Style | TextStyle.Faint },
        };

    private ThemeStyle StyleOf(Tone tone) => _depth == ColorDepth.Mono
        ? new ThemeStyle(Attributes: Theme.Mono[(int)tone])
        : Theme.StyleOf(tone);

    private Attribute OnTextBackground(ThemeColor foreground)
    {
        var style = new ThemeStyle(foreground).Over(StyleOf(Tone.Text));
        return AttributeOf(style);
    }

    private ThemeStyle Mix(Tone tone, RowLook look)
    {
        var own = StyleOf(tone).Over(StyleOf(Tone.Text));
        switch (look)
        {
            case RowLook.Selected:
                var selected = StyleOf(Tone.Selected);
                return selected with { Attributes = selected.Attributes | own.Attributes };
            case RowLook.Alarm or RowLook.SelectedAlarm:
                var cursor = look == RowLook.Alarm ? TextAttributes.None : TextAttributes.Underline;
                return own with
                {
                    Attributes = TextAttributes.Reverse | TextAttributes.Bold | cursor,
                };
            case RowLook.Marked when tone == Tone.Text:
                return StyleOf(Tone.Marked).Over(StyleOf(Tone.Text));
            default:
                return own;
        }
    }

    private Attribute AttributeOf(ThemeStyle style)
    {
        if (_depth == ColorDepth.Ansi16)
        {
            style = ColorSpace.KeepLegibleIn16(style);
        }

        var attributes = TextStyle.None;
        foreach (var (ours, theirs) in Styles)
        {
            if (style.Attributes.HasFlag(ours))
            {
                attributes |= theirs;
            }
        }

        return new(ColorOf(style.Foreground), ColorOf(style.Background), attributes);
    }

    private Color ColorOf(ThemeColor color)
    {
        if (color.Kind == ThemeColorKind.Default || _depth == ColorDepth.Mono)
        {
            return Color.None;
        }

        if (_depth == ColorDepth.Ansi16 || color.IsAnsi)
        {
            return new Color(Ansi[ColorSpace.ToAnsi16(color)]);
        }

        var (red, green, blue) = ColorSpace.ToRgb(color);
        return new Color(red, green, blue);
    }

    private static readonly (TextAttributes Ours, TextStyle Theirs)[] Styles =
    [
        (TextAttributes.Bold, TextStyle.Bold), (TextAttributes.Dim, TextStyle.Faint),
        (TextAttributes.Italic, TextStyle.Italic), (TextAttributes.Underline, TextStyle.Underline),
        (TextAttributes.Reverse, TextStyle.Reverse),
    ];

    // The UI library's 16 colour names, in ANSI order.
    private static readonly ColorName16[] Ansi =
    [
        ColorName16.Black, ColorName16.Red, ColorName16.Green, ColorName16.Yellow,
        ColorName16.Blue, ColorName16.Magenta, ColorName16.Cyan, ColorName16.Gray,
        ColorName16.DarkGray, ColorName16.BrightRed, ColorName16.BrightGreen,
        ColorName16.BrightYellow, ColorName16.BrightBlue, ColorName16.BrightMagenta,
        ColorName16.BrightCyan, ColorName16.White,
    ];
}
