using System.Globalization;
using System.Security;
using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Pictures;

/// <summary>Makes an SVG of the screens that a terminal has shown.</summary>
internal sealed class ScreenPicture
{
    private const double CellWidth = 8.4;
    private const int CellHeight = 18;
    private const int Margin = 12;
    private const string Ink = "#e6edf3";
    private const string Paper = "#0d1117";
    private const int SceneSeconds = 3;

    // The escape sequence for captions: bold and reverse video.
    private const string Caption = "\u001b[0;1;7m";

    private readonly StringBuilder _boxes = new();
    private readonly StringBuilder _texts = new();
    private readonly int _columns;
    private readonly int _rows;
    private string? _foreground;
    private string? _background;
    private bool _isBold;
    private bool _isReverse;

    private ScreenPicture(string screen)
    {
        var lines = screen.TrimEnd('\n').Split('\n');
        _columns = lines.Select(Add).Max();
        _rows = lines.Length;
    }

    private string Shapes => $"{_boxes}{_texts}";

    /// <param name="screen">A screen with its colour escape sequences.</param>
    public static string Draw(string screen)
    {
        var picture = new ScreenPicture(screen);
        return Frame(picture._columns, picture._rows, style: "", picture.Shapes);
    }

    /// <summary>Draws screens in an endless loop. Viewers who prefer reduced motion see the last
    /// screen.</summary>
    /// <param name="scenes">Each screen with its colour escape sequences, and its caption.</param>
    public static string Draw(IReadOnlyList<(string Screen, string Caption)> scenes)
    {
        ScreenPicture[] pictures =
        [
            .. from scene in scenes
               let screen = scene.Screen.TrimEnd('\n')
               select new ScreenPicture($"{screen}\n\n{Caption} {scene.Caption} "),
        ];
        var frames = pictures.Select((picture, index) =>
            $"<g style=\"animation-delay:{index * SceneSeconds}s\">\n{picture.Shapes}</g>\n");
        var style = string.Create(CultureInfo.InvariantCulture, $$"""
            g { visibility: hidden }
            g { animation: show {{scenes.Count * SceneSeconds}}s step-end infinite }
            @keyframes show {
              0% { visibility: visible }
              {{100.0 / scenes.Count:0.###}}%, 100% { visibility: hidden }
            }
            @media (prefers-reduced-motion) {
              g { animation: none } g:last-of-type { visibility: visible }
            }

            """);
        var columns = pictures.Max(picture => picture._columns);
        return Frame(columns, pictures.Max(picture => picture._rows), style, string.Concat(frames));
    }

    private static string Frame(int columns, int rows, string style, string shapes)
    {
        var width = (columns * CellWidth) + (2 * Margin);
        var height = (rows * CellHeight) + (2 * Margin);
        return string.Create(CultureInfo.InvariantCulture, $$"""
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {{width:0.#}} {{height}}"
             font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="14">
            <style>
            text { white-space: pre }
            {{style}}</style>
            <rect width="100%" height="100%" rx="8" fill="{{Paper}}"/>
            {{shapes}}</svg>

            """);
    }

    /// <returns>Columns of the line.</returns>
    private int Add(string line, int y)
    {
        var x = 0;
        foreach (Match part in Regex.Matches(line, "\u001b\\[([0-9;]*)m|[^\u001b]+"))
        {
            if (part.Groups[1].Success)
            {
                Style(part.Groups[1].Value.Split(';'));
            }
            else
            {
                Write(part.Value, x, y);
                x += part.Value.EnumerateRunes().Count();
            }
        }

        return x;
    }

    private void Write(string text, int x, int y)
    {
        var (ink, paper) = (_foreground ?? Ink, _background);
        if (_isReverse)
        {
            (ink, paper) = (paper ?? Paper, ink);
        }

        var left = Margin + (x * CellWidth);
        var top = Margin + (y * CellHeight);
        var length = text.EnumerateRunes().Count() * CellWidth;
        if (paper is not null)
        {
            _ = _boxes.Append(CultureInfo.InvariantCulture,
                $"<rect x=\"{left:0.#}\" y=\"{top}\" width=\"{length:0.#}\" ")
                .Append(CultureInfo.InvariantCulture,
                    $"height=\"{CellHeight}\" fill=\"{paper}\"/>\n");
        }

        if (!string.IsNullOrWhiteSpace(text))
        {
            var weight = _isBold ? " font-weight=\"bold\"" : "";
            _ = _texts.Append(CultureInfo.InvariantCulture,
                $"<text xml:space=\"preserve\" x=\"{left:0.#}\" y=\"{top + 14}\" ")
                .Append(CultureInfo.InvariantCulture, $"textLength=\"{length:0.#}\" ")
                .Append(CultureInfo.InvariantCulture, $"fill=\"{ink}\"{weight}>")
                .Append(SecurityElement.Escape(text)).Append("</text>\n");
        }
    }

    private void Style(string[] codes)
    {
        for (var i = 0; i < codes.Length; i++)
        {
            switch (codes[i])
            {
                case "" or "0":
                    (_foreground, _background, _isBold, _isReverse) = (null, null, false, false);
                    break;
                case "1":
                    _isBold = true;
                    break;
                case "7":
                    _isReverse = true;
                    break;
                case "38" when i + 4 < codes.Length && codes[i + 1] == "2":
                    _foreground = Color(codes.AsSpan(i + 2, 3));
                    i += 4;
                    break;
                case "48" when i + 4 < codes.Length && codes[i + 1] == "2":
                    _background = Color(codes.AsSpan(i + 2, 3));
                    i += 4;
                    break;
                case "39":
                    _foreground = null;
                    break;
                case "49":
                    _background = null;
                    break;
            }
        }
    }

    private static string Color(ReadOnlySpan<string> parts) =>
        $"#{int.Parse(parts[0]):x2}{int.Parse(parts[1]):x2}{int.Parse(parts[2]):x2}";
}
