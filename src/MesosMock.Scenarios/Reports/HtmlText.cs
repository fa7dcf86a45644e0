using System.Globalization;
using System.Net;
using System.Text;

namespace MesosMock.Scenarios.Reports;

/// <summary>Builds HTML with every value escaped, whatever a framework has sent.</summary>
internal sealed class HtmlText
{
    // Values are cut at this length, so that long ids and messages do not bloat the HTML report.
    private const int ValueLengthMax = 400;

    private readonly StringBuilder _html = new();

    /// <summary>Truncates a text, and marks the cut.</summary>
    public static string Cut(string text, int lettersMax) =>
        // The ellipsis takes one character.
        text.Length <= lettersMax ? text : TextLengths.Clip(text, lettersMax - 1);

    /// <summary>Adds a line of markup, and escapes its values.</summary>
    public void Add(FormattableString markup)
    {
        var values = Array.ConvertAll(markup.GetArguments(), Escape);
        _html.AppendFormat(CultureInfo.InvariantCulture, markup.Format, values).Append('\n');
    }

    /// <summary>Adds constant markup without escaping it.</summary>
    public void AddMarkup(string markup) => _html.Append(markup).Append('\n');

    /// <summary>Adds escaped text without truncating it.</summary>
    public void AddWhole(string text) => _html.Append(WebUtility.HtmlEncode(SafeText.Of(text)));

    /// <summary>Adds a command to copy. Its spaces are kept, since they may be in quotes.</summary>
    public void AddCommand(string label, string line)
    {
        _html.Append("""<p class="quiet command">""");
        AddWhole(label);
        _html.Append(": <code>");
        AddWhole(line);
        AddMarkup("</code></p>");
    }

    public override string ToString() => _html.ToString();

    private static object? Escape(object? value) => value switch
    {
        double number => Math.Round(number, 1),
        int or long => value,
        _ => WebUtility.HtmlEncode(SafeText.Of(Cut($"{value}", ValueLengthMax))),
    };
}
