using System.Text;
using System.Text.Unicode;

namespace MesosMock.Console.Data;

/// <summary>Writes the curl command that repeats a request.</summary>
/// <param name="isForPowerShell">Whether the shell is PowerShell, and not a POSIX shell.</param>
internal sealed class CurlCommand(bool isForPowerShell)
{
    // Linux allows 128 KiB for one argument, and Windows 32,767 characters for a whole command
    // line, where quoting may double a body. What a shell pipes has neither limit.
    private const int ArgumentBytesMax = 8 * 1024;

    private const string Watch = """{"type":"SUBSCRIBE"}""";

    private const string Subscribe = """
        {"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"root","name":"curl"}}}
        """;

    // Hop-by-hop headers, and headers that curl sets itself.
    private static readonly string[] OwnHeaders =
        ["Host", "Content-Length", "Expect", "Connection", "Transfer-Encoding", "Accept-Encoding"];

    private static ReadOnlySpan<byte> GzipStart => [0x1F, 0x8B];

    private string NextLine => isForPowerShell ? " `\n  " : " \\\n  ";

    /// <summary>For an event: the command that opens such a stream.</summary>
    public string Of(TrafficRecord record, string url)
    {
        if (!record.IsCall)
        {
            return OfEvent(record, url);
        }

        var body = TrafficTexts.Raw(record);
        var target = record.Target ?? record.Path;
        var command = $"curl -sS -N{ChooseMethod(record, body)} {QuoteUrl(url, target)}";
        foreach (var header in ListHeaders(record, body))
        {
            command += $"{NextLine}-H {Quote(header)}";
        }

        return AddBody(command, body);
    }

    /// <summary>The command, and what it lacks. That cannot be a comment in the command, since an
    /// interactive zsh runs a line that begins with #.</summary>
    public string WithNotes(TrafficRecord record, string url)
    {
        // A user may paste the notes into a shell, too, so they have none of the client's text.
        var showsMask = record.Headers
            .Any(header => header.Value.EndsWith(TaskSecrets.Mask, StringComparison.Ordinal));
        var fillIn = showsMask ? "fill in the masked headers: Traffic does not keep secrets" : "";
        string[] notes = record.IsCall
            ? [TrafficTexts.Missing(record), fillIn]
            : ["this command opens a stream like that of the event"];
        return string.Join("\n\n", notes.Where(note => note is not "").Prepend(Of(record, url)));
    }

    private string OfEvent(TrafficRecord record, string url)
    {
        var body = record.Path.EndsWith("/scheduler", StringComparison.Ordinal) ? Subscribe : Watch;
        return $"curl -sS -N {QuoteUrl(url, record.Path)}"
            + $"{NextLine}-H 'Content-Type: application/json'{NextLine}--data-raw '{body}'";
    }

    private string ChooseMethod(TrafficRecord record, byte[] body)
    {
        var method = record.Method ?? "POST";
        var usual = body.Length > 0 ? "POST" : "GET";
        if (method == usual)
        {
            return "";
        }

        // With -X HEAD, curl would wait for a body.
        return method == "HEAD" && body.Length == 0 ? " --head" : $" -X {Quote(method)}";
    }

    private string QuoteUrl(string url, string target)
    {
        var keepsDots = target.Contains("/.", StringComparison.Ordinal) ? "--path-as-is " : "";
        var keepsBrackets = target.AsSpan().ContainsAny("[]{}") ? "--globoff " : "";
        return keepsDots + keepsBrackets + Quote(url + target);
    }

    private static IEnumerable<string> ListHeaders(TrafficRecord record, byte[] body)
    {
        var isInflated = !body.AsSpan().StartsWith(GzipStart);
        foreach (var (name, value) in record.Headers)
        {
            // curl takes "@name" for a file to read headers from.
            var isLeftOut = OwnHeaders.Any(own => Is(name, own)) || name.StartsWith('@')
                || (Is(name, "Content-Encoding") && value == "gzip" && isInflated);
            if (!isLeftOut)
            {
                yield return value is "" ? $"{name};" : $"{name}: {value}";
            }
        }

        if (body.Length > 0 && !record.Headers.Any(header => Is(header.Key, "Content-Type")))
        {
            // Otherwise curl would add that of a form.
            yield return "Content-Type:";
        }

        static bool Is(string name, string other) =>
            name.Equals(other, StringComparison.OrdinalIgnoreCase);
    }

    private string AddBody(string command, byte[] body)
    {
        if (body.Length == 0)
        {
            return command;
        }

        var text = Encoding.UTF8.GetString(body);
        var isVisible = Utf8.IsValid(body) && text.Split('\n').All(PosixShell.IsVisible);
        if (isVisible && body.Length <= ArgumentBytesMax)
        {
            var quoted = isForPowerShell ? Quote(text) : PosixShell.QuoteVisible(text);
            return $"{command}{NextLine}--data-raw {quoted}";
        }

        var print = (isForPowerShell, isVisible) switch
        {
            (true, _) => PowerShellWords.Print(body),
            (_, true) => $"printf %s {PosixShell.QuoteVisible(text)}",
            _ => PosixShell.Print(body),
        };
        return $"{print} |\n{command}{NextLine}--data-binary {Quote("@-")}";
    }

    private string Quote(string word) =>
        isForPowerShell ? PowerShellWords.Quote(word) : PosixShell.Quote(word);
}
