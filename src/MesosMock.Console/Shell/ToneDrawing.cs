using Terminal.Gui.Drawing;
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
        int StartOf(TextRun run)
        {
            // In a text that was cut in its middle, a part may begin inside a character.
            var start = Math.Min(text.Length, run.Start + offset);
            return start < text.Length && char.IsLowSurrogate(text[start]) ? start + 1 : start;
        }

        for (var i = 0; i < runs.Count; i++)
        {
            var isLast = i == runs.Count - 1;
            var start = i == 0 ? 0 : StartOf(runs[i]);
            var end = isLast ? text.Length : StartOf(runs[i + 1]);
            if (end > start)
            {
                view.SetAttribute(look.AttributeOf(runs[i], rowLook));
                Draw(view, text[start..end], look);
            }
        }
    }

    /// <summary>Wraps a text to the given width, between words if possible.</summary>
    public static IReadOnlyList<string> Wrap(string text, int width) =>
        [.. text.Split('\n').SelectMany(line => Break(line, Math.Max(1, width)))];

    private static void Draw(View view, string text, Look look)
    {
        var shown = look.WithMarks(text);
        if (TextColumns.IsNarrow(text) || view.App?.Driver is not { } driver)
        {
            view.AddStr(shown);
            return;
        }

        // Terminal.Gui 2.5.0 advances by only one column for a wide character under a dialog.
        var column = driver.Col;
        foreach (var grapheme in GraphemeHelper.GetGraphemes(shown))
        {
            view.AddStr(grapheme);
            column += TextColumns.Of(grapheme);
            driver.Move(column, driver.Row);
        }
    }

    private static IEnumerable<string> Break(string line, int width)
    {
        var start = 0;
        var lastSpace = -1;
        var end = 0;
        var used = 0;
        foreach (var grapheme in GraphemeHelper.GetGraphemes(line))
        {
            var overflows = used + TextColumns.Of(grapheme) > width;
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
                used = TextColumns.Of(carriedOver);
            }

            if (grapheme == " ")
            {
                lastSpace = end;
            }

            end += grapheme.Length;
            var wasDropped = end <= start;
            if (!wasDropped)
            {
                used += TextColumns.Of(grapheme);
            }
        }

        yield return line[Math.Min(start, line.Length)..];
    }
}
