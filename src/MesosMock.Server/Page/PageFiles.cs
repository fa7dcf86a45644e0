using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Server.Page;

/// <summary>The embedded files of the web page. Style and script are inline, so that the page needs
/// no other path, and the content security policy allows only these two, by a nonce.</summary>
internal static partial class PageFiles
{
    private static readonly string Html = Read("page.html");
    private static readonly string Style = Read("page.css");

    // The scripts form one JavaScript module: later files use the names of earlier ones.
    private static readonly string Script =
        Read("dom.js") + Read("names.js") + Read("api.js") + Read("selection.js")
        + Read("cluster.js") + Read("stories.js") + Read("timeline.js") + Read("chaos.js")
        + Read("ratios.js") + Read("main.js");

    /// <summary>The value of <c>Content-Security-Policy</c>.</summary>
    /// <remarks>A hash would need OpenSSL, which the native program may not find.</remarks>
    public static string PolicyWith(string nonce) =>
        $"default-src 'none'; script-src 'nonce-{nonce}'; style-src 'nonce-{nonce}'; "
        + "connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; "
        + "frame-ancestors 'none'; require-trusted-types-for 'script'";

    /// <summary>Renders the web page in one pass: inserted values are never searched for
    /// placeholders.</summary>
    /// <param name="values">The HTML for each <c>{{name}}</c> in the page.</param>
    public static string Fill(IReadOnlyDictionary<string, string> values)
    {
        return Placeholder().Replace(Html, match => ValueOf(match.Groups[1].Value));

        string ValueOf(string name) => name switch
        {
            "style" => Style,
            "script" => Script,
            _ => values[name],
        };
    }

    private static string Read(string name)
    {
        using var stream = typeof(PageFiles).Assembly.GetManifestResourceStream(
            $"MesosMock.Server.Page.{name}")!; // The project file embeds it.
        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd();
    }

    // Matches a placeholder such as {{version}}, and captures its name.
    [GeneratedRegex(@"\{\{([a-z]+)\}\}")]
    private static partial Regex Placeholder();
}
