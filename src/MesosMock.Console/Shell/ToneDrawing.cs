using Terminal.Gui.Drawing;
using Terminal.Gui.Text;
using Terminal.Gui.ViewBase;

namespace MesosMock.Console.Shell;

internal static class ToneDrawing
{
    /// <summary>Draws a text with tones at the cursor. The offset shifts the start of its styled
    /// parts.</summary>
    public static void DrawRuns(
        this View view,
        string text,
        IReadOnlyList<TextRun> runs,
        Look look,
        RowLook rowLook = RowLook.Normal,
        int offset = 0)
    {
        int StartOf(TextRun run) => Math.Min(text.Length, run.Start + offset);

        for (var i = 0; i < runs.Count; i++)
        {
            var isLast = i == runs.Count - 1;
            var start = i == 0 ? 0 : StartOf(runs[i]);
            var end = isLast ? text.Length : StartOf(runs[i + 1]);
            if (end > start)
            {
                view.SetAttribute(look.AttributeOf(runs[i], rowLook));
                view.AddStr(text[start..end]);
            }
        }
    }

    public static string Fit(string text, int width)
    {
        var isShortAndPlain = text.Length <= width && SafeText.IsPlain(text);
        if (isShortAndPlain || text.GetColumns() <= width)
        {
            return text;
        }

        var end = 0;
        var used = 0;
        foreach (var grapheme in GraphemeHelper.GetGraphemes(text))
        {
            used += grapheme.GetColumns();
            if (used > width - 1)
            {
                break;
            }

            end += grapheme.Length;
        }

        return width > 0 ? $"{text[..end]}…" : "";
    }

    /// <summary>Cuts a text to the given width, or fills it with spaces.</summary>
    public static string Pad(string text, int width)
    {
        var fitted = Fit(text, width);
        return fitted + new string(' ', Math.Max(0, width - fitted.GetColumns()));
    }

    /// <summary>Wraps a text to the given width, between words if possible.</summary>
    public static IReadOnlyList<string> Wrap(string text, int width) =>
        [.. text.Split('\n').SelectMany(line => Break(line, Math.Max(1, width)))];

    private static IEnumerable<string> Break(string line, int width)
    {
        var start = 0;
        var lastSpace = -1;
        var end = 0;
        var used = 0;
        foreach (var grapheme in GraphemeHelper.GetGraphemes(line))
        {
            var overflows = used + grapheme.GetColumns() > width;
            var hasText = end > start;
            if (overflows && hasText)
            {
                var breaksAtLastSpace = grapheme != " " && lastSpace > start;
                var stop = breaksAtLastSpace ? lastSpace : end;
                yield return line[start..stop];

                // The space at a break belongs to neither line.
                var dropsSpace = stop < line.Length && line[stop] == ' ';
                start = dropsSpace ? stop + 1 : stop;
                var carriedOver = breaksAtLastSpace ? line[start..end] : "";
                used = carriedOver.GetColumns();
            }

            if (grapheme == " ")
            {
                lastSpace = end;
            }

            end += grapheme.Length;
            var wasDropped = end <= start;
            if (!wasDropped)
            {
                used += grapheme.GetColumns();
            }
        }

        yield return line[Math.Min(start, line.Length)..];
    }
}
