using System.Globalization;
using System.Net;
using System.Text;

namespace MesosMock.Scenarios.Reports;

/// <summary>HTML in which every value is text, whatever a framework has sent.</summary>
internal sealed class HtmlText
{
    // Keeps the page small, whatever the length of ids and messages.
    private const int ValueLengthMax = 400;

    private readonly StringBuilder _html = new();

    /// <summary>Shortens a text, and says so.</summary>
    public static string Cut(string text, int lettersMax) =>
        text.Length <= lettersMax ? text
        : char.IsLowSurrogate(text[lettersMax - 1]) ? $"{text[..(lettersMax - 2)]}…"
        : $"{text[..(lettersMax - 1)]}…";

    /// <summary>Adds a line of markup, and escapes its values.</summary>
    public void Add(FormattableString markup) => _html.AppendFormat(
        CultureInfo.InvariantCulture, markup.Format, [.. markup.GetArguments().Select(Escape)])
        .Append('\n');

    /// <summary>Adds markup of this program, which has no values.</summary>
    public void AddMarkup(string markup) => _html.Append(markup).Append('\n');

    /// <summary>Adds a text of any length.</summary>
    public void AddWhole(string text) => _html.Append(WebUtility.HtmlEncode(SafeText.Of(text)));

    public override string ToString() => _html.ToString();

    private static object? Escape(object? value) => value switch
    {
        double number => Math.Round(number, 1),
        int or long => value,
        _ => WebUtility.HtmlEncode(SafeText.Of(Cut($"{value}", ValueLengthMax))),
    };
}
