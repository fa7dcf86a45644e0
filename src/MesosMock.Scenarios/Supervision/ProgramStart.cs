using System.Diagnostics;
using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Supervision;

/// <summary>How a command of the user is started on this system.</summary>
internal static partial class ProgramStart
{
    /// <summary>The start info that runs a program with its arguments.</summary>
    /// <param name="words">The program and its arguments.</param>
    /// <param name="folder">The working directory; null for the current one.</param>
    public static ProcessStartInfo Of(IReadOnlyList<string> words, string? folder = null)
    {
        var command = OwnProgram.Resolve(words);
        var program = ProgramFinder.Complete(Locate(command[0], folder));
        return SocketThreads.HideFrom(new(program, command.Skip(1)) { WorkingDirectory = folder });
    }

    /// <summary>As in a shell, a relative path of a program starts at the working
    /// directory.</summary>
    public static string Locate(string program, string? folder)
    {
        var isBareName = Path.GetFileName(program) == program;
        return isBareName || !Directory.Exists(folder)
            ? program
            : Path.GetFullPath(Path.Combine(folder, program));
    }

    /// <summary>The start info that runs a command line in the system's shell.</summary>
    /// <param name="line">The line, with placeholders such as <c>{ca_file}</c>.</param>
    /// <param name="fill">Returns a placeholder's value, which the shell must treat as literal
    /// text.</param>
    public static ProcessStartInfo OfShell(string line, Func<string, string> fill) =>
        SocketThreads.HideFrom(OperatingSystem.IsWindows()
            // cmd.exe does not know the escapes that .NET writes for a list of arguments.
            ? new("cmd.exe", $"/s /c \"{Fill(line, fill, isOfWindows: true)}\"")
            : new("/bin/sh", ["-c", Fill(line, fill, isOfWindows: false)]));

    /// <summary>Fills in the placeholders, quoting each value to suit the surrounding
    /// quotes.</summary>
    public static string Fill(string line, Func<string, string> fill, bool isOfWindows)
    {
        var quotes = new QuoteTracker(isOfWindows);
        return Token().Replace(line, match =>
        {
            var token = match.Value;
            var isPlace = token.EndsWith('}');
            if (!isPlace)
            {
                quotes.Read(token);
                return token;
            }

            var value = fill(token);
            var isUnknownPlace = value == token;
            if (isUnknownPlace || NeedsNoQuotes().IsMatch(value))
            {
                return value;
            }

            return isOfWindows ? QuoteForWindows(value, quotes.Open) : Quote(value, quotes.Open);
        });
    }

    private static string QuoteForWindows(string value, char? open) =>
        open is null ? $"\"{value}\"" : value;

    /// <summary>Closes the user's quotes, adds the value in single quotes, and reopens the user's
    /// quotes.</summary>
    private static string Quote(string value, char? open)
    {
        var escaped = value.Replace("'", @"'\''", StringComparison.Ordinal);
        return $"{open}'{escaped}'{open}";
    }

    // Matches a placeholder such as {url}, "$(", ")", or a quote with the backslashes before it.
    [GeneratedRegex(Placeholders.Pattern + """|\$\(|\)|(?<!\\)\\*['"]""")]
    private static partial Regex Token();

    [GeneratedRegex(@"^[A-Za-z0-9_./:,=@+-]*\z")]
    private static partial Regex NeedsNoQuotes();

    /// <summary>Tracks which quote is open while a command line is read from left to
    /// right.</summary>
    private sealed class QuoteTracker(bool isOfWindows)
    {
        // The quotes open outside each $(…), inside which shell quoting starts afresh.
        private readonly Stack<char?> _outer = new();

        /// <summary>The quote character that is open; null outside quotes.</summary>
        public char? Open { get; private set; }

        public void Read(string token)
        {
            var last = token[^1];
            if (isOfWindows)
            {
                // cmd.exe knows only double quotes, and a backslash does not escape them.
                if (last == '"')
                {
                    Toggle(last);
                }
            }
            else if (token == "$(" && Open != '\'')
            {
                _outer.Push(Open);
                Open = null;
            }
            else if (token == ")" && Open is null && _outer.Count > 0)
            {
                Open = _outer.Pop();
            }
            else if (last is '"' or '\'')
            {
                var backslashes = token.Length - 1;
                var isEscaped = Open != '\'' && int.IsOddInteger(backslashes);
                if (!isEscaped)
                {
                    Toggle(last);
                }
            }
        }

        private void Toggle(char quote)
        {
            if (Open is null)
            {
                Open = quote;
            }
            else if (Open == quote)
            {
                Open = null;
            }
        }
    }
}
