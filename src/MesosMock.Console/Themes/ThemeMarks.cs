using System.Buffers;

namespace MesosMock.Console.Themes;

/// <summary>Placeholders for the marks of a theme, each one column wide. Like tones, they get their
/// look only when they are drawn, so kept texts follow a new theme. They are Unicode's
/// noncharacters, so that a <c>?</c> in a user's text is not taken for a mark.</summary>
internal static class ThemeMarks
{
    public const string Lost = "\uFDD0";
    public const string Marked = "\uFDD1";
    public const string Unreachable = "\uFDD2";
    public const string Away = "\uFDD3";
    public const string Running = "\uFDD4";
    public const string Changing = "\uFDD5";
    public const string Failed = "\uFDD6";
    public const string All = Lost + Marked + Unreachable + Away + Running + Changing + Failed;

    // In the order of the placeholders.
    private static readonly Tone[] Tones =
    [
        Tone.Lost, Tone.Marked, Tone.Unreachable, Tone.Away, Tone.Running, Tone.Changing,
        Tone.Failed,
    ];

    private static readonly SearchValues<char> PlainMarks = SearchValues.Create(ToPlain(All));

    /// <summary>Replaces the placeholders in a text with a theme's marks.</summary>
    public static string Resolve(string text, Theme theme)
    {
        if (!text.AsSpan().ContainsAnyInRange(All[0], All[^1]))
        {
            return text;
        }

        for (var i = 0; i < All.Length; i++)
        {
            var mark = theme.MarkOf(Tones[i]);
            text = mark is [var single]
                ? text.Replace(All[i], single)
                : text.Replace($"{All[i]}", mark, StringComparison.Ordinal);
        }

        return text;
    }

    /// <summary>Files, copies and filters have the default marks in every theme.</summary>
    public static string ToPlain(string text) => Resolve(text, Theme.Plain);

    public static bool HasPlainMark(string text) => text.AsSpan().ContainsAny(PlainMarks);
}
